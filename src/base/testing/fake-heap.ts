import type { Heap } from '../memory/heap.ts';

/** A heap whose usage a test sets, as shares of the limit. */
export class FakeHeap implements Heap {
  readonly limitBytes = 2 ** 30;
  live: () => number = () => 0;
  garbage = 0;
  collections = 0;

  usedBytes(): number {
    return (this.live() + this.garbage) * this.limitBytes;
  }

  collectGarbage(): void {
    this.garbage = 0;
    this.collections++;
  }
}
