// Converts between stored alerts and the copies that replicas exchange.
import type { LabelInterner } from '../../labels/interner.ts';
import type { Alert } from '../alert.ts';
import type { AlertSummary } from './alert-summary.ts';
import type { AlertBody } from './protocol.ts';

export function bodyOf(alert: Alert): AlertBody {
  return {
    labels: alert.labels.toRecord(),
    annotations: alert.annotations.toRecord(),
    generatorUrl: alert.generatorUrl,
    startsAtMs: alert.startsAtMs,
    startsAtDetail: alert.startsAtDetail,
    endsAtDetail: alert.endsAtDetail,
    updatedAtMs: alert.updatedAtMs,
    timeout: alert.timeout,
    recoveredAtMs: alert.recoveredAtMs,
  };
}

export interface CopyContext {
  readonly interner: LabelInterner;
  readonly existing: Alert | undefined;
  readonly skewMs: number;
  readonly nowMs: number;
}

/** Builds an alert from a peer's copy. `summary` is already in local time; `body` is not. */
export function alertOfCopy(
  summary: AlertSummary,
  body: AlertBody,
  { interner, existing, skewMs, nowMs }: CopyContext,
): Alert {
  const annotations = interner.annotations(body.annotations);
  // The peer may have filled in the start from its clock.
  const startsAtMs =
    summary.isReplicaTime && skewMs !== 0
      ? Math.min(body.startsAtMs + Math.max(0, skewMs), nowMs)
      : body.startsAtMs;
  const updatedAtMs = updatedAtOf(summary, Math.min(body.updatedAtMs + skewMs, nowMs));
  const alert: Alert = {
    labels: interner.intern(body.labels),
    annotations:
      existing?.annotations.equals(annotations) === true ? existing.annotations : annotations,
    startsAtMs: Math.min(startsAtMs, summary.endsAtMs),
    startsAtDetail: body.startsAtDetail,
    endsAtMs: summary.endsAtMs,
    endsAtDetail: body.endsAtDetail,
    updatedAtMs,
    generatorUrl: interner.text(body.generatorUrl),
    timeout: body.timeout,
    resendWithinMs: summary.expectsResend && summary.endsAtMs - updatedAtMs,
    firing: summary.firing,
    senderTimes: summary.senderTimes,
    ...(body.recoveredAtMs !== undefined && { recoveredAtMs: body.recoveredAtMs + skewMs }),
  };
  return withVersion(alert, summary.version);
}

/** Applies an end of which only the summary is known. */
export function endedAlert(existing: Alert, end: AlertSummary): Alert {
  const alert = {
    ...existing,
    startsAtMs: Math.min(existing.startsAtMs, end.endsAtMs),
    endsAtMs: end.endsAtMs,
    endsAtDetail: undefined,
    updatedAtMs: updatedAtOf(end, existing.updatedAtMs),
    resendWithinMs: end.expectsResend && existing.resendWithinMs,
    senderTimes: end.senderTimes,
  };
  return withVersion(alert, end.version);
}

/**
 * Applies a resend of which only the summary is known. The result keeps the previous annotations, so its version is just
 * below that of the peer's complete copy.
 */
export function provisionalAlert(
  existing: Alert,
  resend: AlertSummary,
  receivedAtMs: number,
): Alert {
  const updatedAtMs = Math.max(existing.updatedAtMs, receivedAtMs);
  return {
    ...existing,
    endsAtMs: resend.endsAtMs,
    endsAtDetail: undefined,
    updatedAtMs,
    resendWithinMs: resend.expectsResend && resend.endsAtMs - updatedAtMs,
    version: resend.version - 1,
  };
}

/**
 * Clamps the update time to match the status: an alert counts as resolved by its sender exactly if it was updated at or
 * after its end.
 */
function updatedAtOf({ status, endsAtMs }: AlertSummary, updatedAtMs: number): number {
  return status === 'resolved'
    ? Math.max(updatedAtMs, endsAtMs)
    : Math.min(updatedAtMs, endsAtMs - 1);
}

function withVersion(alert: Alert, version: number): Alert {
  return version === (alert.version ?? alert.updatedAtMs) ? alert : { ...alert, version };
}
