import type { Clock } from '../clock.ts';
import type { Heap } from './heap.ts';

/** Usage may pass the threshold by this share of the limit before it is measured, which spaces out collections. */
export const THRESHOLD_MARGIN = 0.05;
/** While the threshold is exceeded, forced collections take at most this share of the time. */
const MAX_COLLECTION_SHARE = 0.1;

/** Detects that live objects exceed a share of the heap limit. Garbage never counts: it is collected first. */
export class HeapThreshold {
  readonly #heap: Heap;
  readonly #clock: Pick<Clock, 'monotonic'>;
  readonly #thresholdBytes: number;
  readonly #minRecheckMs: number;
  #isExceeded = false;
  /** Monotonic. */
  #recheckAtMs = 0;

  constructor(heap: Heap, clock: Pick<Clock, 'monotonic'>, share: number, minRecheckMs = 1000) {
    this.#heap = heap;
    this.#clock = clock;
    this.#thresholdBytes = share * heap.limitBytes;
    this.#minRecheckMs = minRecheckMs;
  }

  /** `reservedBytes` are about to be allocated, and count as live. */
  isExceeded(reservedBytes = 0): boolean {
    const allowedBytes = this.#thresholdBytes - reservedBytes;
    const usedBytes = this.#heap.usedBytes();
    if (usedBytes <= allowedBytes) {
      this.#isExceeded = false;
      return false;
    }
    const isMeasurementDue = this.#isExceeded
      ? this.#clock.monotonic() >= this.#recheckAtMs
      : usedBytes > allowedBytes + THRESHOLD_MARGIN * this.#heap.limitBytes;
    if (isMeasurementDue) this.#isExceeded = this.#measureLiveBytes() > allowedBytes;
    return this.#isExceeded;
  }

  #measureLiveBytes(): number {
    const startMs = this.#clock.monotonic();
    this.#heap.collectGarbage();
    const durationMs = this.#clock.monotonic() - startMs;
    this.#recheckAtMs = startMs + Math.max(this.#minRecheckMs, durationMs / MAX_COLLECTION_SHARE);
    return this.#heap.usedBytes();
  }
}
