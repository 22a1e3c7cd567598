// A local time is in milliseconds since 1970-01-01T00:00 on the calendar of a time zone.
import { DAY_MS, MINUTE_MS, SECOND_MS } from '../../base/duration.ts';
import type { Location } from './location.ts';

export function localTimeOf(atMs: number, zone: Location): number {
  return atMs + offsetMsAt(atMs, zone);
}

function offsetMsAt(atMs: number, zone: Location): number {
  return zone.at(Math.floor(atMs / SECOND_MS)).offsetSeconds * SECOND_MS;
}

/** When the local time first reaches `localMs`: the first occurrence of a repeated time, or the transition that skips it. */
export function timestampOf(localMs: number, zone: Location): number {
  const offsetsMs = [localMs - DAY_MS, localMs + DAY_MS].map((atMs) => offsetMsAt(atMs, zone));
  let atMs = localMs - Math.max(...offsetsMs);
  while (localTimeOf(atMs, zone) < localMs) atMs += MINUTE_MS;
  return atMs;
}
