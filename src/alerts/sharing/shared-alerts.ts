import type { Clock } from '../../base/clock.ts';
import type { PeerClocks } from '../../cluster/link/peer-clocks.ts';
import type { LabelInterner } from '../../labels/interner.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import { type Alert, isResolvedAt, versionOf } from '../alert.ts';
import type { AlertOrigin, AlertStore } from '../alert-store.ts';
import { firingOf, isSameFiring, updatedFiring } from '../firing/firing.ts';
import type { HeapLimit } from '../heap-limit.ts';
import { predates } from '../firing/sender-times.ts';
import { alertOfCopy, bodyOf, endedAlert } from './alert-copy.ts';
import {
  type AlertSummary,
  isSameTime,
  keyOf,
  summarize,
  supersedes,
  toLocalTime,
} from './alert-summary.ts';
import { mergeAfterEnd, mergeFiringCopies, mergeResolvedFiring } from '../firing/merge-copies.ts';
import {
  messageVersion,
  type ReplicaConditions,
  VERSION_TOLERANCE_MS,
} from '../firing/message-version.ts';
import type { AlertCopy } from './protocol.ts';
import { Renewals } from './renewal.ts';
import { Tombstones } from './tombstones.ts';

/** For this long after startup, resolved alerts are fetched even if their end is known. It outlasts a slow catch-up. */
const STARTUP_MS = 60_000;
/** A resolution that takes longer to arrive was held up by a partition, not by an alert storm. */
const LATE_RESOLUTION_MS = 10_000;

export interface SharedAlertsOptions {
  readonly cluster: ReplicaConditions;
  readonly clocks: Pick<PeerClocks, 'isSkewed'>;
  readonly store: AlertStore;
  readonly heapLimit: HeapLimit;
  readonly interner: LabelInterner;
  readonly clock: Clock;
}

/** The alert store as peers see it, and the rules for merging their copies into it. See README.md. */
export class SharedAlerts {
  readonly renewals: Renewals;
  readonly #options: SharedAlertsOptions;
  readonly #labels = new Map<number, LabelSet>();
  readonly #tombstones: Tombstones;
  /** Monotonic. */
  readonly #startupEndMs: number;
  /** Alerts restored from disk or derived locally. They may be stale, so peers never get them. */
  readonly #unconfirmed = new WeakSet<Alert>();
  readonly #lateResolutions = new Set<number>();
  /** How far the version clock is ahead of the wall clock. It follows the fastest clock in the cluster. */
  #versionOffsetMs = 0;
  #hasRejectedCopies = false;
  #announce: (key: number) => void = () => undefined;

  constructor(options: SharedAlertsOptions) {
    this.renewals = new Renewals(options.store, options.clock);
    this.#options = options;
    this.#tombstones = new Tombstones(options.clock);
    this.#startupEndMs = options.clock.monotonic() + STARTUP_MS;
  }

  get versionClock(): number {
    return this.#options.clock.now() + this.#versionOffsetMs;
  }

  /** Whether this replica lacks alerts of its peers because of the heap limit. */
  get hasRejectedCopies(): boolean {
    return this.#hasRejectedCopies;
  }

  /** Returns true once, when there is space again for the copies that were rejected. */
  takeRecovery(): boolean {
    if (!this.#hasRejectedCopies || this.#options.heapLimit.isReached()) return false;
    this.#hasRejectedCopies = false;
    return true;
  }

  observeVersionClock(peerClock: number): void {
    const aheadMs = peerClock - this.versionClock;
    if (aheadMs > VERSION_TOLERANCE_MS) this.#versionOffsetMs += aheadMs;
  }

  /**
   * Subscribes to the store's changes. Call it once the store is restored. `announce` gets the key of each alert to announce
   * to peers.
   */
  start(announce: (key: number) => void): void {
    const { store, clock } = this.#options;
    this.#announce = announce;
    for (const alert of store.values()) {
      this.#labels.set(keyOf(alert.labels), alert.labels);
      if (!isResolvedAt(alert, clock.now())) this.#unconfirmed.add(alert);
    }
    store.useReplication({
      versionOf: (incoming, held) => this.#versionOf(incoming, held),
      lastFiring: (labels) => {
        const firing = this.#tombstones.get(keyOf(labels))?.firing;
        return firing && { ...firing, hasEnded: true };
      },
    });
    store.onFiringChanged((alert, origin) => this.#onFiringChanged(alert, origin === 'flush'));
    store.subscribe('sharing', (alerts, replaced, origin) => {
      alerts.forEach((alert, i) => this.#onUpdate(alert, replaced[i], origin));
    });
    store.onCollected((alerts) => this.#onCollected(alerts));
  }

  held(key: number): Alert | undefined {
    const labels = this.#labels.get(key);
    return labels && this.#options.store.get(labels);
  }

  /** The keys of all stored alerts and tombstones. */
  *keys(): Generator<number> {
    yield* this.#labels.keys();
    for (const key of this.#tombstones.keys()) if (!this.#labels.has(key)) yield key;
  }

  /**
   * The summary that peers get: that of the confirmed alert or its tombstone, whichever is newer. Undefined if there is
   * neither.
   */
  summary(key: number): AlertSummary | undefined {
    const alert = this.#confirmed(key);
    const tombstone = this.#tombstones.get(key);
    if (alert === undefined) return tombstone;
    const summary = summarize(alert, this.#options.clock.now());
    if (tombstone === undefined || !supersedes(tombstone, summary)) return summary;
    // A peer received the same resolution slightly later. A starting replica can still fetch it from here.
    const isSameEnd =
      summary.status !== 'firing' && isSameTime(summary.endsAtMs, tombstone.endsAtMs);
    return isSameEnd ? { ...tombstone, isStored: true } : tombstone;
  }

  copy(key: number): AlertCopy | undefined {
    const summary = this.summary(key);
    const alert = this.held(key);
    if (summary?.isStored !== true || alert === undefined) return summary && { summary };
    return { summary, body: bodyOf(alert) };
  }

  /** When any replica last received a resolution of the alert, on the local wall clock; -Infinity if none is known. */
  resolvedAtMs(key: number): number {
    const end = this.#tombstones.get(key);
    return end?.status === 'resolved' ? end.version - this.#versionOffsetMs : -Infinity;
  }

  /** Notes that a peer gets the current copy of an alert from this replica. */
  markRelayed(key: number): void {
    const alert = this.held(key);
    if (alert !== undefined) this.renewals.markRelayed(alert);
  }

  /** Handles a peer's summary, in local time. Returns whether the alert has to be fetched. */
  compare(theirs: AlertSummary): boolean {
    if (this.#overrule(theirs)) return false;
    if (theirs.status !== 'firing') {
      // The body has the final annotations.
      const needsBody =
        theirs.isStored && (this.#isEndedBy(theirs) || this.#lacksResolvedAlert(theirs));
      // The peer may crash once it has reported the end, before it can respond.
      if (!needsBody || (theirs.firing.hasEnded && this.#isEndedBy(theirs))) this.mergeEnd(theirs);
      return needsBody;
    }
    const ours = this.summary(theirs.key);
    if (ours === undefined) return true;
    const isSameEnd = ours.status === 'firing' && isSameTime(theirs.endsAtMs, ours.endsAtMs);
    const isSameStart = theirs.senderTimes.startsAtMs === ours.senderTimes.startsAtMs;
    if (supersedes(theirs, ours) && !isSameEnd) return true;
    if (!isSameEnd && supersedes(ours, theirs)) this.#announce(ours.key);
    if (ours.status !== 'firing') return false;
    if (isSameStart && isSameFiring(theirs.firing, ours.firing)) return false;
    // In an alert storm, the replicas receive the same alert seconds apart. That needs no body.
    const held = this.held(ours.key);
    const isSameMessage = isSameStart && ours.senderTimes.startsAtMs !== undefined;
    const firing = updatedFiring(ours.firing, theirs.firing);
    if (held === undefined || !isSameMessage || firing.hasEnded) return true;
    this.#options.store.setFiringFromPeer(held, firing);
    return false;
  }

  /** Merges a copy from a peer whose clock is `skewMs` behind. Returns false if the heap limit rejects it. */
  merge(copy: AlertCopy, skewMs: number): boolean {
    const { heapLimit } = this.#options;
    const isNew = copy.body !== undefined && this.held(copy.summary.key) === undefined;
    if (!isNew || !heapLimit.isReached()) {
      this.#merge(copy, skewMs);
      return true;
    }
    heapLimit.recordRejected('peer', 1);
    this.#hasRejectedCopies = true;
    return false;
  }

  #merge({ summary, body }: AlertCopy, skewMs: number): void {
    const { store, interner, clock } = this.#options;
    const nowMs = clock.now();
    const theirs = toLocalTime(summary, skewMs, nowMs);
    if (theirs === undefined || this.#overrule(theirs)) return;
    const { key } = theirs;
    const held = this.held(key);
    const ours = this.summary(key);
    const copy = body && alertOfCopy(theirs, body, { interner, held, skewMs, nowMs });
    if (copy !== undefined && keyOf(copy.labels) !== key) return;

    if (theirs.status !== 'firing') {
      // Sources' intake needs a resolved alert, even if it never fired here, to reject delayed messages.
      const isNew = ours === undefined ? held === undefined : !supersedes(ours, theirs);
      const isFiring = held !== undefined && !isResolvedAt(held, nowMs);
      if (
        copy !== undefined &&
        (isFiring ? this.#isEndedBy(theirs) : isNew || this.#lacksResolvedAlert(theirs))
      )
        this.#putEnd(copy, theirs);
      else this.mergeEnd(theirs);
    } else if (copy === undefined) {
      return;
    } else if (held !== undefined && ours?.status === 'firing') {
      const [newer, older] = supersedes(theirs, ours) ? [copy, held] : [held, copy];
      this.#putFiring(mergeFiringCopies(newer, older), theirs);
    } else if (ours === undefined) {
      store.putFromPeer(copy, nowMs);
    } else if (supersedes(theirs, ours)) {
      const last = store.lastFiring(copy.labels, nowMs) ?? ours.firing;
      this.#putFiring(mergeAfterEnd(copy, last), theirs);
    } else {
      this.#announce(key);
    }
  }

  /** Applies an end, in local time. Its tombstone is kept at least until `retainUntilMs`. */
  mergeEnd(end: AlertSummary, retainUntilMs?: number): void {
    if (this.#overrule(end)) return;
    const { store, clock } = this.#options;
    const held = this.held(end.key);
    if (held !== undefined && this.#isEndedBy(end)) {
      this.#putEnd(endedAlert(held, end), end);
    } else if (held !== undefined && isResolvedAt(held, clock.now())) {
      store.setFiringFromPeer(held, mergeResolvedFiring(summarize(held, clock.now()), end));
    } else if (held !== undefined && !this.#unconfirmed.has(held)) {
      this.#putFiring(mergeAfterEnd(held, end.firing), end);
      this.#announce(end.key);
    }
    // An older copy that expired on a peer does not mean that the firing was interrupted.
    if (end.status === 'resolved' || this.summary(end.key)?.status !== 'firing')
      this.#tombstones.add(end, retainUntilMs);
  }

  /** Stores a firing copy that was merged with a peer's, and announces it if the peer has another firing. */
  #putFiring(merged: Alert, theirs: AlertSummary): void {
    const { store, clock } = this.#options;
    if (merged !== this.held(theirs.key)) store.putFromPeer(merged, clock.now());
    if (theirs.firing.sinceMs <= firingOf(merged).afterMs) this.#announce(theirs.key);
  }

  #putEnd(alert: Alert, end: AlertSummary): void {
    const { store, clock } = this.#options;
    const held = this.held(end.key);
    const ours = held ? summarize(held, clock.now()) : this.#tombstones.get(end.key);
    const firing = ours === undefined ? end.firing : mergeResolvedFiring(ours, end);
    store.putFromPeer({ ...alert, firing }, clock.now());
  }

  /**
   * Rejects a peer's copy that results from an outdated message, and returns whether it did. This replica's copy gets a
   * later version and is announced. Versions thus remain the only order among copies, also for earlier releases.
   */
  #overrule(theirs: AlertSummary): boolean {
    const ours = this.summary(theirs.key);
    if (ours === undefined || !predates(theirs, ours)) return false;
    const { store, clock } = this.#options;
    const held = this.held(ours.key);
    const version = theirs.version + 1;
    if (version > ours.version) {
      if (held === undefined || ours.status !== 'firing')
        this.#tombstones.add({ ...ours, version });
      else store.putFromPeer({ ...held, version }, clock.now());
    }
    this.#announce(ours.key);
    return true;
  }

  /**
   * The keys of the alerts that kept firing here after they had resolved elsewhere. This replica may have notified them
   * as firing since, and the peers no longer have them in a group. Each resolution is returned once.
   */
  takeLateResolutions(): number[] {
    const keys = [...this.#lateResolutions];
    this.#lateResolutions.clear();
    return keys;
  }

  #confirmed(key: number): Alert | undefined {
    const alert = this.held(key);
    return alert === undefined || this.#unconfirmed.has(alert) ? undefined : alert;
  }

  /** Whether the alert fires here and `end` is more recent. */
  #isEndedBy(end: AlertSummary): boolean {
    const held = this.held(end.key);
    if (held === undefined || isResolvedAt(held, this.#options.clock.now())) return false;
    // A restored copy outlives the peers' copies of the same version, because the downtime is added to its end.
    return this.#unconfirmed.has(held)
      ? end.version >= versionOf(held)
      : end.version > versionOf(held);
  }

  /**
   * Whether this replica lacks a resolved alert whose notification may still be due, and would be lost with the peer.
   * A starting replica may have got the tombstone from a record, without ever having had the alert.
   */
  #lacksResolvedAlert({ key, status, version, endsAtMs }: AlertSummary): boolean {
    if (status !== 'resolved') return false;
    const ours = this.summary(key);
    if (ours === undefined) return this.held(key) === undefined;
    if (ours.status === 'firing' || version < ours.version) return false;
    const isLaterEnd = endsAtMs > ours.endsAtMs && !isSameTime(endsAtMs, ours.endsAtMs);
    const isStarting = this.#options.clock.monotonic() < this.#startupEndMs;
    return isLaterEnd || (isStarting && this.held(key) === undefined);
  }

  #versionOf(incoming: Alert, held: Alert | undefined): number | undefined {
    const isFiring = held !== undefined && !isResolvedAt(held, incoming.updatedAtMs);
    const tombstone = isFiring ? undefined : this.#tombstones.get(keyOf(incoming.labels));
    const received = incoming.updatedAtMs + this.#versionOffsetMs;
    return messageVersion(incoming, { held, tombstone, received }, this.#options.cluster);
  }

  #onFiringChanged(alert: Alert, isLocal: boolean): void {
    const key = keyOf(alert.labels);
    if (!firingOf(alert).hasEnded || this.#confirmed(key) !== alert) return;
    const summary = summarize(alert, this.#options.clock.now());
    if (this.#tombstones.get(key) !== undefined) this.#tombstones.add(summary);
    if (isLocal) this.#announce(key);
  }

  #onUpdate(alert: Alert, previous: Alert | undefined, origin: AlertOrigin): void {
    const isResolved = isResolvedAt(alert, alert.updatedAtMs);
    if (!isResolved) this.renewals.schedule(alert);
    const isKnown = previous !== undefined && !this.#unconfirmed.has(previous);
    // A peer whose clock is behind has ignored the first resolution, because its end had not passed there.
    const mayBeIgnored = isResolved && this.#options.clocks.isSkewed;
    if (origin === 'sender' && isKnown && !mayBeIgnored && this.renewals.isRoutine(alert, previous))
      return;
    if (origin === 'peer') this.renewals.markRelayed(alert);

    const key = keyOf(alert.labels);
    if (previous === undefined) this.#labels.set(key, alert.labels);
    if (origin === 'internal' || origin === 'storage') {
      this.#unconfirmed.add(alert);
      return;
    }
    const isRepeatedEnd =
      isResolved && previous === undefined && this.#tombstones.get(key) !== undefined;
    if (isResolved) this.#tombstones.add(summarize(alert, alert.updatedAtMs), previous?.endsAtMs);
    if (origin === 'sender' && (mayBeIgnored || !isRepeatedEnd)) this.#announce(key);
    if (origin === 'peer' && isResolved && isKnown && this.#isLateResolution(alert, previous))
      this.#lateResolutions.add(key);
  }

  #isLateResolution(resolved: Alert, previous: Alert): boolean {
    const wasFiring = !isResolvedAt(previous, this.#options.clock.now());
    return wasFiring && this.versionClock - versionOf(resolved) > LATE_RESOLUTION_MS;
  }

  #onCollected(alerts: readonly Alert[]): void {
    this.#tombstones.collect();
    for (const alert of alerts) {
      this.#labels.delete(keyOf(alert.labels));
      if (!this.#unconfirmed.has(alert)) this.#tombstones.add(summarize(alert, alert.endsAtMs));
    }
  }
}
