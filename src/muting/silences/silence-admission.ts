import { CodedError } from '../../base/errors.ts';
import { nsToMs, type SilenceRecord } from '../../state/records/records.ts';
import type { SilenceLimits } from './silence-limits.ts';
import type { SilenceStore } from './silence-store.ts';
import type { Silence } from './silence.ts';
import type { SilencesMetrics } from './silences.metrics.ts';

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

  /** Throws if there is no space for another silence. */
  checkCount(): void {
    const { maxSilences } = this.#limits;
    const count = this.#store.size;
    if (maxSilences <= 0 || count < maxSilences) return;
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
   * Throws unless `silence` fits into the heap share, and its regular expressions into their total. A change that adds
   * nothing always fits, so a full store stays editable.
   */
  checkSpace(silence: Silence, replacedId = silence.id): void {
    const store = this.#store;
    const { record } = silence;
    const nowMs = nsToMs(record.updatedAtNs);
    const exceeded = store.patterns.exceededBy(silence, store.values(), {
      replacedIds: [silence.id, replacedId],
      limit: this.#limits.maxPatternSize,
      nowMs,
    });
    if (exceeded !== undefined) this.#reject(exceeded);
    const growth = (): number => store.space.growthBy(record, store.get(replacedId)?.record);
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
