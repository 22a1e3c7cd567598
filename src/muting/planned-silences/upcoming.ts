import type { Steps } from '../../base/time-slices.ts';
import type { SilenceState } from '../silences/silence.ts';
import { type OccurrenceSearch, occurrenceSearch, type RecurrenceOf } from './occurrences.ts';
import { plannedId } from './planned-record.ts';
import type { OpenPlan, PlannedSilence } from './schema.ts';

const YEAR_MS = 366 * 86_400_000;
/** Two, so that one is left to show when the first is skipped. */
export const MAX_OCCURRENCES = 2;

/** A planned silence and its next occurrences. */
export interface Upcoming {
  readonly silence: PlannedSilence;
  /** The current and following occurrences: at most two, within a year. */
  readonly next: readonly NextOccurrence[];
}

/** Times are wall-clock milliseconds. */
export interface NextOccurrence {
  /** The ID of the occurrence's silence. */
  readonly id: string;
  readonly startsAtMs: number;
  /** Undefined if it is open-ended. */
  readonly endsAtMs: number | undefined;
  /** Undefined if the silence has not been created yet. */
  readonly state?: SilenceState | undefined;
  /** The ID of the silence that a user's edit has put in its place. */
  readonly replacedBy?: string | undefined;
}

export function upcomingSearch(recurrence: RecurrenceOf, nowMs: number): OccurrenceSearch {
  return occurrenceSearch(recurrence, nowMs, { untilMs: nowMs + YEAR_MS, limit: MAX_OCCURRENCES });
}

export function* nextOf(
  silence: PlannedSilence,
  search: OccurrenceSearch,
  nowMs: number,
): Steps<readonly NextOccurrence[]> {
  const { plan } = silence;
  switch (plan.kind) {
    case 'open': {
      const { startsAtMs = nowMs, endsAtMs } = plan;
      const hasEnded = endsAtMs !== undefined && endsAtMs <= nowMs;
      return hasEnded ? [] : [{ id: openId(silence, plan), startsAtMs, endsAtMs }];
    }
    case 'once': {
      const { startsAtMs, endsAtMs } = plan;
      return endsAtMs <= nowMs ? [] : [{ id: plannedId(silence, plan), startsAtMs, endsAtMs }];
    }
    case 'intervals': {
      const found = yield* search(plan.names);
      return found.map((each) => ({ ...each, id: plannedId(silence, each) }));
    }
  }
}

/** The ID of the single silence of an open plan. */
export function openId(
  silence: PlannedSilence,
  { startsAtMs = 0, endsAtMs = 0 }: OpenPlan,
): string {
  return plannedId(silence, { startsAtMs, endsAtMs });
}
