import type { Clock } from '../../base/clock.ts';
import { parseGoDuration } from '../../base/duration.ts';
import { duration, DURATION } from '../values/duration-values.ts';
import { joinTexts } from '../values/label-values.ts';
import { timeOf } from '../values/time-values.ts';
import type { TimeValues } from '../values/time-values.ts';
import { sprint, sprintf } from '../../go/text-template/fmt/printf.ts';
import { convertible, DEFAULT_LIMITS } from '../../go/text-template/limits.ts';
import { func, meteredFunc, slow, variadicFunc } from '../../go/text-template/funcs.ts';
import type { FuncMap } from '../../go/text-template/funcs.ts';
import { ANY, BOOL, funcOf, INT64, mapOf, sliceOf, STRING } from '../../go/text-template/types.ts';
import {
  GoArray,
  GoMap,
  GoSlice,
  Scalar,
  stringSlice,
  typeOf,
  unboxed,
} from '../../go/text-template/values.ts';
import type { Value } from '../../go/text-template/values.ts';
import { safe, SAFE_TYPES } from '../../go/html-template/content.ts';
import { encodeJson } from '../../go/html-template/json.ts';
import { formatTime } from '../../go/time/format.ts';
import { GoTime } from '../../go/time/go-time.ts';
import { UTC } from '../../go/zones/location.ts';
import type { Zones } from '../../go/zones/zones.ts';
import { parseTime } from '../../go/time/parse.ts';
import { base64Decode, base64Encode, queryUnescape } from './convert.ts';
import { emailFunctions } from './email-functions.ts';
import { functionError } from './function-error.ts';
import { humanizeDuration } from './humanize.ts';
import { titleCase, toLower, toUpper, trimSpace } from './letter-case.ts';
import { Patterns } from './patterns.ts';

export interface FunctionDeps {
  readonly clock: Clock;
  readonly zones: Zones;
  readonly times: TimeValues;
}

/** Alertmanager's template functions, plus helpers for the HTML email. */
export function alertmanagerFunctions(deps: FunctionDeps): FuncMap {
  return {
    ...textFunctions(),
    ...timeFunctions(deps),
    ...listFunctions(),
    ...emailFunctions(deps.zones),
  };
}

export function routeLabelsFunction(render: (name: string) => string): FuncMap {
  return { routeLabels: func([STRING], render, STRING) };
}

/** The functions that need no clock or time zone. */
export function textFunctions(): FuncMap {
  const patterns = new Patterns();
  const text = (change: (text: string) => string) => func([STRING], change, STRING);
  return {
    toUpper: text(toUpper),
    toLower: text(toLower),
    title: slow(text(titleCase)),
    trimSpace: text(trimSpace),
    urlUnescape: text(queryUnescape),
    base64encode: text(base64Encode),
    base64decode: text(base64Decode),
    safeHtml: func([STRING], (html: string) => safe('HTML', html), SAFE_TYPES.HTML),
    safeUrl: func([STRING], (url: string) => safe('URL', url), SAFE_TYPES.URL),
    match: slow(
      meteredFunc(funcOf([STRING, STRING], BOOL), (charge) =>
        patterns.match.bind(patterns, charge),
      ),
    ),
    reReplaceAll: slow(
      meteredFunc(funcOf([STRING, STRING, STRING], STRING), (charge) =>
        patterns.replaceAll.bind(patterns, charge),
      ),
    ),
    toJson: func([ANY], encodeJson, STRING),
    // A placeholder that lets templates parse; the library installs the real function.
    ...routeLabelsFunction(() => ''),
  };
}

function timeFunctions({ clock, zones, times }: FunctionDeps): FuncMap {
  const currentTime = (): GoTime => {
    const { unixSeconds, nanos } = GoTime.ofMillis(clock.now(), 0, zones.local);
    const monotonicNs = BigInt(Math.round(clock.monotonic() * 1_000_000));
    return new GoTime(unixSeconds, nanos, zones.local, monotonicNs);
  };
  const parse = (layout: string, text: string): Value => times.of(parseTime(layout, text, UTC));
  const parseOrZero = (layout: string, text: string): Value => {
    try {
      return parse(layout, text);
    } catch {
      return times.of(GoTime.zero);
    }
  };
  return {
    date: func(
      [STRING, times.type],
      (layout: string, time: Value) => formatTime(timeOf(time), convertible(layout)),
      STRING,
    ),
    tz: func(
      [STRING, times.type],
      (zone: string, time: Value) => times.of(timeOf(time).in(zones.load(zone))),
      times.type,
    ),
    now: func([], () => times.of(currentTime()), times.type),
    since: func(
      [times.type],
      (time: Value) => duration(elapsed(currentTime(), timeOf(time))),
      DURATION,
    ),
    humanizeDuration: func([ANY], humanizeDuration, STRING),
    toDate: func([STRING, STRING], parseOrZero, times.type),
    mustToDate: func([STRING, STRING], parse, times.type),
    addDuration: func([ANY, ANY], (a: Value, b: Value) => addDuration([a, b], times), INT64),
  };
}

const NANOS_PER_MS = 1_000_000;

/** Returns Unix milliseconds. Accepts its arguments in either order, so that the time can come from a pipeline. */
function addDuration(args: readonly Value[], times: TimeValues): Value {
  const values = args.map(unboxed);
  const text = values.find((value) => typeof value === 'string');
  const time = values.find((value) => typeOf(value) === times.type);
  if (text === undefined || time === undefined)
    throw functionError('addDuration expects a duration, such as "-30m", and a time');
  const nanos = BigInt(Math.round(parseGoDuration(text) * NANOS_PER_MS));
  const shifted = timeOf(time).add(nanos);
  return new Scalar(
    INT64,
    BigInt(shifted.unixSeconds * 1000 + Math.floor(shifted.nanos / NANOS_PER_MS)),
  );
}

/** Uses the monotonic clock if both times have a reading. */
function elapsed(now: GoTime, since: GoTime): bigint {
  if (now.monotonicNs === undefined || since.monotonicNs === undefined) return now.sub(since);
  return now.monotonicNs - since.monotonicNs;
}

const ANY_SLICE = sliceOf(ANY);
const ANY_MAP = mapOf(STRING, ANY);

function listFunctions(): FuncMap {
  return {
    join: slow(func([STRING, ANY], join, STRING)),
    stringSlice: variadicFunc(
      [STRING],
      (...texts: string[]) => stringSlice(texts),
      sliceOf(STRING),
    ),
    list: variadicFunc([ANY], (...items: Value[]) => anySlice(items), ANY_SLICE),
    append: variadicFunc(
      [ANY_SLICE, ANY],
      (slice: Value, ...items: Value[]) => appended(slice, items),
      ANY_SLICE,
    ),
    dict: variadicFunc([ANY], (...values: Value[]) => dictionary(values), ANY_MAP),
  };
}

function join(separator: string, given: Value): string {
  const list = unboxed(given);
  if (list === undefined) return '';
  if (!(list instanceof GoSlice || list instanceof GoArray))
    throw functionError(
      `join expects a slice or array, got ${sprintf('%T', [list], DEFAULT_LIMITS.maxOutput)}`,
    );
  // The items share one limit, because a list can hold the same large value many times.
  let remaining = DEFAULT_LIMITS.maxOutput;
  const parts = list.items.map((item) => {
    const part = typeof item === 'string' ? item : sprint([unboxed(item)], remaining);
    remaining -= part.length;
    return part;
  });
  return joinTexts(parts, separator);
}

function anySlice(items: readonly Value[]): GoSlice {
  return new GoSlice(ANY_SLICE, items.map(unboxed));
}

function appended(slice: Value, items: readonly Value[]): Value {
  if (items.length === 0) return slice;
  return anySlice([...(slice instanceof GoSlice ? slice.items : []), ...items]);
}

function dictionary(values: readonly Value[]): GoMap {
  if (values.length % 2 !== 0) throw functionError('dict requires an even number of arguments');
  const entries = new Map<string, Value>();
  for (let i = 0; i < values.length; i += 2) {
    const key = unboxed(values[i]);
    if (typeof key !== 'string') throw functionError('dict keys must be strings');
    entries.set(key, unboxed(values[i + 1]));
  }
  return new GoMap(ANY_MAP, entries);
}
