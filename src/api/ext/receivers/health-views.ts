import { forEachInSteps, type Steps } from '../../../base/time-slices.ts';
import { toTimestamp } from '../../../base/time/time-format.ts';
import type { IntegrationHealthView } from '../../../contract/receivers.ts';
import { errorView, personView } from '../../../explain/recipient-views.ts';
import type { HealthSummary } from '../../../generation/cluster-receiver-health.ts';
import type { RecipientReader, StepSummary } from '../../../on-call/readers/recipient-reader.ts';
import { parseIntegrationName } from '../../../notify/notifier.ts';

/** The steps of a team that reach one person by one method, such as on call and as the backup, share a row. */
export function* healthViews(
  all: readonly HealthSummary[],
  recipients: RecipientReader,
): Steps<readonly IntegrationHealthView[]> {
  const rows = new Map<string, IntegrationHealthView>();
  yield* forEachInSteps(all, (health) => {
    const view = healthView(health, recipients.stepOf(health.receiver));
    const key = JSON.stringify([view.receiver, view.method, view.integration, view.index]);
    const known = rows.get(key);
    rows.set(key, known === undefined ? view : merge(known, view));
  });
  return [...rows.values()];
}

function healthView(health: HealthSummary, step: StepSummary | undefined): IntegrationHealthView {
  const { failingSinceMs, lastSuccessAtMs, lastError, pausedUntilMs } = health;
  const { attemptStartedAtMs, unreportedCallAtMs } = health;
  const { lastErrorAtMs, nextRetryAtMs, testSucceededAtMs } = health;
  return {
    receiver: step?.via ?? step?.team ?? health.receiver,
    integration: health.name,
    index: health.index,
    ...personView(parseIntegrationName(health.name), step),
    ...(failingSinceMs === undefined ? {} : { failingSince: toTimestamp(failingSinceMs) }),
    ...(lastSuccessAtMs === undefined ? {} : { lastSuccessAt: toTimestamp(lastSuccessAtMs) }),
    ...(lastError === undefined ? {} : { lastError: errorView(lastError, step) }),
    ...(lastErrorAtMs !== undefined && { lastErrorAt: toTimestamp(lastErrorAtMs) }),
    ...(nextRetryAtMs !== undefined && { nextRetryAt: toTimestamp(nextRetryAtMs) }),
    ...(testSucceededAtMs !== undefined && { testSucceededAt: toTimestamp(testSucceededAtMs) }),
    ...(pausedUntilMs === undefined ? {} : { pausedUntil: toTimestamp(pausedUntilMs) }),
    ...(attemptStartedAtMs !== undefined && { attemptStartedAt: toTimestamp(attemptStartedAtMs) }),
    ...(unreportedCallAtMs !== undefined && { unreportedCallAt: toTimestamp(unreportedCallAtMs) }),
    undelivered: health.undelivered,
    undeliveredCritical: health.undeliveredCritical,
  };
}

/** Steps hold the same alerts, so their counts do not add up. */
function merge(a: IntegrationHealthView, b: IntegrationHealthView): IntegrationHealthView {
  const lastSuccessAt = [a, b]
    .flatMap((each) => each.lastSuccessAt ?? [])
    .sort()
    .at(-1);
  const [worse, better] = a.failingSince === undefined ? [b, a] : [a, b];
  const { lastErrorAt, ...others } = better;
  return {
    ...others,
    ...(worse.lastError === undefined && lastErrorAt !== undefined && { lastErrorAt }),
    ...worse,
    ...(lastSuccessAt !== undefined && { lastSuccessAt }),
    undelivered: Math.max(a.undelivered, b.undelivered),
    undeliveredCritical: Math.max(a.undeliveredCritical, b.undeliveredCritical),
  };
}
