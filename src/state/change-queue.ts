import { Injectable } from '@nestjs/common';
import { Clock, nextTurn, type Timer } from '../base/clock.ts';
import { CodedError, messageOf } from '../base/errors.ts';
import { Logger } from '../base/logger.ts';
import { Scheduler } from '../base/scheduler.ts';
import type { Change } from './change.ts';
import { Storage } from './storage.ts';

/** Maximum delay of a change that no caller waits for. */
const INTERVAL_MS = 1000;
/** Maximum interval between commits. After a crash, alert end times are extended by up to this much too long. */
const MAX_IDLE_MS = 5000;
/** Changes per page. Preparing a page blocks the event loop. */
const PAGE = 500;
/** Backoff between attempts while writes fail. */
const FIRST_RETRY_MS = 1000;
const MAX_RETRY_MS = 10_000;

/** A feature that tracks its own unwritten changes. */
export interface ChangeSource {
  /** Whether there are unwritten changes. */
  readonly hasPendingChanges: boolean;
  /** The changes as of the call, in pages. Pages are built lazily, so they may include later changes. */
  take(): Iterable<readonly Change[]>;
  /** Reports the outcome of the commit. After a failure, `take` must return those changes again. */
  settled(isWritten: boolean): void;
  /** The store was corrupt: the next `take` must return everything. */
  lost(): void;
}

interface Waiter {
  readonly resolve: () => void;
  readonly reject: (error: Error) => void;
}

/** Changes that take effect only if they are written, atomically. */
interface Save extends Waiter {
  readonly changes: readonly Change[];
}

/** A change that is already in effect in memory. */
interface Kept {
  readonly change: Change;
  readonly waiting: readonly Waiter[];
}

/**
 * Orders all writes to the local store. Each commit includes every pending change, so no change reaches the disk before
 * an earlier one. Changes of a failed commit stay queued.
 */
@Injectable()
export class ChangeQueue {
  readonly #sources: ChangeSource[] = [];
  #saves: Save[] = [];
  /** Pending changes by key. Only the latest change of each key is written. */
  #kept = new Map<string, Kept>();
  #flushes: Waiter[] = [];
  /** All in-memory records, for rewriting a corrupt store. */
  #records: () => Iterable<Change> = () => [];
  #needsRewrite = false;
  #isStarted = false;
  #isCommitRequested = false;
  #running: Promise<void> | undefined;
  #timer: Timer | undefined;
  #failures = 0;
  #retryAtMs = 0;
  #lastCommitMs = -Infinity;

  constructor(
    private readonly storage: Storage,
    private readonly scheduler: Scheduler,
    private readonly clock: Clock,
    private readonly logger: Logger,
  ) {}

  /** Includes the source's changes in every commit. */
  follow(source: ChangeSource): void {
    this.#sources.push(source);
  }

  /** Registers the records to rewrite if the store turns out to be corrupt. */
  remember(records: () => Iterable<Change>): void {
    this.#records = records;
  }

  /** Resolves once the changes are on disk. After a rejection they are never written. */
  save(changes: readonly Change[]): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#saves.push({ changes, resolve, reject });
      this.#requestCommit();
    });
  }

  /**
   * Writes a change that is already in effect. Resolves once it, or a later change with the same key, is on disk. After a
   * rejection it stays queued and is retried.
   */
  keep(key: string, change: Change): Promise<void> {
    return new Promise((resolve, reject) => {
      const waiting = this.#kept.get(key)?.waiting ?? [];
      this.#kept.set(key, { change, waiting: [...waiting, { resolve, reject }] });
      this.#requestCommit();
    });
  }

  /**
   * Resolves once the changes that the followed sources hold now are on disk. After a rejection they stay queued and are
   * retried.
   */
  flush(): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#flushes.push({ resolve, reject });
      this.#requestCommit();
    });
  }

  /** Nothing is written before this call. */
  start(): void {
    this.#isStarted = true;
    if (this.storage.store.isEphemeral !== true)
      this.#timer = this.scheduler.repeat('state commits', INTERVAL_MS, () => this.#commitIfDue());
    this.#requestCommit();
  }

  /** Commits pending changes and records a clean shutdown. */
  async stop(): Promise<void> {
    if (!this.#isStarted) return;
    this.#timer?.cancel();
    this.#retryAtMs = 0;
    await this.keep('closed', { kind: 'closed' }).catch(() => undefined);
    await this.#running;
  }

  #commitIfDue(): void {
    if (this.#isCommitDue()) this.#requestCommit();
  }

  #isCommitDue(): boolean {
    const nowMs = this.clock.monotonic();
    if (nowMs < this.#retryAtMs) return false;
    const isIdle = nowMs - this.#lastCommitMs >= MAX_IDLE_MS;
    return (
      isIdle ||
      this.#needsRewrite ||
      this.#kept.size > 0 ||
      this.#sources.some(({ hasPendingChanges }) => hasPendingChanges)
    );
  }

  #requestCommit(): void {
    this.#isCommitRequested = true;
    if (this.#isStarted) this.#running ??= this.#run();
  }

  async #run(): Promise<void> {
    while (this.#isCommitRequested) {
      // Batches the changes of this event loop turn with those queued during the previous commit.
      await nextTurn(this.clock);
      this.#isCommitRequested = false;
      await this.#commitNext();
    }
    this.#running = undefined;
  }

  async #commitNext(): Promise<void> {
    const saves = this.#saves;
    const kept = this.#kept;
    const flushes = this.#flushes;
    this.#saves = [];
    this.#kept = new Map();
    this.#flushes = [];
    const isDue = this.clock.monotonic() >= this.#retryAtMs;
    const failure = isDue
      ? await this.#write(saves, kept, this.#sources)
      : new CodedError('storage-write', 'earlier alert changes could not be written');
    if (failure === undefined) {
      for (const { resolve } of [...saves, ...flushes]) resolve();
      for (const { waiting } of kept.values()) for (const { resolve } of waiting) resolve();
      return;
    }
    for (const { reject } of flushes) reject(failure);
    await this.#writeWithoutAlerts(saves, kept, failure);
  }

  /** On a nearly full disk, small changes that are safe without the alerts may still fit. */
  async #writeWithoutAlerts(
    saves: readonly Save[],
    kept: ReadonlyMap<string, Kept>,
    failure: Error,
  ): Promise<void> {
    const safe = new Map([...kept].filter(([, { change }]) => isSafeAlone(change)));
    const retryFailure =
      saves.length + safe.size === 0 ? failure : await this.#write(saves, safe, []);
    for (const { resolve, reject } of saves)
      if (retryFailure === undefined) resolve();
      else reject(retryFailure);
    for (const [key, { change, waiting }] of kept) {
      if (retryFailure === undefined && safe.has(key)) {
        for (const { resolve } of waiting) resolve();
        continue;
      }
      for (const { reject } of waiting) reject(retryFailure ?? failure);
      if (!this.#kept.has(key)) this.#kept.set(key, { change, waiting: [] });
    }
  }

  /** Returns the error if the commit failed. */
  async #write(
    saves: readonly Save[],
    kept: ReadonlyMap<string, Kept>,
    sources: readonly ChangeSource[],
  ): Promise<Error | undefined> {
    const alive: Change = { kind: 'alive', atMs: this.clock.now() };
    const records = [...kept.values()].map(({ change }) => change);
    const saved = saves.flatMap(({ changes }) => changes);
    const all = sources.length > 0 && this.#needsRewrite;
    // Written first, so that pending changes overwrite them.
    const rewritten = all ? this.#records() : [];
    // Taken synchronously: a notification must not reach the disk before the current state of its alerts.
    const taken = sources.map((source) => source.take());
    try {
      await this.storage.store.commit(pagesOf([[alive], rewritten, records, saved], taken));
    } catch (error) {
      for (const source of sources) source.settled(false);
      if (error instanceof CodedError && error.code === 'storage-salvaged') this.#lost();
      if (sources.length > 0) this.#onFailure(error);
      return error instanceof Error ? error : new Error(messageOf(error));
    }
    for (const source of sources) source.settled(true);
    if (all) this.#needsRewrite = false;
    this.#lastCommitMs = this.clock.monotonic();
    if (sources.length > 0) this.#onSuccess();
    return undefined;
  }

  #lost(): void {
    this.#needsRewrite = true;
    for (const source of this.#sources) source.lost();
  }

  #onFailure(error: unknown): void {
    const waitMs = Math.min(FIRST_RETRY_MS * 2 ** this.#failures, MAX_RETRY_MS);
    this.#failures++;
    this.#retryAtMs = this.clock.monotonic() + waitMs;
    this.logger.error('failed to write state; recent changes would be lost in a crash', {
      err: messageOf(error),
      retry_in_seconds: waitMs / 1000,
    });
  }

  #onSuccess(): void {
    if (this.#failures > 0) this.logger.info('state writes have recovered');
    this.#failures = 0;
    this.#retryAtMs = 0;
  }
}

/**
 * Whether a change may reach the disk before earlier alert changes. A resolved notification may not: after a crash its
 * alert would fire and notify again. Neither may markers that imply that all earlier changes are stored.
 */
function isSafeAlone(change: Change): boolean {
  if (change.kind === 'notification') return change.record.resolved.length === 0;
  return change.kind !== 'number' && change.kind !== 'closed';
}

function* pagesOf(
  first: readonly Iterable<Change>[],
  taken: readonly Iterable<readonly Change[]>[],
): Generator<readonly Change[]> {
  let page: Change[] = [];
  for (const changes of first)
    for (const change of changes) {
      page.push(change);
      if (page.length < PAGE) continue;
      yield page;
      page = [];
    }
  yield page;
  for (const pages of taken) yield* pages;
}
