const MICROSECOND = 1000n;
const MILLISECOND = 1_000_000n;
export const SECOND_NS = 1_000_000_000n;
const MINUTE = 60n * SECOND_NS;
const HOUR = 60n * MINUTE;
const MAX = 2n ** 63n - 1n;
const MIN = -(2n ** 63n);

/** Go's `Duration.Hours`: hours with a fraction. */
export function durationHours(ns: bigint): number {
  return Number(ns / HOUR) + Number(ns % HOUR) / Number(HOUR);
}

/** Go's `Duration.Minutes`. */
export function durationMinutes(ns: bigint): number {
  return Number(ns / MINUTE) + Number(ns % MINUTE) / Number(MINUTE);
}

/** Go's `Duration.Seconds`. */
export function durationSeconds(ns: bigint): number {
  return Number(ns / SECOND_NS) + Number(ns % SECOND_NS) / Number(SECOND_NS);
}

/** Go's `Duration.Milliseconds`, whole. */
export function durationMilliseconds(ns: bigint): bigint {
  return ns / MILLISECOND;
}

/** Go's `Duration.Microseconds`, whole. */
export function durationMicroseconds(ns: bigint): bigint {
  return ns / MICROSECOND;
}

/** Go's `Duration.Truncate`: rounds toward zero; unchanged if `unit` is not positive. */
export function truncateDuration(ns: bigint, unit: bigint): bigint {
  return unit <= 0n ? ns : ns - (ns % unit);
}

/** Go's `Duration.Round`: rounds half away from zero, clamped to int64. */
export function roundDuration(ns: bigint, unit: bigint): bigint {
  if (unit <= 0n) return ns;
  const size = ns < 0n ? -ns : ns;
  const rest = size % unit;
  const rounded = rest + rest < unit ? size - rest : size - rest + unit;
  return clampInt64(ns < 0n ? -rounded : rounded);
}

/** Go's `Duration.Abs`. */
export function absDuration(ns: bigint): bigint {
  return ns < 0n ? clampInt64(-ns) : ns;
}

export function clampInt64(value: bigint): bigint {
  if (value > MAX) return MAX;
  return value < MIN ? MIN : value;
}
