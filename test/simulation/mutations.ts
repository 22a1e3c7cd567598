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
import type { Invariant } from './checks/check.ts';

/** Hooks that inject bugs into a replica, to verify that the checks detect them. */
export interface Overrides {
  readonly clock: (machine: Clock) => Clock;
  readonly log: (log: IntegrationLogs, clock: Clock) => IntegrationLogs;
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
  readonly handlesClockSteps: boolean;
  readonly appliesMuteAction: boolean;
  readonly appliesAcknowledgements: boolean;
  readonly acknowledgements: (lookup: AcknowledgementLookup) => AcknowledgementLookup;
  readonly mutesAcknowledged: boolean;
  /** Divides the escalation delay. */
  readonly escalationSpeedup: number;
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
  handlesClockSteps: true,
  appliesMuteAction: true,
  appliesAcknowledgements: true,
  acknowledgements: (lookup) => lookup,
  mutesAcknowledged: false,
  escalationSpeedup: 1,
};

/** A deliberate bug. */
export interface Mutation {
  readonly name: string;
  readonly overrides: Overrides;
  /** At least one of these invariants must be violated. */
  readonly detectedBy: readonly Invariant[];
  readonly needsCluster: boolean;
  /** A seed that detects it. After a change in timing, the search continues with the following seeds. */
  readonly fromSeed: number;
}

type MutationOptions = Partial<Overrides & Pick<Mutation, 'fromSeed'>>;

const { lease, settled, wait, waitMs } = FIRST_REPLICA;

export const MUTATIONS: readonly Mutation[] = [
  single('acknowledgements are ignored', ['acknowledged'], {
    fromSeed: 68,
    appliesAcknowledgements: false,
  }),
  single('every alert counts as acknowledged', ['escalated in time'], {
    fromSeed: 2,
    acknowledgements: () => ({ of: () => ANY_ACKNOWLEDGEMENT }),
  }),
  single('acknowledged alerts are muted', ['notified in time', 'resolved in time'], {
    fromSeed: 10,
    mutesAcknowledged: true,
  }),
  single('alerts escalate too early', ['no early escalation'], {
    fromSeed: 4,
    escalationSpeedup: 2,
  }),
  single('mute_action has no effect', ['resolved while muted'], {
    fromSeed: 99,
    appliesMuteAction: false,
  }),
  single('the notification log is never read', ['notified once'], {
    log: wrapLog((log) => ({ ...otherMethods(log), query: () => undefined })),
  }),
  single('the notification log omits resolved alerts', ['notified once'], {
    fromSeed: 2,
    log: wrapLog((log) => ({
      ...otherMethods(log),
      query: (groupKey) => log.query(groupKey),
      record: (groupKey, record, nowMs) => log.record(groupKey, { ...record, resolved: [] }, nowMs),
    })),
  }),
  single('every entry of the notification log looks new', ['repeated in time'], {
    fromSeed: 21,
    log: wrapLog((log) => ({
      ...otherMethods(log),
      query: (groupKey) => {
        const entry = log.query(groupKey);
        return entry && { ...entry, timestampMs: Number.MAX_SAFE_INTEGER };
      },
    })),
  }),
  single('a restart finds an empty disk', ['notified once', 'durable silences'], {
    fromSeed: 3,
    keepsDisk: false,
  }),
  single('commits are confirmed before they are durable', ['durable silences'], {
    fromSeed: 6,
    confirmsCommitsEarly: true,
  }),
  single('silences are ignored', ['silenced'], {
    silences: () => ({ decide: () => ({ kind: 'active' }) }),
  }),
  single('a failed send counts as sent', ['notified in time'], {
    fromSeed: 9,
    notifier: (notifier) => ({
      notify: async (notification, signal) => {
        await notifier.notify(notification, signal);
        return { kind: 'sent' };
      },
    }),
  }),
  single('a failed send is not retried', ['notified in time'], {
    fromSeed: 9,
    notifier: (notifier) => ({
      notify: async (notification, signal) => {
        const result = await notifier.notify(notification, signal);
        // Never resolves, so that no later flush retries either.
        return result.kind === 'failed' ? new Promise(() => undefined) : result;
      },
    }),
  }),
  single('resolved notifications are dropped', ['resolved in time'], {
    notifier: (notifier) => ({
      notify: (notification, signal) =>
        notification.alerts.every(({ status }) => status === 'resolved')
          ? Promise.resolve({ kind: 'sent' })
          : notifier.notify(notification, signal),
    }),
  }),
  single('delays are measured by the wall clock', ['notified in time'], {
    fromSeed: 9,
    clock: (machine) => ({
      now: () => machine.now(),
      monotonic: () => machine.now(),
      after: (delayMs, run) => machine.after(delayMs, run),
    }),
  }),
  single('clock steps are ignored', ['silenced'], { fromSeed: 518, handlesClockSteps: false }),
  clustered('the peer wait is skipped', ['notified once'], {
    peers: () => ({ waitMs, wait, lease }),
  }),
  clustered('replicas do not wait for the cluster to settle', ['notified once'], {
    fromSeed: 3,
    peers: () => ({ settled }),
  }),
  clustered('the notification log is read before the wait, not after', ['notified once'], {
    log: wrapLog(withStaleReads),
  }),
  clustered('replicas disagree on their order', ['notified once'], {
    peers: (clock) => (clock.monotonic() % 20 < 10 ? { wait, lease } : {}),
  }),
  clustered('retries do not read the log again', ['notified once'], {
    fromSeed: 32,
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
  clustered('log entries from peers are ignored', ['notified once', 'convergence'], {
    mergeEntry: () => false,
  }),
  clustered('entries are not gossiped', ['notified once'], { fromSeed: 76, gossipsEntries: false }),
  clustered('leases are ignored', ['notified once'], { fromSeed: 93, peers: () => ({ lease }) }),
  clustered('replicas do not reconnect', ['membership'], { fromSeed: 4, reconnects: false }),
  clustered('an older log entry replaces a newer one', ['convergence'], {
    mergeEntry: (log, record, nowNs) => {
      log.restore([{ ...record, timestampNs: record.timestampNs + 1n }], nsToMs(nowNs));
      return log.merge(record, nowNs);
    },
  }),
  clustered('silences from peers are ignored', ['durable silences', 'convergence'], {
    mergeSilence: () => false,
  }),
  clustered('arrival order breaks ties between silence versions', ['convergence'], {
    fromSeed: 5,
    mergeSilence: (silences, record, nowMs) => {
      const known = silences.get(record.id, nowMs)?.record;
      return known?.updatedAtNs === record.updatedAtNs ? false : silences.merge(record, nowMs);
    },
  }),
];

function clustered(
  name: string,
  detectedBy: readonly Invariant[],
  options: MutationOptions,
): Mutation {
  return { ...single(name, detectedBy, options), needsCluster: true };
}

function single(
  name: string,
  detectedBy: readonly Invariant[],
  { fromSeed = 1, ...changes }: MutationOptions,
): Mutation {
  const overrides = { ...NO_OVERRIDES, ...changes };
  return { name, detectedBy, overrides, needsCluster: false, fromSeed };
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
    record: (groupKey, record, nowMs) => log.record(groupKey, record, nowMs),
    markUndelivered: (groupKey, alerts, nowMs) => log.markUndelivered(groupKey, alerts, nowMs),
    renew: (groupKey, expiryMs, atMs) => log.renew(groupKey, expiryMs, atMs),
    markUnconfirmed: (groupKey, attempt, nowMs) => log.markUnconfirmed(groupKey, attempt, nowMs),
    writeAhead: (groupKey, attempt, nowMs) => log.writeAhead(groupKey, attempt, nowMs),
    prolong: (groupKey, expiryMs, nowMs) => log.prolong(groupKey, expiryMs, nowMs),
  };
}
