import type { MutedBy } from '../../alerts/muting.ts';
import type { FlushedAlert } from '../notifier.ts';
import type { AlertMuter, Flush, FlushRoute, MutedRecord, Muters } from '../flush.ts';
import type { NotifyMetrics } from '../notify.metrics.ts';

export interface MuteResult {
  readonly alerts: readonly FlushedAlert[];
  readonly muted: readonly MutedRecord[];
  /** All alerts of the group, including muted ones. */
  readonly all: readonly FlushedAlert[];
  /**
   * What the route's time intervals say. With `sibling active`, they mute this route but not another with the same
   * receiver, as with a day route and a night route, so the receiver still gets the alerts.
   */
  readonly schedule: 'active' | 'muted' | 'sibling active';
}

/**
 * The mute stage, in Alertmanager's order: inhibition, active time intervals, mute time intervals,
 * silences. Has no side effects, so previews use it too.
 */
export function applyMuters(flush: Flush, muters: Muters): MuteResult {
  const { route, alerts: all, nowMs } = flush;
  const muted: MutedRecord[] = [];
  let alerts = muteAlerts(muters.inhibition, all, nowMs, muted);
  const decision = muters.timeIntervals?.decide(route, nowMs);
  if (decision?.kind === 'muted' && alerts.length > 0) {
    muted.push({ labels: undefined, by: decision.by, ids: decision.ids, alerts: alerts.length });
    alerts = [];
  }
  const schedule = decision?.kind === 'muted' ? mutedScheduleOf(flush, muters) : 'active';
  return { alerts: muteAlerts(muters.silences, alerts, nowMs, muted), muted, all, schedule };
}

function mutedScheduleOf(flush: Flush, { timeIntervals }: Muters): MuteResult['schedule'] {
  const isActive = (sibling: FlushRoute): boolean =>
    timeIntervals?.decide(sibling, flush.nowMs).kind === 'active';
  return flush.siblingRoutes?.().some(isActive) === true ? 'sibling active' : 'muted';
}

export function countMuted(muted: readonly MutedRecord[], metrics: NotifyMetrics): void {
  const counts = new Map<MutedBy, number>();
  for (const { by, alerts } of muted) counts.set(by, (counts.get(by) ?? 0) + alerts);
  for (const [by, count] of counts) metrics.suppressed(by, count);
}

function muteAlerts(
  muter: AlertMuter | undefined,
  alerts: readonly FlushedAlert[],
  nowMs: number,
  muted: MutedRecord[],
): readonly FlushedAlert[] {
  if (muter === undefined) return alerts;
  const left: FlushedAlert[] = [];
  for (const flushed of alerts) {
    const { labels } = flushed.alert;
    const decision = muter.decide(labels, nowMs);
    if (decision.kind === 'active') left.push(flushed);
    else muted.push({ labels, by: decision.by, ids: decision.ids, alerts: 1 });
  }
  return left;
}
