import { CodedError } from '../../base/errors.ts';
import { nsToMs, type SilenceRecord } from '../../state/records/records.ts';
import { exceededPatternTotal } from './pattern-total.ts';
import type { SilenceLimits } from './silence-limits.ts';
import type { SilenceStore } from './silence-store.ts';
import type { Silence } from './silence.ts';

/** Enforces the limits on users' silences. A violation throws a CodedError `invalid`. */
export class SilenceAdmission {
  readonly #store: SilenceStore;
  readonly #limits: SilenceLimits;
  /** New silences that are being saved and are not in the store yet. */
  #creating = 0;
  /** Silences that are being saved. Their regular expressions already count toward the limit. */
  readonly #saving = new Set<Silence>();

  constructor(store: SilenceStore, limits: SilenceLimits) {
    this.#store = store;
    this.#limits = limits;
  }

  /** Throws if there is no space for another silence. */
  checkCount(): void {
    const { maxSilences } = this.#limits;
    const count = this.#store.size + this.#creating;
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

  /** Saves `records`, which add `silence` and end those that it replaces, if its regular expressions fit. */
  async save(silence: Silence, records: readonly SilenceRecord[]): Promise<void> {
    const exceeded = exceededPatternTotal(silence, this.#storedAndSaving(), {
      replacedIds: records.map(({ id }) => id),
      limit: this.#limits.maxPatternSize,
      nowMs: nsToMs(silence.record.updatedAtNs),
    });
    if (exceeded !== undefined) throw new CodedError('invalid', exceeded);
    this.#saving.add(silence);
    try {
      await this.#store.save(records);
    } finally {
      this.#saving.delete(silence);
    }
  }

  /** Like `save`, for a new silence, which counts toward the maximum number meanwhile. */
  async saveNew(silence: Silence, records: readonly SilenceRecord[]): Promise<void> {
    this.#creating++;
    try {
      await this.save(silence, records);
    } finally {
      this.#creating--;
    }
  }

  *#storedAndSaving(): Iterable<Silence> {
    yield* this.#store.values();
    yield* this.#saving;
  }
}
