/** Ping sequence numbers: 1, 2, …, wrapping at 32 bits. */
export class Sequence {
  #last = 0;

  next(): number {
    this.#last = (this.#last + 1) >>> 0;
    return this.#last;
  }
}
