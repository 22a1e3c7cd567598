import { lastFiringAtMs } from './alert-delivery.ts';
import { confirmedEntry, type LogEntry, sentAtMs } from './log-entry.ts';
import { NOTES } from './notes.ts';

export interface LoggedNotification {
  readonly atMs: number;
  readonly entry: LogEntry;
}

/** Tracks an integration's latest notifications across all groups, so that reading them needs no search of its log. */
export class LatestNotifications {
  #any: LoggedNotification | undefined;
  #firing: LoggedNotification | undefined;
  /** The time of the latest entry that no longer says when its group was notified as firing. */
  #unknownUntilMs = -Infinity;

  constructor(entries: Iterable<LogEntry> = []) {
    for (const entry of entries) this.add(entry);
  }

  /** Undefined if unknown. Without `send_resolved`, a resolution is logged but not sent, so only firing alerts count. */
  get(sendResolved: boolean): LoggedNotification | undefined {
    if (sendResolved) return this.#any;
    return this.#firing && this.#firing.atMs >= this.#unknownUntilMs ? this.#firing : undefined;
  }

  add(entry: LogEntry): void {
    if (!confirmedEntry(entry) || NOTES.inheritance.read(entry)) return;
    const atMs = sentAtMs(entry);
    this.#any = later(this.#any, { atMs, entry });
    const firingAtMs = lastFiringAtMs(entry);
    if (firingAtMs > -Infinity) this.#firing = later(this.#firing, { atMs: firingAtMs, entry });
    else this.#unknownUntilMs = Math.max(this.#unknownUntilMs, atMs);
  }
}

function later(a: LoggedNotification | undefined, b: LoggedNotification): LoggedNotification {
  return a !== undefined && a.atMs > b.atMs ? a : b;
}
