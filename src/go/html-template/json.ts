import { CodedError } from '../../base/errors.ts';
import type { Field, GoType, Method, StructType } from '../text-template/types.ts';
import { methodOf } from '../text-template/types.ts';
import { goJsonString } from '../../base/encoding/go-json.ts';
import { TemplateError } from '../text-template/errors.ts';
import { DEFAULT_LIMITS } from '../text-template/limits.ts';
import { formatFloat } from '../text-template/fmt/float.ts';
import { fromBytes } from '../text-template/text/bytes.ts';
import { hex } from '../../base/encoding/go-quote.ts';
import {
  Complex,
  GoArray,
  GoFunc,
  GoMap,
  GoPointer,
  GoSequence,
  GoSlice,
  GoStruct,
  type Primitive,
  Scalar,
  typeOf,
  unboxed,
  type Value,
} from '../text-template/values.ts';

const CHUNK_LENGTH = 8192;
const CHUNKS = new RegExp(`[^]{1,${CHUNK_LENGTH}}`, 'gu');

/**
 * Encodes a value as Go's encoding/json does: compact, with sorted map keys and `<`, `>` and `&`
 * escaped. Throws Go's error for unsupported values, and `template.limit`.
 */
export function encodeJson(value: Value): string {
  return encodeValue(value, new StringEncoder());
}

function encodeValue(value: Value, strings: StringEncoder): string {
  const inner = unboxed(value);
  if (inner === undefined) return 'null';
  const type = typeOf(inner);
  if (inner instanceof GoPointer && inner.target === undefined) return 'null';
  const own = customJson(inner, type, strings);
  if (own !== undefined) return own;
  if (inner instanceof GoPointer) return encodeValue(inner.target, strings);
  if (inner instanceof Scalar) return encodePlain(inner.value, type, strings);
  if (inner instanceof GoMap) return encodeMap(inner, strings);
  if (inner instanceof GoStruct) return encodeStruct(inner, strings);
  if (inner instanceof GoSlice) return encodeSlice(inner, strings);
  if (inner instanceof GoArray) return encodeItems(inner.items, strings);
  if (inner instanceof GoFunc || inner instanceof GoSequence) throw unsupported(type.text);
  return encodePlain(inner, type, strings);
}

/** The output of the type's `MarshalJSON` or `MarshalText` method, if it has one. */
function customJson(
  value: Exclude<Value, undefined>,
  type: GoType,
  strings: StringEncoder,
): string | undefined {
  // For a pointer, only pointer methods count; value methods are found after dereferencing.
  const own = (name: string): Method | undefined => {
    const method = methodOf(type, name);
    return value instanceof GoPointer && method?.onPointer !== true ? undefined : method;
  };
  const json = own('MarshalJSON');
  if (json !== undefined) return compacted(textOf(json.call(value) as Value));
  const text = own('MarshalText');
  return text === undefined ? undefined : strings.encode(textOf(text.call(value) as Value));
}

function textOf(value: Value): string {
  const inner = unboxed(value);
  if (typeof inner === 'string') return inner;
  if (!(inner instanceof GoSlice)) return '';
  return fromBytes(Uint8Array.from(inner.items, byteOf));
}

function byteOf(item: Value): number {
  return item instanceof Scalar ? Number(item.value) : 0;
}

function compacted(json: string): string {
  return escaped(json.replace(/("(?:[^"\\]|\\[^])*")|[\t\n\r ]+/g, '$1'));
}

function encodePlain(value: Primitive | Complex, type: GoType, strings: StringEncoder): string {
  if (value instanceof Complex) throw unsupported(type.text);
  if (typeof value === 'string') return strings.encode(value);
  return typeof value === 'number' ? encodeFloat(value, type) : String(value);
}

function encodeFloat(value: number, type: GoType): string {
  if (Number.isFinite(value)) {
    if (Object.is(value, -0)) return '-0';
    // JavaScript uses the same exponent thresholds and notation as Go.
    return type.kind === 'float32'
      ? String(Number(formatFloat(value, 'g', -1, 32)))
      : String(value);
  }
  const name = Number.isNaN(value) ? 'NaN' : value > 0 ? '+Inf' : '-Inf';
  throw new CodedError('json-unsupported', `json: unsupported value: ${name}`);
}

/** Encodes the strings of one document and limits their total length, because escaping can multiply it by six. */
class StringEncoder {
  #length = 0;

  /** As in Go, invalid bytes become the escape `\ufffd`, not the character itself. */
  encode(text: string): string {
    let json = '';
    for (const chunk of text.length <= CHUNK_LENGTH ? [text] : (text.match(CHUNKS) ?? [])) {
      const parts = chunk.split(/\p{Surrogate}/u).map((part) => goJsonString(part).slice(1, -1));
      const encoded = parts.join('\\ufffd');
      this.#length += encoded.length;
      const { maxOutput } = DEFAULT_LIMITS;
      if (this.#length > maxOutput)
        throw new TemplateError('template.limit', `text of more than ${maxOutput} characters`);
      json += encoded;
    }
    return `"${json}"`;
  }
}

/** Custom marshalers may emit characters that are unsafe in HTML. */
function escaped(json: string): string {
  return json.replace(/[<>&\u2028\u2029]/g, (c) => `\\u${hex(c.charCodeAt(0), 4)}`);
}

function encodeItems(items: readonly Value[], strings: StringEncoder): string {
  return `[${items.map((item) => encodeValue(item, strings)).join(',')}]`;
}

function encodeSlice(slice: GoSlice, strings: StringEncoder): string {
  if (slice.backing === undefined) return 'null';
  const { elem } = slice.type;
  const isBytes = elem.kind === 'uint8' && elem.methods.size === 0;
  if (!isBytes) return encodeItems(slice.items, strings);
  return `"${Buffer.from(slice.items.map(byteOf)).toString('base64')}"`;
}

function encodeMap(map: GoMap, strings: StringEncoder): string {
  const { key } = map.type;
  const isKey = key.kind === 'string' || /^u?int/.test(key.kind);
  if (!isKey) throw unsupported(map.type.text);
  if (map.entries === undefined) return 'null';
  const members = map.sortedKeys.map((name) => [String(name), map.entries?.get(name)] as const);
  if (key.kind !== 'string') members.sort(([a], [b]) => (a < b ? -1 : 1));
  return encodeMembers(members, strings);
}

function encodeMembers(
  members: readonly (readonly [string, Value])[],
  strings: StringEncoder,
): string {
  const all = members.map(
    ([name, value]) => `${strings.encode(name)}:${encodeValue(value, strings)}`,
  );
  return `{${all.join(',')}}`;
}

function encodeStruct(struct: GoStruct, strings: StringEncoder): string {
  const members = membersOf(struct).filter(({ field, value }) => !isOmitted(field, value));
  return encodeMembers(
    members.map(({ name, value }) => [name, value] as const),
    strings,
  );
}

interface Member {
  readonly name: string;
  readonly field: Field;
  readonly value: Value;
  /** Embedding depth. Among fields of the same name, the outermost wins. */
  readonly depth: number;
}

function membersOf(struct: GoStruct): readonly Member[] {
  const all = collect(struct, struct.type, 0);
  return all.filter((member) => {
    const conflicts = all.filter(
      (other) => other.name === member.name && other.depth <= member.depth,
    );
    return conflicts.length === 1;
  });
}

function collect(struct: GoStruct, type: StructType, depth: number): readonly Member[] {
  return type.fields.flatMap((field): readonly Member[] => {
    const value = unboxed(struct.fields[field.name]);
    const inner = value instanceof GoPointer ? unboxed(value.target) : value;
    const [name = ''] = (field.json ?? '').split(',');
    if (field.embedded === true && name === '' && inner instanceof GoStruct)
      return collect(inner, inner.type, depth + 1);
    if (field.json === '-' || !/^\p{Lu}/u.test(field.name)) return [];
    return [{ name: name === '' ? field.name : name, field, value, depth }];
  });
}

function isOmitted(field: Field, value: Value): boolean {
  if (field.json?.split(',').includes('omitempty') !== true) return false;
  const inner = unboxed(value);
  if (inner === undefined || inner instanceof GoStruct) return inner === undefined;
  if (inner instanceof GoMap) return inner.size === 0;
  if (inner instanceof GoSlice) return inner.length === 0;
  if (inner instanceof GoArray) return inner.items.length === 0;
  if (inner instanceof GoPointer) return inner.target === undefined;
  const plain = inner instanceof Scalar ? inner.value : inner;
  return plain === '' || plain === false || plain === 0n || plain === 0;
}

function unsupported(type: string): CodedError {
  return new CodedError('json-unsupported', `json: unsupported type: ${type}`);
}
