import { Injectable } from '@nestjs/common';
import { LabelSet } from './label-set.ts';
import { Pairs, sameTexts, type Shape } from './pairs.ts';
import { ShapeCache } from './shape-cache.ts';
import { hashValues } from './text-hash.ts';
import { TextPool } from './text-pool.ts';

/** Keeps one `LabelSet` per distinct set of labels while it is in use. */
@Injectable()
export class LabelInterner {
  readonly #labelShapes = new ShapeCache();
  readonly #annotationShapes = new ShapeCache();
  readonly #texts = new TextPool();
  /** Hash table; collisions (about five among 200,000 sets) are chained through `LabelSet.next`. */
  readonly #sets = new Map<number, LabelSet>();
  #size = 0;
  #sweeps = 0;

  get size(): number {
    return this.#size;
  }

  /**
   * Builds annotations with a shared shape; they are not interned as a whole. Values are pooled
   * unless the alert is already known, in which case the store keeps its existing strings.
   */
  annotations(record: Readonly<Record<string, string>>, isKnown = false): Pairs {
    const { shape, values } = this.#annotationShapes.arranged(
      Object.keys(record),
      Object.values(record),
    );
    if (values.length === 0) return Pairs.empty;
    return new Pairs(shape, isKnown ? values : this.#share(values));
  }

  /** Returns the pooled copy of a string. */
  text(text: string): string {
    return this.#texts.share(text);
  }

  /**
   * Returns the canonical label set for `record`. Values must be strings; empty ones count as
   * absent and are dropped.
   */
  intern(record: Readonly<Record<string, string>>): LabelSet {
    return this.#lookUp(record, this.#add);
  }

  /** Like `intern`, but never adds a set. */
  find(record: Readonly<Record<string, string>>): LabelSet | undefined {
    return this.#lookUp(record, () => undefined);
  }

  /** Like `intern`, but asks `canAdd` before it adds a set. */
  internIf(record: Readonly<Record<string, string>>, canAdd: () => boolean): LabelSet | undefined {
    return this.#lookUp(record, (shape, values, hash) =>
      canAdd() ? this.#add(shape, values, hash) : undefined,
    );
  }

  #lookUp<T>(
    record: Readonly<Record<string, string>>,
    onMissing: (shape: Shape, values: string[], hash: number) => T,
  ): LabelSet | T {
    const unsorted = Object.values(record);
    if (unsorted.includes('')) return this.#lookUp(withoutEmpty(record), onMissing);
    const { shape, values } = this.#labelShapes.arranged(Object.keys(record), unsorted);
    const hash = hashValues(shape.hash, values);
    const known = findInChain(this.#sets.get(hash), shape, values);
    return known === undefined ? onMissing(shape, values, hash) : this.#markUsed(known);
  }

  readonly #add = (shape: Shape, values: string[], hash: number): LabelSet => {
    const added = this.#markUsed(new LabelSet(shape, this.#share(values), hash));
    added.next = this.#sets.get(hash);
    this.#sets.set(hash, added);
    this.#size++;
    return added;
  };

  #markUsed(set: LabelSet): LabelSet {
    set.lastUsedSweep = this.#sweeps;
    return set;
  }

  /**
   * Evicts sets that are not `inUse`. Sets interned since the last sweep survive, because their
   * alert may not have reached the store yet.
   */
  sweep(inUse: (labels: LabelSet) => boolean): void {
    for (const [hash, first] of this.#sets) {
      let kept: LabelSet | undefined;
      for (const set of chainOf(first)) {
        if (set.lastUsedSweep === this.#sweeps || inUse(set)) {
          set.next = kept;
          kept = set;
        } else this.#size--;
      }
      if (kept === undefined) this.#sets.delete(hash);
      else if (kept !== first) this.#sets.set(hash, kept);
    }
    this.#sweeps++;
  }

  #share(values: string[]): string[] {
    for (let i = 0; i < values.length; i++) values[i] = this.#texts.share(values[i] ?? '');
    return values;
  }
}

function withoutEmpty(record: Readonly<Record<string, string>>): Record<string, string> {
  return Object.fromEntries(Object.entries(record).filter(([, value]) => value !== ''));
}

function findInChain(
  first: LabelSet | undefined,
  shape: Shape,
  values: readonly string[],
): LabelSet | undefined {
  for (let set = first; set !== undefined; set = set.next)
    if (set.shape.key === shape.key && sameTexts(set.values, values)) return set;
  return undefined;
}

function chainOf(first: LabelSet): readonly LabelSet[] {
  const sets = [first];
  for (const { next } of sets) if (next !== undefined) sets.push(next);
  return sets;
}
