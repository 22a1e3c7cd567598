// Finds the storms whose rows a full history deletes before those of earlier days.
import { DAY_MS, HOUR_MS } from '../base/duration.ts';
import type { MarkerEvent } from './history-event.ts';
import { gapMarker } from './markers.ts';

/** An hour is a storm if its rows of one table exceed both limits: a multiple of the median hour, and a part of the history. */
const STORM = { ofMedian: 4, ofHistory: 1 / 10 };

/** The rows of one table that began in one clock hour. */
export interface HourUsage {
  readonly fromMs: number;
  readonly rows: number;
  readonly bytes: number;
}

/** The rows to delete from an hour, counted from its newest. Its first and last rows stay: they show the cause and the present. */
export interface Storm {
  readonly fromMs: number;
  readonly offset: number;
  readonly rows: number;
}

/** The start of the hours to search: a day ago, or the oldest flush if that is later. */
export function stormSearchStartMs(nowMs: number, oldestAtMs = -Infinity): number {
  return Math.floor(Math.max(nowMs - DAY_MS, Math.min(nowMs, oldestAtMs)) / HOUR_MS) * HOUR_MS;
}

/** Newest first. `hours` are those within `spanMs` that have rows, and `limitBytes` is the size of the history. */
export function stormsOf(hours: readonly HourUsage[], spanMs: number, limitBytes: number): Storm[] {
  const emptyHours = Math.max(0, Math.ceil(spanMs / HOUR_MS) - hours.length);
  // Omits the two busiest hours, which may be all that a young history has.
  const others = [...Array<number>(emptyHours).fill(0), ...hours.map(({ rows }) => rows)]
    .sort((a, b) => a - b)
    .slice(0, -2);
  const medianRows = others[Math.floor(others.length / 2)] ?? 0;
  return hours
    .toSorted((a, b) => b.fromMs - a.fromMs)
    .flatMap(({ fromMs, rows, bytes }) => {
      const fittingRows = (rows * STORM.ofHistory * limitBytes) / bytes;
      const kept = Math.ceil(Math.max(STORM.ofMedian * medianRows, fittingRows));
      return rows > kept ? [{ fromMs, offset: Math.ceil(kept / 2), rows: rows - kept }] : [];
    });
}

/** Records that the hour lacks rows. Each hour has one marker, which later deletions extend. */
export function stormMarker({ fromMs }: Storm, nowMs: number): MarkerEvent {
  const toMs = Math.max(fromMs, Math.min(nowMs, fromMs + HOUR_MS));
  return { ...gapMarker({ reason: 'pruned', fromMs, toMs }), key: `gap storm ${fromMs}` };
}
