import { type LabelSet, lowHalfOf } from '../../labels/label-set.ts';

/** Acknowledgement IDs by alert fingerprint. */
export class AcknowledgementIndex {
  readonly #ids = new Map<string, Set<string>>();
  /** How many of the fingerprints have each lower half. */
  readonly #lowHalves = new Map<number, number>();

  /** False rules out an entry, without formatting the fingerprint. */
  mayHave(labels: LabelSet): boolean {
    return this.#ids.size > 0 && this.#lowHalves.has(labels.fingerprintLow);
  }

  get(fingerprint: string): Iterable<string> {
    return this.#ids.get(fingerprint) ?? [];
  }

  add(fingerprint: string, id: string): void {
    const ids = this.#ids.get(fingerprint);
    if (ids !== undefined) {
      ids.add(id);
      return;
    }
    this.#ids.set(fingerprint, new Set([id]));
    this.#count(fingerprint, 1);
  }

  delete(fingerprint: string, id: string): void {
    const ids = this.#ids.get(fingerprint);
    ids?.delete(id);
    if (ids?.size !== 0) return;
    this.#ids.delete(fingerprint);
    this.#count(fingerprint, -1);
  }

  #count(fingerprint: string, change: number): void {
    const low = lowHalfOf(fingerprint);
    const count = (this.#lowHalves.get(low) ?? 0) + change;
    if (count === 0) this.#lowHalves.delete(low);
    else this.#lowHalves.set(low, count);
  }
}
