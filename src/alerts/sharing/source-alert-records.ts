import type { Clock } from '../../base/clock.ts';
import type { PeerClocks } from '../../cluster/link/peer-clocks.ts';
import type { RecordCollection } from '../../cluster/records/record-collection.ts';
import { isResolvedAt, versionOf } from '../alert.ts';
import { isSameFiring, shiftedFiring } from '../firing/firing.ts';
import { ID_ANNOTATION, storedIdentity } from '../source-identity.ts';
import type { SourceAlertIndex } from '../source-alert-index.ts';
import { summarize } from './alert-summary.ts';
import type { DeclinedAlerts } from './declined-alerts.ts';
import { type AlertCopy, isOversized } from './protocol.ts';
import { VERSION_TOLERANCE_MS } from '../firing/message-version.ts';
import type { SharedAlerts } from './shared-alerts.ts';
import type { SourceAlertRecord } from './source-alert-kind.ts';

/** How long an end is kept, if it fits the heap share: the default `resolve_timeout` of a source. */
const END_RETENTION_MS = 7 * 24 * 3_600_000;

export interface SourceAlertRecordsOptions {
  readonly records: RecordCollection<SourceAlertRecord>;
  readonly alerts: SharedAlerts;
  readonly declined: Pick<DeclinedAlerts, 'merge'>;
  readonly index: SourceAlertIndex;
  readonly hasOtherSite: () => boolean;
  readonly mayBePartitioned: () => boolean;
  readonly clock: Clock;
  readonly clocks: Pick<PeerClocks, 'ownId' | 'isSkewed' | 'skewOfClockMs'>;
}

/**
 * Keeps a record of each alert from a source. Sources may post only once, so their alerts and ends must outlive the
 * memory of every replica.
 */
export class SourceAlertRecords {
  readonly #options: SourceAlertRecordsOptions;
  /** The version of the latest end of each identity. */
  readonly #endedIdentities = new Map<string, number>();
  /** Keys whose records may be outdated, for example because API v2 resolved a source's alert. */
  readonly #changed = new Set<number>();

  constructor(options: SourceAlertRecordsOptions) {
    this.#options = options;
  }

  /**
   * Applies the stored ends and unsaved resends, and subscribes to replicated records. Call it once the store and the
   * records are restored.
   */
  start(): void {
    const { records } = this.#options;
    for (const record of records.values())
      if (record.body === undefined || this.#isUnsavedResend(record)) this.#apply(record);
    records.onMerge((record) => this.#apply(record));
  }

  markChanged(key: number): void {
    const { records } = this.#options;
    // Formatting the key is measurable in an alert storm.
    if (records.size > 0 && records.get(String(key)) !== undefined) this.#changed.add(key);
  }

  /** Writes the records of the changed alerts. */
  flush(): void {
    for (const key of this.#changed) {
      const record = this.update(key);
      if (record !== undefined) this.put(record);
    }
    this.#changed.clear();
  }

  /** The record to write for an alert; undefined if the existing one is up to date. */
  update(key: number): SourceAlertRecord | undefined {
    const { records, alerts, mayBePartitioned, clock, clocks } = this.#options;
    const copy = alerts.copy(key);
    const known = records.get(String(key));
    const nowMs = clock.now();
    if (copy === undefined || isOversized(copy)) return undefined;
    if (known !== undefined && isUpToDate(known, copy, nowMs, mayBePartitioned())) return undefined;
    const { summary, body } = copy;
    // An older version must not outlive this one.
    const expiresAtMs = Math.ceil(Math.max(known?.expiresAtMs ?? 0, summary.endsAtMs));
    const clockId = clocks.isSkewed ? clocks.ownId : undefined;
    if (summary.status === 'firing') return { summary, body, expiresAtMs, clockId };
    return {
      clockId,
      summary: { ...summary, isStored: false },
      endedIdentity: this.#endedIdentity(key),
      expiresAtMs: Math.max(expiresAtMs, nowMs + END_RETENTION_MS),
    };
  }

  put(record: SourceAlertRecord): void {
    this.#options.records.put(record, this.#options.clock.now());
    this.#noteEnd(record);
  }

  /** Forgets the identities whose records have expired or been replaced. */
  collect(): void {
    this.#endedIdentities.clear();
    for (const record of this.#options.records.values()) this.#noteEnd(record);
  }

  /**
   * Whether a firing record is a later version of a restored alert; the store does not save unchanged resends. An alert
   * that the store lacks was resolved while sharing was off, or during a rollback.
   */
  #isUnsavedResend({ summary }: SourceAlertRecord): boolean {
    const { alerts, clock } = this.#options;
    const existing = alerts.existing(summary.key);
    return (
      existing !== undefined &&
      !isResolvedAt(existing, clock.now()) &&
      summary.version > versionOf(existing)
    );
  }

  #endedIdentity(key: number): string | undefined {
    const { alerts, index, clock } = this.#options;
    const existing = alerts.existing(key);
    const identity = existing === undefined ? '' : storedIdentity(existing);
    const hasEnded = index.withIdentity(identity).every((each) => isResolvedAt(each, clock.now()));
    return identity !== '' && hasEnded ? identity : undefined;
  }

  #noteEnd({ endedIdentity, summary }: SourceAlertRecord): void {
    if (endedIdentity === undefined) return;
    const known = this.#endedIdentities.get(endedIdentity) ?? -Infinity;
    this.#endedIdentities.set(endedIdentity, Math.max(known, summary.version));
  }

  #apply(record: SourceAlertRecord): void {
    const { alerts, declined, clock, clocks } = this.#options;
    const { summary, body, endedIdentity, expiresAtMs, clockId } = record;
    const nowMs = clock.now();
    const skewMs = clocks.skewOfClockMs(clockId) ?? 0;
    if (body === undefined) {
      const firing = shiftedFiring(summary.firing, skewMs);
      const endsAtMs = Math.min(summary.endsAtMs + skewMs, nowMs);
      alerts.mergeEnd({ ...summary, firing, endsAtMs }, expiresAtMs);
    } else if (summary.endsAtMs > nowMs) {
      // The same version from the link is preferred, because its clock skew is always known.
      if (summary.version > (alerts.summary(summary.key)?.version ?? -Infinity))
        declined.merge(record, skewMs);
    }
    this.#noteEnd(record);
    this.#endOtherLabelSets(endedIdentity ?? body?.annotations[ID_ANNOTATION] ?? '');
  }

  /**
   * Resolves the alerts of an identity that are older than its latest end. A recovery may have other labels than its
   * problem, and reach a replica that has not seen the problem. Another site's source may use the same identities.
   */
  #endOtherLabelSets(identity: string): void {
    const { alerts, index, hasOtherSite, clock } = this.#options;
    const version = this.#endedIdentities.get(identity);
    if (version === undefined || hasOtherSite()) return;
    const nowMs = clock.now();
    for (const alert of index.withIdentity(identity)) {
      // Versions of different label sets are ordered only as well as the replicas' clocks agree.
      const isOlder = versionOf(alert) < version - VERSION_TOLERANCE_MS;
      if (!isOlder || isResolvedAt(alert, nowMs)) continue;
      const end = { ...summarize(alert, nowMs), version, endsAtMs: nowMs };
      alerts.mergeEnd({ ...end, status: 'resolved' });
    }
  }
}

/**
 * Whether the record needs no write. An unchanged resend is written only once the recorded end is less than half as far away
 * as the real one.
 */
function isUpToDate(
  known: SourceAlertRecord,
  { summary, body }: AlertCopy,
  nowMs: number,
  mayBePartitioned: boolean,
): boolean {
  if (known.summary.version >= summary.version) return true;
  // The other side may have received the opposite message, which this one must supersede even after a restart.
  if (mayBePartitioned) return false;
  if (summary.status !== 'firing') return known.body === undefined;
  return (
    JSON.stringify(known.body?.annotations) === JSON.stringify(body?.annotations) &&
    known.body?.recoveredAtMs === body?.recoveredAtMs &&
    isSameFiring(known.summary.firing, summary.firing) &&
    known.summary.senderTimes.startsAtMs === summary.senderTimes.startsAtMs &&
    known.summary.endsAtMs <= summary.endsAtMs &&
    known.summary.endsAtMs - nowMs >= (summary.endsAtMs - nowMs) / 2
  );
}
