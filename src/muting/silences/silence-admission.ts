import { CodedError } from '../../base/errors.ts';
import { nsToMs, type SilenceRecord } from '../../state/records/records.ts';
import type { SilenceLimits } from './silence-limits.ts';
import type { SilenceStore } from './silence-store.ts';
import type { Silence } from './silence.ts';
import type { SilencesMetrics } from './silences.metrics.ts';

/** A silence to store. */
export interface Admitted {
  readonly silence: Silence;
  /** The silence that it updates or replaces. Its own ID if it is new. */
  readonly replacedId: string;
}

/** Enforces the limits on users' silences. A violation throws a CodedError `invalid`. */
export class SilenceAdmission {
  readonly #store: SilenceStore;
  readonly #limits: SilenceLimits;
  readonly #metrics: SilencesMetrics;

  constructor(store: SilenceStore, limits: SilenceLimits, metrics: SilencesMetrics) {
    this.#metrics = metrics;
    this.#store = store;
    this.#limits = limits;
  }

  /** Throws if there is no space for `added` more silences. */
  checkCount(added = 1): void {
    const { maxSilences } = this.#limits;
    const count = this.#store.size;
    if (maxSilences <= 0 || added === 0 || count + added <= maxSilences) return;
    throw new CodedError(
      'invalid',
      `exceeded maximum number of silences: ${count} (limit: ${maxSilences})`,
    );
  }

  /** Compiles a user's silence. Throws if it is invalid or too large. */
  compile(record: SilenceRecord): Silence {
    const silence = this.#store.compile(record);
    const { problem } = silence;
    if (problem !== undefined) throw new CodedError('invalid', `invalid silence: ${problem}`);
    const { maxSizeBytes, maxGossipBytes = Infinity } = this.#limits;
    const ownLimit = maxSizeBytes > 0 ? maxSizeBytes : Infinity;
    const limit = Math.min(ownLimit, maxGossipBytes);
    if (limit === Infinity) return silence;
    const size = this.#limits.sizeOf(record);
    if (size <= limit) return silence;
    // A silence too large to gossip would mute alerts here while the peers notify them.
    const hint =
      limit < ownLimit
        ? '; larger silences cannot be replicated: shorten the comment or split the silence'
        : '';
    throw new CodedError(
      'invalid',
      `silence exceeded maximum size: ${size} bytes (limit: ${limit} bytes)${hint}`,
    );
  }

  /**
   * Throws unless the silences of one author together fit into the heap share, and their regular expressions into their
   * total. A change that adds nothing always fits, so a full store stays editable.
   */
  checkSpace(all: readonly Admitted[]): void {
    const store = this.#store;
    const silences = all.map(({ silence }) => silence);
    const record = silences[0]?.record;
    if (record === undefined) return;
    const nowMs = nsToMs(record.updatedAtNs);
    const exceeded = store.patterns.exceededBy(silences, store.values(), {
      replacedIds: all.flatMap(({ silence, replacedId }) => [silence.id, replacedId]),
      limit: this.#limits.maxPatternSize,
      nowMs,
    });
    if (exceeded !== undefined) this.#reject(exceeded);
    const growth = (): number =>
      all.reduce(
        (sum, { silence, replacedId }) =>
          sum + store.space.growthBy(silence.record, store.get(replacedId)?.record),
        0,
      );
    store.makeRoom(Math.max(0, growth()), record.createdBy, nowMs);
    const bytes = store.space.bytes + growth();
    const limit = store.limitFor(record.createdBy);
    if (growth() <= 0 || bytes <= limit) return;
    this.#reject(
      `silences exceed their share of the heap: ${kib(bytes)} KiB (limit for this author: ${kib(limit)} KiB); expire silences, shorten their comments and regular expressions, or raise the server's memory limit`,
    );
  }

  #reject(message: string): never {
    this.#metrics.limitedByHeap('rejected');
    throw new CodedError('invalid', message);
  }
}

function kib(bytes: number): number {
  return Math.ceil(bytes / 1024);
}
