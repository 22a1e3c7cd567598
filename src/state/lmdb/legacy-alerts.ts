import type { AlertTimes, FoundAlert } from '../change.ts';
import { readSegment, type Row, type TimesRow } from './segment-reader.ts';

interface LegacyAlert {
  readonly labels: string;
  readonly annotations: string;
  readonly url: string;
  times: TimesRow;
  /** The end time in `times`, extended by the downtime since. */
  endsAtMs: number;
}

/** Replays the segments of the alert journal, in order. */
export class LegacyAlerts {
  readonly #alerts = new Map<number, LegacyAlert>();
  #lastAliveMs: number | undefined;

  /** When the last segment was written. Undefined if there is none. */
  get lastAliveMs(): number | undefined {
    return this.#lastAliveMs;
  }

  /** The alerts, attributed to the run `life`. */
  alerts(life: number): FoundAlert[] {
    return Array.from(this.#alerts, ([id, { times, endsAtMs, ...texts }]) => ({
      id,
      ...texts,
      times: timesOf(times, endsAtMs),
      life,
    }));
  }

  /** @throws CodedError if the segment is invalid; the state is then unchanged */
  add(bytes: Uint8Array): void {
    const { rows, nowMs } = readSegment(bytes);
    for (const row of rows) this.#apply(row, nowMs);
    this.#lastAliveMs = nowMs;
  }

  #apply(row: Row, nowMs: number): void {
    switch (row.kind) {
      case 'alert': {
        const { slot, times, labels, annotations, generatorUrl: url } = row;
        const record = Object.fromEntries(
          labels.names.map((name, i) => [name, labels.values[i] ?? '']),
        );
        const texts = { labels: JSON.stringify(record), annotations, url };
        this.#alerts.set(slot, { ...texts, times, endsAtMs: times.endsAtMs });
        break;
      }
      case 'times': {
        const known = this.#alerts.get(row.slot);
        // The slot is unknown if the segment that defined it is lost.
        if (known === undefined) break;
        known.times = row.times;
        known.endsAtMs = row.times.endsAtMs;
        break;
      }
      case 'removed':
        this.#alerts.delete(row.slot);
        break;
      case 'woke':
        this.#wake(nowMs);
        break;
    }
  }

  /** Alerts that were still firing are extended by the downtime. */
  #wake(nowMs: number): void {
    const lastAliveMs = this.#lastAliveMs;
    if (lastAliveMs === undefined || lastAliveMs >= nowMs) return;
    for (const legacy of this.#alerts.values())
      if (legacy.endsAtMs > lastAliveMs) legacy.endsAtMs += nowMs - lastAliveMs;
  }
}

function timesOf(times: TimesRow, ends: number): AlertTimes {
  const { startsAtMs, startsAtDetail, endsAtDetail, updatedAtMs, timeout, wasNotified } = times;
  const hasDetail = startsAtDetail !== undefined || endsAtDetail !== undefined;
  return {
    starts: startsAtMs,
    ends,
    updated: updatedAtMs,
    timeout,
    resent: false,
    notified: wasNotified,
    detail: hasDetail ? JSON.stringify([startsAtDetail ?? null, endsAtDetail ?? null]) : null,
  };
}
