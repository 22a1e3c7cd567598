// Decides between a replica's own clock and the one in the group's record.
import { type Alert, firingSinceOf } from '../../alerts/alert.ts';
import { firingOf, hadBegunBy } from '../../alerts/firing/firing.ts';
import type { Clock } from '../../base/clock.ts';
import type { SharedClock } from './clock-kind.ts';
import { type EscalationClock, resumedClock } from './escalation-clock.ts';
import { monotonicClockOf, wallTimesOf } from './saved-clocks.ts';

/** Replicas flush at slightly different times. A smaller difference is not worth a write. */
const TOLERANCE_MS = 1000;
/** Loses to every measured clock, which starts at revision 0. */
const ESTIMATE_REVISION = -1;

export interface MergedClock {
  readonly clock: EscalationClock;
  /** Set if the record must be updated. */
  readonly update?: SharedClock;
}

/**
 * Whether a recorded clock may be used for the alert's current firing. Replicas can disagree on
 * the start time of a firing, so any clock that does not predate it is accepted too.
 */
export function appliesTo({ firingSinceMs, sinceMs }: SharedClock, alert: Alert): boolean {
  return hadBegunBy(firingOf(alert), Math.max(firingSinceMs, sinceMs ?? firingSinceMs));
}

/** Converts a recorded clock. If it is overdue, the grace period applies. */
export function adoptedClock(shared: SharedClock, time: Clock): EscalationClock {
  return resumedClock({ ...monotonicClockOf(shared, time), shared }, time.monotonic());
}

/**
 * The higher revision wins, then the earlier start. Whether the clock runs is always decided
 * locally, so a record cannot stop the clock of an alert that is neither muted nor acknowledged.
 */
export function mergeClock(
  alert: Alert,
  held: EscalationClock,
  recorded: SharedClock | undefined,
  time: Clock,
): MergedClock {
  const local: EscalationClock = isOfEarlierFiring(alert, held, recorded)
    ? { ...held, shared: undefined, origin: 'estimate' }
    : held;
  const own = sharedVersionOf(alert, local, recorded, time);
  const clock = own === local.shared ? local : { ...local, shared: own };
  if (recorded === undefined) return { clock, update: own };
  // A peer may still hold the other firing. Writing only on a change keeps the two from alternating.
  if (!appliesTo(recorded, alert)) return clock === local ? { clock } : { clock, update: own };
  if (supersedes(own, recorded)) return { clock, update: own };
  if (kindOf(recorded) !== local.kind) return { clock };
  // Keeping the monotonic times makes the clock immune to later steps of the system clock.
  if (isClose(own.sinceMs, recorded.sinceMs) && isClose(own.mutedAtMs, recorded.mutedAtMs))
    return { clock: { ...local, shared: recorded } };
  const adopted = adoptedClock(recorded, time);
  const isGraceAhead = local.kind === 'running' && local.fromMs > time.monotonic();
  return { clock: isGraceAhead ? resumedClock(adopted, local.fromMs) : adopted };
}

/** Whether the clock's revision counts for nothing, because the alert resolved and fired again while this replica was down. */
function isOfEarlierFiring(
  alert: Alert,
  { shared }: EscalationClock,
  recorded?: SharedClock,
): boolean {
  if (recorded === undefined || !appliesTo(recorded, alert)) return false;
  return shared !== undefined && !appliesTo(shared, alert);
}

function sharedVersionOf(
  alert: Alert,
  clock: EscalationClock,
  recorded: SharedClock | undefined,
  time: Clock,
): SharedClock {
  if (clock.shared !== undefined && kindOf(clock.shared) === clock.kind) return clock.shared;
  return {
    fingerprint: alert.labels.fingerprint,
    firingSinceMs: firingSinceOf(alert),
    revision: nextRevision(clock, recorded),
    ...wallTimesOf(clock, time),
  };
}

function nextRevision({ shared, origin }: EscalationClock, recorded?: SharedClock): number {
  if (shared !== undefined) return shared.revision + 1;
  if (origin === 'estimate') return ESTIMATE_REVISION;
  // The record may date from before a rollback, during which only the group row was updated.
  return origin === 'group row' && recorded !== undefined ? recorded.revision + 1 : 0;
}

function supersedes(own: SharedClock, recorded: SharedClock): boolean {
  if (own.revision !== recorded.revision) return own.revision > recorded.revision;
  return (own.sinceMs ?? Infinity) + TOLERANCE_MS < (recorded.sinceMs ?? Infinity);
}

function isClose(aMs = 0, bMs = 0): boolean {
  return Math.abs(aMs - bMs) <= TOLERANCE_MS;
}

function kindOf({ sinceMs, mutedAtMs }: SharedClock): EscalationClock['kind'] {
  if (sinceMs === undefined) return 'acknowledged';
  return mutedAtMs === undefined ? 'running' : 'paused';
}
