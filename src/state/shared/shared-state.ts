import { type Clock, nextTurn, sleep } from '../../base/clock.ts';
import { CodedError, messageOf } from '../../base/errors.ts';
import type { Logger } from '../../base/logger.ts';
import { RejectedDataError, UnconfirmedCommitError } from '../write-errors.ts';
import { KnownVersions } from './known-versions.ts';
import type { Mark, OwnReplica, ReplicaRow, SharedDatabase } from './shared-database.ts';
import type { RecordVersion, EncodedRecord } from '../records/encoded-record.ts';
import { changeKey, type SharedChange } from './shared-change.ts';

/** Intervals for polling changes, renewing the lease and deleting expired rows. */
const POLL_MS = 1000;
const RENEW_MS = 5000;
const SWEEP_MS = 600_000;
/** Limits of one transaction. Resynchronization pauses after each. */
const BATCH_RECORDS = 500;
const BATCH_BYTES = 4 * 1024 * 1024;
const PAUSE_MS = 100;
/** Jitter before resynchronization, because all replicas reconnect at the same time. */
const JITTER_MS = 3000;

export type DatabaseStatus =
  | { readonly kind: 'ready' }
  /** Unreachable or rejecting writes since `sinceMs`, in wall-clock milliseconds. */
  | { readonly kind: 'away'; readonly sinceMs: number; readonly reason: string };

/** The in-memory side of the shared state. */
export interface LocalState {
  /** Receives records from the database, possibly more than once. */
  merge(records: readonly EncodedRecord[]): void;
  /** Every record in memory. */
  all(): Iterable<EncodedRecord>;
  /** Receives the leases. `atMs` is the monotonic time of the query. */
  replicas(rows: readonly ReplicaRow[], atMs: number): void;
}

export interface SharedStateOptions {
  readonly database: SharedDatabase;
  readonly replica: OwnReplica;
  readonly clock: Clock;
  /** A number in [0, 1). */
  readonly chance: () => number;
  readonly logger: Logger;
}

/**
 * Synchronizes in-memory records with the shared database, which is polled every second. During an outage the replica
 * runs from memory. After an outage, or if the database has lost writes, everything is read again and missing records
 * are rewritten in batches.
 */
export class SharedState {
  readonly #options: SharedStateOptions;
  readonly #stopped = new AbortController();
  readonly #known = new KnownVersions();
  #local: LocalState | undefined;
  #mark: Mark | undefined;
  /** Sequence numbers of the last write started, and of the last one known to be durable. */
  #beat = 0;
  #durable = 0;
  /** Whether the next poll reads everything. */
  #needsFullRead = false;
  /** Whether the database has lost committed writes, through a restore or a failover. */
  #hasLostWrites = false;
  #renewedAtMs = -Infinity;
  #sweptAtMs = 0;
  #readAtMs = -Infinity;
  #outage: (DatabaseStatus & { readonly kind: 'away' }) | undefined;
  #polling: Promise<boolean> | undefined;
  #resyncs = 0;
  /** Background changes that wait for the running write, by record key. */
  #behind = new Map<string, SharedChange>();
  #writing: Promise<void> | undefined;

  constructor(options: SharedStateOptions) {
    this.#options = options;
  }

  get status(): DatabaseStatus {
    return this.#outage ?? { kind: 'ready' };
  }

  /** Everything committed before this monotonic time has been read. */
  get readAtMs(): number {
    return this.#readAtMs;
  }

  /** Reads all records at startup. Rejects if the database is unreachable; `start` still works then. */
  async load(): Promise<readonly EncodedRecord[]> {
    const records: EncodedRecord[] = [];
    const beganMs = this.#options.clock.monotonic();
    try {
      await this.#write([], []);
      await this.#read((page) => records.push(...page));
      this.#readAtMs = beganMs;
    } catch (error) {
      this.#markUnreachable(error);
      throw error;
    }
    return records;
  }

  /** Starts polling. */
  start(local: LocalState): void {
    this.#local = local;
    this.#schedulePoll(0);
  }

  /**
   * Writes changes that the caller applies only on success. A rejected write must never take effect later, so an unconfirmed commit
   * (a lost response, an unreachable synchronous standby) counts as success: the caller applies and audits the change, and
   * resynchronization writes it again if the database turns out to lack it.
   */
  async write(changes: readonly SharedChange[]): Promise<void> {
    try {
      await this.#writeChanges(changes);
    } catch (error) {
      if (error instanceof UnconfirmedCommitError) return;
      throw new CodedError('storage-write', `cannot write to the database: ${messageOf(error)}`);
    }
  }

  /**
   * Writes changes that are already in effect, batched and in the background. After a failure, resynchronization writes
   * them.
   */
  writeBehind(changes: readonly SharedChange[]): void {
    for (const change of changes) this.#behind.set(changeKey(change), change);
    this.#writing ??= this.#writeAllBehind().finally(() => (this.#writing = undefined));
  }

  /** Makes the next poll read everything, including records that looked expired before a clock step. */
  readAgain(): void {
    this.#needsFullRead = true;
  }

  /** Polls now and returns whether it succeeded. Concurrent callers share one poll. */
  poll(): Promise<boolean> {
    this.#polling ??= this.#pollOnce().finally(() => (this.#polling = undefined));
    return this.#polling;
  }

  /** Finishes pending writes and releases the lease. */
  async stop(): Promise<void> {
    const { database, replica, logger } = this.#options;
    this.#stopped.abort();
    await Promise.all([this.#polling, this.#writing]);
    try {
      if (this.#outage === undefined) await database.leave(replica.name);
    } catch (error) {
      logger.debug('could not release the lease; it will expire', { err: messageOf(error) });
    }
    await database.close();
  }

  #schedulePoll(delayMs: number): void {
    const { clock } = this.#options;
    clock.after(delayMs, () => {
      if (this.#stopped.signal.aborted) return;
      void this.poll().then(() => this.#schedulePoll(POLL_MS));
    });
  }

  async #writeChanges(changes: readonly SharedChange[]): Promise<void> {
    const { records, gone } = this.#known.pendingWritesFor(changes);
    if (records.length + gone.length === 0) return;
    // Fail fast instead of making every caller wait for the same timeout.
    if (this.#outage !== undefined) throw new Error(this.#outage.reason);
    try {
      for (const batch of batchesOf(records)) await this.#write(batch, []);
      for (let at = 0; at < gone.length; at += BATCH_RECORDS)
        await this.#write([], gone.slice(at, at + BATCH_RECORDS));
    } catch (error) {
      if (!(error instanceof RejectedDataError)) this.#markUnreachable(error);
      throw error;
    }
  }

  /** Bisects a rejected batch, so that one record cannot block the others. A skipped record stays in effect locally. */
  async #writeSkippingRejected(changes: readonly SharedChange[]): Promise<void> {
    try {
      await this.#writeChanges(changes);
    } catch (error) {
      if (!(error instanceof RejectedDataError)) throw error;
      if (changes.length > 1) {
        const middle = Math.floor(changes.length / 2);
        await this.#writeSkippingRejected(changes.slice(0, middle));
        await this.#writeSkippingRejected(changes.slice(middle));
        return;
      }
      this.#options.logger.warn('database rejected a record; skipping it', {
        record: changes.map(changeKey).join(),
        err: error.message,
      });
    }
  }

  async #writeAllBehind(): Promise<void> {
    while (this.#behind.size > 0) {
      // Batches the changes of one event loop turn.
      await nextTurn(this.#options.clock);
      const changes = [...this.#behind.values()];
      this.#behind = new Map();
      await this.#writeSkippingRejected(changes).catch(() => undefined);
    }
  }

  async #pollOnce(): Promise<boolean> {
    const { clock, database } = this.#options;
    const beganMs = clock.monotonic();
    const wasUnreachable = this.#outage !== undefined;
    try {
      if (wasUnreachable || beganMs - this.#renewedAtMs >= RENEW_MS) await this.#write([], []);
      // After a restore or failover, transaction IDs are reused, so the mark is invalid.
      if (wasUnreachable || this.#hasLostWrites || this.#needsFullRead) this.#mark = undefined;
      this.#needsFullRead = false;
      const isFullRead = this.#mark === undefined;
      const rows = await database.replicas();
      await this.#read((page) => this.#local?.merge(page));
      this.#readAtMs = beganMs;
      this.#local?.replicas(rows, beganMs);
      this.#markReachable();
      if (isFullRead) void this.#resync();
      await this.#sweep(beganMs);
      return true;
    } catch (error) {
      this.#markUnreachable(error);
      return false;
    }
  }

  async #sweep(nowMs: number): Promise<void> {
    if (nowMs - this.#sweptAtMs < SWEEP_MS) return;
    this.#sweptAtMs = nowMs;
    await this.#options.database.sweep();
    this.readAgain();
  }

  async #read(take: (page: readonly EncodedRecord[]) => void): Promise<void> {
    const { database } = this.#options;
    const isFullRead = this.#mark === undefined;
    if (isFullRead) this.#known.clear();
    let after: EncodedRecord | undefined;
    let mark: Mark | undefined;
    for (;;) {
      const page = await database.read(this.#mark, after);
      mark ??= page.mark;
      this.#known.add(page.records);
      if (page.records.length > 0) take(page.records);
      after = page.records.at(-1);
      if (page.isLast) break;
    }
    this.#mark = mark;
  }

  async #write(records: readonly EncodedRecord[], gone: readonly RecordVersion[]): Promise<void> {
    const { clock, database, replica } = this.#options;
    const beat = ++this.#beat;
    const beganMs = clock.monotonic();
    const durable = this.#durable;
    const found = await database.write({ replica, beat, records, gone });
    this.#hasLostWrites ||= found < durable;
    this.#durable = Math.max(this.#durable, beat);
    this.#renewedAtMs = beganMs;
    this.#known.add(records);
    this.#known.remove(gone);
  }

  /** Writes the records that the database lacks. A later call cancels this one. */
  async #resync(): Promise<void> {
    const { clock, chance, logger } = this.#options;
    const resync = ++this.#resyncs;
    const { signal } = this.#stopped;
    await sleep(clock, chance() * JITTER_MS, signal);
    let count = 0;
    try {
      for (const batch of batchesOf(this.#local?.all() ?? [])) {
        if (signal.aborted || resync !== this.#resyncs) return;
        const changes = batch.map((record) => ({ kind: 'put', record }) as const);
        count += this.#known.pendingWritesFor(changes).records.length;
        await this.#writeSkippingRejected(changes);
        await sleep(clock, PAUSE_MS, signal);
      }
    } catch (error) {
      logger.debug('database resynchronization failed; will retry', { err: messageOf(error) });
      return;
    }
    if (count > 0) logger.info('database resynchronized', { records: count });
  }

  #markUnreachable(error: unknown): void {
    const { clock, logger } = this.#options;
    const reason = messageOf(error);
    // A poll that is already running may clear the status without offering the failed write again.
    this.#needsFullRead = true;
    if (this.#outage === undefined)
      logger.error('database unreachable; using in-memory state', { err: reason });
    this.#outage = { kind: 'away', sinceMs: this.#outage?.sinceMs ?? clock.now(), reason };
  }

  #markReachable(): void {
    const { clock, logger } = this.#options;
    if (this.#hasLostWrites) logger.warn('database lost committed writes; resynchronizing');
    this.#hasLostWrites = false;
    if (this.#outage === undefined) return;
    const seconds = Math.round((clock.now() - this.#outage.sinceMs) / 1000);
    logger.info('database reachable again', { away_seconds: seconds });
    this.#outage = undefined;
  }
}

function* batchesOf(records: Iterable<EncodedRecord>): Generator<readonly EncodedRecord[]> {
  let batch: EncodedRecord[] = [];
  let bytes = 0;
  for (const record of records) {
    batch.push(record);
    bytes += record.body.length;
    if (batch.length < BATCH_RECORDS && bytes < BATCH_BYTES) continue;
    yield batch;
    batch = [];
    bytes = 0;
  }
  if (batch.length > 0) yield batch;
}
