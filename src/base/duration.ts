import { CodedError } from './errors.ts';

/** Go's maximum duration in nanoseconds, about 292 years. */
const MAX_NS = 2n ** 63n - 1n;
const NS_PER_MS = 1_000_000;

export const SECOND_MS = 1000;
export const MINUTE_MS = 60 * SECOND_MS;
export const HOUR_MS = 60 * MINUTE_MS;
export const DAY_MS = 24 * HOUR_MS;
export const WEEK_MS = 7 * DAY_MS;
const YEAR_MS = 365 * DAY_MS;

/** Prometheus duration units in the order required, largest first. */
const PROM_UNITS: readonly (readonly [unit: string, ms: number])[] = [
  ['y', YEAR_MS],
  ['w', WEEK_MS],
  ['d', DAY_MS],
  ['h', HOUR_MS],
  ['m', MINUTE_MS],
  ['s', SECOND_MS],
  ['ms', 1],
];

/**
 * Parses a Prometheus duration (`1d12h`) into milliseconds: unsigned integers with the units y w d
 * h m s ms in this order, or a bare `0`. Throws `bad_duration` with the message of
 * `model.ParseDuration`.
 */
export function parsePromDuration(text: string): number {
  if (text === '0') return 0;
  if (text === '') throw durationError('empty duration string');
  const invalid = `not a valid duration string: ${JSON.stringify(text)}`;
  if (!/^\d/.test(text)) throw durationError(invalid);
  let ns = 0n;
  let last = -1;
  for (const [part, digits = '', unit = ''] of text.matchAll(/(\d+)(\D*)/g)) {
    if (part === digits || BigInt(digits) >= 2n ** 64n) throw durationError(invalid);
    const rank = PROM_UNITS.findIndex(([name]) => name === unit);
    const ms = PROM_UNITS[rank]?.[1];
    if (ms === undefined) {
      throw durationError(
        `unknown unit ${JSON.stringify(unit)} in duration ${JSON.stringify(text)}`,
      );
    }
    if (rank <= last) throw durationError(invalid);
    last = rank;
    ns += BigInt(digits) * BigInt(ms) * BigInt(NS_PER_MS);
    if (ns > MAX_NS) throw durationError('duration out of range');
  }
  return Number(ns / BigInt(NS_PER_MS));
}

/** Formats a duration as Prometheus does: `1h30m`, `0s`. Years and weeks appear only if exact. */
export function formatPromDuration(ms: number): string {
  let rest = Math.trunc(Math.abs(ms));
  if (rest === 0) return '0s';
  let out = ms < 0 ? '-' : '';
  for (const [unit, size] of PROM_UNITS) {
    if ((unit === 'y' || unit === 'w') && rest % size !== 0) continue;
    const count = Math.floor(rest / size);
    if (count > 0) out += `${count}${unit}`;
    rest -= count * size;
  }
  return out;
}

const MINUTE_NS = 60_000_000_000n;

const GO_UNITS_NS: Readonly<Record<string, bigint>> = {
  ns: 1n,
  us: 1000n,
  µs: 1000n,
  μs: 1000n,
  ms: 1_000_000n,
  s: 1_000_000_000n,
  m: MINUTE_NS,
  h: 3_600_000_000_000n,
};

/**
 * Parses a Go duration (`1h30m`, `-1.5s`) into fractional milliseconds: an optional sign, decimals
 * with the units h m s ms us ns in any order, or a bare `0`. Throws `bad_duration` with the message
 * of `time.ParseDuration`.
 */
export function parseGoDuration(text: string): number {
  const quoted = JSON.stringify(text);
  const invalid = `time: invalid duration ${quoted}`;
  const body = text.replace(/^[+-]/, '');
  if (body === '0') return 0;
  if (body === '') throw durationError(invalid);
  let ns = 0n;
  for (let rest = body; rest !== '';) {
    const [part, whole = '', fraction = '', unit = ''] =
      /^(\d*)(?:\.(\d*))?([^\d.]*)/.exec(rest) ?? [];
    if (part === undefined || (whole === '' && fraction === '')) throw durationError(invalid);
    if (unit === '') throw durationError(`time: missing unit in duration ${quoted}`);
    const size = Object.hasOwn(GO_UNITS_NS, unit) ? GO_UNITS_NS[unit] : undefined;
    if (size === undefined) {
      throw durationError(`time: unknown unit ${JSON.stringify(unit)} in duration ${quoted}`);
    }
    ns += BigInt(whole) * size + (BigInt(fraction) * size) / 10n ** BigInt(fraction.length);
    if (ns > MAX_NS) throw durationError(invalid);
    rest = rest.slice(part.length);
  }
  return (text.startsWith('-') ? -1 : 1) * fromNanoseconds(ns);
}

/** Converts nanoseconds to fractional milliseconds. */
export function fromNanoseconds(ns: bigint): number {
  return Number(ns) / NS_PER_MS;
}

/** `formatGoDurationNs` for fractional milliseconds. */
export function formatGoDuration(ms: number): string {
  return formatGoDurationNs(BigInt(Math.round(ms * NS_PER_MS)));
}

/** Go's `Duration.String`: `1h0m0s`, `1.5s`, `250ms`, `0s`. */
export function formatGoDurationNs(ns: bigint): string {
  if (ns === 0n) return '0s';
  if (ns < 0n) return `-${formatGoDurationNs(-ns)}`;
  if (ns < 1000n) return `${ns}ns`;
  if (ns < 1_000_000n) return `${decimal(ns, 3)}µs`;
  if (ns < 1_000_000_000n) return `${decimal(ns, 6)}ms`;
  const seconds = `${decimal(ns % MINUTE_NS, 9)}s`;
  const minutes = ns / MINUTE_NS;
  if (minutes === 0n) return seconds;
  if (minutes < 60n) return `${minutes}m${seconds}`;
  return `${minutes / 60n}h${minutes % 60n}m${seconds}`;
}

/** `count / 10^digits`, exactly, without trailing zeros. */
function decimal(count: bigint, digits: number): string {
  const text = String(count).padStart(digits + 1, '0');
  const fraction = text.slice(-digits).replace(/0+$/, '');
  return text.slice(0, -digits) + (fraction === '' ? '' : `.${fraction}`);
}

function durationError(message: string): CodedError {
  return new CodedError('bad_duration', message);
}
