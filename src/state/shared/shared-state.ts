import { type Clock, nextTurn, sleep } from '../../base/clock.ts';
import { CodedError, messageOf } from '../../base/errors.ts';
import type { Logger } from '../../base/logger.ts';
import { RejectedDataError } from '../write-errors.ts';
import { WriteMonitor, type WriteProblem } from '../write-monitor.ts';
import { KnownVersions } from './known-versions.ts';
import {
  type Mark,
  type OwnReplica,
  type ReplicaRow,
  type SharedDatabase,
  UNREACHABLE,
} from './shared-database.ts';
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

const MESSAGES = {
  failing: 'failed to write to the database; changes are kept on this replica',
  recovered: 'database writes have recovered',
};

export type DatabaseStatus =
  | { readonly kind: 'ready' }
  /** Unreachable or rejecting writes since `sinceMs`, in wall-clock milliseconds. */
  | { readonly kind: 'away'; readonly sinceMs: number; readonly reason: string };

type Failure = Extract<DatabaseStatus, { readonly kind: 'away' }>;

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
 * runs from memory. At startup, after an outage, or if the database has lost writes, everything is read and missing
 * records are written in batches.
 */
export class SharedState {
  readonly #options: SharedStateOptions;
  readonly #stopped = new AbortController();
  readonly #known = new KnownVersions();
  readonly #monitor: WriteMonitor;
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
  /** Whether a poll has merged all records. */
  #hasRead = false;
  /** Set while polls fail. */
  #outage: Failure | undefined;
  /** Set while records cannot be written. On a full disk, polls and lease renewals still succeed. */
  #writeFailure: Failure | undefined;
  #polling: Promise<boolean> | undefined;
  #resyncs = 0;
  /** The latest unwritten change of each record. */
  #pending = new Map<string, SharedChange>();
  #writing: Promise<void> | undefined;

  constructor(options: SharedStateOptions) {
    this.#options = options;
    this.#monitor = new WriteMonitor(MESSAGES, options.clock, options.logger);
  }

  get status(): DatabaseStatus {
    return this.#outage ?? this.#writeFailure ?? { kind: 'ready' };
  }

  /** Set while the database lacks changes that are in effect. */
  get problem(): WriteProblem | undefined {
    return this.#monitor.problem;
  }

  /** Everything committed before this monotonic time has been read. */
  get readAtMs(): number {
    return this.#readAtMs;
  }

  /** Reads all records at startup. Rejects if the database cannot be read; `start` still works then. */
  async load(): Promise<readonly EncodedRecord[]> {
    const records: EncodedRecord[] = [];
    const beganMs = this.#options.clock.monotonic();
    try {
      await this.#write([], []);
      await this.#read(undefined, (page) => records.push(...page));
      // After `start`, no caller takes these records.
      if (this.#local === undefined) this.#readAtMs = beganMs;
    } catch (error) {
      this.#markUnreachable(error);
      return this.#readWithoutLease(error);
    }
    return records;
  }

  /** Starts polling. */
  start(local: LocalState): void {
    this.#local = local;
    this.#schedulePoll(0);
  }

  /** Writes changes that are already in effect, and resolves with whether they are durable; see `WriteMonitor`. */
  write(changes: readonly SharedChange[]): Promise<boolean> {
    for (const change of changes) this.#pending.set(changeKey(change), change);
    if (this.status.kind === 'ready') void this.#flush();
    return this.#monitor.wait();
  }

  /** Like `write`, in the background. While the database is failing, it leaves them to resynchronization. */
  writeBehind(changes: readonly SharedChange[]): void {
    const isReady = this.status.kind === 'ready';
    for (const change of changes) {
      const key = changeKey(change);
      // During an outage, the queue must not outgrow the records in memory.
      if (isReady || (change.kind === 'put' && this.#pending.has(key)))
        this.#pending.set(key, change);
      else this.#pending.delete(key);
    }
    if (isReady) void this.#flush();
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
    if (this.#pending.size > 0 && this.#outage === undefined) await this.#flush();
    try {
      if (this.#outage === undefined) await database.leave(replica.name);
    } catch (error) {
      logger.debug('could not release the lease; it will expire', { err: error });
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
    for (const batch of batchesOf(records)) await this.#write(batch, []);
    for (let at = 0; at < gone.length; at += BATCH_RECORDS)
      await this.#write([], gone.slice(at, at + BATCH_RECORDS));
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
        err: error,
      });
    }
  }

  /** Writes the pending changes. Resolves when none is left or a write has failed. */
  #flush(): Promise<void> {
    return (this.#writing ??= this.#writeAllPending());
  }

  async #writeAllPending(): Promise<void> {
    do {
      // Batches the changes of one event loop turn.
      await nextTurn(this.#options.clock);
      await this.#writePending();
    } while (this.#pending.size > 0 && this.status.kind === 'ready');
    this.#writing = undefined;
  }

  async #writePending(): Promise<void> {
    const changes = this.#pending;
    this.#pending = new Map();
    const durable = this.#durable;
    try {
      await this.#monitor.write(async () => {
        await this.#writeSkippingRejected([...changes.values()]);
        // Only a completed write shows that the database has recovered, and it may already have had every change.
        if (this.problem !== undefined && this.#durable === durable) await this.#write([], []);
        return true;
      });
      if (this.#writeFailure !== undefined) this.readAgain();
      this.#writeFailure = undefined;
    } catch (error) {
      this.#pending = new Map([...changes, ...this.#pending]);
      this.#writeFailure = this.#failureOf(error);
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
      const since = this.#mark;
      const rows = await database.replicas();
      await this.#read(since, (page) => this.#local?.merge(page));
      this.#readAtMs = beganMs;
      this.#hasRead = true;
      this.#local?.replicas(rows, beganMs);
      this.#markReachable();
      if (this.problem !== undefined) void this.#flush();
      // The first full read may have been that of `load`, before the local records were in memory.
      if (since === undefined || this.#resyncs === 0) void this.#resync();
      await this.#sweep(beganMs);
      return true;
    } catch (error) {
      this.#markUnreachable(error);
      if (!this.#hasRead) await this.#mergeWithoutLease(error);
      return false;
    }
  }

  /** A database that is read-only or full may have the only copy of the silences. */
  async #readWithoutLease(error: unknown): Promise<readonly EncodedRecord[]> {
    if (error instanceof CodedError && error.code === UNREACHABLE) throw error;
    return this.#options.database.readFromAnyServer();
  }

  async #mergeWithoutLease(error: unknown): Promise<void> {
    const records = await this.#readWithoutLease(error).catch(() => undefined);
    if (records === undefined) return;
    this.#local?.merge(records);
    this.#hasRead = true;
  }

  async #sweep(nowMs: number): Promise<void> {
    if (nowMs - this.#sweptAtMs < SWEEP_MS) return;
    this.#sweptAtMs = nowMs;
    await this.#options.database.sweep();
    this.readAgain();
  }

  async #read(
    since: Mark | undefined,
    take: (page: readonly EncodedRecord[]) => void,
  ): Promise<void> {
    const { database } = this.#options;
    if (since === undefined) this.#known.clear();
    let after: EncodedRecord | undefined;
    let mark: Mark | undefined;
    for (;;) {
      const page = await database.read(since, after);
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
    for (const batch of batchesOf(this.#local?.all() ?? [])) {
      if (signal.aborted || resync !== this.#resyncs) return;
      const changes = batch.map((record) => ({ kind: 'put', record }) as const);
      count += this.#known.pendingWritesFor(changes).records.length;
      this.writeBehind(changes);
      await this.#writing;
      // Recovery starts another resynchronization.
      if (this.status.kind !== 'ready') return;
      await sleep(clock, PAUSE_MS, signal);
    }
    if (count > 0) logger.info('database resynchronized', { records: count });
  }

  #failureOf(error: unknown): Failure {
    const sinceMs = (this.#outage ?? this.#writeFailure)?.sinceMs ?? this.#options.clock.now();
    return { kind: 'away', sinceMs, reason: messageOf(error) };
  }

  #markUnreachable(error: unknown): void {
    const { logger } = this.#options;
    if (this.#outage === undefined)
      logger.error('database unreachable; using in-memory state', { err: error });
    this.#outage = this.#failureOf(error);
    this.#monitor.failed(error);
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
