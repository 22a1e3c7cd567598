import { lastFiringAtMs } from './alert-delivery.ts';
import { confirmedEntry, type LogEntry, sentAtMs } from './log-entry.ts';
import { NOTES } from './notes.ts';
import { positionOf } from './slots.ts';

export interface LoggedNotification {
  readonly atMs: number;
  readonly entry: LogEntry;
}

interface Latest {
  any?: LoggedNotification;
  firing?: LoggedNotification;
  /** The time of the latest entry that no longer says when its group was notified as firing. */
  unknownUntilMs: number;
}

/** Tracks a slot's latest notifications across all groups, so that reading them needs no search of its log. */
export class LatestNotifications {
  /** By the position of the notified integration. Sparse, and smaller than a `Map`: most slots have one. */
  readonly #byPosition: Partial<Record<number, Latest>> = {};

  constructor(entries: Iterable<LogEntry> = []) {
    for (const entry of entries) this.add(entry);
  }

  /** Undefined if unknown. Without `send_resolved`, a resolution is logged but not sent, so only firing alerts count. */
  get(sendResolved: boolean, position: number): LoggedNotification | undefined {
    const latest = this.#byPosition[position];
    if (sendResolved) return latest?.any;
    return latest?.firing && latest.firing.atMs >= latest.unknownUntilMs
      ? latest.firing
      : undefined;
  }

  add(entry: LogEntry): void {
    if (!confirmedEntry(entry) || NOTES.inheritance.read(entry)) return;
    const latest = (this.#byPosition[positionOf(entry)] ??= { unknownUntilMs: -Infinity });
    const atMs = sentAtMs(entry);
    latest.any = later(latest.any, { atMs, entry });
    const firingAtMs = lastFiringAtMs(entry);
    if (firingAtMs > -Infinity) latest.firing = later(latest.firing, { atMs: firingAtMs, entry });
    else latest.unknownUntilMs = Math.max(latest.unknownUntilMs, atMs);
  }
}

export function later(
  a: LoggedNotification | undefined,
  b: LoggedNotification,
): LoggedNotification {
  return a !== undefined && a.atMs > b.atMs ? a : b;
}
