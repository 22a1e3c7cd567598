import { readTextFile } from '../base/node/text-file.ts';
import { readExtensions } from '../config/extension-files/read.ts';
import { type ConfigWithTeams, loadWithTeams } from '../config/teams/load-teams.ts';
import { type Flags, type FlagValues, UsageError } from './command.ts';
import { envToExpand, EXPAND_ENV_FLAG, EXTENSIONS_FLAG } from './common-flags.ts';

/** The flags that accompany `--config.file` in the commands that show routes. */
export const ROUTE_FILE_FLAGS = {
  'config.extensions': {
    ...EXTENSIONS_FLAG,
    description: "Extensions file or directory, to include the teams' routes.",
  },
  'config.expand-env': EXPAND_ENV_FLAG,
} as const satisfies Flags;

type RouteFileFlags = FlagValues<typeof ROUTE_FILE_FLAGS>;

/** @throws CodedError */
export async function loadRouteFiles(
  file: string,
  flags: RouteFileFlags,
): Promise<ConfigWithTeams> {
  const { 'config.extensions': path = '' } = flags;
  const text = await readTextFile(file);
  const extensions = path === '' ? undefined : await readExtensions(path);
  return loadWithTeams({ text, file, extensions, env: envToExpand(flags), mode: 'fallback' });
}

/** Call it before querying a server, which would ignore the flag. */
export function rejectExtensionsFlag(flags: RouteFileFlags): void {
  if (flags['config.extensions'] !== undefined)
    throw new UsageError('--config.extensions requires --config.file');
}
