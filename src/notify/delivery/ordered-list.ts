/** A list sorted by unique sequence number, optimized for appending and for removing the head. */
export class OrderedList<T extends { readonly sequence: number }> {
  readonly #items: T[] = [];

  get items(): readonly T[] {
    return this.#items;
  }

  add(item: T): void {
    const last = this.#items.at(-1);
    if (last === undefined || last.sequence < item.sequence) this.#items.push(item);
    else this.#items.splice(this.#lowerBound(item.sequence), 0, item);
  }

  /** Removes the item if it is in the list. */
  remove(item: T): void {
    const index = this.#lowerBound(item.sequence);
    if (this.#items[index] !== item) return;
    if (index === 0) this.#items.shift();
    else this.#items.splice(index, 1);
  }

  #lowerBound(sequence: number): number {
    let low = 0;
    let high = this.#items.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#items[middle]?.sequence ?? 0) < sequence) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
