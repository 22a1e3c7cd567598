// When an acknowledgement ends, receivers with escalation are notified again.
import { clockTime } from '../timeline.ts';
import type { AcknowledgedSpan } from '../trace.ts';
import { longestWaitMs, SEND_MS } from './bounds.ts';
import type { Violation } from './check.ts';
import type { Delivery, TraceView } from './trace-view.ts';

/** Time for a withdrawal to reach every replica without faults. */
const REPLICATION_MS = 3000;
/** A notification this shortly before the end counts (`SKEW_MS` in src/on-call/acknowledgements). */
const TOLERANCE_MS = 10_000;
const STEPS = ['team/0', 'phone/0', 'lead/0'];

/** Whether an acknowledgement of one of the alerts ended between two notifications. */
export function isRestart(view: TraceView, first: Delivery, second: Delivery): boolean {
  const { plan, acknowledgements } = view.trace;
  if (plan.settings.escalateAfterMs === undefined) return false;
  return acknowledgements.some(
    ({ ids, toMs, withdrawnMs }) =>
      second.firing.some((id) => ids.includes(id)) &&
      // A withdrawal may fail.
      [toMs, withdrawnMs].some(
        (endMs) => first.beganMs < endMs + view.skewMs && endMs - view.skewMs <= second.deliveredMs,
      ),
  );
}

export function checkRestarts(view: TraceView): Violation[] {
  const { plan, acknowledgements } = view.trace;
  const { escalateAfterMs } = plan.settings;
  const hasAlertmanager = plan.order === 'sorted' && !plan.database && plan.replicas > 1;
  if (escalateAfterMs === undefined || plan.faults.length > 0 || hasAlertmanager) return [];
  return acknowledgements.flatMap((span) =>
    span.ids.flatMap((id) => checkSteps(view, span, id, escalateAfterMs)),
  );
}

function checkSteps(
  view: TraceView,
  span: AcknowledgedSpan,
  id: string,
  afterMs: number,
): Violation[] {
  const { plan, acknowledgements } = view.trace;
  if (view.recipients.get(id)?.some(({ integration }) => integration === STEPS[0]) !== true)
    return [];
  const endMs = Math.min(span.toMs, span.withdrawnMs);
  // A flush in progress, and the step's own.
  const flushMs = 2 * (longestWaitMs(plan) + SEND_MS) + REPLICATION_MS;
  const listing = [...view.deliveries.values()].flat().filter(({ firing }) => firing.includes(id));
  if (!listing.some(({ integration, beganMs }) => integration === STEPS[0] && beganMs < endMs))
    return [];
  return STEPS.flatMap((step, level): Violation[] => {
    const turnMs = endMs + level * afterMs;
    const atMs = turnMs + (level + 1) * flushMs;
    const hasOther = acknowledgements.some(
      (each) => each !== span && each.fromMs < atMs && each.toMs > endMs,
    );
    if (atMs > plan.endMs || hasOther || !view.isNotifiableThroughout(id, span.fromMs, atMs))
      return [];
    const sent = listing.filter(
      ({ integration, deliveredMs }) =>
        integration === step &&
        deliveredMs >= endMs - TOLERANCE_MS - SEND_MS &&
        deliveredMs <= atMs,
    );
    const isEarly = sent.some(
      ({ reason, firing, beganMs, deliveredMs }) =>
        reason === 'repeat interval elapsed' &&
        firing.length === 1 &&
        level > 0 &&
        beganMs > endMs &&
        deliveredMs < turnMs,
    );
    if (sent.length > 0 && !isEarly) return [];
    const message = `${step} was ${isEarly ? 'notified early' : 'not notified'} of ${id} after its acknowledgement ended at ${clockTime(endMs)}`;
    return [{ invariant: 'paging restarts', atMs, message }];
  });
}
