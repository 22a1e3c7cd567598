// The two changes that `keep_firing` makes to an alert. See README.md.
import { type Alert, isResolvedAt, lifetimeMs, TIME_TOLERANCE_MS, versionOf } from '../alert.ts';
import { senderTimesOf } from '../firing/sender-times.ts';
import { storedIdentity } from '../source-identity.ts';
import { type KeepFiringRule, keepFiringMs } from './schema.ts';

/** The alert to store instead of a resolution. Undefined if `incoming` applies as usual. */
export function recoveredAlert(
  existing: Alert,
  incoming: Alert,
  rules: readonly KeepFiringRule[],
): Alert | undefined {
  const nowMs = incoming.updatedAtMs;
  // The end of a recovery can be slightly in the future, because the sender's clock is ahead.
  const isRecovery = !incoming.timeout && lifetimeMs(incoming) <= TIME_TOLERANCE_MS;
  if (!isRecovery || incoming.isFinal === true || isResolvedAt(existing, nowMs)) return undefined;
  const forMs = keepFiringMs(rules, existing.labels);
  const recoveredAtMs = Math.min(recoveryMs(existing, incoming), nowMs + TIME_TOLERANCE_MS);
  if (forMs === 0 || recoveredAtMs + forMs <= nowMs) return undefined;
  return {
    labels: existing.labels,
    annotations: existing.annotations.equals(incoming.annotations)
      ? existing.annotations
      : incoming.annotations,
    startsAtMs: Math.min(existing.startsAtMs, recoveredAtMs + forMs),
    startsAtDetail: existing.startsAtDetail,
    endsAtMs: recoveredAtMs + forMs,
    endsAtDetail: undefined,
    updatedAtMs: nowMs,
    generatorUrl: incoming.generatorUrl || existing.generatorUrl,
    timeout: true,
    senderTimes: {
      startsAtMs: senderTimesOf(existing).startsAtMs,
      resolvedAtMs: incoming.endsAtMs,
    },
    recoveredAtMs,
  };
}

/** When the delay begins. */
function recoveryMs(existing: Alert, incoming: Alert): number {
  const { recoveredAtMs, isEndExtended = false } = existing;
  // The first recovery counts, because some senders repeat theirs forever, each time with a later end. During a downtime,
  // however, the alert may have fired and recovered again.
  if (recoveredAtMs !== undefined)
    return isEndExtended ? Math.max(recoveredAtMs, incoming.endsAtMs) : recoveredAtMs;
  // A source's message reaches one replica, possibly minutes after its end.
  if (storedIdentity(incoming) !== '') return incoming.updatedAtMs;
  // The sender's end is the same on every replica. A second Prometheus may have reported the alert as firing since then.
  return Math.max(incoming.endsAtMs, existing.updatedAtMs);
}

/**
 * The resolution of a recovered alert whose end has passed. It ranks just above the recovery, so that it cannot supersede a
 * later firing message that only a peer has received.
 */
export function resolutionOf(recovered: Alert): Alert {
  const { recoveredAtMs, ...alert } = recovered;
  return {
    ...alert,
    updatedAtMs: alert.endsAtMs,
    timeout: false,
    senderTimes: { startsAtMs: senderTimesOf(recovered).startsAtMs, resolvedAtMs: recoveredAtMs },
    version: versionOf(recovered) + 1,
  };
}
