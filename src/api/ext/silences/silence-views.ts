import type { LabelSet } from '../../../labels/label-set.ts';
import { createMatcher, matchesAll, type Matcher } from '../../../labels/matchers/matcher.ts';
import { compareBytewise } from '../../../base/compare.ts';
import { forEachInSteps, type Steps } from '../../../base/time-slices.ts';
import type { Silences } from '../../../muting/silences/silences.ts';
import type { SilenceState } from '../../../muting/silences/silence.ts';
import type { SilenceView as StoredSilence } from '../../../muting/silences/query.ts';
import { isPrimary, relatedIn, type RelatedOf } from '../../../muting/silences/related.ts';
import type { SilenceSort, SilencesResponse, SilenceView } from '../../../contract/silences.ts';
import type { SilenceRecord } from '../../../state/records/records.ts';
import { silenceView } from '../common/views.ts';

const ALL: readonly SilenceState[] = ['active', 'pending', 'expired'];
/** Limits the pending and expired silences whose matches are counted, because each needs a pass over all alerts. */
const MAX_INACTIVE_COUNTED = 100;

const COMPARATORS: Readonly<Record<SilenceSort, (a: StoredSilence, b: StoredSilence) => number>> = {
  newest: (a, b) => Number(b.record.startsAtNs - a.record.startsAtNs),
  creator: (a, b) =>
    compareBytewise(a.record.createdBy.toLowerCase(), b.record.createdBy.toLowerCase()),
};

export interface SilencesQuery {
  readonly states: ReadonlySet<SilenceState> | undefined;
  readonly filter: readonly Matcher[];
  readonly search: string | undefined;
  /** Undefined keeps the order of API v2. */
  readonly sort: SilenceSort | undefined;
  readonly collapsesRelated: boolean;
  readonly limit: number;
  readonly offset: number;
}

/** A page of silences, each with the number of firing alerts that it matches. */
export function* silencesResponse(
  silences: Silences,
  { states, filter, search, sort, collapsesRelated, limit, offset }: SilencesQuery,
  alerts: readonly LabelSet[],
  nowMs: number,
): Steps<SilencesResponse> {
  const relatedOf = relatedIn(silences.records());
  const found = silences
    .query({ states: new Set(ALL), filter }, nowMs)
    .filter((each) => search === undefined || mentions(each, wordsOf(search)));
  const passing = collapsesRelated ? collapse(found, relatedOf) : found;
  const counts = { active: 0, pending: 0, expired: 0 };
  for (const { state } of passing) counts[state]++;
  if (sort !== undefined) passing.sort(COMPARATORS[sort]);
  const page = passing
    .filter(({ state }) => states === undefined || states.has(state))
    .slice(offset, offset + limit);
  const membersOf = (record: SilenceRecord): readonly SilenceRecord[] =>
    collapsesRelated ? [record, ...relatedOf(record)] : [record];
  const matches = yield* matchCounts(page, membersOf, silences, alerts, nowMs);
  const views = page.map((each) => viewWithRelated(each, relatedOf, matches.get(each.record.id)));
  return { counts, offset, page: views };
}

export function viewWithRelated(
  silence: StoredSilence,
  relatedOf: RelatedOf,
  alerts?: number,
): SilenceView {
  const view = silenceView(silence, alerts);
  const related = relatedOf(silence.record)
    .map((record) => silenceView({ ...silence, record }))
    .map(({ id, matcherSets }) => ({ id, matcherSets }));
  return related.length === 0 ? view : { ...view, related };
}

/** Keeps one of each group of related silences: the one that the user wrote, even if only another passes the filter. */
function collapse(found: readonly StoredSilence[], relatedOf: RelatedOf): StoredSilence[] {
  const listed = new Set<string>();
  return found.flatMap(({ record, state }) => {
    if (listed.has(record.id)) return [];
    const related = relatedOf(record);
    for (const { id } of related) listed.add(id);
    return [{ record: related.find(isPrimary) ?? record, state }];
  });
}

/** Ignores quotes, so that matchers are found whether or not the user quotes their values. */
function wordsOf(search: string): readonly string[] {
  return search.toLowerCase().replaceAll('"', '').split(/\s+/);
}

/** Whether each word occurs in the ID, creator, comment or matchers. */
function mentions({ record }: StoredSilence, words: readonly string[]): boolean {
  const { id, createdBy, comment, matcherSets } = record;
  const matchers = matcherSets.flat().map(({ name, operator, value }) => name + operator + value);
  const texts = [id, createdBy, comment, ...matchers].map((text) =>
    text.toLowerCase().replaceAll('"', ''),
  );
  return words.every((word) => texts.some((text) => text.includes(word)));
}

/** By the ID of each silence of the page, the number of alerts that any of its members matches. */
function* matchCounts(
  page: readonly StoredSilence[],
  membersOf: (record: SilenceRecord) => readonly SilenceRecord[],
  silences: Silences,
  alerts: readonly LabelSet[],
  nowMs: number,
): Steps<ReadonlyMap<string, number | undefined>> {
  const active = page.filter(({ state }) => state === 'active').map(({ record }) => record);
  const matches = new Map<string, number | undefined>(active.map(({ id }) => [id, 0]));
  const listedIds = new Map(
    active.flatMap((each) => membersOf(each).map(({ id }) => [id, each.id])),
  );
  if (active.length > 0) {
    yield* forEachInSteps(alerts, (labels) => {
      const decision = silences.decide(labels, nowMs);
      if (decision.kind !== 'muted') return;
      for (const id of new Set(decision.ids.map((each) => listedIds.get(each))))
        if (id !== undefined) matches.set(id, (matches.get(id) ?? 0) + 1);
    });
  }
  const inactive = page.filter(({ state }) => state !== 'active');
  for (const { record } of inactive.slice(0, MAX_INACTIVE_COUNTED))
    matches.set(record.id, yield* countMatches(membersOf(record), alerts));
  return matches;
}

/** Counts the alerts that inactive silences would mute. Undefined if their matchers do not compile. */
function* countMatches(
  records: readonly SilenceRecord[],
  alerts: readonly LabelSet[],
): Steps<number | undefined> {
  try {
    const sets = records
      .flatMap(({ matcherSets }) => matcherSets)
      .filter((set) => set.length > 0)
      .map((set) => set.map(({ operator, name, value }) => createMatcher(operator, name, value)));
    let matches = 0;
    yield* forEachInSteps(alerts, (labels) => {
      if (sets.some((set) => matchesAll(set, labels))) matches++;
    });
    return matches;
  } catch {
    return undefined;
  }
}
