import { messageOf } from '../../base/errors.ts';
import type { InvalidTeamFile } from '../../contract/status.ts';
import { ConfigError, redactConfigError } from '../problem.ts';
import type { LoadedTeams } from './load-teams.ts';

/** A broken generator can cause thousands, for each of hundreds of teams. */
const MAX_PROBLEMS = 10;

/** The form that may be logged and served. */
export function invalidTeamFiles(teams: LoadedTeams | undefined): readonly InvalidTeamFile[] {
  if (teams === undefined) return [];
  return teams.invalid.map(({ name, file, problems }) => ({
    team: name,
    file,
    error: messageOf(redactConfigError(new ConfigError(problems.slice(0, MAX_PROBLEMS)))),
    hasPreviousVersion: teams.versions.has(name),
  }));
}
