import type { Clock } from '../../base/clock.ts';
import { HOUR_MS } from '../../base/duration.ts';
import type { PressReply } from './listener.ts';

const MAX_REPLIES_PER_HOUR = 10;

/**
 * Limits the replies to each ntfy topic, because they count against the same rate limit as pages. Confirmations are
 * exempt: a message causes at most one. So are replies with a button, without which the remaining alerts would escalate.
 */
export class ReplyLimit {
  #hour = 0;
  readonly #counts = new Map<string, number>();

  /** Counts the reply, and returns whether it may be sent. */
  admit(destination: string, { isAcknowledged, token }: PressReply, clock: Clock): boolean {
    if (isAcknowledged || token !== undefined) return true;
    const hour = Math.floor(clock.monotonic() / HOUR_MS);
    if (hour !== this.#hour) this.#counts.clear();
    this.#hour = hour;
    const count = (this.#counts.get(destination) ?? 0) + 1;
    this.#counts.set(destination, count);
    return count <= MAX_REPLIES_PER_HOUR;
  }
}
