import type { Pairs } from '../../labels/pairs.ts';
import { NS_PER_MS, nsToMs } from '../../state/records/records.ts';

// Protobuf JSON is built from string fragments, not with a schema, so that a large event can be built in time slices.

/** Range of `google.protobuf.Timestamp`. Alerts may carry times outside it, which decoders reject. */
const MIN_TIME_MS = Date.parse('0001-01-01T00:00:00Z');
const MAX_TIME_MS = Date.parse('9999-12-31T23:59:59.999Z');

/** JSON fragments by field name. Undefined fields are omitted. */
export type Fields = Readonly<Record<string, string | undefined>>;

/** A message as JSON. */
export function message(fields: Fields): string {
  let text = '';
  for (const [name, json] of Object.entries(fields))
    if (json !== undefined) text += `${text === '' ? '' : ','}"${name}":${json}`;
  return `{${text}}`;
}

/** Undefined for an empty string, because protobuf JSON omits default values. */
export function text(value: string): string | undefined {
  return value === '' ? undefined : JSON.stringify(value.toWellFormed());
}

/** Undefined for an empty list. */
export function list(items: readonly string[]): string | undefined {
  return items.length === 0 ? undefined : `[${items.join(',')}]`;
}

/** A `map<string, string>`; undefined if it is empty. Unlike a field, an entry keeps an empty value. */
export function stringMap({ names, values }: Pairs): string | undefined {
  const entries = names.map((name, i) => `${text(name) ?? '""'}:${text(values[i] ?? '') ?? '""'}`);
  return entries.length === 0 ? undefined : `{${entries.join(',')}}`;
}

/** A 64-bit integer, which protobuf JSON quotes. */
export function long(value: number | bigint): string | undefined {
  return value === 0 || value === 0n ? undefined : `"${value}"`;
}

/** An RFC 3339 timestamp. `nanos` is the part below one millisecond. */
export function timestamp(ms: number, nanos = 0): string {
  const iso = new Date(Math.min(Math.max(ms, MIN_TIME_MS), MAX_TIME_MS)).toISOString();
  const millis = iso.slice(20, 23);
  return `"${iso.slice(0, 19)}${fraction(millis + String(nanos).padStart(6, '0'))}Z"`;
}

/** An RFC 3339 timestamp from nanoseconds since the Unix epoch. */
export function timestampOfNs(ns: bigint): string {
  const ms = nsToMs(ns);
  return timestamp(ms, Number(ns - BigInt(ms) * NS_PER_MS));
}

/** Seconds, with a fraction where there is one. */
export function duration(ms: number): string {
  const millis = String(ms % 1000).padStart(3, '0');
  return `"${Math.floor(ms / 1000)}${fraction(`${millis}000000`)}s"`;
}

/** Trims nine fractional digits to 0, 3, 6 or 9. */
function fraction(digits: string): string {
  const kept = digits.replace(/(000)+$/, '');
  return kept === '' ? '' : `.${kept}`;
}
