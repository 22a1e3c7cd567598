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

  constructor(store: SilenceStore, limits: SilenceLimits) {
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

  /** Throws unless the regular expressions of `silence` fit. It replaces its previous version and `replacedId`. */
  checkPatterns(silence: Silence, replacedId = silence.id): void {
    const exceeded = exceededPatternTotal(silence, this.#store.values(), {
      replacedIds: [silence.id, replacedId],
      limit: this.#limits.maxPatternSize,
      nowMs: nsToMs(silence.record.updatedAtNs),
    });
    if (exceeded !== undefined) throw new CodedError('invalid', exceeded);
  }
}
