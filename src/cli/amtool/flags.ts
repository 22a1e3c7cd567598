import { parseTimestamp } from '../../base/time/timestamp.ts';
import { CLIENT_FLAGS } from '../api-client.ts';
import { type Flags, UsageError } from '../command.ts';

const NO_EFFECT = 'Has no effect. Accepted for compatibility with amtool.';

/** amtool accepts these with every command, so scripts pass them even where they have no effect. */
export const AMTOOL_FLAGS = {
  output: {
    valueName: 'format',
    description: 'Output format of queries.',
    choices: ['simple', 'extended', 'json'],
    default: 'simple',
    aliases: { '-o': '--output', '--format': '--output', '--json': '--output=json' },
  },
  'date.format': {
    valueName: 'layout',
    description: 'Go layout of the times in tables.',
    default: '2006-01-02 15:04:05 MST',
  },
  'no-version-check': { description: NO_EFFECT },
  verbose: { description: NO_EFFECT, aliases: { '-v': '--verbose' } },
  'enable-feature': { valueName: 'features', description: NO_EFFECT },
  ...CLIENT_FLAGS,
} as const satisfies Flags;

/** Parses an optional timestamp flag into milliseconds since the epoch. @throws UsageError */
export function parseTimeFlag(name: string, text: string | undefined): number | undefined {
  if (text === undefined || text === '') return undefined;
  const ms = parseTimestamp(text);
  if (ms !== undefined) return ms;
  throw new UsageError(
    `invalid --${name} ${JSON.stringify(text)}: expected a time such as 2026-03-01T02:00:00+01:00`,
  );
}
