/**
 * Lifeguard's local health score. It rises when this member is suspected or its probes go unacknowledged, and
 * lengthens the probe timeout. It stays below `max`.
 */
export class Awareness {
  readonly #max: number;
  #score = 0;

  constructor(max: number) {
    this.#max = Math.max(1, max);
  }

  get score(): number {
    return this.#score;
  }

  apply(delta: number): void {
    this.#score = Math.min(this.#max - 1, Math.max(0, this.#score + delta));
  }

  scale(durationMs: number): number {
    return durationMs * (this.#score + 1);
  }
}
