import type { Commit, Reloadable } from '../../base/reloadable.ts';
import { type Alert, isResolvedAt } from '../alert.ts';
import type { AlertStore } from '../alert-store.ts';
import type { Clock } from '../../base/clock.ts';
import { formatPromDuration } from '../../base/duration.ts';
import type { Logger } from '../../base/logger.ts';
import type { LabelInterner } from '../../labels/interner.ts';
import { ExpectedAlert, type Source } from './expected-alert.ts';
import type { ExpectedMetrics } from './expected.metrics.ts';
import type { Heartbeat } from './heartbeat-message.ts';
import { type Expectation, type Labels, MAX_SOURCES } from './schema.ts';
import type { Sender } from './sender-kind.ts';
import type { Senders } from './senders.ts';

/** The name of the alert that fires for a missing heartbeat. */
export const MISSING_ALERT_NAME = 'ExpectedAlertMissing';

/** Lifetime of that alert without a refresh. Long enough to survive a few missed checks. */
const ALERT_LIFETIME_MS = 300_000;

export interface ExpectedDeps {
  readonly store: Pick<AlertStore, 'put' | 'values'>;
  readonly senders: Senders;
  readonly interner: LabelInterner;
  readonly clock: Clock;
  readonly metrics: ExpectedMetrics;
  readonly logger: Logger;
}

interface ExpectedAlertsConfig {
  readonly config: {
    readonly extensions: { readonly expectedAlerts: readonly Expectation[] } | undefined;
  };
}

/** Heartbeat monitoring: fires an alert for each source that stops sending its expected alert. */
export class ExpectedAlerts implements Reloadable<ExpectedAlertsConfig> {
  readonly #deps: ExpectedDeps;
  #all: readonly ExpectedAlert[] = [];
  readonly #listeners: ((heartbeat: Heartbeat) => void)[] = [];
  readonly #missingListeners: ((heartbeat: Heartbeat) => void)[] = [];
  /** The monotonic time of the latest heartbeat that this replica has sent to its peers. */
  readonly #sharedHeartbeatMs = new WeakMap<Source, number>();
  /** The source limit is logged once per expectation and configuration load. */
  readonly #limitLogged = new WeakSet<ExpectedAlert>();

  constructor(deps: ExpectedDeps) {
    this.#deps = deps;
    deps.senders.onMerge((sender) => this.#applySender(sender));
  }

  get all(): readonly ExpectedAlert[] {
    return this.#all;
  }

  /** Calls `listener` with the heartbeats to send to peers. */
  onHeartbeat(listener: (heartbeat: Heartbeat) => void): void {
    this.#listeners.push(listener);
  }

  /** Calls `listener` when a source becomes missing. Releases without the peer link would misread the message. */
  onMissing(listener: (heartbeat: Heartbeat) => void): void {
    this.#missingListeners.push(listener);
  }

  prepare({ config }: ExpectedAlertsConfig): Commit {
    return () => this.replace(config.extensions?.expectedAlerts ?? []);
  }

  /**
   * Applies a configuration. Also restores sources from the stored senders and alerts.
   */
  replace(expectations: readonly Expectation[]): void {
    const { store, senders, clock, metrics } = this.#deps;
    metrics.reset();
    const previous = new Map(this.#all.map((each) => [each.expectation.name, each]));
    this.#all = expectations.map((expectation) => {
      const next = new ExpectedAlert(expectation, clock.monotonic());
      const known = previous.get(expectation.name);
      if (known?.expectation.groupBy.join() === expectation.groupBy.join()) next.inherit(known);
      return next;
    });
    for (const sender of senders.values()) if (!sender.isDeleted) this.#applySender(sender);
    if (this.#all.length > 0) for (const alert of store.values()) this.#discoverSources(alert);
    for (const expected of this.#all) this.#restoreHeartbeats(expected);
  }

  /** Call at shutdown. A partitioned replica may be the only one that knows of a heartbeat. */
  saveHeartbeats(): void {
    const { senders, clock } = this.#deps;
    const nowMs = clock.monotonic();
    for (const { expectation, sources } of this.#all)
      for (const { labels, lastSeenAtMs, receivedAtMs = -Infinity } of sources) {
        const agoMs = nowMs - receivedAtMs;
        if (receivedAtMs === lastSeenAtMs && agoMs < expectation.forMs)
          senders.saveHeartbeat(expectation.name, labels, agoMs);
      }
  }

  /** Only firing alerts are heartbeats: Prometheus resends a resolved alert for 15 minutes. */
  received(alerts: readonly Alert[]): void {
    const { senders, clock } = this.#deps;
    const nowMs = clock.monotonic();
    for (const expected of this.#all)
      for (const alert of alerts) {
        if (!expected.expects(alert.labels) || isResolvedAt(alert, clock.now())) continue;
        const source = this.#learn(expected, expected.sourceOf(alert.labels));
        if (source === undefined) continue;
        source.lastSeenAtMs = source.receivedAtMs = nowMs;
        senders.add(expected.expectation.name, source.labels);
        // Both would be lost if this replica stopped before the next check.
        this.#shareHeartbeat(expected, source, nowMs);
        if (source.missingSinceMs !== undefined) this.#resolve(expected, source);
      }
  }

  /** Merges a heartbeat reported by a peer. Returns whether it was new. */
  mergeHeartbeat({ expected: name, labels, agoMs, missingSinceMs }: Heartbeat): boolean {
    const { senders, clock } = this.#deps;
    const expected = this.#all.find(({ expectation }) => expectation.name === name);
    if (expected === undefined || !matchesGroupBy(labels, expected.expectation)) return false;
    const sender = senders.get(name, labels);
    const aliveAtMs = missingSinceMs === undefined ? clock.now() - agoMs : -Infinity;
    if (sender?.isDeleted === true && sender.changedAtMs >= aliveAtMs) return false;
    const source = this.#learn(expected, labels);
    if (source === undefined) return false;
    if (missingSinceMs !== undefined) return this.#mergeMissing(expected, source, missingSinceMs);
    senders.add(name, labels);
    const lastSeenAtMs = clock.monotonic() - agoMs;
    // Gossip takes time, so a slightly later timestamp is the same heartbeat.
    const isNew =
      lastSeenAtMs > (source.lastSeenAtMs ?? -Infinity) + expected.expectation.forMs / 8;
    if (!isNew) return false;
    source.lastSeenAtMs = lastSeenAtMs;
    // After a restart, the first flush of a restored alert can come before the next check.
    if (source.missingSinceMs !== undefined && !expected.isMissing(source, clock.monotonic()))
      this.#resolve(expected, source);
    return true;
  }

  /**
   * Adopts a peer's alert unless this replica knows of a recent heartbeat. All replicas need the alert to
   * resolve it, and need the same start for an acknowledgement to cover it.
   */
  #mergeMissing(expected: ExpectedAlert, source: Source, missingSinceMs: number): boolean {
    const { clock } = this.#deps;
    if (!expected.isOverdue(source, clock.monotonic())) return false;
    if (missingSinceMs >= (source.missingSinceMs ?? Infinity)) return false;
    source.missingSinceMs = Math.min(missingSinceMs, clock.now());
    this.#put(expected, source, clock.now() + ALERT_LIFETIME_MS);
    return true;
  }

  /** The state of each source, for a peer that has just joined. */
  *latestHeartbeats(): Iterable<Heartbeat> {
    const nowMs = this.#deps.clock.monotonic();
    for (const { expectation, sources } of this.#all)
      for (const source of sources) {
        const { labels, lastSeenAtMs = -Infinity, missingSinceMs } = source;
        const agoMs = nowMs - lastSeenAtMs;
        if (agoMs < expectation.forMs) yield { expected: expectation.name, labels, agoMs };
        else if (missingSinceMs !== undefined) yield missingHeartbeat(expectation, source);
      }
  }

  /** Fires and resolves the missing-heartbeat alerts. Call every few seconds. */
  check(): void {
    const { senders, clock, metrics } = this.#deps;
    const nowMs = clock.monotonic();
    for (const expected of this.#all) {
      let missing = 0;
      let elsewhere = 0;
      for (const source of expected.sources) {
        senders.renew(expected.expectation.name, source.labels);
        if (expected.isMissing(source, nowMs)) {
          missing++;
          if (source.missingSinceMs === undefined) {
            source.missingSinceMs = clock.now();
            const heartbeat = missingHeartbeat(expected.expectation, source);
            for (const listener of this.#missingListeners) listener(heartbeat);
          }
          this.#put(expected, source, clock.now() + ALERT_LIFETIME_MS);
        } else {
          if (expected.isOnlyElsewhere(source)) elsewhere++;
          this.#shareHeartbeat(expected, source, nowMs);
          if (source.missingSinceMs !== undefined) this.#resolve(expected, source);
        }
      }
      const lastSeen = Array.from(
        expected.sources,
        ({ lastSeenAtMs }) => lastSeenAtMs ?? -Infinity,
      );
      const oldestMs = clock.now() - (nowMs - Math.min(...lastSeen));
      metrics.checked(expected.expectation.name, { missing, elsewhere, oldestMs });
    }
  }

  /** Stops monitoring a source on all replicas. Returns whether it existed. */
  forget(name: string, labels: Labels): boolean {
    const expected = this.#all.find(({ expectation }) => expectation.name === name);
    if (expected?.find(labels) === undefined) return false;
    this.#deps.senders.delete(name, labels);
    this.#remove(expected, labels);
    return true;
  }

  #remove(expected: ExpectedAlert, labels: Labels): void {
    const source = expected.forget(labels);
    if (source?.missingSinceMs !== undefined) this.#resolve(expected, source);
  }

  #applySender({ expected: name, labels, isDeleted, changedAtMs }: Sender): void {
    const { senders, clock } = this.#deps;
    const expected = this.#all.find(({ expectation }) => expectation.name === name);
    if (expected === undefined || !matchesGroupBy(labels, expected.expectation)) return;
    if (!isDeleted) {
      this.#learn(expected, labels);
      return;
    }
    // A deletion that arrives late must not remove a source that has sent since.
    const agoMs = clock.monotonic() - (expected.find(labels)?.lastSeenAtMs ?? -Infinity);
    if (clock.now() - agoMs > changedAtMs) senders.add(name, labels);
    else this.#remove(expected, labels);
  }

  /** The time may be from a peer's clock, so it never counts against a missing source or a known heartbeat. */
  #restoreHeartbeats({ expectation, sources }: ExpectedAlert): void {
    const { senders, clock } = this.#deps;
    for (const source of sources) {
      const savedMs = senders.get(expectation.name, source.labels)?.heartbeatAtMs ?? -Infinity;
      const agoMs = clock.now() - savedMs;
      if (agoMs >= 0 && agoMs < expectation.forMs && source.missingSinceMs === undefined)
        source.lastSeenAtMs ??= clock.monotonic() - agoMs;
    }
  }

  #learn(expected: ExpectedAlert, labels: Labels): Source | undefined {
    const source = expected.learn(labels);
    if (source !== undefined) return source;
    const { metrics, logger } = this.#deps;
    const { name } = expected.expectation;
    metrics.ignored(name);
    if (!this.#limitLogged.has(expected))
      logger.warn('expected alert has too many sources; new ones are not monitored', {
        expected: name,
        limit: MAX_SOURCES,
        source: JSON.stringify(labels),
      });
    this.#limitLogged.add(expected);
    return undefined;
  }

  #discoverSources(alert: Alert): void {
    const { labels, startsAtMs } = alert;
    // The store may still hold a resolved alert, whose source has recovered.
    const isResolved = isResolvedAt(alert, this.#deps.clock.now());
    const isMissing = !isResolved && labels.get('alertname') === MISSING_ALERT_NAME;
    for (const expected of this.#all) {
      const isOwnAlert = isMissing && labels.get('expected') === expected.expectation.name;
      if (!isOwnAlert && !expected.expects(labels)) continue;
      const sourceLabels = expected.sourceOf(labels);
      if (this.#deps.senders.get(expected.expectation.name, sourceLabels)?.isDeleted === true)
        continue;
      const source = this.#learn(expected, sourceLabels);
      if (isOwnAlert && source !== undefined) source.missingSinceMs ??= startsAtMs;
    }
  }

  /** Shares the latest heartbeat with peers, once the last shared one is a quarter of `for` old. */
  #shareHeartbeat({ expectation }: ExpectedAlert, source: Source, nowMs: number): void {
    const { lastSeenAtMs } = source;
    const sharedMs = this.#sharedHeartbeatMs.get(source) ?? -Infinity;
    if (lastSeenAtMs === undefined || nowMs - sharedMs < expectation.forMs / 4) return;
    if (lastSeenAtMs <= sharedMs) return;
    this.#sharedHeartbeatMs.set(source, lastSeenAtMs);
    const heartbeat = {
      expected: expectation.name,
      labels: source.labels,
      agoMs: nowMs - lastSeenAtMs,
    };
    for (const listener of this.#listeners) listener(heartbeat);
  }

  #resolve(expected: ExpectedAlert, source: Source): void {
    this.#put(expected, source, this.#deps.clock.now());
    source.missingSinceMs = undefined;
  }

  #put({ expectation }: ExpectedAlert, source: Source, endsAtMs: number): void {
    const { store, interner, clock } = this.#deps;
    const { name, labels, forMs } = expectation;
    const nowMs = clock.now();
    const sourceText = Object.entries(source.labels)
      .map(([label, value]) => `${label}="${value}"`)
      .join(', ');
    const summary = `Heartbeat ${name}${sourceText === '' ? '' : ` from ${sourceText}`} missing for ${formatPromDuration(forMs)}. The sender may be down.`;
    const given = { ...labels, ...source.labels, alertname: MISSING_ALERT_NAME, expected: name };
    const filled = Object.entries(given).filter(([, value]) => value !== '');
    const alert: Alert = {
      labels: interner.intern(Object.fromEntries(filled)),
      annotations: interner.annotations({ summary }),
      startsAtMs: source.missingSinceMs ?? nowMs,
      startsAtDetail: undefined,
      endsAtMs,
      endsAtDetail: undefined,
      updatedAtMs: nowMs,
      generatorUrl: '',
      timeout: endsAtMs > nowMs,
    };
    // Each replica decides for itself whether a heartbeat is missing. The resolution is shared, because a
    // replica that starts before it is notified cannot derive it.
    store.put([alert], nowMs, endsAtMs > nowMs ? 'internal' : 'sender');
  }
}

function missingHeartbeat({ name, forMs }: Expectation, source: Source): Heartbeat {
  const { labels, missingSinceMs } = source;
  return { expected: name, labels, agoMs: forMs, missingSinceMs };
}

/** Replicas may have different configurations for a while. */
function matchesGroupBy(labels: Labels, { groupBy }: Expectation): boolean {
  const names = Object.keys(labels);
  return names.length === groupBy.length && groupBy.every((name) => names.includes(name));
}
