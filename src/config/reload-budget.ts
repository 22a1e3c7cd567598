import type { Clock } from '../base/clock.ts';
import { CodedError } from '../base/errors.ts';
import { REJECT_SHARE } from '../base/memory/heap-shares.ts';
import { HeapThreshold, THRESHOLD_MARGIN } from '../base/memory/heap-threshold.ts';
import type { Heap } from '../base/memory/heap.ts';
import type { MemoryBudget } from '../base/reloadable.ts';
import type { Steps } from '../base/time-slices.ts';

const MIB = 1024 * 1024;
/** A reload must keep live objects below this share of the heap limit. V8 gives up on a heap that stays above 80%. */
const MAX_SHARE = 0.75;
/** The peak of a reload per line of settings, measured with files of the Prometheus Operator. */
const BYTES_PER_LINE = 600;
const LINES_PER_STEP = 1000;
const STEPS_PER_CHECK = 16;
/** Suggested limits are multiples of this. */
const LIMIT_STEP_MIB = 128;

const BLOCK_SCALAR_HEADER = /(?:^|\s)[|>][-+\d]*\s*(?:#.*)?$/;

/**
 * Rejects a reload that could exhaust the heap, which holds both configurations for a while. Startup has no budget,
 * because there is no previous configuration to keep. A reload that needs less than `THRESHOLD_MARGIN` of the heap always
 * passes, so that a route can be fixed while a storm fills the heap.
 */
export class ReloadBudget implements MemoryBudget {
  readonly #heap: Heap;
  readonly #clock: Pick<Clock, 'monotonic'>;
  /** The lowest heap usage since the reload began, from which its growth is measured. */
  #lowestBytes = Infinity;

  constructor(heap: Heap, clock: Pick<Clock, 'monotonic'>) {
    this.#heap = heap;
    this.#clock = clock;
  }

  /**
   * Runs `steps`, which load `texts`. An estimate rejects most oversized files before they are parsed. The heap is measured
   * too, because aliases, JSON and regular expressions need more than their lines suggest.
   * @throws CodedError
   */
  *run<T>(texts: readonly string[], steps: Steps<T>): Steps<T> {
    let estimateBytes = 0;
    for (const text of texts) estimateBytes += BYTES_PER_LINE * (yield* settingLines(text));
    if (estimateBytes > this.#marginBytes && this.#isExceeded(estimateBytes))
      throw this.#error('about', estimateBytes, this.#heap.usedBytes());
    return yield* this.limit(steps);
  }

  *limit<T>(steps: Steps<T>): Steps<T> {
    const marginBytes = this.#marginBytes;
    const grownBytes = (): number => {
      const usedBytes = this.#heap.usedBytes();
      this.#lowestBytes = Math.min(this.#lowestBytes, usedBytes);
      return usedBytes - this.#lowestBytes;
    };
    this.#lowestBytes = Math.min(this.#lowestBytes, this.#heap.usedBytes());
    for (let count = 1; ; count++) {
      const step = steps.next();
      if (step.done === true) return step.value;
      yield;
      if (count % STEPS_PER_CHECK !== 0) continue;
      // The check collects garbage, so the growth is read again.
      if (grownBytes() > marginBytes && this.#isExceeded() && grownBytes() > marginBytes)
        throw this.#error('more than', grownBytes(), this.#lowestBytes);
    }
  }

  get #marginBytes(): number {
    return THRESHOLD_MARGIN * this.#heap.limitBytes;
  }

  /** Uses a new threshold, which has no earlier result to repeat, so `true` always follows a garbage collection. */
  #isExceeded(reservedBytes = 0): boolean {
    return new HeapThreshold(this.#heap, this.#clock, MAX_SHARE).isExceeded(reservedBytes);
  }

  /** The suggested limit lets the next reload, with this configuration in use, finish without rejecting alerts. */
  #error(precision: string, neededBytes: number, usedBytes: number): CodedError {
    const mib = (bytes: number): number => Math.ceil(bytes / MIB);
    const heapMib = mib((usedBytes + 2 * neededBytes) / REJECT_SHARE);
    // By default, the heap limit is half of the memory limit.
    const memoryMib = Math.ceil((2 * heapMib) / LIMIT_STEP_MIB) * LIMIT_STEP_MIB;
    const error = new CodedError(
      'config-too-large',
      `not enough memory to reload: the configuration needs ${precision} ${mib(neededBytes)} MiB of heap, and ` +
        `${mib(usedBytes)} of ${mib(this.#heap.limitBytes)} MiB are in use; ` +
        `raise the memory limit to at least ${memoryMib} MiB (a heap of ${memoryMib / 2} MiB)`,
    );
    // Until its stack is read, an error retains the closures of its frames. These hold the stopped load, which would count
    // against new alerts while the failure is audited.
    error.stack = String(error.stack);
    return error;
  }
}

/** Counts lines, except blank lines, comments and the content of block scalars, which take little memory. */
function* settingLines(text: string): Steps<number> {
  let count = 0;
  let headerIndent = Infinity;
  for (const [, { length: indent } = '', content = ''] of text.matchAll(/^( *)([^\s#].*)/gm)) {
    if (indent > headerIndent) continue;
    headerIndent = BLOCK_SCALAR_HEADER.test(content) ? indent : Infinity;
    if (++count % LINES_PER_STEP === 0) yield;
  }
  return count;
}
