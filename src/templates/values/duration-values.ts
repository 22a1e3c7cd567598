import { formatGoDurationNs } from '../../base/duration.ts';
import { FLOAT64, INT64, named, STRING } from '../../go/text-template/types.ts';
import type { Method, ScalarType } from '../../go/text-template/types.ts';
import { Scalar } from '../../go/text-template/values.ts';
import type { Value } from '../../go/text-template/values.ts';
import { monthName, weekdayName } from '../../go/time/format.ts';
import {
  absDuration,
  durationHours,
  durationMicroseconds,
  durationMilliseconds,
  durationMinutes,
  durationSeconds,
  roundDuration,
  truncateDuration,
} from '../../go/time/go-duration.ts';

/** Go's `time.Duration`: nanoseconds. */
export const DURATION: ScalarType = named('time.Duration', INT64, (self) => ({
  Abs: getter(self, absDuration, duration),
  Hours: getter(FLOAT64, durationHours),
  Microseconds: getter(INT64, durationMicroseconds, int64),
  Milliseconds: getter(INT64, durationMilliseconds, int64),
  Minutes: getter(FLOAT64, durationMinutes),
  Nanoseconds: getter(INT64, (ns) => ns, int64),
  Round: byUnit(self, roundDuration),
  Seconds: getter(FLOAT64, durationSeconds),
  String: getter(STRING, formatGoDurationNs),
  Truncate: byUnit(self, truncateDuration),
}));

/** Go's `time.Month`: 1 is January. */
export const MONTH: ScalarType = named('time.Month', INT64, () => ({
  String: getter(STRING, monthName),
}));

/** Go's `time.Weekday`: 0 is Sunday. */
export const WEEKDAY: ScalarType = named('time.Weekday', INT64, () => ({
  String: getter(STRING, weekdayName),
}));

/** A `time.Duration` of this many nanoseconds. */
export function duration(ns: bigint): Scalar {
  return new Scalar(DURATION, ns);
}

/** An `int64`. */
export function int64(value: bigint): Scalar {
  return new Scalar(INT64, BigInt.asIntN(64, value));
}

/** The integer in a scalar value. The engine's type checks rule out other values, which give 0. */
export function wholeNumber(value: Value): bigint {
  const plain = value instanceof Scalar ? value.value : value;
  return typeof plain === 'bigint' ? plain : 0n;
}

function getter<T extends Value | bigint>(
  result: ScalarType,
  compute: (ns: bigint) => T,
  wrap: (computed: T) => Value = (computed) => computed,
): Method {
  return { params: [], result, call: (self: Value) => wrap(compute(wholeNumber(self))) };
}

function byUnit(self: ScalarType, compute: (ns: bigint, unit: bigint) => bigint): Method {
  return {
    params: [self],
    result: self,
    call: (ns: Value, unit: Value) => duration(compute(wholeNumber(ns), wholeNumber(unit))),
  };
}
