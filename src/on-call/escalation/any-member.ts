import type { StepState } from './situation.ts';

interface Part<A> extends StepState<A> {
  /** Unlike `isDelivered`, false for a part that is skipped, such as that of the user who escalated. */
  isNotified(alert: A): boolean;
}

/** The delivery of a step's parts as a whole, for `to: everyone`: one person who is reached suffices. */
export function deliveryToAny<A>(own: StepState<A>, parts: readonly Part<A>[]): StepState<A> {
  const latest = (timeOf: (part: StepState<A>) => number): number => Math.max(...parts.map(timeOf));
  return {
    isOutsideIntervals: own.isOutsideIntervals,
    handoverAtMs: own.handoverAtMs,
    gapEndedAtMs: own.gapEndedAtMs,
    get deliveredAtMs() {
      return latest(({ deliveredAtMs }) => deliveredAtMs);
    },
    get awaitsCallOutcome() {
      return parts.some(({ awaitsCallOutcome }) => awaitsCallOutcome);
    },
    get hasFailed() {
      return parts.every(({ hasFailed }) => hasFailed);
    },
    get engagedUntilMs() {
      return latest(({ engagedUntilMs }) => engagedUntilMs);
    },
    queuedUntilMs: (sinceMs) => latest((part) => part.queuedUntilMs(sinceMs)),
    isDelivered: (alert) =>
      parts.some((part) => part.isNotified(alert)) ||
      parts.every((part) => part.isDelivered(alert)),
    resolvedAtMs: (alert) => latest((part) => part.resolvedAtMs(alert)),
    requesterOf: (alert) => own.requesterOf(alert),
  };
}
