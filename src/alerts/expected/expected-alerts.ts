import { Injectable } from '@nestjs/common';
import type { Commit, Reloadable } from '../../base/reloadable.ts';
import { Scheduler } from '../../base/scheduler.ts';
import { ClusterConnection } from '../../cluster/cluster-connection.ts';
import type { PeerLink } from '../../cluster/link/peer-link.ts';
import { Records } from '../../cluster/records/records.ts';
import { type Alert, isResolvedAt } from '../alert.ts';
import { AlertStore } from '../alert-store.ts';
import { Clock } from '../../base/clock.ts';
import { formatPromDuration } from '../../base/duration.ts';
import { Logger } from '../../base/logger.ts';
import { LabelInterner } from '../../labels/interner.ts';
import { StateCompleteness } from '../completeness/state-completeness.ts';
import { ExpectedAlert, type Sender } from './expected-alert.ts';
import { ExpectedMetrics } from './expected.metrics.ts';
import { type Heartbeat, decodeHeartbeat, encodeHeartbeat } from './heartbeat-message.ts';
import { type Expectation, type Labels, MAX_SENDERS } from './schema.ts';
import { type SenderRecord, SENDER_KIND } from './sender-kind.ts';
import { SenderRecords } from './sender-records.ts';

/** The name of the alert that fires for a missing heartbeat. */
export const MISSING_ALERT_NAME = 'ExpectedAlertMissing';

/** Lifetime of that alert without a refresh. Long enough to survive a few missed checks. */
const ALERT_LIFETIME_MS = 300_000;
const CHECK_INTERVAL_MS = 15_000;
/** A longer time between two checks means that the process was stalled, for example on a paused host. */
const MAX_CHECK_GAP_MS = 2 * CHECK_INTERVAL_MS;
/** How long a heartbeat may wait for a peer. It carries its age, which a long wait in the queue would falsify. */
const HEARTBEAT_TTL_MS = 15_000;

interface ExpectedAlertsConfig {
  readonly config: {
    readonly extensions: { readonly expectedAlerts: readonly Expectation[] } | undefined;
  };
}

/** Heartbeat monitoring: fires an alert for each sender that stops sending its expected alert. */
@Injectable()
export class ExpectedAlerts implements Reloadable<ExpectedAlertsConfig> {
  #all: readonly ExpectedAlert[] = [];
  readonly #listeners: ((heartbeat: Heartbeat) => void)[] = [];
  /** The monotonic time of the latest heartbeat that this replica has sent to its peers. */
  readonly #sharedHeartbeatMs = new WeakMap<Sender, number>();
  /** The sender limit is logged once per expectation and configuration load. */
  readonly #limitLogged = new WeakSet<ExpectedAlert>();
  readonly #records: SenderRecords;
  /** The monotonic time of the last check, or of startup. */
  #checkedAtMs: number;

  constructor(
    private readonly store: AlertStore,
    records: Records,
    { cluster }: ClusterConnection,
    private readonly completeness: StateCompleteness,
    private readonly interner: LabelInterner,
    private readonly metrics: ExpectedMetrics,
    scheduler: Scheduler,
    private readonly clock: Clock,
    private readonly logger: Logger,
  ) {
    this.#checkedAtMs = clock.monotonic();
    this.#records = new SenderRecords(records.collection(SENDER_KIND), clock);
    this.#records.onMerge((record) => this.#applyRecord(record));
    store.subscribe('expected alerts', (alerts, _replaced, origin) => {
      if (origin === 'sender') this.received(alerts);
    });
    if (cluster !== undefined) this.#openChannel(cluster.link);
    scheduler.every('expected alerts', CHECK_INTERVAL_MS, () => this.check(), {
      isOptional: () => this.#all.length === 0,
    });
  }

  get all(): readonly ExpectedAlert[] {
    return this.#all;
  }

  /** Calls `listener` with the heartbeats to send to peers, and when a sender becomes missing. */
  onHeartbeat(listener: (heartbeat: Heartbeat) => void): void {
    this.#listeners.push(listener);
  }

  prepare({ config }: ExpectedAlertsConfig): Commit {
    return () => this.replace(config.extensions?.expectedAlerts ?? []);
  }

  /** Applies a configuration. */
  replace(expectations: readonly Expectation[]): void {
    this.metrics.reset();
    const previous = new Map(this.#all.map((each) => [each.expectation.name, each]));
    this.#all = expectations.map((expectation) => {
      const next = new ExpectedAlert(expectation, this.clock.monotonic());
      const known = previous.get(expectation.name);
      if (known?.expectation.groupBy.join() === expectation.groupBy.join()) next.inherit(known);
      return next;
    });
    this.restoreSenders();
  }

  /** Finds senders in the records and alerts. Call it again when stored ones are merged. */
  restoreSenders(): void {
    for (const record of this.#records.values()) if (!record.isDeleted) this.#applyRecord(record);
    if (this.#all.length > 0) for (const alert of this.store.values()) this.#discoverSenders(alert);
    for (const expected of this.#all) this.#restoreHeartbeats(expected);
  }

  /** Stores the latest heartbeats at shutdown. A partitioned replica may be the only one that knows of a heartbeat. */
  saveHeartbeats(): void {
    const nowMs = this.clock.monotonic();
    for (const { expectation, senders } of this.#all)
      for (const { labels, lastSeenAtMs, receivedAtMs = -Infinity } of senders) {
        const agoMs = nowMs - receivedAtMs;
        if (receivedAtMs === lastSeenAtMs && agoMs < expectation.forMs)
          this.#records.saveHeartbeat(expectation.name, labels, agoMs);
      }
  }

  /** Records the heartbeats among `alerts`. Only firing alerts count: Prometheus resends a resolved alert for 15 minutes. */
  received(alerts: readonly Alert[]): void {
    const nowMs = this.clock.monotonic();
    for (const expected of this.#all)
      for (const alert of alerts) {
        if (!expected.expects(alert.labels) || isResolvedAt(alert, this.clock.now())) continue;
        if (alert.recoveredAtMs !== undefined) continue;
        const sender = this.#learn(expected, expected.senderLabels(alert.labels));
        if (sender === undefined) continue;
        sender.lastSeenAtMs = sender.receivedAtMs = nowMs;
        this.#records.add(expected.expectation.name, sender.labels);
        // Both would be lost if this replica stopped before the next check.
        this.#shareHeartbeat(expected, sender, nowMs);
        if (sender.missingSinceMs !== undefined) this.#resolve(expected, sender);
      }
  }

  /** Merges a heartbeat reported by a peer. Returns whether it was new. */
  mergeHeartbeat({ expected: name, labels, agoMs, missingSinceMs }: Heartbeat): boolean {
    const expected = this.#all.find(({ expectation }) => expectation.name === name);
    if (expected === undefined || !matchesGroupBy(labels, expected.expectation)) return false;
    const record = this.#records.get(name, labels);
    const aliveAtMs = missingSinceMs === undefined ? this.clock.now() - agoMs : -Infinity;
    if (record?.isDeleted === true && record.changedAtMs >= aliveAtMs) return false;
    const sender = this.#learn(expected, labels);
    if (sender === undefined) return false;
    if (missingSinceMs !== undefined) return this.#mergeMissing(expected, sender, missingSinceMs);
    this.#records.add(name, labels);
    const lastSeenAtMs = this.clock.monotonic() - agoMs;
    // Gossip takes time, so a slightly later timestamp is the same heartbeat.
    const isNew =
      lastSeenAtMs > (sender.lastSeenAtMs ?? -Infinity) + expected.expectation.forMs / 8;
    if (!isNew) return false;
    sender.lastSeenAtMs = lastSeenAtMs;
    // After a restart, the first flush of a restored alert can come before the next check.
    if (sender.missingSinceMs !== undefined && !expected.isMissing(sender, this.clock.monotonic()))
      this.#resolve(expected, sender);
    return true;
  }

  /**
   * Adopts a peer's alert unless this replica knows of a recent heartbeat. All replicas need the alert to
   * resolve it, and need the same start for an acknowledgement to cover it.
   */
  #mergeMissing(expected: ExpectedAlert, sender: Sender, missingSinceMs: number): boolean {
    if (!expected.isOverdue(sender, this.clock.monotonic())) return false;
    if (missingSinceMs >= (sender.missingSinceMs ?? Infinity)) return false;
    sender.missingSinceMs = Math.min(missingSinceMs, this.clock.now());
    this.#put(expected, sender, this.clock.now() + ALERT_LIFETIME_MS);
    return true;
  }

  /** The state of each sender, for a peer that has just joined. */
  *latestHeartbeats(): Iterable<Heartbeat> {
    const nowMs = this.clock.monotonic();
    for (const { expectation, senders } of this.#all)
      for (const sender of senders) {
        const { labels, lastSeenAtMs = -Infinity, missingSinceMs } = sender;
        const agoMs = nowMs - lastSeenAtMs;
        if (agoMs < expectation.forMs) yield { expected: expectation.name, labels, agoMs };
        else if (missingSinceMs !== undefined) yield missingHeartbeat(expectation, sender);
      }
  }

  /** Fires and resolves the missing-heartbeat alerts. Call it every `CHECK_INTERVAL_MS`. */
  check(): void {
    // The heartbeats may be going to the directory's owner. The next check counts this time as a stall.
    if (this.completeness.defersToOwner) return;
    const nowMs = this.clock.monotonic();
    const previousMs = this.#checkedAtMs;
    this.#checkedAtMs = nowMs;
    for (const expected of this.#all) {
      if (nowMs - previousMs > MAX_CHECK_GAP_MS) expected.onStall(previousMs, nowMs);
      let missing = 0;
      let elsewhere = 0;
      for (const sender of expected.senders) {
        this.#records.renew(expected.expectation.name, sender.labels);
        if (expected.isMissing(sender, nowMs)) {
          missing++;
          if (sender.missingSinceMs === undefined) {
            sender.missingSinceMs = this.clock.now();
            const heartbeat = missingHeartbeat(expected.expectation, sender);
            for (const listener of this.#listeners) listener(heartbeat);
          }
          this.#put(expected, sender, this.clock.now() + ALERT_LIFETIME_MS);
        } else {
          if (expected.isOnlyElsewhere(sender)) elsewhere++;
          this.#shareHeartbeat(expected, sender, nowMs);
          if (sender.missingSinceMs !== undefined) this.#resolve(expected, sender);
        }
      }
      const lastSeen = Array.from(
        expected.senders,
        ({ lastSeenAtMs }) => lastSeenAtMs ?? -Infinity,
      );
      const oldestMs = this.clock.now() - (nowMs - Math.min(...lastSeen));
      this.metrics.checked(expected.expectation.name, { missing, elsewhere, oldestMs });
    }
  }

  /** Stops monitoring a sender on all replicas. Returns whether it existed. */
  forget(name: string, labels: Labels): boolean {
    const expected = this.#all.find(({ expectation }) => expectation.name === name);
    if (expected?.find(labels) === undefined) return false;
    this.#records.delete(name, labels);
    this.#remove(expected, labels);
    return true;
  }

  #openChannel(link: PeerLink): void {
    const channel = link.channel('heartbeats', {
      ttlMs: HEARTBEAT_TTL_MS,
      onMessage: (data) => this.mergeHeartbeat(decodeHeartbeat(data)),
      onPeerJoined: (peer) => {
        for (const heartbeat of this.latestHeartbeats())
          channel.send(peer, encodeHeartbeat(heartbeat));
      },
    });
    this.onHeartbeat((heartbeat) => channel.broadcast(encodeHeartbeat(heartbeat)));
  }

  #remove(expected: ExpectedAlert, labels: Labels): void {
    const sender = expected.forget(labels);
    if (sender?.missingSinceMs !== undefined) this.#resolve(expected, sender);
  }

  #applyRecord({ expected: name, labels, isDeleted, changedAtMs }: SenderRecord): void {
    const expected = this.#all.find(({ expectation }) => expectation.name === name);
    if (expected === undefined || !matchesGroupBy(labels, expected.expectation)) return;
    if (!isDeleted) {
      this.#learn(expected, labels);
      return;
    }
    // A deletion that arrives late must not remove a sender that has sent since.
    const agoMs = this.clock.monotonic() - (expected.find(labels)?.lastSeenAtMs ?? -Infinity);
    if (this.clock.now() - agoMs > changedAtMs) this.#records.add(name, labels);
    else this.#remove(expected, labels);
  }

  /**
   * Loads the heartbeats that were stored at shutdown. Their time may be from a peer's clock, so it never counts against a
   * missing sender or a known heartbeat.
   */
  #restoreHeartbeats({ expectation, senders }: ExpectedAlert): void {
    for (const sender of senders) {
      const savedMs =
        this.#records.get(expectation.name, sender.labels)?.heartbeatAtMs ?? -Infinity;
      const agoMs = this.clock.now() - savedMs;
      if (agoMs >= 0 && agoMs < expectation.forMs && sender.missingSinceMs === undefined)
        sender.lastSeenAtMs ??= this.clock.monotonic() - agoMs;
    }
  }

  #learn(expected: ExpectedAlert, labels: Labels): Sender | undefined {
    const sender = expected.learn(labels);
    if (sender !== undefined) return sender;
    const { name } = expected.expectation;
    this.metrics.ignored(name);
    if (!this.#limitLogged.has(expected))
      this.logger.warn('expected alert has too many sources; new ones are not monitored', {
        expected: name,
        limit: MAX_SENDERS,
        source: JSON.stringify(labels),
      });
    this.#limitLogged.add(expected);
    return undefined;
  }

  #discoverSenders(alert: Alert): void {
    const { labels, startsAtMs } = alert;
    // The store may still hold a resolved alert, whose sender has recovered.
    const isResolved = isResolvedAt(alert, this.clock.now());
    const isMissing = !isResolved && labels.get('alertname') === MISSING_ALERT_NAME;
    for (const expected of this.#all) {
      const isOwnAlert = isMissing && labels.get('expected') === expected.expectation.name;
      if (!isOwnAlert && !expected.expects(labels)) continue;
      const groupLabels = expected.senderLabels(labels);
      if (this.#records.get(expected.expectation.name, groupLabels)?.isDeleted === true) continue;
      const sender = this.#learn(expected, groupLabels);
      if (isOwnAlert && sender !== undefined) sender.missingSinceMs ??= startsAtMs;
    }
  }

  /** Shares the latest heartbeat with peers, once the last shared one is a quarter of `for` old. */
  #shareHeartbeat({ expectation }: ExpectedAlert, sender: Sender, nowMs: number): void {
    const { lastSeenAtMs } = sender;
    const sharedMs = this.#sharedHeartbeatMs.get(sender) ?? -Infinity;
    if (lastSeenAtMs === undefined || nowMs - sharedMs < expectation.forMs / 4) return;
    if (lastSeenAtMs <= sharedMs) return;
    this.#sharedHeartbeatMs.set(sender, lastSeenAtMs);
    const heartbeat = {
      expected: expectation.name,
      labels: sender.labels,
      agoMs: nowMs - lastSeenAtMs,
    };
    for (const listener of this.#listeners) listener(heartbeat);
  }

  #resolve(expected: ExpectedAlert, sender: Sender): void {
    this.#put(expected, sender, this.clock.now());
    sender.missingSinceMs = undefined;
  }

  #put({ expectation }: ExpectedAlert, sender: Sender, endsAtMs: number): void {
    const { name, labels, forMs } = expectation;
    const nowMs = this.clock.now();
    const senderText = Object.entries(sender.labels)
      .map(([label, value]) => `${label}="${value}"`)
      .join(', ');
    const cause = this.completeness.reachesNoPeer
      ? 'The sender may be down, or this Tocsin replica may be cut off: it reaches no peer.'
      : 'The sender may be down.';
    const summary = `Heartbeat ${name}${senderText === '' ? '' : ` from ${senderText}`} missing for ${formatPromDuration(forMs)}. ${cause}`;
    const given = { ...labels, ...sender.labels, alertname: MISSING_ALERT_NAME, expected: name };
    const filled = Object.entries(given).filter(([, value]) => value !== '');
    const alert: Alert = {
      labels: this.interner.intern(Object.fromEntries(filled)),
      annotations: this.interner.annotations({ summary }),
      startsAtMs: sender.missingSinceMs ?? nowMs,
      startsAtDetail: undefined,
      endsAtMs,
      endsAtDetail: undefined,
      updatedAtMs: nowMs,
      generatorUrl: '',
      timeout: endsAtMs > nowMs,
      isFinal: true,
    };
    // Each replica decides for itself whether a heartbeat is missing. The resolution is shared, because a
    // replica that starts before it is notified cannot derive it.
    this.store.put([alert], nowMs, endsAtMs > nowMs ? 'internal' : 'sender');
  }
}

function missingHeartbeat({ name, forMs }: Expectation, sender: Sender): Heartbeat {
  const { labels, missingSinceMs } = sender;
  return { expected: name, labels, agoMs: forMs, missingSinceMs };
}

/** Whether the labels are exactly those of `group_by`. Replicas may have different configurations for a while. */
function matchesGroupBy(labels: Labels, { groupBy }: Expectation): boolean {
  const names = Object.keys(labels);
  return names.length === groupBy.length && groupBy.every((name) => names.includes(name));
}
