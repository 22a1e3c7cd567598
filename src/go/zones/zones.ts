import { CodedError } from '../../base/errors.ts';
import { UTC } from './location.ts';
import type { Location, ZoneAt } from './location.ts';
import { ZONE_ABBREVIATIONS } from './zone-abbreviations.ts';

/** Loads and caches IANA time zones and the local time zone. */
export class Zones {
  readonly #openLocal: () => Location;
  #local: Location | undefined;
  readonly #loaded = new Map<string, Location>();

  /** `openLocal` is called on first use of the local time zone. */
  constructor(openLocal: () => Location) {
    this.#openLocal = openLocal;
  }

  get local(): Location {
    return (this.#local ??= this.#openLocal());
  }

  /** Go's `time.LoadLocation`; throws `template.zone` with its message. */
  load(name: string): Location {
    if (name === 'Local') return this.local;
    const cached = this.#loaded.get(name);
    if (cached !== undefined) return cached;
    const zone = databaseZone(name);
    this.#loaded.set(name, zone);
    return zone;
  }
}

/**
 * Validates a time zone name and returns Go's error message, or undefined if valid. Empty means
 * UTC.
 */
export function zoneProblem(name: string): string | undefined {
  if (name === '' || name === 'UTC' || name === 'Local') return undefined;
  if (/^[/\\]|\.\./.test(name)) return 'time: invalid location name';
  return isZoneName(name) ? undefined : `unknown time zone ${name}`;
}

/** Loads an IANA time zone; throws `template.zone` if it is unknown. */
export function databaseZone(name: string): Location {
  if (name === '' || name === 'UTC') return UTC;
  const problem = zoneProblem(name);
  if (problem !== undefined) throw new CodedError('template.zone', problem);
  return new DatabaseZone(name);
}

/**
 * `Intl.DateTimeFormat` is too lenient for validation: it accepts offsets, any letter case and
 * legacy abbreviations (BST means Dhaka). Intl's list may be newer than our table, but lacks
 * aliases such as Asia/Kathmandu.
 */
function isZoneName(name: string): boolean {
  return NAMES.has(name) || Intl.supportedValuesOf('timeZone').includes(name);
}

const NAMES: ReadonlySet<string> = new Set(
  ZONE_ABBREVIATIONS.split('\n').flatMap((line) => line.replace(/^.*: /, '').trim().split(' ')),
);

const CIVIL_PARTS: Intl.DateTimeFormatOptions = {
  calendar: 'iso8601',
  numberingSystem: 'latn',
  timeZoneName: 'longOffset',
};

/** Offsets change only on UTC quarter hours, and at most once a day. */
const QUARTER_SECONDS = 900;
const QUARTERS_PER_DAY = 96;
const MAX_CACHED_QUARTERS = 1024;

class DatabaseZone implements Location {
  readonly name: string;
  readonly #format: Intl.DateTimeFormat;
  readonly #abbreviations: ReadonlyMap<number, ZoneAt>;
  readonly #cache = new Map<number, ZoneAt>();

  constructor(name: string) {
    this.name = name;
    this.#format = new Intl.DateTimeFormat('en-US', { ...CIVIL_PARTS, timeZone: name });
    this.#abbreviations = abbreviationsOf(name);
  }

  at(unixSeconds: number): ZoneAt {
    const quarter = Math.floor(unixSeconds / QUARTER_SECONDS);
    const midnight = Math.floor(quarter / QUARTERS_PER_DAY) * QUARTERS_PER_DAY;
    const zone = this.#atQuarter(midnight);
    // Lookups are slow, so a day without a transition needs only those of its two ends.
    return zone.offsetSeconds === this.#atQuarter(midnight + QUARTERS_PER_DAY).offsetSeconds
      ? zone
      : this.#atQuarter(quarter);
  }

  #atQuarter(quarter: number): ZoneAt {
    const cached = this.#cache.get(quarter);
    if (cached !== undefined) return cached;
    const zone = this.#lookup(quarter * QUARTER_SECONDS * 1000);
    if (this.#cache.size === MAX_CACHED_QUARTERS) this.#cache.clear();
    this.#cache.set(quarter, zone);
    return zone;
  }

  #lookup(ms: number): ZoneAt {
    const clampedMs = Math.max(-MAX_DATE_MS, Math.min(MAX_DATE_MS, ms));
    const text = this.#format
      .formatToParts(clampedMs)
      .find(({ type }) => type === 'timeZoneName')?.value;
    const offsetSeconds = readOffset(text ?? '');
    return (
      this.#abbreviations.get(offsetSeconds) ?? {
        abbreviation: numericAbbreviation(offsetSeconds),
        offsetSeconds,
        isDst: false,
      }
    );
  }
}

/** The limit of ECMAScript dates. */
const MAX_DATE_MS = 8.64e15;

/** Reads `GMT`, `GMT+01:00`, `GMT-00:53:28`. */
function readOffset(text: string): number {
  const [, sign, hours, minutes = '0', seconds = '0'] =
    /^GMT([+-])(\d+)(?::(\d+))?(?::(\d+))?$/.exec(text) ?? [];
  if (hours === undefined) return 0;
  const total = Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds);
  return sign === '-' ? -total : total;
}

/** `+03`, `-0330`. Irregular offsets are local mean time, which predates time zones. */
function numericAbbreviation(offsetSeconds: number): string {
  if (offsetSeconds % QUARTER_SECONDS !== 0) return 'LMT';
  const minutes = Math.abs(offsetSeconds) / 60;
  const two = (n: number): string => String(n).padStart(2, '0');
  const rest = minutes % 60 === 0 ? '' : two(minutes % 60);
  return `${offsetSeconds < 0 ? '-' : '+'}${two(Math.floor(minutes / 60))}${rest}`;
}

/** The abbreviations of a zone, keyed by offset in seconds. */
function abbreviationsOf(zone: string): ReadonlyMap<number, ZoneAt> {
  const found = new Map<number, ZoneAt>();
  for (const record of ZONE_ABBREVIATIONS.split(/\n(?! )/)) {
    const [offsets = '', zones = ''] = record.split(': ');
    if (!zones.split(/\s+/).includes(zone)) continue;
    for (const entry of offsets.matchAll(/([A-Za-z]*)([+-][\d.]+)(\*?)/g)) {
      const [, letters = '', minutes = '', star] = entry;
      const offsetSeconds = Math.round(Number(minutes) * 60);
      const abbreviation = letters === '' ? numericAbbreviation(offsetSeconds) : letters;
      found.set(offsetSeconds, { abbreviation, offsetSeconds, isDst: star === '*' });
    }
  }
  return found;
}
