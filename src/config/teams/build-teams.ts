import type { Steps } from '../../base/time-slices.ts';
import type { Config } from '../config.ts';
import { type LoadedConfig, loadExtensions, loadMain, type LoadOptions } from '../load.ts';
import { ConfigError, type ConfigProblem } from '../problem.ts';
import { findForeignMembers } from './members.ts';
import { mergeTeams } from './merge-teams.ts';
import { findForeignReferences, ownersOf } from './names.ts';
import type { SavedVersions } from './saved-versions.ts';
import type { TeamsConfig } from './schema.ts';
import type { TeamFile } from './team-file.ts';

/** The configuration of the main file and the extensions, into which the team files are merged. */
export interface SharedConfig {
  readonly loaded: LoadedConfig;
  readonly options: LoadOptions;
  readonly settings: TeamsConfig;
  /** The versions that the previous process ran. */
  readonly saved?: Pick<SavedVersions, 'has'> | undefined;
  /** Finds the errors that need I/O, and that would otherwise make the server reject the whole configuration. */
  readonly check?: ((loaded: LoadedConfig) => readonly ConfigProblem[]) | undefined;
}

/** The shared configuration with exactly these teams, or the problems of the first stage that fails. */
export function* buildTeams(
  { loaded: shared, options, settings, check }: SharedConfig,
  teams: readonly TeamFile[],
): Steps<LoadedConfig | ConfigError> {
  try {
    const locators = yield* mergeTeams(shared.locators, teams, settings);
    const main = yield* loadMain(locators.main, options);
    const merged = {
      ...main,
      route: withTeamFiles(main.route, teams),
      teams: { origin: locators.main.origin, shared: shared.config },
    };
    const loaded = yield* loadExtensions(merged, locators, options);
    const owners = yield* ownersOf(teams);
    const problems = [
      ...(yield* findForeignReferences(teams, owners)),
      ...(yield* findForeignMembers(loaded.config, owners, options.nowMs)),
      ...(check?.(loaded) ?? []),
    ];
    return problems.length === 0 ? loaded : new ConfigError(problems);
  } catch (error) {
    if (error instanceof ConfigError) return error;
    throw error;
  }
}

function withTeamFiles(root: Config['route'], teams: readonly TeamFile[]): Config['route'] {
  const routes = root.routes.map((route, index) => {
    const team = teams[index];
    return team ? { ...route, teamFile: { team: team.name, path: team.source.file } } : route;
  });
  return { ...root, routes };
}
