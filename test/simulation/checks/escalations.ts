import { clockTime } from '../timeline.ts';
import { type Recipient, ESCALATION_RECEIVERS } from '../replica/configuration.ts';
import { notifyingBoundMs } from './bounds.ts';
import type { Violation } from './check.ts';
import { without } from './intervals.ts';
import { missingResolved, missingFiring } from './notified.ts';
import { type Delivery, idOf, type TraceView } from './trace-view.ts';

/** Time for an acknowledgement to reach every replica without faults. */
const REPLICATION_MS = 3000;
/** Delay of an overdue escalation after a restart (`GRACE_MS` in src/on-call/escalation). */
const GRACE_MS = 10_000;
/** Timestamps are truncated to milliseconds. */
const ROUNDING_MS = 5;

/** Escalations are neither late nor early, skip acknowledged alerts, and are followed by a resolved notification. */
export function checkEscalations(view: TraceView): Violation[] {
  const { escalateAfterMs } = view.trace.plan.settings;
  if (escalateAfterMs === undefined) return [];
  return [...checkInTime(view, escalateAfterMs), ...checkTooEarly(view, escalateAfterMs)];
}

function checkInTime(view: TraceView, afterMs: number): Violation[] {
  const { plan } = view.trace;
  // The first receiver's flush, the delay, and the escalation's flush.
  const boundMs = 2 * notifyingBoundMs(plan) + afterMs + GRACE_MS;
  const acknowledged = view.acknowledged();
  return plan.alerts.flatMap((spec) => {
    const id = idOf(spec);
    const team = view.recipients.get(id)?.find(({ integration }) => integration === 'team/0');
    if (team === undefined) return [];
    const muted = view.muted(id);
    return ESCALATION_RECEIVERS.filter((name) => name !== 'spare').flatMap((name) => {
      const recipient: Recipient = { ...team, integration: `${name}/0` };
      const shownFiring = view.shownFiring(recipient, id);
      return Array.from({ length: plan.replicas }, (_, replica) => replica).flatMap((replica) => {
        const blocked = [...view.unavailability(replica), ...muted];
        return view.firingAt(replica, id).flatMap(({ interval, ended }) => {
          const subject = { id, recipient, replica };
          const open = without(interval, [...blocked, ...acknowledged]);
          return [
            ...(name === 'phone'
              ? missingFiring(view, subject, open, shownFiring, {
                  boundMs,
                  invariant: 'escalated in time',
                })
              : []),
            ...(ended === 'resolved'
              ? missingResolved(view, subject, interval[1], blocked, shownFiring)
              : []),
          ];
        });
      });
    });
  });
}

function checkTooEarly(view: TraceView, afterMs: number): Violation[] {
  const { plan } = view.trace;
  return ESCALATION_RECEIVERS.flatMap((name) =>
    [...view.deliveries].flatMap(([key, deliveries]) => {
      if (!key.startsWith(`${name}/0 `)) return [];
      return deliveries.flatMap((each, i) => {
        const before = deliveries[i - 1]?.firing ?? [];
        const early = each.firing.filter(
          (id) =>
            !before.includes(id) &&
            (isTooEarly(view, id, each, name === 'lead' ? 2 * afterMs : afterMs) ||
              (plan.faults.length === 0 && isUnwarranted(view, id, each, name))),
        );
        if (early.length === 0) return [];
        const message = `#${each.number} escalates ${early.join(' ')} to ${name} at ${clockTime(each.beganMs)}`;
        return [{ invariant: 'no early escalation', atMs: each.deliveredMs, message }];
      });
    }),
  );
}

/** Whether no firing period of the alert began at least `afterMs` ago. */
function isTooEarly(view: TraceView, id: string, { beganMs }: Delivery, afterMs: number): boolean {
  if (view.trace.plan.faultClasses.includes('clock')) return false;
  const firing = view.specs.get(id)?.firing ?? [];
  return !firing.some(([fromMs]) => fromMs + afterMs <= beganMs + ROUNDING_MS);
}

/** Whether the alert was acknowledged, or the first receiver was reached. */
function isUnwarranted(
  view: TraceView,
  id: string,
  { tickMs, beganMs, sender }: Delivery,
  name: string,
): boolean {
  if (name === 'spare') return true;
  return view.acknowledgementsAt(sender.replica).some(({ fromMs, toMs, withdrawnMs, ids }) => {
    const isInEffect = fromMs + REPLICATION_MS < tickMs && beganMs < Math.min(toMs, withdrawnMs);
    const firesAgain = (view.specs.get(id)?.firing ?? []).some(
      ([from]) => from > fromMs && from < tickMs,
    );
    return isInEffect && ids.includes(id) && !firesAgain;
  });
}
