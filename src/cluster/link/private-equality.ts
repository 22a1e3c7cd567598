import { createECDH, type ECDH, hash } from 'node:crypto';
import * as z from 'zod/mini';
import type { Clock } from '../../base/clock.ts';

const CURVE = 'prime256v1';
/** The first byte of a compressed point. The other 32 are its x coordinate. */
const COMPRESSED = 0x02;
/** The minimum time between responses to different points of one peer. Each response confirms or refutes one guess. */
const GUESS_INTERVAL_MS = 1000;

export const blindedPointSchema = z.string().check(z.regex(/^[0-9a-f]{64}$/));
export const equalityResponseSchema = z.object({ point: blindedPointSchema, proof: z.string() });
export type EqualityResponse = z.output<typeof equalityResponseSchema>;

interface PeerPoint {
  readonly point: string;
  readonly proof: string;
  /** When the proof may be sent. Monotonic. */
  readonly dueAtMs: number;
}

/**
 * Tells whether a peer has the same value, and nothing else about it. A hash would let the peer test guesses of the secrets
 * in the value offline.
 *
 * This is the Diffie-Hellman private equality test: each side hashes its value to a curve point and multiplies it by a random
 * key. Multiplying the other's point by the own key gives the same result on both sides only if the values are equal.
 */
export class PrivateEquality {
  readonly #key = createECDH(CURVE);
  readonly #clock: Clock;
  readonly #peers = new Map<string, PeerPoint>();
  #value = '';
  #point: string | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#key.generateKeys();
  }

  /** The request of a comparison. It changes exactly when the value does, and differs between processes. */
  get point(): string {
    return (this.#point ??= blind(this.#key, this.#value));
  }

  /** Returns whether the value has changed. */
  set(value: string): boolean {
    if (value === this.#value) return false;
    this.#value = value;
    this.#point = undefined;
    return true;
  }

  /** @throws if `point` is not on the curve */
  async respond(peer: string, point: string): Promise<EqualityResponse> {
    const { proof, dueAtMs } = this.#prove(peer, point);
    const waitMs = dueAtMs - this.#clock.monotonic();
    if (waitMs > 0) await new Promise<void>((resolve) => this.#clock.after(waitMs, resolve));
    return { point: this.point, proof };
  }

  /**
   * Whether the peer has the value that this side had when it sent the request.
   * @throws if the response's point is not on the curve
   */
  matches(peer: string, response: EqualityResponse): boolean {
    return this.#prove(peer, response.point).proof === response.proof;
  }

  forget(peer: string): void {
    this.#peers.delete(peer);
  }

  #prove(peer: string, point: string): PeerPoint {
    const last = this.#peers.get(peer);
    if (last?.point === point) return last;
    const next = {
      point,
      proof: hash('sha256', multiply(this.#key, point)),
      dueAtMs: Math.max(this.#clock.monotonic(), (last?.dueAtMs ?? -Infinity) + GUESS_INTERVAL_MS),
    };
    this.#peers.set(peer, next);
    return next;
  }
}

/** Points are x coordinates in hexadecimal. The sign of y does not affect the result's x coordinate. */
function multiply(key: ECDH, point: string): string {
  const compressed = Buffer.concat([Uint8Array.of(COMPRESSED), Buffer.from(point, 'hex')]);
  return key.computeSecret(compressed).toString('hex');
}

/** Half of all hashes are the x coordinate of a point, so this takes two attempts on average. */
function blind(key: ECDH, value: string): string {
  for (let attempt = 0; ; attempt++) {
    try {
      return multiply(key, hash('sha256', `${attempt} ${value}`));
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ERR_CRYPTO_ECDH_INVALID_PUBLIC_KEY')
        throw error;
    }
  }
}
