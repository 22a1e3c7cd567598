// Converts between stored alerts and the copies that replicas exchange.
import type { LabelInterner } from '../../labels/interner.ts';
import { type Alert, firingSinceOf, versionOf } from '../alert.ts';
import { type AlertSummary, isSameTime } from './alert-summary.ts';
import type { AlertBody } from './protocol.ts';
import { isResentRegularly } from './renewal.ts';

/** An alert that fires again sooner than this after its resolution has only flapped. */
const MIN_INTERRUPTION_MS = 5000;

export function bodyOf(alert: Alert, previousEndMs: number | undefined): AlertBody {
  return {
    labels: alert.labels.toRecord(),
    annotations: alert.annotations.toRecord(),
    generatorUrl: alert.generatorUrl,
    startsAtMs: alert.startsAtMs,
    startsAtDetail: alert.startsAtDetail,
    endsAtDetail: alert.endsAtDetail,
    updatedAtMs: alert.updatedAtMs,
    timeout: alert.timeout,
    previousEndMs,
  };
}

export interface CopyContext {
  readonly interner: LabelInterner;
  readonly held: Alert | undefined;
  readonly skewMs: number;
  readonly nowMs: number;
}

/** `summary` is already in local time; `body` is not. */
export function alertOfCopy(
  summary: AlertSummary,
  body: AlertBody,
  { interner, held, skewMs, nowMs }: CopyContext,
): Alert {
  const annotations = interner.annotations(body.annotations);
  // The peer may have filled in the start from its clock. It is never moved back: an acknowledgement of an earlier
  // firing would then cover this one.
  const localStart = (ms: number): number =>
    summary.isReplicaTime && skewMs !== 0 ? Math.min(ms + Math.max(0, skewMs), nowMs) : ms;
  const alert: Alert = {
    labels: interner.intern(body.labels),
    annotations: held?.annotations.equals(annotations) === true ? held.annotations : annotations,
    startsAtMs: Math.min(localStart(body.startsAtMs), summary.endsAtMs),
    startsAtDetail: body.startsAtDetail,
    endsAtMs: summary.endsAtMs,
    endsAtDetail: body.endsAtDetail,
    updatedAtMs: updatedAtOf(summary, Math.min(body.updatedAtMs + skewMs, nowMs)),
    generatorUrl: interner.text(body.generatorUrl),
    timeout: body.timeout,
  };
  const firingSinceMs = localStart(summary.firingSinceMs);
  return withVersion(
    firingSinceMs === alert.startsAtMs ? alert : { ...alert, firingSinceMs },
    summary.version,
  );
}

/** Applies an end of which only the summary is known. */
export function endedAlert(held: Alert, end: AlertSummary): Alert {
  const alert = {
    ...held,
    startsAtMs: Math.min(held.startsAtMs, end.endsAtMs),
    endsAtMs: end.endsAtMs,
    endsAtDetail: undefined,
    updatedAtMs: updatedAtOf(end, held.updatedAtMs),
  };
  return withVersion(alert, end.version);
}

/**
 * Of two firing copies, the one whose start applies. That is the earlier one, as in `mergeIncoming`, unless it belongs
 * to a firing that had ended by `previousEndMs`.
 */
export function startingCopy(newer: Alert, older: Alert, previousEndMs: number): Alert {
  const isCurrent = (alert: Alert): boolean => alert.startsAtMs >= previousEndMs;
  if (!isCurrent(older)) return newer;
  return isCurrent(newer) && firingSinceOf(newer) <= firingSinceOf(older) ? newer : older;
}

/**
 * A replica that missed a resolution takes the next firing for a continuation, which an old acknowledgement still
 * covers. This moves the start of such a copy past `end`. `knownEndMs` is the last end that its replica knew.
 */
export function afterMissedEnd(firing: Alert, end: AlertSummary, knownEndMs = -Infinity): Alert {
  const isMissed = knownEndMs < end.endsAtMs && !isSameTime(knownEndMs, end.endsAtMs);
  const wasInterrupted =
    end.status === 'resolved' &&
    firing.startsAtMs < end.endsAtMs &&
    versionOf(firing) - end.version > MIN_INTERRUPTION_MS;
  if (!isMissed || !wasInterrupted) return firing;
  // Without resends, the last post began the new firing. An acknowledgement since the end must not cover it either.
  const postedMs = isResentRegularly(firing) ? -Infinity : firing.updatedAtMs;
  const startsAtMs = Math.max(end.endsAtMs, postedMs);
  return { ...firing, startsAtMs, startsAtDetail: undefined, firingSinceMs: undefined };
}

export function withStartOf(alert: Alert, start: Alert): Alert {
  if (alert.startsAtMs === start.startsAtMs && alert.firingSinceMs === start.firingSinceMs)
    return alert;
  const { startsAtMs, startsAtDetail, firingSinceMs } = start;
  return { ...alert, startsAtMs, startsAtDetail, firingSinceMs };
}

/** An alert counts as resolved by its sender exactly if it was updated at or after its end. */
function updatedAtOf({ status, endsAtMs }: AlertSummary, updatedAtMs: number): number {
  return status === 'resolved'
    ? Math.max(updatedAtMs, endsAtMs)
    : Math.min(updatedAtMs, endsAtMs - 1);
}

function withVersion(alert: Alert, version: number): Alert {
  return version === (alert.version ?? alert.updatedAtMs) ? alert : { ...alert, version };
}
