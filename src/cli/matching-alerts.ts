import { CodedError } from '../base/errors.ts';
import { expandMatcherArgs } from './matcher-args.ts';
import { type ApiClient, expectList } from './api-client.ts';
import { UsageError } from './command.ts';

/** Converts arguments to the filters of API v2. The first may be an alert name. */
export function alertFilters(args: readonly string[]): readonly string[] {
  // An unset shell variable must not select every alert that has no name.
  return (args[0] === '' ? args : expandMatcherArgs(args)).map(toFilter);
}

/** @throws CodedError `not_found` if no firing alert matches */
export async function matchingFingerprints(
  client: ApiClient,
  filters: readonly string[],
): Promise<readonly string[]> {
  const query = filters.map((filter) => `filter=${encodeURIComponent(filter)}`).join('&');
  const response = await client.request('GET', `/api/v2/alerts?${query}`);
  const matching = expectList<{ readonly fingerprint: string }>(response, 'fingerprint');
  if (matching.length === 0) throw new CodedError('not_found', 'no firing alerts match');
  return matching.map(({ fingerprint }) => fingerprint);
}

/** Quotes the value, so that users need not, whatever characters it contains. */
function toFilter(matcher: string): string {
  const [, name, operator, value = ''] = /^([^=!~]+)(=~|!~|!=|=)(.*)$/s.exec(matcher) ?? [];
  if (name === undefined || operator === undefined)
    throw new UsageError(`invalid matcher "${matcher}": expected LABEL=VALUE`);
  const isQuoted = value.length > 1 && value.startsWith('"') && value.endsWith('"');
  return `${name}${operator}${isQuoted ? value : JSON.stringify(value)}`;
}
