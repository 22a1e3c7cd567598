import { lastFiringAtMs } from './alert-delivery.ts';
import { inheritanceOf } from './inheritance-note.ts';
import { confirmedEntry, type LogEntry } from './log-entry.ts';

export interface LoggedNotification {
  readonly atMs: number;
  readonly entry: LogEntry;
}

/** Tracks an integration's latest notifications across all groups, so that reading them needs no search of its log. */
export class LatestNotifications {
  #any: LoggedNotification | undefined;
  #firing: LoggedNotification | undefined;

  constructor(entries: Iterable<LogEntry> = []) {
    for (const entry of entries) this.add(entry);
  }

  /** Without `send_resolved`, a resolution is logged but not sent, so only firing alerts count. */
  get(sendResolved: boolean): LoggedNotification | undefined {
    return sendResolved ? this.#any : this.#firing;
  }

  add(entry: LogEntry): void {
    if (!confirmedEntry(entry) || inheritanceOf(entry)) return;
    this.#any = later(this.#any, { atMs: entry.notifiedAtMs ?? entry.timestampMs, entry });
    this.#firing = later(this.#firing, { atMs: lastFiringAtMs(entry), entry });
  }
}

function later(a: LoggedNotification | undefined, b: LoggedNotification): LoggedNotification {
  return a !== undefined && a.atMs > b.atMs ? a : b;
}
