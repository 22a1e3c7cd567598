import { messageOf } from '../../base/errors.ts';
import { finish, type Steps } from '../../base/time-slices.ts';
import { loadConfig, type LoadedConfig, type LoadOptions } from '../load.ts';
import { ConfigError, type ConfigProblem, type ConfigWarning } from '../problem.ts';
import { isEmpty, skippedFileWarnings } from '../warnings/skipped-files.ts';
import type { SharedConfig } from './build-teams.ts';
import { readTeams, type TeamsText } from './read.ts';
import { selectTeams, type TeamVersions } from './select-teams.ts';
import { itemsOf, parseTeamFile, type TeamFile } from './team-file.ts';

export interface InvalidTeam {
  readonly name: string;
  readonly file: string;
  readonly problems: readonly ConfigProblem[];
}

/** The active team files, which the next reload falls back to, and the rejected ones. */
export interface LoadedTeams {
  readonly directory: string;
  /** An invalid team has its previous version here, if there is one. */
  readonly versions: TeamVersions;
  readonly invalid: readonly InvalidTeam[];
}

/** A configuration for a command, which fails on any invalid file. */
export interface ConfigWithTeams extends LoadedConfig {
  /** Undefined without `teams` in the extensions. */
  readonly teamsText: TeamsText | undefined;
}

/** Like `loadConfig`, but also reads and merges the teams' files. @throws CodedError */
export async function loadWithTeams(options: LoadOptions): Promise<ConfigWithTeams> {
  const shared = loadConfig(options);
  const settings = shared.config.extensions?.teams;
  return withTeams(shared, options, settings && (await readTeams(settings.directory)));
}

/** Merges files that are already read into `shared`, the result of `loadConfig`. @throws ConfigError if one is invalid */
export function withTeams(
  shared: LoadedConfig,
  options: LoadOptions,
  teamsText: TeamsText | undefined,
): ConfigWithTeams {
  const settings = shared.config.extensions?.teams;
  if (settings === undefined || teamsText === undefined) return { ...shared, teamsText: undefined };
  const { teams, ...loaded } = finish(loadTeams({ loaded: shared, options, settings }, teamsText));
  checkTeams(teams);
  return { ...loaded, teamsText };
}

/** @throws ConfigError with the problems of all invalid files */
export function checkTeams({ invalid }: LoadedTeams): void {
  if (invalid.length > 0) throw new ConfigError(invalid.flatMap(({ problems }) => problems));
}

/** Merges each valid file, and the `running` version of each invalid one. @throws ConfigError; see `selectTeams` */
export function* loadTeams(
  shared: SharedConfig,
  text: TeamsText,
  running: TeamVersions = new Map(),
): Steps<LoadedConfig & { readonly teams: LoadedTeams }> {
  const files = yield* parseFiles(text, shared.options);
  // A truncated file must not remove a running team.
  const empty = files.filter(
    ({ name, locator, problems }) =>
      isEmpty(locator) && !running.has(name) && problems[0]?.code === 'missing',
  );
  const candidates = files.filter((team) => !empty.includes(team));
  const { loaded, selected, rejected } = yield* selectTeams(shared, candidates, running);
  const warnings = [
    ...skippedFileWarnings(
      text.skipped,
      empty.map(({ locator }) => locator),
    ),
    ...missingFileWarnings(shared, files),
    ...ignoredGrantWarnings(shared, selected),
    ...loaded.warnings,
  ];
  const invalid = files.flatMap((team) => {
    const problems = rejected.get(team);
    return problems ? { name: team.name, file: team.source.file, problems } : [];
  });
  const versions = new Map(selected.map(({ name, source }) => [name, source]));
  return { ...loaded, warnings, teams: { directory: text.directory, versions, invalid } };
}

/** One file per team, sorted by name. */
function* parseFiles(
  { files, unreadable }: TeamsText,
  { env }: LoadOptions,
): Steps<readonly TeamFile[]> {
  const teams = new Map<string, TeamFile>();
  const add = (team: TeamFile, error: string | undefined): void => {
    const { file } = team.source;
    const other = teams.get(team.name)?.source.file;
    const message =
      other === undefined ? error : `the team also has the file ${other}: remove one of them`;
    const problem = { code: 'invalid', file, line: 1, column: 1, path: '' };
    teams.set(
      team.name,
      message === undefined ? team : { ...team, problems: [{ ...problem, message }] },
    );
  };
  for (const source of files) add(yield* parseTeamFile(source, env), undefined);
  for (const { file, error } of unreadable)
    add(yield* parseTeamFile({ file, text: '' }, env), `cannot read the file: ${messageOf(error)}`);
  return [...teams.values()].sort((a, b) => (a.name < b.name ? -1 : 1));
}

function missingFileWarnings(
  { loaded, settings }: SharedConfig,
  files: readonly TeamFile[],
): readonly ConfigWarning[] {
  const names = new Set(files.map(({ name }) => name));
  return [...settings.matchers.keys()]
    .filter((name) => !names.has(name))
    .flatMap((name) => {
      const message = `team ${JSON.stringify(name)} has no file in ${settings.directory}; add the file, or remove its matchers`;
      const path = ['teams', 'matchers', name];
      return loaded.locators.extensions?.warning({ code: 'undefined_name', message, path }) ?? [];
    });
}

function ignoredGrantWarnings(
  { loaded }: SharedConfig,
  teams: readonly TeamFile[],
): readonly ConfigWarning[] {
  if (loaded.config.extensions?.access !== undefined) return [];
  const message =
    'grants have no effect, because the extensions file has no access section; add one, or remove them';
  return teams
    .filter(({ locator }) => itemsOf(locator.document.tree, 'grants').length > 0)
    .map(({ locator }) => locator.warning({ code: 'grants_ignored', message, path: ['grants'] }));
}
