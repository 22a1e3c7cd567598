import { messageOf } from '../../base/errors.ts';
import { createMatcher, matchesAll, type Matcher } from '../../labels/matchers/matcher.ts';
import type { Pairs } from '../../labels/pairs.ts';
import {
  NS_PER_MS,
  nsToMs,
  type MatcherRecord,
  type SilenceRecord,
} from '../../state/records/records.ts';

export type SilenceState = 'active' | 'pending' | 'expired';

/**
 * A silence is expired at the exact millisecond of its end. The clock truncates to milliseconds,
 * and a silence that was just expired must read as expired.
 */
export function stateAt(
  { startsAtNs, endsAtNs }: Pick<SilenceRecord, 'startsAtNs' | 'endsAtNs'>,
  nowNs: bigint,
): SilenceState {
  if (nowNs < startsAtNs) return 'pending';
  return nowNs >= endsAtNs ? 'expired' : 'active';
}

/** A silence matches if all matchers of any one set match. */
export type MatcherSets = readonly (readonly Matcher[])[];

/** A silence record with its compiled matchers. Immutable. */
export class Silence {
  readonly record: SilenceRecord;
  /** Empty, and matching nothing, if there are no sets or a matcher does not compile. */
  readonly matcherSets: MatcherSets;
  /** The compile error, if any. */
  readonly problem: string | undefined;

  /** The first whole millisecond at which it is no longer pending. */
  readonly startsAtMs: number;
  /** The first whole millisecond at which it is expired. */
  readonly endsAtMs: number;

  private constructor(record: SilenceRecord, sets: MatcherSets, problem: string | undefined) {
    this.record = compacted(record, sets);
    this.startsAtMs = ceilToMs(record.startsAtNs);
    this.endsAtMs = ceilToMs(record.endsAtNs);
    this.matcherSets = sets;
    this.problem = problem;
  }

  /** Compiles a record. Reuses the matchers of the previous version if they are unchanged. */
  static of(record: SilenceRecord, previous?: Silence): Silence {
    if (previous !== undefined && sameMatcherSets(previous.record.matcherSets, record.matcherSets))
      return new Silence(record, previous.matcherSets, previous.problem);
    try {
      return new Silence(record, compile(record.matcherSets), undefined);
    } catch (error) {
      return new Silence(record, [], messageOf(error));
    }
  }

  get id(): string {
    return this.record.id;
  }

  stateAt(nowMs: number): SilenceState {
    if (nowMs < this.startsAtMs) return 'pending';
    return nowMs >= this.endsAtMs ? 'expired' : 'active';
  }

  matches(labels: Pairs): boolean {
    return this.matcherSets.some((matchers) => matchesAll(matchers, labels));
  }
}

const NO_ANNOTATIONS = Object.freeze({});

/** An equal record that takes a fifth less memory, because a compiled matcher also serves as its own record. */
function compacted(record: SilenceRecord, sets: MatcherSets): SilenceRecord {
  return {
    ...record,
    matcherSets: sets.length === record.matcherSets.length ? sets : record.matcherSets,
    annotations: Object.keys(record.annotations).length === 0 ? NO_ANNOTATIONS : record.annotations,
  };
}

/** Rounds up, so that comparisons with whole milliseconds agree with the nanosecond value. */
function ceilToMs(ns: bigint): number {
  return nsToMs(ns + NS_PER_MS - 1n);
}

/** Ignores empty sets, which would match every alert. */
function compile(sets: SilenceRecord['matcherSets']): MatcherSets {
  return sets
    .filter((matchers) => matchers.length > 0)
    .map((matchers) =>
      matchers.map(({ operator, name, value }) => createMatcher(operator, name, value)),
    );
}

/** Whether the matchers are equal and in the same order, as an update in place requires. */
export function sameMatcherSets(
  a: SilenceRecord['matcherSets'],
  b: SilenceRecord['matcherSets'],
): boolean {
  return (
    a === b || (a.length === b.length && a.every((matchers, i) => sameMatchers(matchers, b[i])))
  );
}

function sameMatchers(a: readonly MatcherRecord[], b: readonly MatcherRecord[] = []): boolean {
  return (
    a.length === b.length &&
    a.every((matcher, i) => {
      const other = b[i];
      return (
        matcher.name === other?.name &&
        matcher.operator === other.operator &&
        matcher.value === other.value
      );
    })
  );
}
