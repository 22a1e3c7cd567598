import type { Clock } from '../../base/clock.ts';
import { HOUR_MS } from '../../base/duration.ts';
import type { PressReply } from './listener.ts';

const MAX_REPLIES_PER_HOUR = 10;

/**
 * Limits the replies to each topic or chat, because they count against the same rate limit as pages. Confirmations are
 * exempt: a message causes at most one. Replies with a button are counted separately, so that other replies cannot
 * displace them.
 */
export class ReplyLimit {
  #hour = 0;
  readonly #counts = new Map<string, number>();

  /** Counts the reply, and returns whether it may be sent. */
  admit(destination: string, { isAcknowledged, token }: PressReply, clock: Clock): boolean {
    if (isAcknowledged) return true;
    const hour = Math.floor(clock.monotonic() / HOUR_MS);
    if (hour !== this.#hour) this.#counts.clear();
    this.#hour = hour;
    const key = `${token === undefined ? 'text' : 'button'} ${destination}`;
    const count = (this.#counts.get(key) ?? 0) + 1;
    this.#counts.set(key, count);
    return count <= MAX_REPLIES_PER_HOUR;
  }
}
