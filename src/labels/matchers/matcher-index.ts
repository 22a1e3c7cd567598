import { heapShareBytes } from '../../base/memory/heap-shares.ts';
import { literalsOf } from '../../go/regexp/literals.ts';
import type { Matcher } from './matcher.ts';
import type { Pairs } from '../pairs.ts';
import { SubstringIndex } from './substring-index.ts';

const BITS = 32;
/** Limit of the result cache of one label. Only a few labels, such as `pod`, have enough values to reach it. */
const MAX_CACHE_BYTES = heapShareBytes('caches') / 4;
/** A cached value, without its bit set. */
const CACHED_VALUE_BYTES = 100;

/** A bit set of slot numbers. */
export class SlotSet {
  readonly words: Int32Array;

  private constructor(words: Int32Array) {
    this.words = words;
  }

  /** A set of all slots below `size`. */
  static full(size: number): SlotSet {
    const set = new SlotSet(new Int32Array(Math.ceil(size / BITS)).fill(-1));
    for (let slot = size; slot < set.words.length * BITS; slot++) set.put(slot, false);
    return set;
  }

  copy(): SlotSet {
    return new SlotSet(this.words.slice());
  }

  put(slot: number, isMember: boolean): void {
    const at = Math.floor(slot / BITS);
    const bit = 1 << (slot % BITS);
    const word = this.words[at] ?? 0;
    this.words[at] = isMember ? word | bit : word & ~bit;
  }

  has(slot: number): boolean {
    return ((this.words[Math.floor(slot / BITS)] ?? 0) & (1 << (slot % BITS))) !== 0;
  }

  /** Intersects this set with `other`, in place. */
  intersect(other: SlotSet): void {
    const { words } = this;
    for (let i = 0; i < words.length; i++) words[i] = (words[i] ?? 0) & (other.words[i] ?? 0);
  }

  /** The first slot at or after `from`; Infinity if there is none. */
  next(from: number): number {
    let at = Math.floor(from / BITS);
    let word = (this.words[at] ?? 0) & (-1 << (from % BITS));
    while (word === 0) {
      if (++at >= this.words.length) return Infinity;
      word = this.words[at] ?? 0;
    }
    return at * BITS + BITS - 1 - Math.clz32(word & -word);
  }
}

/**
 * Finds the matcher lists that match a label set without evaluating each list. Every list occupies
 * a slot. For each label, a column maps a value to the slots that accept it; the result is the
 * intersection over all columns.
 */
export class MatcherIndex {
  readonly capacity: number;
  readonly #all: SlotSet;
  /** Reused by every `find`: allocating hundreds of bytes would cost more than the search. */
  readonly #found: SlotSet;
  readonly #columns = new Map<string, Column>();

  /** `capacity` is the maximum number of lists. */
  constructor(capacity: number) {
    this.capacity = capacity;
    this.#all = SlotSet.full(capacity);
    this.#found = this.#all.copy();
  }

  /** Each list's slot is its position. */
  static of(lists: readonly (readonly Matcher[])[]): MatcherIndex {
    const index = new MatcherIndex(lists.length);
    lists.forEach((matchers, slot) => index.add(matchers, slot));
    return index;
  }

  /** `slot` must be free and below the capacity. */
  add(matchers: readonly Matcher[], slot: number): void {
    const names: string[] = [];
    for (const matcher of matchers) {
      // A list with two matchers for one label uses two columns.
      const occurrence = names.filter((name) => name === matcher.name).length;
      names.push(matcher.name);
      const key = `${occurrence} ${matcher.name}`;
      const column = this.#columns.get(key) ?? new Column(matcher.name, this.#all);
      this.#columns.set(key, column);
      column.add(matcher, slot);
    }
  }

  /**
   * Returns the slots of matching lists, plus all free slots. The result is valid until the next
   * call.
   */
  find(labels: Pairs): SlotSet {
    this.#found.words.set(this.#all.words);
    for (const column of this.#columns.values())
      this.#found.intersect(column.slotsAccepting(labels));
    return this.#found;
  }
}

/** A distinct matcher and the slots of the lists that contain it. */
interface IndexedMatcher {
  readonly matcher: Matcher;
  /** True for `=` and `=~`. */
  readonly isPositive: boolean;
  readonly slots: number[];
}

/** The matchers for one label name, at most one per list. */
class Column {
  readonly #name: string;
  /** Slots that accept a value that no matcher mentions. */
  readonly #defaultSlots: SlotSet;
  readonly #byPattern = new Map<string, IndexedMatcher>();
  readonly #byText = new Map<string, IndexedMatcher[]>();
  /** Patterns by a substring that their matches contain. */
  readonly #bySubstring = new SubstringIndex<IndexedMatcher>();
  /** Patterns without a required literal; evaluated for every new value. */
  readonly #unindexed: IndexedMatcher[] = [];
  /** Accepting slots by label value. */
  readonly #cache = new Map<string, SlotSet>();
  readonly #maxCached: number;

  constructor(name: string, all: SlotSet) {
    this.#name = name;
    this.#defaultSlots = all.copy();
    this.#maxCached = Math.ceil(MAX_CACHE_BYTES / (CACHED_VALUE_BYTES + all.words.byteLength));
  }

  add(matcher: Matcher, slot: number): void {
    const known = this.#find(matcher);
    known?.slots.push(slot);
    const indexed = known ?? this.#index(matcher, slot);
    this.#cache.clear();
    this.#defaultSlots.put(slot, !indexed.isPositive);
  }

  #find(matcher: Matcher): IndexedMatcher | undefined {
    const { operator, value } = matcher;
    if (operator.endsWith('~')) return this.#byPattern.get(operator + value);
    return this.#byText.get(value)?.find((each) => each.matcher.operator === operator);
  }

  /** Most arrays keep one item. A literal and `concat` allocate that; `push` and a spread reserve 17. */
  #index(matcher: Matcher, slot: number): IndexedMatcher {
    const { operator, value } = matcher;
    const indexed = { matcher, isPositive: operator === '=' || operator === '=~', slots: [slot] };
    const literals = operator.endsWith('~') ? literalsOf(value) : [{ text: value, exact: true }];
    if (operator.endsWith('~')) this.#byPattern.set(operator + value, indexed);
    if (literals === undefined) this.#unindexed.push(indexed);
    for (const { text, exact } of literals ?? []) {
      if (exact) this.#byText.set(text, (this.#byText.get(text) ?? []).concat(indexed));
      else this.#bySubstring.add(text, indexed);
    }
    return indexed;
  }

  slotsAccepting(labels: Pairs): SlotSet {
    const value = labels.get(this.#name);
    let accepting = this.#cache.get(value);
    if (accepting !== undefined) return accepting;
    accepting = this.#evaluate(value);
    if (this.#cache.size >= this.#maxCached) this.#cache.clear();
    this.#cache.set(value, accepting);
    return accepting;
  }

  #evaluate(value: string): SlotSet {
    let accepting = this.#defaultSlots;
    const apply = ({ matcher, isPositive, slots }: IndexedMatcher): void => {
      if (matcher.matchesValue(value) !== isPositive) return;
      if (accepting === this.#defaultSlots) accepting = accepting.copy();
      for (const slot of slots) accepting.put(slot, isPositive);
    };
    this.#byText.get(value)?.forEach(apply);
    this.#bySubstring.forEachIn(value, apply);
    this.#unindexed.forEach(apply);
    return accepting;
  }
}
