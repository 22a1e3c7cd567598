import { compareBytewise } from '../base/compare.ts';
import { hashText } from './text-hash.ts';

/** Names of a set of pairs, sorted bytewise and shared by every set that has the same names. */
export class Shape {
  readonly names: readonly string[];
  /** Uniquely identifies the list of names, whatever characters they contain. */
  readonly key: string;
  /** Hash of `key`. */
  readonly hash: number;
  readonly #positions: ReadonlyMap<string, number>;

  constructor(sortedNames: readonly string[]) {
    this.names = sortedNames;
    this.key = JSON.stringify(sortedNames);
    this.hash = hashText(this.key);
    this.#positions = new Map(sortedNames.map((name, position) => [name, position]));
  }

  /** The index of `name`, or -1. */
  position(name: string): number {
    return this.#positions.get(name) ?? -1;
  }
}

/** An immutable string map sorted by name: labels, annotations or group labels. */
export class Pairs {
  readonly shape: Shape;
  readonly values: readonly string[];

  constructor(shape: Shape, values: readonly string[]) {
    this.shape = shape;
    this.values = values;
  }

  static readonly empty = new Pairs(new Shape([]), []);

  /** For tests and cold paths; hot paths share shapes through a `ShapeCache`. */
  static of(record: Readonly<Record<string, string>>): Pairs {
    const names = Object.keys(record).sort(compareBytewise);
    if (names.length === 0) return Pairs.empty;
    return new Pairs(
      new Shape(names),
      names.map((name) => record[name] ?? ''),
    );
  }

  get size(): number {
    return this.values.length;
  }

  get names(): readonly string[] {
    return this.shape.names;
  }

  has(name: string): boolean {
    return this.shape.position(name) >= 0;
  }

  /** The value of `name`, or the empty string if it is absent, as matchers expect. */
  get(name: string): string {
    const position = this.shape.position(name);
    return position < 0 ? '' : (this.values[position] ?? '');
  }

  *entries(): IterableIterator<readonly [name: string, value: string]> {
    for (let i = 0; i < this.values.length; i++) yield [this.names[i] ?? '', this.values[i] ?? ''];
  }

  equals(other: Pairs): boolean {
    if (this === other) return true;
    if (this.values.length !== other.values.length) return false;
    if (this.shape !== other.shape && !sameTexts(this.names, other.names)) return false;
    return sameTexts(this.values, other.values);
  }

  toRecord(): Record<string, string> {
    // Assignment is much faster than `Object.fromEntries`, but would lose this name.
    if (this.has('__proto__')) return Object.fromEntries(this.entries());
    const { names, values } = this;
    const record: Record<string, string> = {};
    for (let i = 0; i < values.length; i++) record[names[i] ?? ''] = values[i] ?? '';
    return record;
  }

  /** Canonical JSON: equal pairs give the same string. */
  toText(): string {
    return JSON.stringify(this.toRecord());
  }

  toJSON(): Record<string, string> {
    return this.toRecord();
  }
}

export function sameTexts(a: readonly string[], b: readonly string[]): boolean {
  if (a.length !== b.length) return false;
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false;
  return true;
}

/**
 * Alertmanager's order of label sets (`LabelSet.Before` of prometheus/common): fewer labels first,
 * then by the first name that only one set has (that set sorts last), then by value.
 */
export function comparePairs(a: Pairs, b: Pairs): number {
  if (a.values.length !== b.values.length) return a.values.length - b.values.length;
  for (let i = 0; i < a.values.length; i++) {
    if (a.shape !== b.shape) {
      // Names are sorted on both sides: at the first difference the smaller name is missing on the other side.
      const byName = compareBytewise(a.names[i] ?? '', b.names[i] ?? '');
      if (byName !== 0) return byName < 0 ? 1 : -1;
    }
    const byValue = compareBytewise(a.values[i] ?? '', b.values[i] ?? '');
    if (byValue !== 0) return byValue;
  }
  return 0;
}
