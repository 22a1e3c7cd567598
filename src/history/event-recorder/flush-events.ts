import type { LabelSet } from '../../labels/label-set.ts';
import type { InhibitRuleConfig } from '../../muting/inhibition/schema.ts';
import {
  type Flush,
  type FlushReport,
  shouldNotify,
  type MutedRecord,
} from '../../notify/flush.ts';
import type { FlushedAlert } from '../../notify/notifier.ts';
import type { SilenceRecord } from '../../state/records/records.ts';
import type { Route } from '../../routing/tree/route.ts';
import type { EventData, EventGroup, SentNotification } from './event.ts';

/** Dependencies of {@link FlushEvents}, valid for one configuration. */
export interface FlushContext {
  readonly routes: readonly Route[];
  /** The inhibition rule that mutes an alert. */
  readonly ruleFor: (labels: LabelSet, nowMs: number) => InhibitRuleConfig | undefined;
  readonly silence: (id: string) => SilenceRecord | undefined;
  readonly record: (data: EventData, atMs?: number) => void;
  /** Makes a UUID. */
  readonly newId: () => string;
}

/** State of a group from its first flush until all its alerts resolve. */
interface GroupState {
  readonly uuid: string;
  flushes: number;
}

/** Derives events from flushes: muted alerts, sent notifications and resolved alerts. */
export class FlushEvents {
  readonly #deps: FlushContext;
  readonly #routes: ReadonlyMap<string, Route>;
  readonly #groups = new Map<string, GroupState>();

  constructor(deps: FlushContext) {
    this.#deps = deps;
    this.#routes = new Map(deps.routes.map((route) => [route.id, route]));
  }

  /** Records the events of a completed flush. */
  record(flush: Flush, report: FlushReport): void {
    const { id } = flush.route;
    // The routes of a reassignment are added later.
    const route = this.#routes.get(id) ?? this.#deps.routes.findLast((each) => each.id === id);
    if (route === undefined) return;
    const { record } = this.#deps;
    const group = { route, labels: flush.groupLabels };
    for (const muted of report.muted)
      for (const data of this.#mutedEvents(muted, report.nowMs)) record(data, report.nowMs);
    this.#recordSent(flush, report, group);
    if (!report.success) return;
    for (const { alert, status } of flush.alerts)
      if (status === 'resolved') record({ kind: 'alert_resolved', alert, group });
  }

  #recordSent(
    flush: Flush,
    { muted, integrations, success }: FlushReport,
    group: EventGroup,
  ): void {
    const key = `${flush.route.id}\n${flush.groupKey}`;
    const state = this.#groups.get(key) ?? { uuid: this.#deps.newId(), flushes: 0 };
    state.flushes++;
    const isResolved = success && flush.alerts.every(({ status }) => status === 'resolved');
    if (isResolved) this.#groups.delete(key);
    else this.#groups.set(key, state);
    const mutedLabels = new Set(muted.flatMap(({ labels }) => labels ?? []));
    for (const outcome of integrations) {
      const { kind, integration, index, reason } = outcome;
      if (kind !== 'sent' || !shouldNotify(reason)) continue;
      const sent = flush.trace?.attempts.findLast(
        (each) =>
          each.outcome === 'sent' &&
          each.integration.name === integration &&
          each.integration.index === index,
      );
      const notification = {
        group,
        groupUuid: state.uuid,
        flush: state.flushes,
        reason,
        integration,
        index,
        ...splitByMute(flush.alerts, sent?.alerts ?? [], mutedLabels),
      };
      this.#deps.record({ kind: 'notification', notification }, outcome.finishedAtMs);
    }
  }

  /** Alertmanager has no event for alerts muted by time intervals. */
  *#mutedEvents({ labels, by, ids }: MutedRecord, nowMs: number): IterableIterator<EventData> {
    if (labels === undefined) return;
    const { ruleFor, silence: silenceOf } = this.#deps;
    if (by === 'inhibition') {
      const rule = ruleFor(labels, nowMs);
      yield { kind: 'inhibition_muted_alert', rule, source: ids[0] ?? '0', labels };
    }
    if (by === 'silence')
      for (const id of ids) {
        const silence = silenceOf(id);
        if (silence !== undefined) yield { kind: 'silence_muted_alert', silence, labels };
      }
  }
}

/** `sent` overrides the flush's snapshot, because a retry has newer states, and a muted group's recovery is sent. */
function splitByMute(
  snapshot: readonly FlushedAlert[],
  sent: readonly FlushedAlert[],
  mutedLabels: ReadonlySet<LabelSet>,
): Pick<SentNotification, 'unmuted' | 'muted'> {
  const byFingerprint = (alerts: readonly FlushedAlert[]): Map<string, FlushedAlert> =>
    new Map(alerts.map((each) => [each.alert.labels.fingerprint, each]));
  const unmuted = byFingerprint([
    ...snapshot.filter(({ alert }) => !mutedLabels.has(alert.labels)),
    ...sent,
  ]);
  return {
    unmuted: [...unmuted.values()],
    muted: snapshot.filter(({ alert }) => !unmuted.has(alert.labels.fingerprint)),
  };
}
