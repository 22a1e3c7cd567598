// Decides which version of each team's file runs: the one on disk, the running one, or none.
import type { Steps } from '../../base/time-slices.ts';
import type { FileText } from '../extension-files/texts.ts';
import type { LoadedConfig } from '../load.ts';
import { ConfigError, type ConfigProblem } from '../problem.ts';
import { buildTeams, type SharedConfig } from './build-teams.ts';
import { findCollisions, type ProblemsByTeam } from './names.ts';
import { parseTeamFile, type TeamFile } from './team-file.ts';

/** The files in effect, by team name. */
export type TeamVersions = ReadonlyMap<string, FileText>;

export interface Selection {
  readonly loaded: LoadedConfig;
  readonly selected: readonly TeamFile[];
  /** Of the files on disk that were rejected. */
  readonly rejected: ProblemsByTeam;
}

/**
 * Loads the valid files among `files`, and the `running` version of the others.
 * @throws ConfigError if a running version no longer loads, because dropping its team would lose pages
 */
export function* selectTeams(
  shared: SharedConfig,
  files: readonly TeamFile[],
  running: TeamVersions,
): Steps<Selection> {
  const candidates = new Map(files.map((team) => [team.name, team]));
  const rejected = new Map<TeamFile, readonly ConfigProblem[]>();
  const isRunning = ({ name, source, problems }: TeamFile): boolean =>
    problems.length === 0 && running.get(name)?.text === source.text;
  const { saved } = shared;
  const unchanged = new Set(
    running.size === 0 ? files.filter(({ name, source }) => saved?.has(name, source.text)) : [],
  );
  const rankOf = (team: TeamFile): number =>
    isRunning(team) || unchanged.has(team) ? 0 : running.has(team.name) ? 1 : 2;

  function* reject(invalid: ProblemsByTeam): Steps<void> {
    for (const [team, problems] of invalid) {
      if (isRunning(team)) throw new ConfigError(problems);
      rejected.set(team, problems);
      const previous = running.get(team.name);
      if (previous === undefined) candidates.delete(team.name);
      else candidates.set(team.name, yield* parseTeamFile(previous, shared.options.env));
    }
  }

  const malformed = files.filter(({ problems }) => problems.length > 0);
  yield* reject(new Map(malformed.map((team) => [team, team.problems])));
  // Each round rejects at least one changed file.
  for (;;) {
    const collisions = yield* findCollisions([...candidates.values()], rankOf);
    const selected = [...candidates.values()].filter((team) => !collisions.has(team));
    const result = yield* buildTeams(shared, selected);
    if (result instanceof ConfigError) {
      // A team that lost a name is kept for the next round, because the winner may be invalid.
      const changed = selected.filter((team) => !isRunning(team));
      yield* reject(yield* findCause(shared, selected.filter(isRunning), changed, result));
    } else if (collisions.size > 0) yield* reject(collisions);
    else return { loaded: result, selected, rejected };
  }
}

/** @throws ConfigError if `unchanged` fails alone */
function* findCause(
  shared: SharedConfig,
  unchanged: readonly TeamFile[],
  changed: readonly TeamFile[],
  error: ConfigError,
): Steps<ProblemsByTeam> {
  const located = problemsIn(changed, error);
  if (located.size > 0) return located;
  const result = changed.length === 0 ? error : yield* buildTeams(shared, unchanged);
  if (result instanceof ConfigError) throw result;
  return yield* bisect(shared, unchanged, changed, error);
}

/** For an error that is located in another file than its cause, such as that of a contact method for a team's person. */
function* bisect(
  shared: SharedConfig,
  valid: readonly TeamFile[],
  suspects: readonly TeamFile[],
  error: ConfigError,
): Steps<ProblemsByTeam> {
  const middle = Math.ceil(suspects.length / 2);
  const halves = suspects.length > 1 ? [suspects.slice(0, middle), suspects.slice(middle)] : [];
  const found = new Map<TeamFile, readonly ConfigProblem[]>();
  for (const half of halves) {
    const result = yield* buildTeams(shared, [...valid, ...half]);
    if (!(result instanceof ConfigError)) continue;
    for (const [team, problems] of yield* bisect(shared, valid, half, result))
      found.set(team, problems);
  }
  // If each half is valid, they exceed a limit together.
  return found.size > 0 ? found : new Map(suspects.slice(-1).map((team) => [team, error.problems]));
}

function problemsIn(teams: readonly TeamFile[], { problems }: ConfigError): ProblemsByTeam {
  const byFile = Map.groupBy(problems, ({ file }) => file);
  return new Map(
    teams.flatMap((team) => {
      const own = byFile.get(team.source.file);
      return own === undefined ? [] : [[team, own] as const];
    }),
  );
}
