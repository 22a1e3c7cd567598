export interface QueuedTimer {
  readonly dueMs: number;
  /** Unique. Orders the timers that are due at the same time. */
  readonly sequence: number;
  /** The position in the heap, maintained by the queue. Stale after removal. */
  index: number;
}

/** A binary min-heap of timers. Adding or removing any timer takes logarithmic time. */
export class TimerQueue<T extends QueuedTimer> {
  readonly #heap: T[] = [];

  get size(): number {
    return this.#heap.length;
  }

  peek(): T | undefined {
    return this.#heap[0];
  }

  /** The earliest timer that matches. Takes linear time. */
  find(matches: (timer: T) => boolean): T | undefined {
    let first: T | undefined;
    for (const timer of this.#heap)
      if (matches(timer) && (first === undefined || precedes(timer, first))) first = timer;
    return first;
  }

  add(timer: T): void {
    this.#place(timer, this.#heap.length);
    this.#siftUp(timer);
  }

  /** Ignores a timer that is no longer queued. */
  remove(timer: T): void {
    if (this.#heap[timer.index] !== timer) return;
    const last = this.#heap.pop();
    if (last === undefined || last === timer) return;
    this.#place(last, timer.index);
    this.#siftUp(last);
    this.#siftDown(last);
  }

  #siftUp(timer: T): void {
    while (timer.index > 0) {
      const parent = this.#heap[(timer.index - 1) >> 1];
      if (parent === undefined || precedes(parent, timer)) return;
      this.#swap(timer, parent);
    }
  }

  #siftDown(timer: T): void {
    for (;;) {
      const left = this.#heap[2 * timer.index + 1];
      const right = this.#heap[2 * timer.index + 2];
      const child = left && right && precedes(right, left) ? right : left;
      if (child === undefined || precedes(timer, child)) return;
      this.#swap(timer, child);
    }
  }

  #swap(a: T, b: T): void {
    const { index } = a;
    this.#place(a, b.index);
    this.#place(b, index);
  }

  #place(timer: T, index: number): void {
    this.#heap[index] = timer;
    timer.index = index;
  }
}

function precedes(a: QueuedTimer, b: QueuedTimer): boolean {
  return a.dueMs === b.dueMs ? a.sequence < b.sequence : a.dueMs < b.dueMs;
}
