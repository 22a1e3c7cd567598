import { MONTHS, WEEKDAYS } from './layout.ts';
import type { Element, Piece } from './layout.ts';

/** Thrown when the input does not match a layout element. */
export class ElementError extends Error {
  /** The name of the out-of-range field; undefined for a syntax error. */
  readonly tooLarge: string | undefined;

  constructor(tooLarge?: string) {
    super(tooLarge === undefined ? 'no such element' : `${tooLarge} out of range`);
    this.tooLarge = tooLarge;
  }
}

/** The fields parsed so far; undefined where the input has not specified one. */
export class ParsedParts {
  year = 0;
  month: number | undefined;
  day: number | undefined;
  yearDay: number | undefined;
  hour = 0;
  half: 'am' | 'pm' | undefined;
  minute = 0;
  second = 0;
  nanos = 0;
  isUtc = false;
  offsetSeconds: number | undefined;
  zoneName = '';

  get hour24(): number {
    if (this.half === 'pm' && this.hour < 12) return this.hour + 12;
    return this.half === 'am' && this.hour === 12 ? 0 : this.hour;
  }
}

/**
 * Parses one element from the start of `value` into `parts` and returns the rest. Throws
 * `ElementError`.
 */
export function readElement(
  parts: ParsedParts,
  element: Element,
  value: string,
  fractionFollows: boolean,
): string {
  switch (element) {
    case '06':
    case '2006':
      return readYear(parts, element, value);
    case 'January':
    case 'Jan':
    case '1':
    case '01':
      return readMonth(parts, element, value);
    case 'Monday':
    case 'Mon':
      return lookUp(namesFor(WEEKDAYS, element === 'Mon'), value).rest;
    case '2':
    case '_2':
    case '02': {
      const { number, rest } = twoDigits(
        element === '_2' ? value.replace(/^ /, '') : value,
        element === '02',
      );
      parts.day = number;
      return rest;
    }
    case '__2':
    case '002':
      return readYearDay(parts, element, value);
    case 'PM':
    case 'pm':
      return readHalf(parts, element, value);
    case 'MST':
      return readAbbreviation(parts, value);
    case '15':
    case '3':
    case '03':
    case '4':
    case '04':
    case '5':
    case '05':
      return readClock(parts, element, value, fractionFollows);
    case '-07':
    case '-0700':
    case '-07:00':
    case '-070000':
    case '-07:00:00':
    case 'Z07':
    case 'Z0700':
    case 'Z07:00':
    case 'Z070000':
    case 'Z07:00:00':
      return readOffset(parts, element, value);
  }
}

/**
 * Parses fractional seconds: style `0` requires the exact number of digits; style `9` accepts any
 * number, or none.
 */
export function readFraction(
  parts: ParsedParts,
  piece: Piece & { readonly kind: 'fraction' },
  value: string,
): string {
  const found =
    piece.style === '9' ? (/^[.,]\d+/.exec(value)?.[0] ?? '') : value.slice(0, piece.digits + 1);
  if (piece.style === '0' && !(found.length > piece.digits && /^[.,][+-]?\d*$/.test(found))) {
    throw new ElementError();
  }
  if (found !== '') parts.nanos = nanosOf(found);
  return value.slice(found.length);
}

/** Truncates to nanoseconds. Like Go, accepts a sign in place of the first digit. */
function nanosOf(fraction: string): number {
  const digits = fraction.slice(1, 10);
  const nanos = Number(/^[+-]?$/.test(digits) ? '0' : digits) * 10 ** (9 - digits.length);
  if (nanos < 0) throw new ElementError('fractional second');
  return nanos;
}

function readYear(parts: ParsedParts, element: '06' | '2006', value: string): string {
  const width = element === '06' ? 2 : 4;
  const text = value.slice(0, width);
  if (text.length < width) throw new ElementError();
  // Go accepts a sign in place of the first digit of a two-digit year.
  if (!(element === '06' ? /^(?:\d\d|[+-]\d)$/ : /^\d{4}$/).test(text)) throw new ElementError();
  const number = Number(text);
  if (element === '2006') parts.year = number;
  else parts.year = number >= 69 ? number + 1900 : number + 2000;
  return value.slice(width);
}

function readMonth(
  parts: ParsedParts,
  element: 'January' | 'Jan' | '1' | '01',
  value: string,
): string {
  if (element === 'January' || element === 'Jan') {
    const { index, rest } = lookUp(namesFor(MONTHS, element === 'Jan'), value);
    parts.month = index + 1;
    return rest;
  }
  const { number, rest } = twoDigits(value, element === '01');
  if (number < 1 || number > 12) throw new ElementError('month');
  parts.month = number;
  return rest;
}

function readYearDay(parts: ParsedParts, element: '__2' | '002', value: string): string {
  const trimmed = element === '__2' ? value.replace(/^ {1,2}/, '') : value;
  const digits = /^\d{1,3}/.exec(trimmed)?.[0] ?? '';
  if (digits === '' || (element === '002' && digits.length < 3)) throw new ElementError();
  parts.yearDay = Number(digits);
  return trimmed.slice(digits.length);
}

function readHalf(parts: ParsedParts, element: 'PM' | 'pm', value: string): string {
  const text = value.slice(0, 2);
  if (text !== element && text !== (element === 'PM' ? 'AM' : 'am')) throw new ElementError();
  parts.half = text === element ? 'pm' : 'am';
  return value.slice(2);
}

function readClock(
  parts: ParsedParts,
  element: '15' | '3' | '03' | '4' | '04' | '5' | '05',
  value: string,
  fractionFollows: boolean,
): string {
  const { number, rest } = twoDigits(value, element.startsWith('0'));
  if (element === '15' || element === '3' || element === '03') {
    if (number > (element === '15' ? 23 : 12)) throw new ElementError('hour');
    parts.hour = number;
    return rest;
  }
  if (element === '4' || element === '04') {
    if (number > 59) throw new ElementError('minute');
    parts.minute = number;
    return rest;
  }
  if (number > 59) throw new ElementError('second');
  parts.second = number;
  // Seconds may have a fraction that the layout does not mention.
  const fraction = fractionFollows ? '' : (/^[.,]\d+/.exec(rest)?.[0] ?? '');
  if (fraction !== '') parts.nanos = nanosOf(fraction);
  return rest.slice(fraction.length);
}

/** Parses an offset in the format that the element itself shows. */
function readOffset(parts: ParsedParts, element: Element, value: string): string {
  if (element.startsWith('Z') && value.startsWith('Z')) {
    parts.isUtc = true;
    return value.slice(1);
  }
  const hasColon = element.includes(':');
  const fields = element.replace(/[^\d]/g, '').length / 2;
  const form = ['(.)(..)', '(..)', '(..)'].slice(0, fields).join(hasColon ? ':' : '');
  const found = new RegExp(`^${form}`, 's').exec(value);
  if (found === null) throw new ElementError();
  const [text, sign, ...numbers] = found;
  if (numbers.some((number) => !/^\d\d$/.test(number))) throw new ElementError();
  const [hours = 0, minutes = 0, seconds = 0] = numbers.map(Number);
  // Like Go, accept offsets of 24 hours, 60 minutes or 60 seconds.
  if (hours > 24) throw new ElementError('time zone offset hour');
  if (minutes > 60) throw new ElementError('time zone offset minute');
  if (seconds > 60) throw new ElementError('time zone offset second');
  if (sign !== '+' && sign !== '-') throw new ElementError();
  const total = (hours * 60 + minutes) * 60 + seconds;
  // Go uses -1 for "no offset", so the offset -00:00:01 is lost.
  parts.offsetSeconds = sign === '-' ? -total : total;
  if (parts.offsetSeconds === -1) parts.offsetSeconds = undefined;
  return value.slice(text.length);
}

/**
 * Go's heuristic for zone abbreviations: three capitals, four or five ending in T, and a few
 * special cases.
 */
const ABBREVIATION =
  /^(?:ChST|MeST|GMT(?:[+-]\d+)?|[+-]\d+|[A-Z]{4}T(?![A-Z])|(?:[A-Z]{3}T|WITA)(?![A-Z])|[A-Z]{3}(?![A-Z]))/;

function readAbbreviation(parts: ParsedParts, value: string): string {
  if (value.startsWith('UTC')) {
    parts.isUtc = true;
    return value.slice(3);
  }
  let text = value.length < 3 ? undefined : ABBREVIATION.exec(value)?.[0];
  const hours = /[+-](\d+)$/.exec(text ?? '')?.[1];
  if (text !== undefined && hours !== undefined && Number(hours) > 23) {
    text = text.startsWith('GMT') ? 'GMT' : undefined;
  }
  if (text === undefined) throw new ElementError();
  parts.zoneName = text;
  return value.slice(text.length);
}

function namesFor(names: readonly string[], areShort: boolean): readonly string[] {
  return areShort ? names.map((name) => name.slice(0, 3)) : names;
}

function lookUp(
  names: readonly string[],
  value: string,
): { readonly index: number; readonly rest: string } {
  const lower = value.toLowerCase();
  const index = names.findIndex((name) => lower.startsWith(name.toLowerCase()));
  const name = names[index];
  if (name === undefined) throw new ElementError();
  return { index, rest: value.slice(name.length) };
}

/** Parses one or two digits; exactly two if `isFixed`. */
function twoDigits(
  value: string,
  isFixed: boolean,
): { readonly number: number; readonly rest: string } {
  const digits = (isFixed ? /^\d\d/ : /^\d\d?/).exec(value)?.[0];
  if (digits === undefined) throw new ElementError();
  return { number: Number(digits), rest: value.slice(digits.length) };
}
