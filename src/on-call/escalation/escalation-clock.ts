import type { SharedClock } from './clock-kind.ts';
import type { EscalationTarget } from './escalation-routes.ts';

/** After a clock starts or resumes, the current receiver gets this long before any escalation. */
const GRACE_MS = 10_000;

/**
 * Measures how long a group's receiver has had to react to an alert. Times are monotonic
 * milliseconds. `sinceMs` is when the first notification was due, shifted by the time spent muted.
 */
export type EscalationClock = ClockState & {
  /** The recorded version that this clock equals or was derived from. Undefined until it is shared. */
  readonly shared?: SharedClock | undefined;
  /** Set unless this process measured the start. Decides the first revision. */
  readonly origin?: 'estimate' | 'group row' | undefined;
};

type ClockState =
  /** `fromMs` is the start of the grace period. */
  | { readonly kind: 'running'; readonly sinceMs: number; readonly fromMs: number }
  /** The alert has been muted since `atMs`. */
  | { readonly kind: 'paused'; readonly sinceMs: number; readonly atMs: number }
  /** The clock restarts from zero when the acknowledgement has ended and it is the receiver's turn. */
  | { readonly kind: 'acknowledged' };

export function acknowledgedClock(clock: EscalationClock | undefined): EscalationClock {
  return clock?.kind === 'acknowledged' ? clock : { kind: 'acknowledged', shared: clock?.shared };
}

/** For an acknowledgement that began and ended between two flushes. Counts the revision that was never recorded. */
export function resetClock({ shared }: EscalationClock): EscalationClock {
  if (shared === undefined) return { kind: 'acknowledged' };
  const { fingerprint, firingSinceMs, revision } = shared;
  return { kind: 'acknowledged', shared: { fingerprint, firingSinceMs, revision: revision + 1 } };
}

export function startedClock(sinceMs: number, nowMs: number): EscalationClock {
  return { kind: 'running', sinceMs, fromMs: nowMs };
}

/** Restarts the grace period of a running clock. */
export function resumedClock(clock: EscalationClock, nowMs: number): EscalationClock {
  return clock.kind === 'running' ? { ...clock, fromMs: nowMs } : clock;
}

/** Pauses the clock of a muted alert. */
export function mutedClock(clock: EscalationClock, nowMs: number): EscalationClock {
  if (clock.kind !== 'running') return clock;
  const { sinceMs, shared, origin } = clock;
  return { kind: 'paused', sinceMs, atMs: nowMs, shared, origin };
}

/**
 * Resumes the clock of an alert that is neither muted nor acknowledged. After a pause, the grace period begins when
 * the flush has waited `peerWaitMs` and may notify.
 */
export function runningClock(
  clock: EscalationClock,
  nowMs: number,
  peerWaitMs: number,
): EscalationClock {
  switch (clock.kind) {
    case 'running':
      return clock;
    case 'paused':
      return {
        ...startedClock(clock.sinceMs + nowMs - clock.atMs, nowMs + peerWaitMs),
        shared: clock.shared,
      };
    case 'acknowledged':
      return { ...startedClock(nowMs, nowMs), shared: clock.shared };
  }
}

/** When the rule is due. Infinity unless the clock is running. */
export function dueAtMs(
  clock: EscalationClock | undefined,
  { rule: { afterMs, unless }, notBeforeMs = -Infinity }: EscalationTarget,
): number {
  if (clock?.kind !== 'running') return Infinity;
  const dueMs = clock.sinceMs + afterMs;
  // A series of handovers must not postpone an unanswered alert indefinitely.
  const postponedMs = unless === 'delivered' ? notBeforeMs : Math.min(notBeforeMs, dueMs + afterMs);
  return Math.max(dueMs, clock.fromMs + Math.min(afterMs, GRACE_MS), postponedMs);
}
