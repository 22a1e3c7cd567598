import type { HeapLimit } from '../heap-limit.ts';
import type { SourceReserve } from '../source-reserve.ts';

/** Applies the heap limit to new copies from peers. */
export class CopyAdmission {
  readonly #heapLimit: HeapLimit;
  readonly #reserve: SourceReserve;
  #hasRejected = false;

  constructor(heapLimit: HeapLimit, reserve: SourceReserve) {
    this.#heapLimit = heapLimit;
    this.#reserve = reserve;
  }

  /** Whether this replica lacks alerts of its peers because of the heap limit. */
  get hasRejected(): boolean {
    return this.#hasRejected;
  }

  /** Records a rejection. With the identity of a source's alert, the copy may use the reserve. */
  admit(identity = ''): boolean {
    if (!this.#heapLimit.isReached() || this.#reserve.admit(identity)) return true;
    this.#heapLimit.recordRejected('peer', 1);
    this.#hasRejected = true;
    return false;
  }

  /** Returns true once, when there is space again for the copies that were rejected. */
  takeRecovery(): boolean {
    if (!this.#hasRejected || this.#heapLimit.isReached()) return false;
    this.#hasRejected = false;
    return true;
  }
}
