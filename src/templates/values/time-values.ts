import {
  BOOL,
  INT,
  INT64,
  named,
  pointerTo,
  STRING,
  structOf,
  UINT64,
} from '../../go/text-template/types.ts';
import type { Method, PointerType, StructType } from '../../go/text-template/types.ts';
import { GoPointer, GoStruct, Scalar } from '../../go/text-template/values.ts';
import type { Value } from '../../go/text-template/values.ts';
import { functionError } from '../functions/function-error.ts';
import { formatTime, timeJsonProblem, timeString } from '../../go/time/format.ts';
import { GoTime } from '../../go/time/go-time.ts';
import { RFC3339_NANO } from '../../go/time/layout.ts';
import { UTC } from '../../go/zones/location.ts';
import type { Location } from '../../go/zones/location.ts';
import type { Zones } from '../../go/zones/zones.ts';
import { duration, DURATION, int64, MONTH, WEEKDAY, wholeNumber } from './duration-values.ts';

/** A `time.Time` for templates. */
export class TimeValue extends GoStruct {
  readonly time: GoTime;

  constructor(type: StructType, time: GoTime) {
    super(type, privateFields(time));
    this.time = time;
  }
}

/** A `*time.Location` for templates. */
class LocationValue extends GoPointer {
  readonly location: Location;

  constructor(location: Location) {
    super(LOCATION_POINTER, new GoStruct(LOCATION, { name: location.name }));
    this.location = location;
  }
}

const LOCATION: StructType = named(
  'time.Location',
  structOf([{ name: 'name', type: STRING }]),
  () => ({
    String: {
      params: [],
      result: STRING,
      onPointer: true,
      call: (self: Value) => (self instanceof LocationValue ? self.location.name : 'UTC'),
    },
  }),
);

const LOCATION_POINTER: PointerType = pointerTo(LOCATION);

const SECONDS_TO_EPOCH = 62_135_596_800;

/** The unexported fields of Go's `time.Time`, which comparisons and unusual printf verbs expose. */
function privateFields(time: GoTime): Readonly<Record<string, Value>> {
  return {
    wall: new Scalar(UINT64, BigInt(time.nanos)),
    ext: new Scalar(INT64, BigInt(time.unixSeconds + SECONDS_TO_EPOCH)),
    loc:
      time.location === UTC
        ? new GoPointer(LOCATION_POINTER, undefined)
        : new LocationValue(time.location),
  };
}

/**
 * Unwraps a `time.Time` value. The engine's type checks rule out other values, which give the zero
 * time.
 */
export function timeOf(value: Value): GoTime {
  return value instanceof TimeValue ? value.time : GoTime.zero;
}

/** Creates time values whose `Local` method uses the local time zone. */
export class TimeValues {
  /** Go's `time.Time`. */
  readonly type: StructType;

  constructor(zones: Zones) {
    const fields = [
      { name: 'wall', type: UINT64 },
      { name: 'ext', type: INT64 },
      { name: 'loc', type: LOCATION_POINTER },
    ];
    this.type = named('time.Time', structOf(fields), (self) => ({
      ...accessors(),
      ...comparisons(self),
      ...transformations(self),
      Local: {
        params: [],
        result: self,
        call: (time: Value) => new TimeValue(self, timeOf(time).in(zones.local)),
      },
    }));
  }

  of(time: GoTime): TimeValue {
    return new TimeValue(this.type, time);
  }
}

function accessors(): Readonly<Record<string, Method>> {
  const nanosPer = (unit: bigint) => (time: GoTime) => int64(floorDivide(time.unixNanos, unit));
  return {
    Day: accessor(INT, (time) => BigInt(time.date.day)),
    Format: {
      params: [STRING],
      result: STRING,
      call: (self: Value, layout: string) => formatTime(timeOf(self), layout),
    },
    Hour: accessor(INT, (time) => BigInt(time.clock.hour)),
    IsDST: accessor(BOOL, (time) => time.zone.isDst),
    IsZero: accessor(BOOL, (time) => time.isZero),
    Location: accessor(LOCATION_POINTER, (time) => new LocationValue(time.location)),
    MarshalJSON: accessor(STRING, timeJson),
    Minute: accessor(INT, (time) => BigInt(time.clock.minute)),
    Month: accessor(MONTH, (time) => new Scalar(MONTH, BigInt(time.date.month))),
    Nanosecond: accessor(INT, (time) => BigInt(time.nanos)),
    Second: accessor(INT, (time) => BigInt(time.clock.second)),
    String: accessor(STRING, timeString),
    Unix: accessor(INT64, (time) => int64(BigInt(time.unixSeconds))),
    UnixMicro: accessor(INT64, nanosPer(1000n)),
    UnixMilli: accessor(INT64, nanosPer(1_000_000n)),
    UnixNano: accessor(INT64, nanosPer(1n)),
    Weekday: accessor(WEEKDAY, (time) => new Scalar(WEEKDAY, BigInt(time.weekday))),
    Year: accessor(INT, (time) => BigInt(time.date.year)),
    YearDay: accessor(INT, (time) => BigInt(time.yearDay)),
  };
}

/** Go's `Time.MarshalJSON`, including its errors. */
function timeJson(time: GoTime): string {
  const problem = timeJsonProblem(time);
  if (problem === undefined) return `"${formatTime(time, RFC3339_NANO)}"`;
  const message = `json: error calling MarshalJSON for type time.Time: Time.MarshalJSON: ${problem}`;
  throw functionError(message);
}

function accessor(result: NonNullable<Method['result']>, read: (time: GoTime) => Value): Method {
  return { params: [], result, call: (self: Value) => read(timeOf(self)) };
}

function comparisons(type: StructType): Readonly<Record<string, Method>> {
  const predicate = (test: (order: number) => boolean): Method => ({
    params: [type],
    result: BOOL,
    call: (self: Value, other: Value) => test(timeOf(self).compare(timeOf(other))),
  });
  return {
    After: predicate((order) => order > 0),
    Before: predicate((order) => order < 0),
    Equal: predicate((order) => order === 0),
    Compare: {
      params: [type],
      result: INT,
      call: (self: Value, other: Value) => BigInt(timeOf(self).compare(timeOf(other))),
    },
    Sub: {
      params: [type],
      result: DURATION,
      call: (self: Value, other: Value) => duration(timeOf(self).sub(timeOf(other))),
    },
  };
}

/** Methods that return a new time. */
function transformations(type: StructType): Readonly<Record<string, Method>> {
  const value = (time: GoTime): TimeValue => new TimeValue(type, time);
  const byDuration = (change: (time: GoTime, ns: bigint) => GoTime): Method => ({
    params: [DURATION],
    result: type,
    call: (self: Value, span: Value) => value(change(timeOf(self), wholeNumber(span))),
  });
  return {
    Add: byDuration((time, ns) => time.add(ns)),
    AddDate: {
      params: [INT, INT, INT],
      result: type,
      call: (self: Value, ...steps: Value[]) => {
        const [years = 0, months = 0, days = 0] = steps.map((step) => Number(wholeNumber(step)));
        const time = timeOf(self).addDate(years, months, days);
        if (!Number.isSafeInteger(time.unixSeconds)) throw functionError('time: out of range');
        return value(time);
      },
    },
    In: {
      params: [LOCATION_POINTER],
      result: type,
      call: (self: Value, zone: Value) => {
        if (!(zone instanceof LocationValue)) {
          throw new Error('time: missing Location in call to Time.In');
        }
        return value(timeOf(self).in(zone.location));
      },
    },
    Round: byDuration((time, ns) => time.round(ns)),
    Truncate: byDuration((time, ns) => time.truncate(ns)),
    UTC: { params: [], result: type, call: (self: Value) => value(timeOf(self).in(UTC)) },
  };
}

function floorDivide(value: bigint, unit: bigint): bigint {
  const quotient = value / unit;
  return value % unit < 0n ? quotient - 1n : quotient;
}
