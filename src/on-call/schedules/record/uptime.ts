import { Injectable } from '@nestjs/common';
import * as z from 'zod/mini';
import { MINUTE_MS } from '../../../base/duration.ts';
import { jsonCodec } from '../../../base/encoding/json-codec.ts';
import { Flags } from '../../../base/flags/flags.ts';
import type { RecordCollection } from '../../../cluster/records/record-collection.ts';
import { Records } from '../../../cluster/records/records.ts';
import { recordKind } from '../../../state/records/record-kind.ts';
import { msToNs } from '../../../state/records/records.ts';
import type { Period } from '../rotation.ts';

export const CHECKPOINT_INTERVAL_MS = 5 * MINUTE_MS;
/** A longer time without a checkpoint is downtime. */
export const MAX_PAUSE_MS = 2 * CHECKPOINT_INTERVAL_MS;

const runSchema = z.looseObject({ startsAtMs: z.int(), endsAtMs: z.int(), expiresAtMs: z.int() });
type Run = Readonly<z.infer<typeof runSchema>>;

const KIND = recordKind<Run>({
  name: 'shift-uptime',
  key: ({ startsAtMs }) => String(startsAtMs),
  versionNs: ({ endsAtMs }) => msToNs(endsAtMs),
  expiresAtNs: ({ expiresAtMs }) => msToNs(expiresAtMs),
  ...jsonCodec(runSchema),
  durability: 'disk',
});

/** The periods in which any replica was recording shifts. */
@Injectable()
export class Uptime {
  readonly #runs: RecordCollection<Run>;

  constructor(
    records: Records,
    private readonly flags: Flags,
  ) {
    this.#runs = records.collection(KIND);
  }

  /** -Infinity before the first. Ignores the runs of a clock that was set far ahead. */
  lastCheckpointMs(nowMs: number): number {
    return Math.min(nowMs, Math.max(...this.#startedBy(nowMs).map(({ endsAtMs }) => endsAtMs)));
  }

  /** Oldest first. The first period starts at -Infinity, and the last ends when the current run began. */
  downtime(): readonly Period[] {
    const periods: Period[] = [];
    let startsAtMs = -Infinity;
    for (const run of this.#startedBy(Infinity)) {
      if (run.startsAtMs - startsAtMs > MAX_PAUSE_MS)
        periods.push({ startsAtMs, endsAtMs: run.startsAtMs });
      startsAtMs = Math.max(startsAtMs, run.endsAtMs);
    }
    return periods;
  }

  /** Extends the current run, or else begins one at `sinceMs`. */
  checkpoint(sinceMs: number, nowMs: number): void {
    const current = this.#startedBy(nowMs).find(({ endsAtMs }) => nowMs - endsAtMs <= MAX_PAUSE_MS);
    const expiresAtMs = nowMs + Math.ceil(this.flags.onCallRetentionMs);
    this.#runs.put(
      { startsAtMs: current?.startsAtMs ?? sinceMs, endsAtMs: nowMs, expiresAtMs },
      nowMs,
    );
  }

  /** Oldest first. */
  #startedBy(atMs: number): readonly Run[] {
    return [...this.#runs.values()]
      .filter(({ startsAtMs }) => startsAtMs <= atMs)
      .sort((a, b) => a.startsAtMs - b.startsAtMs);
  }
}
