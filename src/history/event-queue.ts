import { backoffMs } from '../base/backoff.ts';
import type { Clock, Timer } from '../base/clock.ts';
import { HEAP_LIMIT_BYTES, HeapShareLog, heapShareBytes } from '../base/memory/heap-shares.ts';
import type { Logger } from '../base/logger.ts';
import { QueueLimit } from '../base/memory/queue-limit.ts';
import { RejectedDataError } from '../state/write-errors.ts';
import { WriteMonitor, type WriteProblem } from '../state/write-monitor.ts';
import { DeletionLog } from './deletion-log.ts';
import type { HistoryEvent } from './history-event.ts';
import type { HistoryMetrics } from './history.metrics.ts';
import type { HistoryStore } from './history-store.ts';
import { WriteDelay } from './write-delay.ts';

/** Events built and passed to the store in one turn of the event loop. */
const PART_SIZE = 500;
/** A part copies the text of its alerts. A larger copy would outlive the young generation, and fill a nearly full heap with garbage. */
const PART_BYTES = HEAP_LIMIT_BYTES / 512;
/** In an alert storm, large batches take less than half the work of small ones, because fingerprints scatter across the index. */
const MAX_BATCH = 5000;
/** The SQLite worker thread holds a copy of the whole batch, which counts towards the memory limit. */
const MAX_BATCH_BYTES = HEAP_LIMIT_BYTES / 16;
const RETRY_BACKOFF = { initialMs: 1000, factor: 2, maxMs: 10_000 };
const DROP_LOG_INTERVAL_MS = 60_000;
/** A queue of this size is written even during a storm, so that the delay causes no overflow. */
const MAX_DELAYED_WEIGHT = Math.min(8 * 1024 * 1024, heapShareBytes('historyQueue'));

const MESSAGES = { failing: 'history write failed; retrying', recovered: 'history writes resumed' };

/** Events that are built lazily, at write time. */
interface Entry {
  readonly make: () => readonly HistoryEvent[];
  readonly count: number;
  /** Approximate bytes held while queued. */
  readonly weight: number;
  /** The weight including objects that the alert store holds too. Defaults to `weight`. */
  readonly fullWeight?: number | undefined;
  /** Whether a caller waits for them. */
  readonly isUrgent?: boolean;
  /** Whether they only repeat an earlier event. */
  readonly isRepeat?: boolean;
}

export interface EventQueueOptions {
  readonly store: Pick<HistoryStore, 'append'>;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: HistoryMetrics;
  /** Defaults to the heap share. */
  readonly limit?: QueueLimit;
  /** Called when the store lacks earlier events: it was recreated, or the queue overflowed. */
  readonly isIncomplete: (cause: 'new store' | 'overflow') => void;
  /** Called when a delayed write is due, to `add` the events that were announced with `expect`. */
  readonly beforeWrite: () => void;
}

/**
 * Writes events in order, in batches. While the store fails, events wait up to the heap share.
 * An event that the store rejects is isolated by halving the batch, then dropped and counted.
 */
export class EventQueue {
  readonly #options: EventQueueOptions;
  readonly #delay: WriteDelay;
  readonly #monitor: WriteMonitor;
  readonly #limit: QueueLimit;
  readonly #shareLog: HeapShareLog;
  readonly #deletionLog: DeletionLog;
  #urgent: Entry[] = [];
  #waiting: Entry[] = [];
  /** Index of the first unwritten entry of `#waiting`. */
  #from = 0;
  #size = 0;
  #weight = 0;
  /** Events passed to `defer` since the last write began. */
  #deferred = 0;
  #timer: Timer | undefined;
  #running: Promise<void> | undefined;
  #hasLost = false;
  #hasWritten = false;
  #failures = 0;
  #retryAtMs = 0;
  /** Halves after any failure, since an oversized batch may be what times out, and doubles after a success. */
  #batchLimit = MAX_BATCH;
  #dropLoggedAtMs = -Infinity;

  constructor(options: EventQueueOptions) {
    this.#options = options;
    this.#limit = options.limit ?? new QueueLimit(options.clock, heapShareBytes('historyQueue'));
    this.#shareLog = new HeapShareLog('historyQueue', options.logger);
    this.#deletionLog = new DeletionLog(options.metrics, options.clock, options.logger);
    this.#monitor = new WriteMonitor(MESSAGES, options.clock, options.logger);
    this.#delay = new WriteDelay(options.clock, () => {
      options.beforeWrite();
      // Only another write can show that the store has recovered.
      if (this.problem !== undefined && this.#size === 0) this.add(1, 0, () => []);
      this.#flushOrRetryLater();
    });
  }

  get size(): number {
    return this.#size;
  }

  /** The queued events, except deferred ones that are not due yet. */
  get backlog(): number {
    return Math.max(0, this.#size - this.#deferred);
  }

  /** Set while writes fail or are overdue. */
  get problem(): WriteProblem | undefined {
    return this.#monitor.problem;
  }

  /** Whether any write has succeeded. */
  get hasWritten(): boolean {
    return this.#hasWritten;
  }

  /** Queues `count` events, which hold `weight` bytes, to be written within a second or after a storm. */
  add(count: number, weight: number, make: Entry['make'], fullWeight?: number): void {
    this.#push({ make, count, weight, fullWeight });
    this.#delay.add(count);
  }

  /** Queues an event that waits for the next write, for at most a minute. */
  defer(event: HistoryEvent, weight: number): void {
    this.#push({ make: () => [event], count: 1, weight, isRepeat: true });
    this.#deferred++;
    this.#delay.defer();
  }

  /** Call it when the alert store has released alerts, which the queue may now hold alone. */
  reweigh(): void {
    this.#waiting = this.#waiting.slice(this.#from).map((entry) => {
      if (entry.fullWeight === undefined) return entry;
      this.#weight += entry.fullWeight - entry.weight;
      return { ...entry, weight: entry.fullWeight, fullWeight: undefined };
    });
    this.#from = 0;
    this.#enforceLimit();
  }

  /** Schedules a write for one event that `beforeWrite` will add. */
  expect(): void {
    this.#delay.add(1);
    // A storm postpones that write, and its alerts may need the space of a burst.
    this.#enforceLimit();
  }

  /** Writes an event ahead of the queue, and waits for it; see `WriteMonitor`. */
  async addNow(event: HistoryEvent): Promise<void> {
    const weight = JSON.stringify(event).length;
    const entry = { make: () => [event], count: 1, weight, isUrgent: true };
    // Only the ordinary queue has a size limit.
    if (this.#urgent.length < PART_SIZE || this.problem === undefined) {
      this.#urgent.push(entry);
      this.#measure(entry, 1);
    } else this.add(1, weight, entry.make);
    const written = this.#monitor.wait();
    this.#flushOrRetryLater();
    await written;
  }

  /** Resolves when all events are written or the store is failing. */
  async flush(): Promise<void> {
    while ((this.#size > 0 || this.#running !== undefined) && !this.#isBackingOff()) {
      this.#running ??= this.#write().finally(() => (this.#running = undefined));
      await this.#running;
    }
  }

  /** Makes a final attempt, ignoring the backoff. Resolves with whether every event is written. */
  async stop(): Promise<boolean> {
    this.#retryAtMs = 0;
    await this.flush();
    this.#delay.cancel();
    this.#timer?.cancel();
    this.#deletionLog.stop();
    return this.#size === 0;
  }

  #push(entry: Entry): void {
    this.#waiting.push(entry);
    this.#measure(entry, 1);
    this.#enforceLimit();
  }

  #enforceLimit(): void {
    const targetWeight = this.#limit.targetBytes(this.#weight);
    if (targetWeight !== undefined) this.#shrinkTo(targetWeight);
    if (this.#weight > MAX_DELAYED_WEIGHT) this.#wake(0);
  }

  #measure({ count, weight }: Entry, sign: 1 | -1): void {
    this.#size += sign * count;
    this.#weight += sign * weight;
  }

  #isBackingOff(): boolean {
    return this.#options.clock.monotonic() < this.#retryAtMs;
  }

  #wake(delayMs: number): void {
    this.#timer ??= this.#options.clock.after(delayMs, () => {
      this.#timer = undefined;
      this.#flushOrRetryLater();
    });
  }

  #flushOrRetryLater(): void {
    if (this.#isBackingOff()) this.#wake(this.#retryAtMs - this.#options.clock.monotonic());
    else void this.flush();
  }

  async #write(): Promise<void> {
    const { clock, metrics } = this.#options;
    const next = this.#take();
    this.#deferred = 0;
    const hasAllUrgent = this.#urgent.length === 0;
    try {
      await this.#monitor.write(async () => (await this.#append(next)) && hasAllUrgent);
      this.#failures = 0;
    } catch {
      metrics.failed();
      const waitMs = backoffMs(RETRY_BACKOFF, this.#failures++);
      this.#retryAtMs = clock.monotonic() + waitMs;
      this.#requeue(next);
      this.#wake(waitMs);
    }
    if (this.problem !== undefined) this.#delay.add(0);
  }

  /** Returns false if the store has rejected the batch and it is queued again in smaller parts. */
  async #append(batch: readonly Entry[]): Promise<boolean> {
    const { store, isIncomplete } = this.#options;
    try {
      const { isNew, deleted = [] } = await store.append(partsOf(batch));
      for (const deletion of deleted) this.#deletionLog.add(deletion);
      if (isNew || this.#hasLost) isIncomplete(this.#hasLost ? 'overflow' : 'new store');
      this.#hasLost = false;
      this.#hasWritten = true;
      this.#batchLimit = Math.min(2 * this.#batchLimit, MAX_BATCH);
      return true;
    } catch (error) {
      const count = batch.reduce((sum, entry) => sum + entry.count, 0);
      this.#batchLimit = Math.max(1, Math.ceil(count / 2));
      if (error instanceof RejectedDataError) return this.#isolate(batch, error);
      throw error;
    }
  }

  /** Retries a rejected batch in smaller parts, without backoff. Drops it and returns true if it cannot be divided. */
  #isolate(batch: readonly Entry[], error: RejectedDataError): boolean {
    const parts = batch.flatMap((entry) =>
      batch.length === 1 && entry.count > 1 ? splitEntry(entry) : [entry],
    );
    if (parts.length > 1) {
      this.#requeue(parts);
      return false;
    }
    const { clock, logger, metrics } = this.#options;
    for (const { count } of batch) metrics.lost(count);
    if (clock.monotonic() - this.#dropLoggedAtMs < DROP_LOG_INTERVAL_MS) return true;
    this.#dropLoggedAtMs = clock.monotonic();
    logger.error('history event cannot be stored; dropping it', { err: error });
    return true;
  }

  /** Puts entries back at the front. Those that a caller waits for stay urgent. */
  #requeue(entries: readonly Entry[]): void {
    this.#urgent.unshift(...entries.filter(({ isUrgent }) => isUrgent === true));
    const others = entries.filter(({ isUrgent }) => isUrgent !== true);
    this.#waiting = others.concat(this.#waiting.slice(this.#from));
    this.#from = 0;
    for (const entry of entries) this.#measure(entry, 1);
  }

  #take(): readonly Entry[] {
    const taken = this.#urgent.splice(0, Math.min(PART_SIZE, this.#batchLimit));
    for (const waiting of taken) this.#measure(waiting, -1);
    // A caller waits for urgent events, so their batch stays small.
    const limit = Math.min(taken.length > 0 ? PART_SIZE : MAX_BATCH, this.#batchLimit);
    for (let count = taken.length, bytes = 0; count < limit && bytes < MAX_BATCH_BYTES;) {
      const next = this.#waiting[this.#from];
      // Only a first entry may exceed the limit; otherwise halving could return the same batch.
      if (next === undefined || (taken.length > 0 && count + next.count > limit)) break;
      this.#next();
      taken.push(next);
      count += next.count;
      bytes += fullWeightOf(next);
    }
    return taken;
  }

  #next(): Entry | undefined {
    const next = this.#waiting[this.#from];
    if (next === undefined) return undefined;
    this.#measure(next, -1);
    this.#from++;
    if (this.#from < this.#waiting.length / 2) return next;
    this.#waiting = this.#waiting.slice(this.#from);
    this.#from = 0;
    return next;
  }

  /** Drops repeated flushes first, then the oldest events. */
  #shrinkTo(weight: number): void {
    const { size } = this;
    this.#waiting = this.#waiting.slice(this.#from).filter((entry) => {
      const isDropped = entry.isRepeat === true && this.#weight > weight;
      if (isDropped) this.#measure(entry, -1);
      return !isDropped;
    });
    this.#from = 0;
    while (this.#weight > weight && this.#next() !== undefined);
    this.#hasLost = true;
    this.#options.metrics.lost(size - this.size);
    this.#shareLog.warn('dropping unwritten history events', this.#options.clock.now());
  }
}

function fullWeightOf({ weight, fullWeight }: Entry): number {
  return fullWeight ?? weight;
}

function makeEvents(make: Entry['make']): readonly HistoryEvent[] {
  try {
    return make();
  } catch (error) {
    throw new RejectedDataError(error);
  }
}

/** Splits an entry into one per event. An entry whose events cannot be built is not split. */
function splitEntry(entry: Entry): readonly Entry[] {
  try {
    const events = entry.make();
    const weight = entry.weight / events.length;
    return events.map((event) => ({ make: () => [event], count: 1, weight }));
  } catch {
    return [entry];
  }
}

function* partsOf(waiting: readonly Entry[]): Iterable<readonly HistoryEvent[]> {
  let part: HistoryEvent[] = [];
  let bytes = 0;
  for (const entry of waiting) {
    part.push(...makeEvents(entry.make));
    bytes += fullWeightOf(entry);
    if (part.length < PART_SIZE && bytes < PART_BYTES) continue;
    yield part;
    part = [];
    bytes = 0;
  }
  if (part.length > 0) yield part;
}
