import type { Alert } from '../../src/alerts/alert.ts';
import type { Acknowledgement } from '../../src/on-call/acknowledgements/acknowledgement.ts';
import type { Acknowledgements } from '../../src/on-call/acknowledgements/acknowledgements.ts';
import type { HistoryStore } from '../../src/history/history-store.ts';
import type { AlertMuter } from '../../src/notify/flush.ts';
import type { Notifier } from '../../src/notify/notifier.ts';
import type { IntegrationLog, IntegrationLogs } from '../../src/notify/dependencies.ts';
import type { LogEntry } from '../../src/notify/log/log-entry.ts';
import type { NotificationLog } from '../../src/notify/log/notification-log.ts';
import { type LogRecord, nsToMs, type SilenceRecord } from '../../src/state/records/records.ts';
import type { Silences } from '../../src/muting/silences/silences.ts';
import type { PeerPosition } from '../../src/cluster/peer-wait.ts';
import { FIRST_REPLICA } from '../../src/cluster/testing/first-replica.ts';
import { type Clock, sleep } from '../../src/base/clock.ts';
import type { FindingKind } from './oracle/finding.ts';
import type { Settings } from './plan/plan.ts';

/** Hooks that inject bugs into a replica, to verify that the oracle detects them. */
export interface Overrides {
  readonly clock: (machine: Clock) => Clock;
  readonly log: (log: Pick<IntegrationLogs, 'of'>, clock: Clock) => Pick<IntegrationLogs, 'of'>;
  readonly silences: (silences: AlertMuter) => AlertMuter;
  readonly notifier: (notifier: Notifier, clock: Clock) => Notifier;
  readonly peers: (clock: Clock) => Partial<PeerPosition>;
  readonly history: (store: HistoryStore) => HistoryStore;
  /** Merges a record from a peer. */
  readonly mergeSilence: (
    silences: Pick<Silences, 'merge' | 'get'>,
    record: SilenceRecord,
    nowMs: number,
  ) => boolean;
  readonly mergeEntry: (
    log: Pick<NotificationLog, 'merge' | 'restore'>,
    record: LogRecord,
    nowNs: bigint,
  ) => boolean;
  /** If false, log entries replicate only by push/pull. */
  readonly gossipsEntries: boolean;
  /** If false, an attempt is not written to disk before it begins. */
  readonly writesAhead: boolean;
  /** If false, the log entry in a released lease is ignored. */
  readonly mergesReleasedEntries: boolean;
  /** If false, failed peers are never contacted again. */
  readonly reconnects: boolean;
  /** If false, every process starts with an empty disk. */
  readonly keepsDisk: boolean;
  /** If true, commits are confirmed before they are durable. */
  readonly confirmsCommitsEarly: boolean;
  /** If false, a delayed notification is dropped once its firing alerts have resolved. */
  readonly sendsEndedFirings: boolean;
  /** If false, the entry of an integration without `send_resolved` stays open while a peer is down. */
  readonly logsUnsentResolutions: boolean;
  readonly handlesClockSteps: boolean;
  readonly appliesMuteAction: boolean;
  readonly appliesAcknowledgements: boolean;
  readonly acknowledgements: (lookup: AcknowledgementLookup) => AcknowledgementLookup;
  readonly mutesAcknowledged: boolean;
  /** How long the silences and acknowledgements of peers take to apply. */
  readonly replicationDelayMs: { readonly silences?: number; readonly acknowledgements?: number };
  /** Replaces the retry backoff. */
  readonly backoffMs?: number;
  /** The values that the replicas use instead of the configured ones. */
  readonly settings: (configured: Settings) => Partial<Settings>;
}

type AcknowledgementLookup = Pick<Acknowledgements, 'of'>;

const ANY_ACKNOWLEDGEMENT: Acknowledgement = {
  id: 'a',
  alerts: [],
  firedBeforeMs: 0,
  by: 'op',
  via: 'api',
  comment: '',
  atMs: 0,
  changedAtMs: 0,
};

export const NO_OVERRIDES: Overrides = {
  clock: (machine) => machine,
  log: (log) => log,
  silences: (silences) => silences,
  notifier: (notifier) => notifier,
  peers: () => ({}),
  history: (store) => store,
  mergeSilence: (silences, record, nowMs) => silences.merge(record, nowMs),
  mergeEntry: (log, record, nowNs) => log.merge(record, nowNs),
  gossipsEntries: true,
  writesAhead: true,
  mergesReleasedEntries: true,
  reconnects: true,
  keepsDisk: true,
  confirmsCommitsEarly: false,
  sendsEndedFirings: true,
  logsUnsentResolutions: true,
  handlesClockSteps: true,
  appliesMuteAction: true,
  appliesAcknowledgements: true,
  acknowledgements: (lookup) => lookup,
  mutesAcknowledged: false,
  replicationDelayMs: {},
  settings: () => ({}),
};

/** A deliberate bug. */
export interface Mutation {
  readonly name: string;
  readonly overrides: Overrides;
  /** The violation that the plan of the same name in `plans/mutations` must have with it. */
  readonly detectedAs: FindingKind;
}

const { lease, settled, wait, waitMs } = FIRST_REPLICA;

export const MUTATIONS: readonly Mutation[] = [
  mutation('acknowledgements are ignored', 'acknowledged escalation', {
    appliesAcknowledgements: false,
  }),
  mutation('every alert counts as acknowledged', 'lost step', {
    acknowledgements: () => ({ of: () => ANY_ACKNOWLEDGEMENT }),
  }),
  mutation('acknowledged alerts are muted', 'lost', {
    mutesAcknowledged: true,
  }),
  mutation('alerts escalate too early', 'early escalation', {
    settings: scalingEscalation(0.5),
  }),
  mutation('mute_action has no effect', 'lost', {
    appliesMuteAction: false,
  }),
  mutation('the notification log is never read', 'duplicate', {
    log: wrapLog((log) => ({ ...otherMethods(log), query: () => undefined })),
  }),
  mutation('the notification log omits resolved alerts', 'duplicate', {
    log: wrapLog((log) => ({
      ...otherMethods(log),
      query: (groupKey) => log.query(groupKey),
      record: (groupKey, record, nowMs) => log.record(groupKey, { ...record, resolved: [] }, nowMs),
    })),
  }),
  mutation('every entry of the notification log looks new', 'missing repeat', {
    log: wrapLog((log) => ({
      ...otherMethods(log),
      query: (groupKey) => {
        const entry = log.query(groupKey);
        return entry && { ...entry, timestampMs: Number.MAX_SAFE_INTEGER };
      },
    })),
  }),
  mutation('a restart finds an empty disk', 'duplicate', {
    keepsDisk: false,
  }),
  mutation('commits are confirmed before they are durable', 'lost', {
    confirmsCommitsEarly: true,
  }),
  mutation('silences are ignored', 'muted', {
    silences: () => ({ decide: () => ({ kind: 'active' }) }),
  }),
  mutation('a failed send counts as sent', 'lost', {
    notifier: (notifier) => ({
      notify: async (notification, signal) => {
        await notifier.notify(notification, signal);
        return { kind: 'sent' };
      },
    }),
  }),
  mutation('a failed send is not retried', 'lost', {
    notifier: (notifier) => ({
      notify: async (notification, signal) => {
        const result = await notifier.notify(notification, signal);
        // Never resolves, so that no later flush retries either.
        return result.kind === 'failed' ? new Promise(() => undefined) : result;
      },
    }),
  }),
  mutation('resolved notifications are dropped', 'lost', {
    notifier: (notifier) => ({
      notify: (notification, signal) =>
        notification.alerts.every(({ status }) => status === 'resolved')
          ? Promise.resolve({ kind: 'sent' })
          : notifier.notify(notification, signal),
    }),
  }),
  mutation('delays are measured by the wall clock', 'late', {
    clock: (machine) => ({
      now: () => machine.now(),
      monotonic: () => machine.now(),
      after: (delayMs, run) => machine.after(delayMs, run),
    }),
  }),
  mutation('clock steps are ignored', 'missing repeat', { handlesClockSteps: false }),
  mutation('the peer wait is skipped', 'duplicate', {
    peers: () => ({ waitMs, wait, lease }),
  }),
  mutation('replicas do not wait for the cluster to settle', 'duplicate', {
    peers: () => ({ settled }),
  }),
  mutation('the notification log is read before the wait, not after', 'duplicate', {
    log: wrapLog(withStaleReads),
  }),
  mutation('replicas disagree on their order', 'duplicate', {
    peers: (clock) => (clock.monotonic() % 20 < 10 ? { wait, lease } : {}),
  }),
  mutation('retries do not read the log again', 'duplicate', {
    notifier: (notifier, clock) => ({
      notify: async (notification, signal) => {
        for (;;) {
          const result = await notifier.notify(notification, signal);
          if (result.kind === 'sent' || signal.aborted) return result;
          await sleep(clock, 1000, signal);
        }
      },
    }),
  }),
  mutation('log entries from peers are ignored', 'duplicate', {
    mergeEntry: () => false,
  }),
  mutation('entries are not gossiped', 'duplicate', { gossipsEntries: false }),
  mutation('leases are ignored', 'duplicate', { peers: () => ({ lease }) }),
  mutation('replicas do not reconnect', 'missing member', { reconnects: false }),
  mutation('an older log entry replaces a newer one', 'different logs', {
    mergeEntry: (log, record, nowNs) => {
      log.restore([{ ...record, timestampNs: record.timestampNs + 1n }], nsToMs(nowNs));
      return log.merge(record, nowNs);
    },
  }),
  mutation('silences from peers are ignored', 'muted', {
    mergeSilence: () => false,
  }),
  mutation('an attempt is not written to disk first', 'late', { writesAhead: false }),
  mutation('a released lease carries no log entry', 'duplicate', { mergesReleasedEntries: false }),
  mutation('alerts escalate too late', 'late step', { settings: scalingEscalation(1.25) }),
  mutation('the history reports failed attempts as sent', 'timeline claims a delivery', {
    history: replacingOutcome('failed', 'sent'),
  }),
  mutation('the history reports unknown outcomes as failures', 'timeline denies a delivery', {
    history: replacingOutcome('unknown', 'failed'),
  }),
  mutation('retries have new idempotency keys', 'new idempotency key', {
    notifier: (notifier, clock) => ({
      ...notifier,
      notify: (notification, signal) =>
        notifier.notify({ ...notification, idempotencyKey: `${clock.monotonic()}` }, signal),
    }),
  }),
  mutation('arrival order breaks ties between silence versions', 'different silences', {
    mergeSilence: (silences, record, nowMs) => {
      const known = silences.get(record.id, nowMs)?.record;
      return known?.updatedAtNs === record.updatedAtNs ? false : silences.merge(record, nowMs);
    },
  }),
  mutation('a new group waits for group_interval', 'late', {
    settings: ({ groupIntervalMs }) => ({ groupWaitMs: groupIntervalMs }),
  }),
  mutation('a group that ends while muted stays open', 'lost', { appliesMuteAction: false }),
  mutation('a time interval withholds no resolution', 'muted', {
    settings: () => ({ resolvesWhenMuted: true }),
  }),
  mutation('a missed alert is never reported', 'lost', {
    settings: () => ({ leavesResolvedUnset: false }),
  }),
  mutation('an explicit send_resolved is ignored', 'unwanted resolution', {
    settings: () => ({ leavesResolvedUnset: true }),
  }),
  mutation('a step repeats half an interval late', 'missing repeat', {
    settings: ({ stepRepeatMs = 0 }) => ({ stepRepeatMs: 1.5 * stepRepeatMs }),
  }),
  mutation('a step is muted an hour late', 'muted', {
    settings: () => ({ stepMuteInterval: [3_600_000, 7_200_000] }),
  }),
  mutation('group_wait is halved', 'early notification', {
    settings: ({ groupWaitMs }) => ({ groupWaitMs: groupWaitMs / 2 }),
  }),
  mutation('group_interval is halved', 'early notification', {
    settings: ({ groupIntervalMs }) => ({ groupIntervalMs: groupIntervalMs / 2 }),
  }),
  mutation('repeat_interval is at most an hour', 'duplicate', {
    settings: ({ repeatIntervalMs }) => ({
      repeatIntervalMs: Math.min(repeatIntervalMs, 3_600_000),
    }),
  }),
  mutation('no retry comes before the next flush', 'missing retry', { backoffMs: Infinity }),
  mutation('retries have no backoff', 'missing backoff', { backoffMs: 200 }),
  mutation('silences replicate late', 'muted', { replicationDelayMs: { silences: 8000 } }),
  mutation('acknowledgements replicate late', 'acknowledged escalation', {
    replicationDelayMs: { acknowledgements: 8000 },
  }),
  mutation('a retry drops an alert that has resolved', 'lost', { sendsEndedFirings: false }),
  mutation('a later replica drops an alert that has resolved', 'lost', {
    sendsEndedFirings: false,
  }),
  mutation('an unsent resolution is not logged while a peer is down', 'lost', {
    logsUnsentResolutions: false,
  }),
  mutation('changed annotations are ignored', 'stale annotation', {
    notifier: withFirstAnnotations,
  }),
];

function mutation(name: string, detectedAs: FindingKind, changes: Partial<Overrides>): Mutation {
  return { name, detectedAs, overrides: { ...NO_OVERRIDES, ...changes } };
}

function scalingEscalation(factor: number): Overrides['settings'] {
  return ({ escalation }) =>
    escalation ? { escalation: { ...escalation, afterMs: escalation.afterMs * factor } } : {};
}

function withFirstAnnotations(notifier: Notifier): Notifier {
  let first: Alert | undefined;
  return {
    ...notifier,
    notify: (notification, signal) => {
      const alerts = notification.alerts.map((each) => ({
        ...each,
        alert: { ...each.alert, annotations: (first ??= each.alert).annotations },
      }));
      return notifier.notify({ ...notification, alerts }, signal);
    },
  };
}

function replacingOutcome(outcome: string, wrong: string): Overrides['history'] {
  return (store) => {
    const read = store.alertFlushes.bind(store);
    store.alertFlushes = async (query) =>
      (await read(query)).map((flush) => ({
        ...flush,
        detail: flush.detail.replaceAll(`"outcome":"${outcome}"`, `"outcome":"${wrong}"`),
      }));
    return store;
  };
}

function wrapLog(change: (log: IntegrationLog, clock: Clock) => IntegrationLog): Overrides['log'] {
  return (log, clock) => ({ of: (receiver) => change(log.of(receiver), clock) });
}

/** Longer than the peer wait of position 1, and shorter than any `group_interval`. */
const CACHE_MS = 19_000;

/** A log that caches each query for a while, and so misses the peers' notifications. */
function withStaleReads(log: IntegrationLog, clock: Clock): IntegrationLog {
  const seen = new Map<string, { readonly atMs: number; readonly entry: LogEntry | undefined }>();
  return {
    query: (groupKey) => {
      const last = seen.get(groupKey);
      const atMs = clock.monotonic();
      if (last !== undefined && atMs - last.atMs < CACHE_MS) return last.entry;
      const entry = log.query(groupKey);
      seen.set(groupKey, { atMs, entry });
      return entry;
    },
    ...otherMethods(log),
    record: (groupKey, record, nowMs) => {
      seen.delete(groupKey);
      return log.record(groupKey, record, nowMs);
    },
  };
}

function otherMethods(log: IntegrationLog): Omit<IntegrationLog, 'query'> {
  return {
    receiver: log.receiver,
    retentionMs: log.retentionMs,
    record: (groupKey, record, nowMs) => log.record(groupKey, record, nowMs),
    markUndelivered: (groupKey, alerts, nowMs) => log.markUndelivered(groupKey, alerts, nowMs),
    renew: (groupKey, expiryMs, atMs) => log.renew(groupKey, expiryMs, atMs),
    markUnconfirmed: (groupKey, attempt, nowMs) => log.markUnconfirmed(groupKey, attempt, nowMs),
    writeAhead: (groupKey, attempt, nowMs) => log.writeAhead(groupKey, attempt, nowMs),
    prolong: (groupKey, expiryMs, nowMs) => log.prolong(groupKey, expiryMs, nowMs),
    lastNotification: (sendResolved) => log.lastNotification(sendResolved),
  };
}
