import type { Charge } from './limits.ts';
import { ANY, BOOL, COMPLEX128, FLOAT64, INT, mapOf, sliceOf, STRING } from './types.ts';
import type {
  ArrayType,
  Call,
  FuncType,
  GoType,
  InterfaceType,
  MapType,
  PointerType,
  ScalarType,
  SliceType,
  StructType,
} from './types.ts';
import { compareBytewise } from '../../base/compare.ts';
import { CodedError } from '../../base/errors.ts';

/**
 * The template value model: every value has a Go type.
 *
 * - `undefined` is no value at all (an untyped nil, a missing key);
 * - `string` is Go's `string`, `boolean` its `bool`, `bigint` its **`int`**, `number` its **`float64`**;
 * - everything else is an instance of one of the classes below.
 *
 * A Go string is bytes. Here it is text; a byte that is not part of valid UTF-8 (as `"\xff"` makes one) is a lone
 * surrogate U+DC00 + byte. Text from outside that may hold lone surrogates goes through `toValue`.
 */
export type Value =
  | undefined
  | string
  | boolean
  | bigint
  | number
  | Complex
  | Scalar
  | GoMap
  | GoSlice
  | GoArray
  | GoStruct
  | GoPointer
  | GoFunc
  | GoSequence
  | Boxed;

/** A `complex128`. */
export class Complex {
  readonly tag = 'complex';
  readonly re: number;
  readonly im: number;

  constructor(re: number, im: number) {
    this.re = re;
    this.im = im;
  }
}

export type Primitive = string | boolean | bigint | number;

/** A string, bool or number of a type that is not one of the four plain ones: `template.HTML`, `uint8`, `time.Duration`. */
export class Scalar {
  readonly tag = 'scalar';
  readonly type: ScalarType;
  /** `bigint` for all integer kinds, `number` for floats. */
  readonly value: Primitive | Complex;

  constructor(type: ScalarType, value: Primitive | Complex) {
    this.type = type;
    this.value = value;
  }
}

type MapEntries = ReadonlyMap<Primitive, Value>;

export class GoMap {
  readonly tag = 'map';
  readonly type: MapType;
  #entries: MapEntries | (() => MapEntries) | undefined;
  #sorted: readonly Primitive[] | undefined;

  /** A function builds the entries on first use. */
  constructor(type: MapType, entries: MapEntries | (() => MapEntries) | undefined) {
    this.type = type;
    this.#entries = entries;
  }

  /** Keyed by the primitive value (a string for `model.LabelName`). Undefined for a nil map. */
  get entries(): MapEntries | undefined {
    if (typeof this.#entries === 'function') this.#entries = this.#entries();
    return this.#entries;
  }

  get size(): number {
    return this.entries?.size ?? 0;
  }

  /**
   * The keys in the order in which Go prints and ranges over them: strings bytewise, numbers
   * ascending.
   */
  get sortedKeys(): readonly Primitive[] {
    this.#sorted ??= [...(this.entries?.keys() ?? [])].sort(compareKeys);
    return this.#sorted;
  }
}

/** A view of a backing array, as in Go. */
export class GoSlice {
  readonly tag = 'slice';
  readonly type: SliceType;
  /** Undefined for a nil slice. */
  readonly backing: readonly Value[] | undefined;
  readonly start: number;
  readonly length: number;
  readonly capacity: number;

  constructor(
    type: SliceType,
    backing: readonly Value[] | undefined,
    window?: { readonly start: number; readonly length: number; readonly capacity: number },
  ) {
    this.type = type;
    this.backing = backing;
    this.start = window?.start ?? 0;
    this.length = window?.length ?? backing?.length ?? 0;
    this.capacity = window?.capacity ?? this.length;
  }

  /** `index` must be less than `length`. */
  at(index: number): Value {
    return this.backing?.[this.start + index];
  }

  get items(): readonly Value[] {
    if (this.backing === undefined) return [];
    if (this.start === 0 && this.length === this.backing.length) return this.backing;
    return this.backing.slice(this.start, this.start + this.length);
  }
}

/** Some items of a slice. `len` still reports the length of the whole. */
export class PartialSlice extends GoSlice {
  readonly whole: GoSlice;

  constructor(whole: GoSlice, items: readonly Value[]) {
    super(whole.type, items);
    this.whole = whole;
  }
}

export class GoArray {
  readonly tag = 'array';
  readonly type: ArrayType;
  readonly items: readonly Value[];

  constructor(type: ArrayType, items: readonly Value[]) {
    this.type = type;
    this.items = items;
  }
}

export class GoStruct {
  readonly tag = 'struct';
  readonly type: StructType;
  /** Has an entry for every field of the type; a nil interface is `undefined`. Entries may be inherited getters. */
  readonly fields: Readonly<Record<string, Value>>;

  constructor(type: StructType, fields: Readonly<Record<string, Value>>) {
    this.type = type;
    this.fields = fields;
  }
}

export class GoPointer {
  readonly tag = 'pointer';
  readonly type: PointerType;
  /** Undefined for a nil pointer. */
  readonly target: Value;

  constructor(type: PointerType, target: Value) {
    this.type = type;
    this.target = target;
  }
}

/** How a function counts toward the step limit; see `slow` and `meteredFunc`. */
interface FuncCost {
  readonly isSlow?: boolean;
  readonly meteredCall?: (charge: Charge) => Call;
}

/** A template function, a bound method, or a function value in the data. */
export class GoFunc {
  readonly tag = 'func';
  readonly type: FuncType;
  /** Throws where the Go function would return an error. Undefined for a nil func. */
  readonly call: Call | undefined;
  readonly cost: FuncCost;

  constructor(type: FuncType, call: Call | undefined, cost: FuncCost = {}) {
    this.type = type;
    this.call = call;
    this.cost = cost;
  }
}

/** An iterator: `iter.Seq` yields one value at a time, `iter.Seq2` two. */
export class GoSequence {
  readonly tag = 'sequence';
  readonly type: FuncType;
  readonly arity: 1 | 2;
  readonly items: () => Iterable<readonly [Value, Value?]>;

  constructor(type: FuncType, arity: 1 | 2, items: () => Iterable<readonly [Value, Value?]>) {
    this.type = type;
    this.arity = arity;
    this.items = items;
  }
}

/** An interface value: a field, element or result declared as `any` or `error`. */
export class Boxed {
  readonly tag = 'boxed';
  readonly type: InterfaceType;
  /** Undefined for a nil interface. */
  readonly value: Exclude<Value, Boxed>;

  constructor(type: InterfaceType, value: Exclude<Value, Boxed>) {
    this.type = type;
    this.value = value;
  }
}

/** The type of a value; `undefined` has none. */
export function typeOf(value: Exclude<Value, undefined>): GoType;
export function typeOf(value: Value): GoType | undefined;
export function typeOf(value: Value): GoType | undefined {
  if (typeof value === 'string') return STRING;
  if (typeof value === 'object') return value.tag === 'complex' ? COMPLEX128 : value.type;
  if (typeof value === 'boolean') return BOOL;
  if (typeof value === 'bigint') return INT;
  return typeof value === 'number' ? FLOAT64 : undefined;
}

/** Unwraps an interface value; returns other values unchanged. */
export function unboxed(value: Value): Exclude<Value, Boxed> {
  return value instanceof Boxed ? value.value : value;
}

/** Boxes `value` if `type` is an interface type. */
export function boxIfInterface(type: GoType, value: Value): Value {
  return type.kind === 'interface' ? new Boxed(type, unboxed(value)) : value;
}

/** Wraps a primitive as a value of a scalar type. */
export function scalarOf(type: GoType, plain: Primitive | Complex): Value {
  if (type === STRING || type === BOOL || type === INT || type === FLOAT64) return plain;
  return type.kind === 'interface' || type === COMPLEX128
    ? plain
    : new Scalar(type as ScalarType, plain);
}

/** The zero value of a type; of an interface type a nil interface. */
export function zeroOf(type: GoType): Value {
  switch (type.kind) {
    case 'bool':
      return scalarOf(type, false);
    case 'string':
      return scalarOf(type, '');
    case 'float32':
    case 'float64':
      return scalarOf(type, 0);
    case 'complex64':
    case 'complex128':
      return scalarOf(type, new Complex(0, 0));
    case 'map':
      return new GoMap(type, undefined);
    case 'slice':
      return new GoSlice(type, undefined);
    case 'array':
      return new GoArray(
        type,
        Array.from({ length: type.length }, () => zeroOf(type.elem)),
      );
    case 'struct':
      return new GoStruct(
        type,
        Object.fromEntries(type.fields.map((f) => [f.name, unboxed(zeroOf(f.type))])),
      );
    case 'pointer':
      return new GoPointer(type, undefined);
    case 'func':
      return new GoFunc(type, undefined);
    case 'interface':
      return new Boxed(type, undefined);
    case 'int':
    case 'int8':
    case 'int16':
    case 'int32':
    case 'int64':
    case 'uint':
    case 'uint8':
    case 'uint16':
    case 'uint32':
    case 'uint64':
    case 'uintptr':
      return scalarOf(type, 0n);
  }
}

/** A Go map of strings to strings, or of a named type of that shape. */
export function stringMap(
  entries: Iterable<readonly [string, string]>,
  type = mapOf(STRING, STRING),
): GoMap {
  return new GoMap(type, new Map(entries));
}

/** A `[]string`, or a named type of that shape. */
export function stringSlice(items: readonly string[], type = sliceOf(STRING)): GoSlice {
  return new GoSlice(type, items);
}

/** Stops the recursion on cyclic data. */
const MAX_DATA_DEPTH = 200;

/**
 * Converts plain data as Go's JSON decoder would: numbers to `float64`, arrays to `[]any`, objects
 * to `map[string]any` and null to nil. Bigints become `int` and lone surrogates U+FFFD. A `Value`
 * is returned unchanged; other class instances are rejected.
 */
export function toValue(data: unknown, depth = 0): Value {
  if (depth > MAX_DATA_DEPTH)
    throw new CodedError('template.data', `data nested deeper than ${MAX_DATA_DEPTH} levels`);
  if (data === undefined || data === null) return undefined;
  if (typeof data === 'string') return data.toWellFormed();
  if (typeof data === 'boolean' || typeof data === 'bigint' || typeof data === 'number')
    return data;
  if (typeof data !== 'object')
    throw new CodedError('template.data', `invalid template data: unsupported type ${typeof data}`);
  if (isValueInstance(data)) return data;
  if (Array.isArray(data))
    return new GoSlice(
      sliceOf(ANY),
      data.map((item) => toValue(item, depth + 1)),
    );
  if (!isPlain(data))
    throw new CodedError('template.data', 'invalid template data: expected a plain object');
  const entries = Object.entries(data).map(
    ([k, v]) => [k.toWellFormed(), toValue(v, depth + 1)] as const,
  );
  return new GoMap(mapOf(STRING, ANY), new Map(entries));
}

/** Also recognizes plain objects from other realms. */
function isPlain(data: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(data);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

function isValueInstance(data: object): data is Extract<Value, object> {
  return VALUE_CLASSES.some((one) => data instanceof one);
}

const VALUE_CLASSES = [
  Complex,
  Scalar,
  GoMap,
  GoSlice,
  GoArray,
  GoStruct,
  GoPointer,
  GoFunc,
  GoSequence,
  Boxed,
] as const;

function compareKeys(a: Primitive, b: Primitive): number {
  if (typeof a === 'string' && typeof b === 'string') return compareBytewise(a, b);
  if (typeof a === 'boolean' && typeof b === 'boolean') return Number(a) - Number(b);
  if (typeof a !== typeof b) return typeof a < typeof b ? -1 : 1;
  if (Number.isNaN(a)) return -1;
  return a < b ? -1 : a > b ? 1 : 0;
}
