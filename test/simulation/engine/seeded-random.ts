import { TestRandom } from '../../../src/base/testing/test-random.ts';

/**
 * xoshiro128** (Blackman and Vigna), seeded by splitmix32. Each component uses a separate stream,
 * so that a change in one does not affect the others.
 */
export class SeededRandom extends TestRandom {
  #a: number;
  #b: number;
  #c: number;
  #d: number;
  protected readonly seed: number;

  constructor(seed: number, stream = '') {
    super();
    let state = seed >>> 0;
    for (const character of stream) state = Math.imul(state ^ character.charCodeAt(0), 0x01000193);
    this.seed = state;
    const fill = (): number => {
      state = (state + 0x9e3779b9) | 0;
      let z = state ^ (state >>> 16);
      z = Math.imul(z, 0x21f0aaad);
      z ^= z >>> 15;
      z = Math.imul(z, 0x735a2d97);
      return z ^ (z >>> 15);
    };
    [this.#a, this.#b, this.#c, this.#d] = [fill(), fill(), fill(), fill() | 1];
  }

  /** An independent stream. Its name is part of the seed: renaming it changes every run. */
  fork(stream: string): SeededRandom {
    return new SeededRandom(this.seed, stream);
  }

  /** The stream for one of several users. Only a steady run gives each its own, because a saved plan can depend on its draws. */
  // oxlint-disable-next-line typescript/prefer-return-this-type -- SteadyRandom returns another instance.
  streamOf(_user: string): SeededRandom {
    return this;
  }

  #word(): number {
    const product = Math.imul(this.#b, 5);
    const result = Math.imul((product << 7) | (product >>> 25), 9);
    const shifted = this.#b << 9;
    this.#c ^= this.#a;
    this.#d ^= this.#b;
    this.#b ^= this.#c;
    this.#a ^= this.#d;
    this.#c ^= shifted;
    this.#d = (this.#d << 11) | (this.#d >>> 21);
    return result >>> 0;
  }

  next(): number {
    return this.#word() / 2 ** 32;
  }

  bytes(count: number): Uint8Array {
    return Uint8Array.from({ length: count }, () => this.#word() & 255);
  }

  /** A v4 UUID. */
  uuid(): string {
    const hex = Buffer.from(this.bytes(16)).toString('hex');
    return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-4${hex.slice(13, 16)}-a${hex.slice(17, 20)}-${hex.slice(20)}`;
  }
}
