import * as z from 'zod/mini';
import { messageOf } from '../../../base/errors.ts';
import type { MatcherParser } from '../../../labels/matchers/matcher-parser.ts';
import type { Matcher } from '../../../labels/matchers/matcher.ts';
import { compileAnchored } from '../../../go/regexp/regexp.ts';
import { exceededPatternLimit } from '../../../go/regexp/regexp-limits.ts';
import { ALERT_STATES, type AlertState } from '../../../contract/alert-view.ts';
import { invalid, parseFilter, rejectIfExceeded } from '../common/errors.ts';
import {
  enumListParam,
  listParam,
  singleParam,
  textParam,
  timestampParam,
} from '../common/query-params.ts';
import { SORT_ORDERS, type SortOrder } from '../../../explain/sort-order.ts';

/** The query parameters that select, group and sort alerts. */
export const alertListQuery = z.object({
  filter: listParam('A matcher such as `severity=~"a|b"`. All must match.'),
  receiver: textParam('An anchored regular expression for the receiver name.'),
  person: textParam('Only alerts that this person was notified of, or is about to be.'),
  state: enumListParam(ALERT_STATES, 'Alerts in any of these states.'),
  acknowledged: singleParam(
    z.optional(z.enum(['true', 'false'])),
    'Only acknowledged or only unacknowledged alerts.',
  ),
  text: listParam('Case-insensitive text in label or annotation values. All must be found.'),
  sort: singleParam(
    z.optional(z.enum(SORT_ORDERS)),
    '`severity` sorts by severity, then newest first. By default, groups are sorted by labels.',
  ),
  started_after: timestampParam('Only alerts that started at or after this time.'),
  started_before: timestampParam('Only alerts that started at or before this time.'),
  group_by: listParam(
    'Groups by these labels instead of by aggregation group. One empty value yields a single group.',
  ),
});
export type AlertListParams = z.infer<typeof alertListQuery>;

/** `AlertListParams` with compiled matchers. Undefined fields do not restrict the list. */
export interface AlertListQuery {
  readonly matchers: readonly Matcher[];
  readonly wantsReceiver: ((name: string) => boolean) | undefined;
  readonly person: string | undefined;
  readonly states: ReadonlySet<AlertState> | undefined;
  readonly acknowledged: boolean | undefined;
  readonly texts: readonly string[];
  readonly startedAfterMs: number;
  readonly startedBeforeMs: number;
  /** Undefined sorts by labels. */
  readonly sort: SortOrder | undefined;
  /** Undefined uses the aggregation groups. */
  readonly groupBy: readonly string[] | undefined;
  /** Cache key: equal for equivalent queries. */
  readonly key: string;
}

/** @throws ApiError 400 */
export function compileAlertListQuery(
  params: AlertListParams,
  parser: MatcherParser,
): AlertListQuery {
  const {
    receiver,
    person,
    state,
    acknowledged,
    sort,
    started_after: afterMs,
    started_before: beforeMs,
    group_by: groupBy,
  } = params;
  const matchers = parseFilter(params.filter, parser);
  const texts = params.text.filter((text) => text !== '');
  return {
    matchers,
    wantsReceiver: receiver === undefined ? undefined : receiverFilter(receiver),
    person,
    states: state && new Set(state),
    acknowledged: acknowledged && acknowledged === 'true',
    texts,
    startedAfterMs: afterMs ?? -Infinity,
    startedBeforeMs: beforeMs ?? Infinity,
    sort,
    groupBy: groupBy.length === 0 ? undefined : groupBy.filter((name) => name !== ''),
    key: JSON.stringify([
      matchers.map(String),
      receiver,
      person,
      state?.toSorted(),
      acknowledged,
      texts,
      afterMs,
      beforeMs,
      sort,
      groupBy,
    ]),
  };
}

function receiverFilter(pattern: string): (name: string) => boolean {
  rejectIfExceeded('receiver', exceededPatternLimit([pattern]));
  try {
    const regexp = compileAnchored(pattern);
    return (name) => regexp.test(name);
  } catch (error) {
    throw invalid('receiver', messageOf(error));
  }
}
