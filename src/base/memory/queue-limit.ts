import type { Clock } from '../clock.ts';
import { HEAP_LIMIT_BYTES, REJECT_SHARE, TRIMMED_SHARE } from './heap-shares.ts';
import { HeapThreshold, THRESHOLD_MARGIN } from './heap-threshold.ts';
import type { Heap } from './heap.ts';
import { NodeHeap } from '../node/node-heap.ts';

const BURST_MS = 60_000;

/**
 * Holds a queue to its heap share. A storm fills queues faster than even a healthy consumer drains them, so a queue may
 * exceed its share for a minute, up to `burstBytes`. That space belongs to alerts, and is released before one is rejected.
 */
export class QueueLimit {
  readonly #clock: Pick<Clock, 'monotonic'>;
  readonly #shareBytes: number;
  readonly #burstBytes: number;
  readonly #heapFull: HeapThreshold;
  #exceededSinceMs: number | undefined;

  constructor(
    clock: Pick<Clock, 'monotonic'>,
    shareBytes: number,
    burstBytes = HEAP_LIMIT_BYTES / 10,
    heap: Heap = new NodeHeap(),
  ) {
    this.#clock = clock;
    this.#shareBytes = shareBytes;
    this.#burstBytes = burstBytes;
    this.#heapFull = new HeapThreshold(heap, clock, REJECT_SHARE - THRESHOLD_MARGIN, BURST_MS);
  }

  /** Call it whenever the queue grows. Returns the size to shrink it to, or undefined if it fits. */
  targetBytes(queuedBytes: number): number | undefined {
    if (queuedBytes <= this.#shareBytes) {
      this.#exceededSinceMs = undefined;
      return undefined;
    }
    const nowMs = this.#clock.monotonic();
    this.#exceededSinceMs ??= nowMs;
    const isBurst = nowMs - this.#exceededSinceMs < BURST_MS && !this.#heapFull.isExceeded();
    const limitBytes = isBurst ? this.#burstBytes : this.#shareBytes;
    return queuedBytes > limitBytes ? limitBytes * TRIMMED_SHARE : undefined;
  }
}
