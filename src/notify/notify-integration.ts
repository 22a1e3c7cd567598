import type { SendDependencies } from './attempt-sender.ts';
import type { CurrentDecision } from './current-decision.ts';
import { type IntegrationOutcome, isStillQueued, shouldNotify } from './flush.ts';
import { traceLogEntry } from './log-reader.ts';
import { isUnwantedResolution, notificationOf, type Subject } from './pending-notification.ts';
import { record, renew } from './record.ts';
import { canceled, RetryLoop, type RetryOutcome } from './retry.ts';
import { WaitBudget } from './wait-budget.ts';

/** Acts on the decision for one integration. Starts the first attempt synchronously if nothing delays it. */
export async function notifyIntegration(
  decision: CurrentDecision,
  deps: SendDependencies,
): Promise<IntegrationOutcome> {
  const { clock, lateResponses } = deps;
  const budget = new WaitBudget(decision.pending.run, clock);
  const lateResponse = lateResponses.wait(decision.pending, budget);
  if (lateResponse !== undefined) {
    await lateResponse;
    decision.delayedByReceiver();
    decision.refresh();
    traceLogEntry(decision.pending, deps);
  }
  const { pending } = decision;
  const { integration, metrics } = pending.target;
  const sending = send(decision, budget, deps);
  if (pending.isClosing) lateResponses.add(pending, sending);
  const { name, index } = integration;
  const outcome = { integration: name, index, reason: pending.reason, ...(await sending) };
  // The trace needs what the attempts do not show: a peer's notification, or a timeout in the queue.
  if (outcome.kind !== 'sent' && outcome.kind !== 'unwanted' && decision.hasEntryChanged)
    traceLogEntry(pending, deps);
  if (outcome.kind === 'failed') {
    metrics.failed(outcome.failure);
    const { alerts } = notificationOf(pending);
    if (outcome.failure !== 'contextCanceled')
      pending.flush.trace?.timedOut(integration, alerts, outcome.message, clock.now());
  } else if (!isStillQueued(outcome)) clearFailure(pending, deps);
  return outcome;
}

/** Call it when the notification was sent or is no longer needed. */
export function clearFailure(subject: Subject, { failures, keys }: SendDependencies): void {
  failures.clear(subject);
  keys.clear(subject);
}

async function send(
  decision: CurrentDecision,
  budget: WaitBudget,
  deps: SendDependencies,
): Promise<RetryOutcome> {
  const { pending } = decision;
  if (pending.isOnHold) await renew(pending, deps.clock);
  if (!shouldNotify(pending.reason)) return { kind: 'skipped' };
  pending.target.metrics.started();
  if (pending.run.isWaitCanceled) return canceled(pending);
  if (!isUnwantedResolution(pending)) return new RetryLoop(deps, decision, budget).send();
  await record(pending, {}, deps);
  return { kind: 'unwanted' };
}
