import { clockTime } from '../timeline.ts';
import { type Recipient, ESCALATION_RECEIVERS } from '../replica/configuration.ts';
import { notifyingBoundMs } from './bounds.ts';
import type { Violation } from './check.ts';
import { reachablePeriods } from './incident-rule.ts';
import { type Interval, overlapsAny, without } from './intervals.ts';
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
            (isTooEarly(view, id, each, name, afterMs) ||
              (plan.faults.length === 0 && isUnwarranted(view, id, each, name))),
        );
        if (early.length === 0) return [];
        const message = `#${each.number} escalates ${early.join(' ')} to ${name} at ${clockTime(each.beganMs)}`;
        return [{ invariant: 'no early escalation', atMs: each.deliveredMs, message }];
      });
    }),
  );
}

/** Whether the timer of the alert's incident cannot have been due. */
function isTooEarly(
  view: TraceView,
  id: string,
  delivery: Delivery,
  name: string,
  afterMs: number,
): boolean {
  if (view.trace.plan.faultClasses.includes('clock')) return false;
  const groupOf = (alert: string): string | undefined =>
    view.recipients
      .get(alert)
      ?.find(({ integration }) => integration === (name === 'spare' ? 'oncall/0' : 'team/0'))
      ?.group;
  const members = [...view.specs.keys()].filter((each) => groupOf(each) === groupOf(id));
  const steps = (name === 'lead' ? ['phone', name] : [name]).map((step) => ({
    waiting: members.flatMap((each) =>
      possiblyWaiting(view, each, `${step}/0 ${groupOf(id)}`, delivery),
    ),
    afterMs: afterMs - ROUNDING_MS,
  }));
  const notified = members.flatMap((each) => possiblyWaiting(view, each, undefined, delivery));
  return !overlapsAny([delivery.tickMs, delivery.beganMs], reachablePeriods(notified, steps));
}

/**
 * When an alert may be firing, and new to the step whose deliveries have this key. With faults, a replica may miss a
 * resolution or a peer's delivery for any length of time.
 */
function possiblyWaiting(
  view: TraceView,
  id: string,
  key: string | undefined,
  judged: Delivery,
): Interval[] {
  const { plan } = view.trace;
  const firing = view.specs.get(id)?.firing ?? [];
  if (plan.faults.length > 0) return firing.map(([fromMs]) => [fromMs, Infinity]);
  const boundMs = notifyingBoundMs(plan);
  const deliveries = view.deliveries.get(key ?? '') ?? [];
  // Paging restarts after an acknowledgement, and after a mute that was notified as a resolution.
  const restartsMs = [...view.acknowledged(), ...view.muted(id)].map(([fromMs]) => fromMs);
  return firing.flatMap(([fromMs, toMs]) => {
    const announced = deliveries.find(
      (each) => each.number < judged.number && each.tickMs > fromMs && each.firing.includes(id),
    );
    const announcedMs = (announced?.deliveredMs ?? Infinity) + REPLICATION_MS;
    const restartMs = Math.max(announcedMs, Math.min(...restartsMs));
    return without(
      [fromMs, toMs + plan.settings.evaluationMs + boundMs],
      [[announcedMs, restartMs]],
    );
  });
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
