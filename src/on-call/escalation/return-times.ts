// "Return": when a target's steps have run out or failed. Pure, like `advance`, whose result it reads.
import { MINUTE_MS } from '../../base/duration.ts';
import type { EscalationRule } from '../../notify/escalation-rule.ts';
import type { Directory } from '../people/directory.ts';
import { UNDELIVERED } from '../people/steps.ts';
import type { Progress } from './advance.ts';
import type { Step } from './chain.ts';
import { dueTimeOf } from './due-time.ts';
import { arrivalOf } from './incident.ts';
import type { RuleAlert, Situation } from './situation.ts';

/** How long the last step of a target has to acknowledge. */
export const UNANSWERED: Omit<EscalationRule, 'receiver'> = {
  ...UNDELIVERED,
  unless: 'acknowledged',
  afterMs: 10 * MINUTE_MS,
};

export interface ReturnTime extends Pick<EscalationRule, 'unless' | 'afterMs'> {
  /** Wall-clock milliseconds. */
  readonly dueMs: number;
}

/** When each open alert that waits for no further step returns to its own chain. */
export function returnTimes<A extends RuleAlert>(
  chain: readonly Step[],
  { incident, pending }: Progress<A>,
  situation: Situation<A>,
  { steps }: Pick<Directory, 'steps'>,
): ReadonlyMap<A, ReturnTime> {
  const isFallback = ({ route }: Step): boolean =>
    steps.get(route.options.receiver)?.target.kind === 'fallback';
  const { resumed, isolation } = situation;
  const escalating = new Set(pending.flatMap(({ alerts }) => alerts));
  const times = new Map<A, ReturnTime>();
  for (const alert of situation.alerts) {
    if (alert.isAcknowledged || alert.isMuted || alert.awaitsResend || escalating.has(alert))
      continue;
    const reached = chain.flatMap((step) => {
      const arrival = arrivalOf(incident.get(step.id), alert, situation.stateOf(step).gapEndedAtMs);
      return arrival === undefined ? [] : { step, arrival };
    });
    // The furthest step decides, not the latest: "Escalate now" can overtake the timers.
    const last = reached.findLast(({ step }) => !isFallback(step));
    if (last === undefined || reached.some(({ arrival }) => arrival.kind === 'paused')) continue;
    const { step, arrival } = last;
    const from = situation.stateOf(step);
    const rule = from.isDelivered(alert) ? UNANSWERED : UNDELIVERED;
    // The fallback of a failed step gets its time to notify too.
    const fallbackMs = rule === UNDELIVERED ? reached.map((each) => each.arrival.atMs) : [];
    const sinceMs = Math.max(arrival.atMs, arrival.sinceMs, ...fallbackMs);
    const arrivals = arrival.kind === 'running' ? [arrival] : [];
    const { dueMs } = dueTimeOf({ rule, sinceMs, from, arrivals, resumed, isolation });
    times.set(alert, { unless: rule.unless, afterMs: rule.afterMs, dueMs });
  }
  return times;
}
