import { type Clock, sleep } from '../base/clock.ts';
import type { PeerClaim, PeerWait } from '../cluster/peer-wait.ts';

/** What others have recorded is known within so long when all is well. */
const CURRENT_MS = 4000;
/** How often others are asked before it goes on without an answer, and the pause in between. */
const TRIES = 3;
const TRY_MS = 3000;
const PAUSE_MS = 200;
/** One that has been away gives others the time to record what they are sending just now. */
const MOMENT_MS = 1500;
/** When nobody answers they are not asked again for so long. */
const GIVEN_UP_MS = 10_000;

/** How often one attempt is put off for it. */
const MOST_WAITS = 2;
/** How long a flush may have to wait for it. */
const ASKING_MS = MOST_WAITS * (TRIES * TRY_MS + (TRIES - 1) * PAUSE_MS + MOMENT_MS);

/** What others have recorded, as far as it is known here. */
export interface Knowledge {
  /** All that was recorded then is known, monotonic milliseconds. */
  readonly asOfMs: number;
  /** Asks for the rest; resolves within seconds, whatever came of it. */
  refresh(): Promise<void>;
}

/** What peers are to those that notify. */
type PeerPosition = Pick<PeerWait, 'settled' | 'isInformed' | 'waitMs' | 'claim'>;

/**
 * Has a replica that was held up, or cut off, ask what others have recorded before it sends. When nobody answers it sends: that may
 * be late, and once too often, but never not at all.
 */
export class AskingPeers implements PeerPosition {
  readonly #peers: PeerPosition;
  readonly #knowledge: Knowledge;
  readonly #clock: Clock;
  #asking: Promise<void> | undefined;
  #givenUpUntilMs = -Infinity;

  constructor(peers: PeerPosition, knowledge: Knowledge, clock: Clock) {
    this.#peers = peers;
    this.#knowledge = knowledge;
    this.#clock = clock;
  }

  settled(signal: AbortSignal): Promise<void> {
    return this.#peers.settled(signal);
  }

  isInformed(): boolean {
    return this.#peers.isInformed();
  }

  /** With the time that asking may take: a flush that had none left would end without having sent. */
  waitMs(groupKey: string): number {
    return this.#peers.waitMs(groupKey) + ASKING_MS;
  }

  claim(groupKey: string): PeerClaim {
    const claim = this.#peers.claim(groupKey);
    let waits = 0;
    const hadToAsk = async (signal: AbortSignal): Promise<boolean> => {
      if (waits === MOST_WAITS || !(await this.#inform(signal))) return false;
      waits++;
      return true;
    };
    return {
      ...claim,
      wait: async (signal) => {
        await hadToAsk(signal);
        await claim.wait(signal);
        await hadToAsk(signal);
      },
      mayNotify: async (signal) => {
        // In the seconds of asking another one may have begun.
        if (!(await claim.mayNotify(signal)) || (await hadToAsk(signal))) return false;
        waits = 0;
        return true;
      },
    };
  }

  /** Asks where that is needed; answers whether it was. All that wait at the same time ask once. */
  async #inform(signal: AbortSignal): Promise<boolean> {
    if (signal.aborted || this.#isCurrent()) return false;
    if (this.#clock.monotonic() < this.#givenUpUntilMs) return false;
    this.#asking ??= this.#ask().finally(() => (this.#asking = undefined));
    const aborted = new Promise<void>((resolve) => {
      signal.addEventListener('abort', () => resolve(), { once: true });
    });
    await Promise.race([this.#asking, aborted]);
    return true;
  }

  #isCurrent(): boolean {
    return this.#clock.monotonic() - this.#knowledge.asOfMs < CURRENT_MS;
  }

  async #ask(): Promise<void> {
    const never = new AbortController().signal;
    for (let tries = 0; tries < TRIES && !this.#isCurrent(); tries++) {
      if (tries > 0) await sleep(this.#clock, PAUSE_MS, never);
      await Promise.race([this.#knowledge.refresh(), sleep(this.#clock, TRY_MS, never)]);
    }
    if (this.#isCurrent()) await sleep(this.#clock, MOMENT_MS, never);
    else this.#givenUpUntilMs = this.#clock.monotonic() + GIVEN_UP_MS;
  }
}
