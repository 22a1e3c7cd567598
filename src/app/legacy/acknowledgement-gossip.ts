import type { Clock } from '../../base/clock.ts';
import {
  type Acknowledgement,
  decodeAcknowledgement,
  encodeAcknowledgement,
  isInEffect,
} from '../../on-call/acknowledgements/acknowledgement.ts';
import type { Acknowledgements } from '../../on-call/acknowledgements/acknowledgements.ts';
import { decodeFragment, encodeFragments, Reassembler } from './fragments.ts';

/** How often acknowledgements are broadcast again, for members that joined later or missed one. */
export const REPEAT_INTERVAL_MS = 60_000;
/** Minimum interval between broadcasts that correct a member's outdated version. */
const CORRECTION_INTERVAL_MS = 5000;

/** The `tocsin/acks` protocol. */
export class AcknowledgementGossip {
  readonly #acknowledgements: Acknowledgements;
  readonly #clock: Clock;
  readonly #broadcast: (data: Uint8Array) => void;
  readonly #reassembler = new Reassembler();
  /** When any member last broadcast each ID, in monotonic milliseconds. One repeating member is enough. */
  readonly #broadcastAtMs = new Map<string, number>();

  constructor(
    acknowledgements: Acknowledgements,
    clock: Clock,
    broadcast: (data: Uint8Array) => void,
  ) {
    this.#acknowledgements = acknowledgements;
    this.#clock = clock;
    this.#broadcast = broadcast;
    acknowledgements.onChange((each) => this.#send(each));
  }

  /** Returns whether the fragment was new. @throws CodedError if it is malformed */
  receive(data: Uint8Array): boolean {
    const fragment = decodeFragment(data);
    const known = this.#acknowledgements.record(fragment.id);
    if (known !== undefined && known.changedAtMs > fragment.version) {
      if (this.#sinceBroadcastMs(known) >= CORRECTION_INTERVAL_MS) this.#send(known);
      return false;
    }
    this.#broadcastAtMs.set(fragment.id, this.#clock.monotonic());
    if (known?.changedAtMs === fragment.version) return false;
    const { isNew, message } = this.#reassembler.add(fragment);
    if (message !== undefined)
      this.#acknowledgements.merge(decodeAcknowledgement(message), this.#clock.now());
    return isNew;
  }

  /** Call it several times a minute. */
  repeat(): void {
    const nowMs = this.#clock.now();
    const repeated = new Set<string>();
    for (const each of this.#acknowledgements.records()) {
      const isRecent = nowMs - each.changedAtMs < 10 * REPEAT_INTERVAL_MS;
      if (!isRecent && !isInEffect(each, nowMs)) continue;
      repeated.add(each.id);
      if (this.#sinceBroadcastMs(each) >= REPEAT_INTERVAL_MS) this.#send(each);
    }
    for (const id of this.#broadcastAtMs.keys())
      if (!repeated.has(id)) this.#broadcastAtMs.delete(id);
  }

  #sinceBroadcastMs({ id }: Acknowledgement): number {
    return this.#clock.monotonic() - (this.#broadcastAtMs.get(id) ?? -Infinity);
  }

  #send(acknowledgement: Acknowledgement): void {
    const { id, changedAtMs } = acknowledgement;
    this.#broadcastAtMs.set(id, this.#clock.monotonic());
    for (const fragment of encodeFragments(id, changedAtMs, encodeAcknowledgement(acknowledgement)))
      this.#broadcast(fragment);
  }
}
