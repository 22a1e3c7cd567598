import { toTimestamp } from '../../../base/time/time-format.ts';
import type { Matcher } from '../../../labels/matchers/matcher.ts';
import { nsToMs } from '../../../state/records/records.ts';
import type { SilenceView as StoredSilence } from '../../../muting/silences/query.ts';
import type { MatcherView } from '../../../contract/common.ts';
import type { SilenceView } from '../../../contract/silences.ts';

export function matcherView(matcher: Matcher): MatcherView & { readonly text: string } {
  const { name, operator, value } = matcher;
  return { name, operator, value, text: matcher.toString() };
}

export function silenceView({ record, state }: StoredSilence, alerts?: number): SilenceView {
  return {
    id: record.id,
    state,
    matcherSets: record.matcherSets.map((set) =>
      set.map(({ name, operator, value }) => ({ name, operator, value })),
    ),
    startsAt: toTimestamp(nsToMs(record.startsAtNs)),
    endsAt: toTimestamp(nsToMs(record.endsAtNs)),
    updatedAt: toTimestamp(nsToMs(record.updatedAtNs)),
    createdBy: record.createdBy,
    comment: record.comment,
    annotations: record.annotations,
    ...(alerts === undefined ? {} : { alerts }),
  };
}
