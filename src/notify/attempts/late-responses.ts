import { type Clock, sleep } from '../../base/clock.ts';
import type { PendingNotification, Subject } from '../pending-notification.ts';
import type { AwaitedRequest, LateAttempt, LateResult, SendStates } from './send-states.ts';
import type { WaitBudget } from './wait-budget.ts';

/**
 * The longest time that a hanging request delays the group's next notification. Applies to a `LateAttempt` only after a reload.
 * Spec: digest.spec.ts.
 */
const MAX_WAIT_MS = 30_000;
/** For how long the group's next flush, which may be waiting for its peers, reports the result of a late attempt. */
const RESULT_TTL_MS = 300_000;

interface Deps {
  readonly states: SendStates;
  readonly clock: Clock;
}

/**
 * Makes the group's other flushes wait for a request, for that integration only, because they would send a duplicate:
 * - A late attempt. It is awaited until it ends, by as many flushes as that takes.
 * - A digest that is still in flight after the flush of one of its groups has timed out.
 * - The resolution of a muted group, which is due in all sibling routes that share the group key.
 */
export function addAwaitedRequest(
  subject: Subject,
  recorded: Promise<unknown>,
  { states, clock }: Deps,
  attempt?: LateAttempt,
): void {
  const controller = new AbortController();
  const untilMs = attempt === undefined ? clock.monotonic() + MAX_WAIT_MS : Infinity;
  const awaited = { recorded: controller.signal, untilMs, attempt };
  states.update(subject, { awaited });
  void recorded.finally(() => {
    if (states.get(subject).awaited === awaited) states.update(subject, { awaited: undefined });
    controller.abort();
  });
}

export function awaitedRequest(subject: Subject, deps: Deps): AwaitedRequest | undefined {
  const { awaited } = deps.states.get(subject);
  return awaited !== undefined && deps.clock.monotonic() < awaited.untilMs ? awaited : undefined;
}

export function waitForResponse(
  awaited: AwaitedRequest,
  { run, target }: PendingNotification,
  budget: WaitBudget,
  clock: Clock,
): Promise<void> {
  const nowMs = clock.monotonic();
  // A reload may have replaced the server that hangs, so the wait gets a limit. Spec: slow-receivers.spec.ts.
  if (awaited.attempt?.pending.target !== target)
    awaited.untilMs = Math.min(awaited.untilMs, nowMs + MAX_WAIT_MS);
  const leftMs = Math.ceil(awaited.untilMs - nowMs);
  const untilRecorded = (signal: AbortSignal): Promise<void> =>
    sleep(clock, leftMs, AbortSignal.any([awaited.recorded, signal]));
  return awaited.attempt === undefined
    ? budget.spend(run.wait, untilRecorded)
    : untilRecorded(run.retries);
}

/** Returns the result of a late attempt once. */
export function takeLateResult(subject: Subject, { states, clock }: Deps): LateResult | undefined {
  const { lateResult } = states.get(subject);
  if (lateResult === undefined) return undefined;
  states.update(subject, { lateResult: undefined });
  return clock.monotonic() - lateResult.endedMs < RESULT_TTL_MS ? lateResult : undefined;
}
