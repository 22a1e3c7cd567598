import type { LabelSet } from '../../labels/label-set.ts';
import { matchesAll } from '../../labels/matchers/matcher.ts';
import { ActiveSources } from './active-sources.ts';
import type { InhibitRuleConfig } from './schema.ts';

interface Source {
  /** Whether it also matches the rule's target matchers. */
  readonly isTarget: boolean;
  endsAtMs: number;
}

/** The firing sources, valid from `sinceMs` (inclusive) to `untilMs` (exclusive). */
interface Span {
  readonly sinceMs: number;
  readonly untilMs: number;
  readonly all: ActiveSources;
  /** The sources that do not also match the rule's target matchers. */
  readonly oneSided: ActiveSources;
}

/** The sources of one rule that share the values of its `equal` labels. */
export class Bucket {
  readonly rule: InhibitRuleConfig;
  readonly #sources = new Map<LabelSet, Source>();
  #span: Span | undefined;

  constructor(rule: InhibitRuleConfig) {
    this.rule = rule;
  }

  get size(): number {
    return this.#sources.size;
  }

  /** Adds a source or updates its end time, which is Infinity if it has none. */
  put(labels: LabelSet, endsAtMs: number): void {
    let source = this.#sources.get(labels);
    if (source === undefined) {
      source = { isTarget: matchesAll(this.rule.targetMatchers, labels), endsAtMs: -Infinity };
      this.#sources.set(labels, source);
    }
    // A resend only extends a firing source, so the cached span usually stays valid.
    if (this.#span !== undefined && !hasSameStatus(this.#span, source.endsAtMs, endsAtMs))
      this.#span = undefined;
    source.endsAtMs = endsAtMs;
  }

  remove(labels: LabelSet): void {
    if (this.#sources.delete(labels)) this.#span = undefined;
  }

  /** The sources that inhibit an alert at `nowMs`. A target that is itself a source sees only the one-sided ones. */
  inhibiting(labels: LabelSet, nowMs: number): ActiveSources {
    if (!matchesAll(this.rule.targetMatchers, labels)) return ActiveSources.none;
    let span = this.#span;
    if (span === undefined || nowMs < span.sinceMs || nowMs >= span.untilMs) {
      span = spanAt(this.#sources, nowMs);
      this.#span = span;
    }
    return matchesAll(this.rule.sourceMatchers, labels) ? span.oneSided : span.all;
  }
}

/** Whether both end times give the same status throughout the span. */
function hasSameStatus({ sinceMs, untilMs }: Span, a: number, b: number): boolean {
  return (a <= sinceMs && b <= sinceMs) || (a >= untilMs && b >= untilMs);
}

function spanAt(sources: ReadonlyMap<LabelSet, Source>, nowMs: number): Span {
  const all: LabelSet[] = [];
  const oneSided: LabelSet[] = [];
  let sinceMs = -Infinity;
  let untilMs = Infinity;
  for (const [labels, { isTarget, endsAtMs }] of sources) {
    if (endsAtMs <= nowMs) {
      sinceMs = Math.max(sinceMs, endsAtMs);
      continue;
    }
    untilMs = Math.min(untilMs, endsAtMs);
    all.push(labels);
    if (!isTarget) oneSided.push(labels);
  }
  const active = ActiveSources.of(all);
  const sameForAll = oneSided.length === all.length;
  return {
    sinceMs,
    untilMs,
    all: active,
    oneSided: sameForAll ? active : ActiveSources.of(oneSided),
  };
}
