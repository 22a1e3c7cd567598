// Alerts that were due at a flush and resolved before an integration was notified of them. The
// notification log records only successful sends, so deduplication alone would drop these.
import { firingSinceOf } from '../alerts/alert.ts';
import type { LabelSet } from '../labels/label-set.ts';
import type { FlushedAlert } from './notifier.ts';
import { wasFiring, wasResolved } from './dedup-reason.ts';
import type { Flush, IntegrationOutcome, LastNotification } from './flush.ts';
import { identifyAttempt } from './idempotency.ts';
import { HANDOVER, hasUnknownOutcome } from './log/unconfirmed.ts';
import type { MuteResult } from './mute.ts';
import { expiryMsOf, type PendingNotification, type Target } from './pending-notification.ts';
import type { PipelineDependencies } from './dependencies.ts';

type Hash = PipelineDependencies['hash'];

/** How long after it resolved an undelivered alert is retried. Bounds what a dead receiver retains. */
const MAX_UNDELIVERED_AGE_MS = 24 * 3_600_000;

/** The alerts that were firing when the flush was due and are resolved now, as they were then. */
export function resolvedSince(
  due: readonly FlushedAlert[],
  current: readonly FlushedAlert[],
): ReadonlyMap<LabelSet, FlushedAlert> {
  const resolved = new Set(
    current.filter(({ status }) => status === 'resolved').map(({ alert }) => alert.labels),
  );
  const ended = due.filter(
    ({ alert, status }) => status === 'firing' && resolved.has(alert.labels),
  );
  return new Map(ended.map((each) => [each.alert.labels, each]));
}

/**
 * Restores to firing the alerts that resolved during the peer wait and that no peer has notified.
 * Alertmanager sends them as firing too; the next flush sends the resolution. After an attempt with an
 * unknown outcome they stay resolved, because the receiver may already have the resolution.
 */
export function withUnnotifiedFiring(
  muteResult: MuteResult,
  { resolvedDuringWait, groupKey, nowMs }: Flush,
  { log, integration }: Target,
  hash: Hash,
): MuteResult {
  if (resolvedDuringWait === undefined || resolvedDuringWait.size === 0) return muteResult;
  const last = log.query(groupKey);
  if (last?.unconfirmed !== undefined && integration.sendResolved) return muteResult;
  const restore = (current: FlushedAlert): FlushedAlert => {
    const due = resolvedDuringWait.get(current.alert.labels);
    // An earlier end means that the snapshot was outdated, for example because of a partition.
    const dueAtMs = current.alert.endsAtMs > nowMs ? nowMs : undefined;
    return due === undefined || wasNotified(current, last, hash, dueAtMs) ? current : due;
  };
  return {
    ...muteResult,
    alerts: muteResult.alerts.map(restore),
    all: muteResult.all.map(restore),
  };
}

/** The resolved alerts that this integration missed while it was down. */
export function undeliveredResolved(
  { target, flush, alerts }: Pick<PendingNotification, 'target' | 'flush' | 'alerts'>,
  last: LastNotification | undefined,
  hash: Hash,
): readonly FlushedAlert[] {
  const undelivered = flush.undelivered?.get(target.name);
  if (undelivered === undefined || !target.integration.sendResolved) return [];
  return alerts.filter(
    (each) =>
      each.status === 'resolved' &&
      undelivered.has(each.alert.labels) &&
      flush.nowMs - each.alert.endsAtMs < MAX_UNDELIVERED_AGE_MS &&
      !wasNotified(each, last, hash, flush.undeliveredAtMs),
  );
}

/**
 * The alerts that this integration has still not received after a flush. A permanent rejection
 * leaves none: the alert may be its cause, and would then block later notifications of the group.
 */
export function stillUndelivered(
  pending: Pick<PendingNotification, 'target' | 'flush' | 'alerts'>,
  outcome: IntegrationOutcome,
  hash: Hash,
): readonly LabelSet[] {
  const { target, flush, alerts } = pending;
  const isPostponed =
    outcome.kind === 'failed' ? outcome.isPermanent !== true : outcome.reason === 'held';
  if (!isPostponed || !target.integration.sendResolved) return [];
  const last = target.log.query(flush.groupKey);
  const firing = alerts.filter(
    ({ alert, status }) =>
      status === 'firing' && (last === undefined || !wasFiring(last, hash(alert.labels))),
  );
  return [...firing, ...undeliveredResolved(pending, last, hash)].map(({ alert }) => alert.labels);
}

/**
 * Notes the undelivered alerts that have resolved in the log, as if an attempt with an unknown outcome had listed them.
 * Call it at shutdown: a successor with an empty disk never sees them firing, and would drop them.
 */
export async function handOverUndelivered(
  pending: Pick<PendingNotification, 'target' | 'flush'>,
  undelivered: ReadonlySet<LabelSet>,
  { clock, hash }: Pick<PipelineDependencies, 'clock' | 'hash'>,
): Promise<void> {
  const { target, flush } = pending;
  const last = target.log.query(flush.groupKey);
  // That note already makes the next flush send the current state, and its idempotency key must stay.
  if (hasUnknownOutcome(last)) return;
  const resolved = (flush.alertsNow?.() ?? flush.alerts).filter(
    (each) =>
      each.status === 'resolved' &&
      undelivered.has(each.alert.labels) &&
      !wasNotified(each, last, hash, flush.nowMs),
  );
  if (resolved.length === 0) return;
  const attempt = {
    key: identifyAttempt(pending, resolved).key,
    content: HANDOVER,
    firing: '',
    newlyFiring: resolved.map(({ alert }) => hash(alert.labels)),
    expiryMs: expiryMsOf(flush),
  };
  await target.log.markUnconfirmed(flush.groupKey, attempt, clock.now());
}

/**
 * Whether some replica has notified a now resolved alert: as firing, as resolved, or at any time after
 * its end. A second sender's resolution can move the end past the resolved notification. One that was
 * logged before `dueAtMs`, when a flush found the alert unnotified, belongs to an earlier firing.
 */
function wasNotified(
  { alert }: FlushedAlert,
  last: LastNotification | undefined,
  hash: Hash,
  dueAtMs = -Infinity,
): boolean {
  if (last === undefined) return false;
  if (last.timestampMs >= alert.endsAtMs) return true;
  const id = hash(alert.labels);
  const sinceMs = Math.max(firingSinceOf(alert), dueAtMs);
  return wasFiring(last, id) || (wasResolved(last, id) && last.timestampMs >= sinceMs);
}
