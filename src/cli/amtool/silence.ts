import { parsePromDuration } from '../../base/duration.ts';
import { formatMatcher } from '../../labels/matchers/matcher.ts';
import { type ApiClient, EmptyNotFoundError, expectObject, ResponseError } from '../api-client.ts';
import { type Flag, type FlagValues, UsageError } from '../command.ts';
import { jsonLine } from '../text.ts';
import type { AMTOOL_FLAGS } from './flags.ts';
import { type Columns, formatDate, formatTable } from './table.ts';

/** The fields of an API v2 silence that the tables show. */
export interface Silence {
  readonly id: string;
  readonly matchers: readonly {
    readonly name: string;
    readonly value: string;
    readonly isRegex: boolean;
    readonly isEqual?: boolean;
  }[];
  readonly startsAt: string;
  readonly endsAt: string;
  readonly updatedAt: string;
  readonly createdBy: string;
  readonly comment: string;
  readonly status: { readonly state: 'pending' | 'active' | 'expired' };
}

/** `--quiet` of the commands that print silences. */
export const QUIET_FLAG = {
  description: 'Print only the IDs.',
  aliases: { '-q': '--quiet' },
} as const satisfies Flag;

/** Creates a silence, or updates the one with its `id`. Returns the ID, which an update may change. */
export async function postSilence(client: ApiClient, silence: object): Promise<string> {
  const response = await client.request('POST', '/api/v2/silences', silence);
  return expectObject<{ readonly silenceID: string }>(response, 'silenceID').silenceID;
}

/** Returns milliseconds. @throws UsageError */
export function parseDurationFlag(text: string): number {
  try {
    const ms = parsePromDuration(text);
    if (ms > 0) return ms;
  } catch {
    // Reported below, with an example.
  }
  throw new UsageError(
    `invalid --duration ${JSON.stringify(text)}: expected a positive duration such as 30m or 2d`,
  );
}

/** Formats silences as `--quiet` and `--output` specify. Tables are sorted by end time. */
export function formatSilences(
  silences: readonly Silence[],
  flags: FlagValues<typeof AMTOOL_FLAGS> & { readonly quiet: boolean },
): string {
  if (flags.quiet) return silences.map(({ id }) => `${id}\n`).join('');
  if (flags.output === 'json') return jsonLine(silences);
  const sorted = silences.toSorted((a, b) => Date.parse(a.endsAt) - Date.parse(b.endsAt));
  return formatTable(columnsOf(flags.output, flags['date.format']), sorted);
}

function columnsOf(output: 'simple' | 'extended', layout: string): Columns<Silence> {
  if (output === 'simple')
    return {
      ID: ({ id }) => id,
      Matchers: (silence) => matchersOf(silence).join(' '),
      'Ends At': ({ endsAt }) => formatDate(endsAt, layout),
      'Created By': ({ createdBy }) => createdBy,
      Comment: ({ comment }) => comment,
    };
  return {
    ID: ({ id }) => id,
    Matchers: (silence) => `{${matchersOf(silence).join(',')}}`,
    'Starts At': ({ startsAt }) => formatDate(startsAt, layout),
    'Ends At': ({ endsAt }) => formatDate(endsAt, layout),
    'Updated At': ({ updatedAt }) => formatDate(updatedAt, layout),
    'Created By': ({ createdBy }) => createdBy,
    Comment: ({ comment }) => comment,
  };
}

function matchersOf({ matchers }: Silence): string[] {
  return matchers.map(({ name, value, isRegex, isEqual = true }) => {
    const [positive, negative] = isRegex ? (['=~', '!~'] as const) : (['=', '!='] as const);
    return formatMatcher({ name, value, operator: isEqual ? positive : negative });
  });
}

/** Gets or expires a silence. @throws ResponseError that names the ID if the server has no such silence */
export async function requestSilence(
  client: ApiClient,
  method: 'GET' | 'DELETE',
  id: string,
): Promise<unknown> {
  try {
    return await client.request(method, `/api/v2/silence/${encodeURIComponent(id)}`);
  } catch (error) {
    if (!(error instanceof EmptyNotFoundError)) throw error;
    const remedy = 'list the IDs with "tocsin silence query"';
    throw new ResponseError(404, `silence ${JSON.stringify(id)} not found; ${remedy}`);
  }
}
