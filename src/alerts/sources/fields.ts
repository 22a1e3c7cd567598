import type { CodedError } from '../../base/errors.ts';
import type { ParsedTime } from '../../base/time/time-format.ts';
import { invalidBody, invalidValue, type StringMap } from './source-alert.ts';
import { parseTimestamp } from './timestamp.ts';

/** Limit on labels, annotations, tags or dimensions in one field. */
export const MAX_ENTRIES = 1000;

/**
 * Typed access to an object in a request body. Missing and null fields are empty. Every method throws a CodedError
 * `source.body` with the path of the field, such as `alerts[0].labels`, if the field has another type.
 */
export class Fields {
  readonly #values: Readonly<Record<string, unknown>>;
  readonly #path: string;

  constructor(value: unknown, path = '') {
    if (typeof value !== 'object' || value === null || Array.isArray(value))
      throw wrongType(path === '' ? 'request body' : path, value, 'an object');
    this.#values = value as Readonly<Record<string, unknown>>;
    this.#path = path;
  }

  has(name: string): boolean {
    return this.#get(name) !== undefined;
  }

  /** A string, number or boolean, as a string. */
  text(name: string): string {
    const value = this.#get(name) ?? '';
    if (typeof value === 'string') return value;
    if (typeof value === 'number' || typeof value === 'bigint' || typeof value === 'boolean')
      return String(value);
    throw wrongType(this.#pathOf(name), value, 'a string');
  }

  required(name: string): string {
    const text = this.text(name);
    if (text === '') throw invalidBody(`missing required field "${this.#pathOf(name)}"`);
    return text;
  }

  /** One of `values`, in any case. Required unless there is a `fallback`. */
  oneOf<const T extends string>(name: string, values: readonly T[], fallback?: T): T {
    if (fallback !== undefined && this.text(name) === '') return fallback;
    const text = this.required(name);
    const found = values.find((value) => value.toLowerCase() === text.trim().toLowerCase());
    if (found === undefined)
      throw invalidValue(this.#pathOf(name), text, `one of ${values.join(', ')}`);
    return found;
  }

  time(name: string): ParsedTime | undefined {
    return parseTimestamp(this.text(name), this.#pathOf(name));
  }

  object(name: string): Fields {
    return new Fields(this.#get(name) ?? {}, this.#pathOf(name));
  }

  objects(name: string, limit = MAX_ENTRIES): readonly Fields[] {
    const value = this.#get(name) ?? [];
    if (!Array.isArray(value)) throw wrongType(this.#pathOf(name), value, 'an array');
    checkCount(this.#pathOf(name), value.length, limit);
    return value.map((item, i) => new Fields(item, `${this.#pathOf(name)}[${i}]`));
  }

  /** An object of strings or numbers, without its empty values. */
  texts(name: string): StringMap {
    const fields = this.object(name);
    const keys = Object.keys(fields.#values);
    checkCount(this.#pathOf(name), keys.length, MAX_ENTRIES);
    return withoutEmpty(Object.fromEntries(keys.map((key) => [key, fields.text(key)])));
  }

  #pathOf(name: string): string {
    return this.#path === '' ? name : `${this.#path}.${name}`;
  }

  #get(name: string): unknown {
    return Object.hasOwn(this.#values, name) ? (this.#values[name] ?? undefined) : undefined;
  }
}

/** @throws CodedError `source.body` if `count` is over `limit` */
export function checkCount(field: string, count: number, limit: number): void {
  if (count > limit) throw invalidBody(`too many entries in ${field}: expected at most ${limit}`);
}

function wrongType(path: string, value: unknown, expected: string): CodedError {
  const type = value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value;
  return invalidBody(`invalid ${path}: expected ${expected}, got ${type}`);
}

/** The entries that are not empty. */
export function withoutEmpty(texts: StringMap): StringMap {
  return Object.fromEntries(Object.entries(texts).filter(([, text]) => text !== ''));
}
