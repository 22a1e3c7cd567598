import type { LabelSet } from '../../../labels/label-set.ts';
import { createMatcher, matchesAll, type Matcher } from '../../../labels/matchers/matcher.ts';
import { compareBytewise } from '../../../base/compare.ts';
import { forEachInSteps, type Steps } from '../../../base/time-slices.ts';
import type { Silences } from '../../../muting/silences/silences.ts';
import type { SilenceState } from '../../../muting/silences/silence.ts';
import {
  RELATED_ANNOTATION,
  type SilenceView as StoredSilence,
} from '../../../muting/silences/query.ts';
import {
  MAX_RELATED_SILENCES,
  type SilenceSort,
  type SilencesResponse,
  type SilenceView,
} from '../../../contract/silences.ts';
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
  readonly limit: number;
  readonly offset: number;
}

/** A page of silences, each with the number of firing alerts that it matches. */
export function* silencesResponse(
  silences: Silences,
  { states, filter, search, sort, limit, offset }: SilencesQuery,
  alerts: readonly LabelSet[],
  nowMs: number,
): Steps<SilencesResponse> {
  const passing = silences
    .query({ states: new Set(ALL), filter }, nowMs)
    .filter((each) => search === undefined || mentions(each, wordsOf(search)));
  const counts = { active: 0, pending: 0, expired: 0 };
  for (const { state } of passing) counts[state]++;
  if (sort !== undefined) passing.sort(COMPARATORS[sort]);
  const page = passing
    .filter(({ state }) => states === undefined || states.has(state))
    .slice(offset, offset + limit);
  const views = yield* withMatchCounts(page, silences, alerts, nowMs);
  return { counts, offset, page: withRelated(views, silences, nowMs) };
}

function withRelated(
  views: readonly SilenceView[],
  silences: Silences,
  nowMs: number,
): readonly SilenceView[] {
  if (!views.some(({ annotations }) => RELATED_ANNOTATION in annotations)) return views;
  const unexpired = silences
    .query({ states: new Set(['active', 'pending']), filter: [] }, nowMs)
    .filter(({ record }) => RELATED_ANNOTATION in record.annotations);
  const sets = Map.groupBy(unexpired, ({ record }) => record.annotations[RELATED_ANNOTATION]);
  return views.map((view) => {
    const related = (sets.get(view.annotations[RELATED_ANNOTATION]) ?? [])
      .slice(0, MAX_RELATED_SILENCES + 1)
      .filter(({ record }) => record.id !== view.id)
      .map((each) => ({ id: each.record.id, matcherSets: silenceView(each).matcherSets }));
    return related.length === 0 ? view : { ...view, related };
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

function* withMatchCounts(
  page: readonly StoredSilence[],
  silences: Silences,
  alerts: readonly LabelSet[],
  nowMs: number,
): Steps<readonly SilenceView[]> {
  const matches = new Map<string, number>();
  if (page.some(({ state }) => state === 'active')) {
    yield* forEachInSteps(alerts, (labels) => {
      const decision = silences.decide(labels, nowMs);
      if (decision.kind !== 'muted') return;
      for (const id of decision.ids) matches.set(id, (matches.get(id) ?? 0) + 1);
    });
  }
  let inactive = 0;
  const views: SilenceView[] = [];
  for (const each of page) {
    if (each.state === 'active') views.push(silenceView(each, matches.get(each.record.id) ?? 0));
    else if (inactive++ < MAX_INACTIVE_COUNTED)
      views.push(silenceView(each, yield* countMatches(each, alerts)));
    else views.push(silenceView(each));
  }
  return views;
}

/** Counts the alerts that an inactive silence would mute. Undefined if its matchers do not compile. */
function* countMatches(
  { record }: StoredSilence,
  alerts: readonly LabelSet[],
): Steps<number | undefined> {
  try {
    const sets = record.matcherSets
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
