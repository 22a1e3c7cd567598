import { MatcherIndex } from '../../labels/matchers/matcher-index.ts';
import type { Pairs } from '../../labels/pairs.ts';
import type { Silence } from './silence.ts';

const MIN_CAPACITY = 32;

/** A silence's entry in the index. Stable as long as its matchers do not change. */
export class Slot {
  readonly id: string;
  /** Undefined after removal. */
  silence: Silence | undefined;

  constructor(silence: Silence) {
    this.id = silence.id;
    this.silence = silence;
  }

  /** Whether the silence is active or pending. */
  isAlive(nowMs: number): boolean {
    return this.silence !== undefined && nowMs < this.silence.endsAtMs;
  }
}

/** Finds the silences that match a label set without evaluating each of them. */
export class SilenceIndex {
  readonly #slots = new Map<string, Slot>();
  /**
   * The owner of each matcher set in `#matchers`. Compacted when half belong to removed silences.
   */
  #owners: Slot[] = [];
  #removed = 0;
  #matchers = new MatcherIndex(MIN_CAPACITY);

  get size(): number {
    return this.#slots.size;
  }

  /** Adds or updates a silence. */
  put(silence: Silence): Slot {
    const existing = this.#slots.get(silence.id);
    if (existing?.silence?.matcherSets === silence.matcherSets) {
      existing.silence = silence;
      return existing;
    }
    this.remove(silence.id);
    const slot = new Slot(silence);
    this.#slots.set(slot.id, slot);
    this.#addMatchers(slot);
    return slot;
  }

  remove(id: string): void {
    const slot = this.#slots.get(id);
    if (slot === undefined) return;
    this.#slots.delete(id);
    this.#removed += slot.silence?.matcherSets.length ?? 0;
    slot.silence = undefined;
    if (this.#removed * 2 > this.#owners.length) this.#rebuild();
  }

  /** The matching silences that have not expired. */
  find(labels: Pairs, nowMs: number): ReadonlySet<Slot> {
    const found = new Set<Slot>();
    const matching = this.#matchers.find(labels);
    for (let at = matching.next(0); at < this.#owners.length; at = matching.next(at + 1)) {
      const slot = this.#owners[at];
      if (slot?.isAlive(nowMs) === true) found.add(slot);
    }
    return found;
  }

  #addMatchers(slot: Slot): void {
    const sets = slot.silence?.matcherSets ?? [];
    if (this.#owners.length + sets.length > this.#matchers.capacity) {
      this.#rebuild();
      return;
    }
    for (const matchers of sets) this.#matchers.add(matchers, this.#owners.push(slot) - 1);
  }

  /** Rebuilds the index with twice the capacity needed. */
  #rebuild(): void {
    const slots = [...this.#slots.values()];
    const count = slots.reduce((sum, { silence }) => sum + (silence?.matcherSets.length ?? 0), 0);
    this.#owners = [];
    this.#removed = 0;
    this.#matchers = new MatcherIndex(Math.max(MIN_CAPACITY, 2 * count));
    for (const slot of slots) this.#addMatchers(slot);
  }
}
