import { processEnvironment } from '../base/node/runtime.ts';
import type { Env } from '../config/expand-env.ts';
import type { Flag } from './command.ts';

/** `--format` of commands that print text or JSON. */
export const FORMAT_FLAG = {
  valueName: 'format',
  description: 'Output format.',
  choices: ['text', 'json'],
  default: 'text',
  aliases: { '--json': '--format=json' },
} as const satisfies Flag;

/** `--config.extensions`. */
export const EXTENSIONS_FLAG = {
  valueName: 'path',
  description: 'Extensions file or directory.',
  aliases: { '--extensions': '--config.extensions' },
} as const satisfies Flag;

/** `--config.expand-env`. */
export const EXPAND_ENV_FLAG = {
  description: 'Expand ${NAME} and ${NAME:-default} in configuration files from the environment.',
} as const satisfies Flag;

/** The variables to expand. Undefined without `--config.expand-env`. */
export function envToExpand(flags: { readonly 'config.expand-env': boolean }): Env | undefined {
  return flags['config.expand-env'] ? processEnvironment() : undefined;
}

/** `--storage.path`. */
export const STORAGE_PATH_FLAG = {
  valueName: 'directory',
  description: "Tocsin's data directory.",
  default: 'data/',
} as const satisfies Flag;
