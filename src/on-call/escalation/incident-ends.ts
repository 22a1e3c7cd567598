import type { AlertStore } from '../../alerts/alert-store.ts';
import type { StateCompleteness } from '../../alerts/completeness/state-completeness.ts';
import type { Clock } from '../../base/clock.ts';
import { textBytes } from '../../base/memory/heap-shares.ts';
import type { EndedRule } from '../../cluster/records/ended-records.ts';
import type { IncidentRecord } from './incident-kind.ts';

/** Measured heap space of a record, of each step with facts, and of each arrival. */
const RECORD_BYTES = 800;
const STEP_BYTES = 600;
const ARRIVAL_BYTES = 70;
/** How long the stored fingerprints are cached, so that one pass over the records reads the store once. */
const READING_LIFETIME_MS = 1000;

/** Looks up alerts for a pass over the records that name them. */
export class StoredAlerts {
  readonly #store: Pick<AlertStore, 'values'>;
  readonly #completeness: Pick<StateCompleteness, 'defersToOwner'>;
  readonly #clock: Pick<Clock, 'monotonic'>;
  #reading: { readonly fingerprints: ReadonlySet<string>; readonly atMs: number } | undefined;

  constructor(
    store: Pick<AlertStore, 'values'>,
    completeness: Pick<StateCompleteness, 'defersToOwner'>,
    clock: Pick<Clock, 'monotonic'>,
  ) {
    this.#store = store;
    this.#completeness = completeness;
    this.#clock = clock;
  }

  /** True for every alert while another process owns the data directory. */
  mayHave(fingerprint: string): boolean {
    if (this.#completeness.defersToOwner) return true;
    const atMs = this.#clock.monotonic();
    if (this.#reading === undefined || atMs - this.#reading.atMs >= READING_LIFETIME_MS) {
      const all = Array.from(this.#store.values(), ({ labels }) => labels.fingerprint);
      this.#reading = { fingerprints: new Set(all), atMs };
    }
    return this.#reading.fingerprints.has(fingerprint);
  }
}

/** An incident has ended once none of its recorded alerts is stored. Steps may still be owed a stored resolution. */
export class IncidentEnds extends StoredAlerts implements EndedRule<IncidentRecord> {
  isEnded({ incident }: IncidentRecord): boolean {
    for (const { arrivals } of incident.values())
      for (const fingerprint of arrivals.keys()) if (this.mayHave(fingerprint)) return false;
    return true;
  }

  bytesOf({ groupKey, incident }: IncidentRecord): number {
    let bytes = RECORD_BYTES + textBytes(groupKey);
    for (const { arrivals } of incident.values())
      bytes += STEP_BYTES + arrivals.size * ARRIVAL_BYTES;
    return bytes;
  }
}
