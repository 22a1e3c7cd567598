import { createHmac, timingSafeEqual } from 'node:crypto';
import type { Clock } from '../../base/clock.ts';
import { formatEndpoint } from '../../base/endpoint.ts';
import type { ClusterMember } from '../membership.ts';
import { type Batch, type EncodedFrame, encodeFrame } from './batch.ts';

const PROOF_CHANNEL = 'proof';
/** Limits online guessing. A replica whose files differ sends a few wrong proofs a second until it is admitted. */
export const MAX_WRONG_PROOFS_PER_SECOND = 100;

export type Identity = Pick<ClusterMember, 'name' | 'endpoint'>;

export interface LinkKeys {
  /** Random, and never leaves the process. */
  readonly sessionKey: Uint8Array;
  /** A member is admitted if it has one of these at the same position. */
  readonly sharedSecrets: () => readonly string[];
}

/** Includes the address, because any member can claim a name by gossip. */
export function idOf({ name, endpoint }: Identity): string {
  return `${formatEndpoint(endpoint)} ${name}`;
}

/** The two values that authenticate the sender of a batch. See README.md. */
export class Credentials {
  readonly #self: Identity;
  readonly #keys: LinkKeys;
  readonly #clock: Clock;
  #wrongProofs = { second: 0, count: 0 };

  constructor(self: Identity, keys: LinkKeys, clock: Clock) {
    this.#self = self;
    this.#keys = keys;
    this.#clock = clock;
  }

  /** This process's session as `member` knows it. It has the 53 bits that the wire format holds. */
  sessionFor(member: Identity): number {
    const digest = createHmac('sha256', this.#keys.sessionKey).update(idOf(member)).digest();
    return Number(digest.readBigUInt64BE() >> 11n);
  }

  /**
   * The frames that precede those of a batch. The recipient can test guesses of the secret against them, so it must be
   * admitted. The sequence number 0 keeps them from reaching a channel.
   */
  proofFor(member: Identity): readonly EncodedFrame[] {
    const data = Buffer.concat(this.#proofs(this.#self, member));
    if (data.length === 0) return [];
    return [
      encodeFrame({ kind: 'message', sequence: 0, replyTo: 0, channel: PROOF_CHANNEL, data }),
    ];
  }

  hasValidProof({ frames: [first] }: Batch, sender: Identity): boolean {
    const second = Math.floor(this.#clock.monotonic() / 1000);
    if (second !== this.#wrongProofs.second) this.#wrongProofs = { second, count: 0 };
    if (first?.channel !== PROOF_CHANNEL || this.#wrongProofs.count >= MAX_WRONG_PROOFS_PER_SECOND)
      return false;
    const isIncluded = (expected: Uint8Array, i: number): boolean => {
      const given = first.data.subarray(i * expected.length, (i + 1) * expected.length);
      return given.length === expected.length && timingSafeEqual(given, expected);
    };
    if (this.#proofs(sender, this.#self).some(isIncluded)) return true;
    this.#wrongProofs.count++;
    return false;
  }

  #proofs(from: Identity, to: Identity): Uint8Array[] {
    const message = JSON.stringify(['tocsin/link/proof', idOf(from), idOf(to)]);
    return this.#keys
      .sharedSecrets()
      .map((secret) => createHmac('sha256', secret).update(message).digest());
  }
}
