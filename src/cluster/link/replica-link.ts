import { backoffMs } from '../../base/backoff.ts';
import type { Clock, Timer } from '../../base/clock.ts';
import { heapShareBytes } from '../../base/memory/heap-shares.ts';
import { QueueLimit } from '../../base/memory/queue-limit.ts';

/** Timeout of one attempt to send a batch. A throttled peer needs several seconds, and a retry only adds to its work. */
export const BATCH_TIMEOUT_MS = 10_000;
/** A batch holds at most this many bytes, or a single larger message. */
const MAX_BATCH_BYTES = 512 * 1024;
/** Measured heap space of a queued message. Its data is outside the heap, but counts too. */
const MESSAGE_BYTES = 300;
/** One peer has up to three queues, and a failing peer rarely fills more than two. */
const SHARE_BYTES = heapShareBytes('peerQueues') / 2;
const RETRY_BACKOFF = { initialMs: 50, factor: 2, maxMs: 1000 };

/** An entry of the send queue. */
export interface QueuedMessage {
  readonly data: Uint8Array;
  /** Monotonic time after which the message is discarded instead of sent. */
  readonly expiresAtMs?: number;
  /** The message is skipped if the previous one with this key has the same data and is still unsent. */
  readonly key?: string | undefined;
}

export interface ReplicaLinkOptions<T> {
  readonly clock: Clock;
  /** Messages queued within this time share a batch. */
  readonly batchDelayMs: number;
  /** Beyond either limit or the heap share, the oldest messages are dropped. */
  readonly maxMessages: number;
  readonly maxBytes: number;
  /** `backoff`: a failed batch is retried on a timer. `manual`: only by `flush` or `resume`. */
  readonly retry: 'backoff' | 'manual';
  /** Resolves once the replica has acknowledged the batch; rejects within seconds otherwise. */
  readonly transmit: (batch: readonly T[]) => Promise<void>;
  /** A message was dropped because the queue was full. */
  readonly onOverflow?: (message: T) => void;
  /** A batch was acknowledged and removed from the queue. */
  readonly onAcknowledged?: () => void;
}

/** Bounded send queue to one replica: ordered, batched and retried, with one batch in flight. */
export class ReplicaLink<T extends QueuedMessage> {
  readonly #options: ReplicaLinkOptions<T>;
  /** In insertion order. A message stays here until it is acknowledged. */
  readonly #queue = new Set<T>();
  /** The last message of each key, until its first transmission. */
  readonly #unsent = new Map<string, T>();
  readonly #limit: QueueLimit;
  #bytes = 0;
  #inFlight: Promise<boolean> | undefined;
  #timer: Timer | undefined;
  /** Consecutive failed batches. */
  #failures = 0;

  constructor(options: ReplicaLinkOptions<T>) {
    this.#options = options;
    this.#limit = new QueueLimit(options.clock, SHARE_BYTES);
  }

  /** Unacknowledged messages, including the batch in flight. */
  get length(): number {
    return this.#queue.size;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** Whether the queue is at most half full. */
  get hasCapacity(): boolean {
    const { maxMessages, maxBytes } = this.#options;
    return this.length <= maxMessages / 2 && this.#bytes <= maxBytes / 2;
  }

  enqueue(message: T): void {
    const { maxMessages, maxBytes } = this.#options;
    const { key, data } = message;
    if (key !== undefined) {
      // The predecessor keeps its place. Moved to the end of a long queue every second, it would never be sent.
      const previous = this.#unsent.get(key);
      if (previous !== undefined && Buffer.compare(previous.data, data) === 0) return;
      this.#unsent.set(key, message);
    }
    this.#queue.add(message);
    this.#bytes += data.length;
    if (this.length > maxMessages || this.#bytes > maxBytes)
      this.#shedWhile(() => this.length > 0.9 * maxMessages || this.#bytes > 0.9 * maxBytes);
    const targetBytes = this.#limit.targetBytes(this.#heapBytes);
    if (targetBytes !== undefined)
      this.#shedWhile(() => this.length > 1 && this.#heapBytes > targetBytes);
    this.#schedule();
  }

  /** Ends the backoff, because the replica is known to be reachable again. */
  resume(): void {
    if (this.#failures === 0) return;
    this.#failures = 0;
    this.#cancelTimer();
    this.#schedule();
  }

  /** Discards the oldest messages until at most `max` are left. */
  prune(max: number): void {
    for (const message of this.#queue) {
      if (this.length <= max) return;
      this.#remove(message);
    }
  }

  clear(): void {
    this.prune(0);
    this.#cancelTimer();
  }

  /** Sends the next batch now, even an empty one. Resolves to whether it was acknowledged; never rejects. */
  flush(): Promise<boolean> {
    this.#inFlight ??= this.#transmit(this.#nextBatch()).finally(() => {
      this.#inFlight = undefined;
      this.#schedule();
    });
    return this.#inFlight;
  }

  /** Drops a tenth of the queue at once, so that a full queue is not scanned for every message. */
  get #heapBytes(): number {
    return this.#bytes + this.length * MESSAGE_BYTES;
  }

  #shedWhile(isFull: () => boolean): void {
    const { clock, onOverflow } = this.#options;
    const nowMs = clock.monotonic();
    for (const message of this.#queue) {
      if (!isFull()) return;
      this.#remove(message);
      if (!isExpired(message, nowMs)) onOverflow?.(message);
    }
  }

  #schedule(): void {
    const { clock, batchDelayMs, retry } = this.#options;
    if (this.length === 0 || this.#timer !== undefined || this.#inFlight !== undefined) return;
    if (this.#failures > 0 && retry === 'manual') return;
    const delayMs =
      this.#failures > 0 ? backoffMs(RETRY_BACKOFF, this.#failures - 1) : batchDelayMs;
    this.#timer = clock.after(delayMs, () => {
      this.#timer = undefined;
      if (this.#nextBatch().length > 0) void this.flush();
    });
  }

  #cancelTimer(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  /** Also discards the expired messages that it passes. */
  #nextBatch(): T[] {
    const nowMs = this.#options.clock.monotonic();
    const batch: T[] = [];
    let bytes = 0;
    for (const message of this.#queue) {
      if (isExpired(message, nowMs)) {
        this.#remove(message);
        continue;
      }
      bytes += message.data.length;
      if (batch.length > 0 && bytes > MAX_BATCH_BYTES) break;
      batch.push(message);
    }
    return batch;
  }

  async #transmit(batch: readonly T[]): Promise<boolean> {
    for (const message of batch) this.#forgetUnsent(message);
    try {
      await this.#options.transmit(batch);
    } catch {
      this.#failures++;
      return false;
    }
    this.#failures = 0;
    for (const message of batch) this.#remove(message);
    this.#options.onAcknowledged?.();
    return true;
  }

  #remove(message: T): void {
    if (this.#queue.delete(message)) this.#bytes -= message.data.length;
    this.#forgetUnsent(message);
  }

  #forgetUnsent(message: T): void {
    const { key } = message;
    if (key !== undefined && this.#unsent.get(key) === message) this.#unsent.delete(key);
  }
}

function isExpired({ expiresAtMs = Infinity }: QueuedMessage, nowMs: number): boolean {
  return expiresAtMs <= nowMs;
}
