import type { Endpoint } from '../../base/endpoint.ts';
import type { Logger } from '../../base/logger.ts';
import type { Member } from '../../go/memberlist/swim/member.ts';

/** Callbacks to the application, like memberlist's delegates. Exceptions are logged and ignored. */
export interface MemberlistDelegate {
  /** A user message. `from` is set if it arrived in a packet, not on a stream. */
  message(data: Uint8Array, from?: Endpoint): void;
  /** Handles a peer link batch and returns the receipt. */
  linkBatch(data: Uint8Array): Uint8Array;
  /** Whether to acknowledge a stream ping for `name`, which is not this member's name. */
  hasAlias(name: string): boolean;
  /** Application state for a push/pull; may be empty. */
  localState(join: boolean): Promise<Uint8Array>;
  /** Another member's application state; never empty. */
  mergeState(state: Uint8Array, join: boolean): Promise<void>;
  /** A member joined or rejoined. Also called for this member at startup. */
  joined(member: Member): void;
  /** A member failed or left. Also called for this member when it leaves. */
  left(member: Member, isAnnounced: boolean): void;
  /** A member's metadata changed. */
  updated(member: Member): void;
  /** A member acknowledged a direct ping within the probe timeout. */
  pinged(member: Member, roundTripMs: number): void;
  /** A direct probe has ended. Without `error`, the member responded over UDP. */
  probed(name: string, error?: unknown): void;
  /** A join of one target has ended; without `error`, it has succeeded. */
  joinEnded(target: Endpoint, error?: unknown): void;
  /** An alive message was received, even an outdated one. */
  aliveReceived(name: string): void;
  /** User messages were added to an outgoing packet. */
  sentBroadcasts(count: number, bytes: number): void;
  /** An alive message with a known name but another address was rejected. */
  conflict(known: Member, other: Member): void;
}

/** Calls the delegate, and returns undefined if it throws. An exception is a bug, but no reason to leave the cluster. */
export class GuardedDelegate {
  readonly #delegate: MemberlistDelegate;
  readonly #logger: Logger;

  constructor(delegate: MemberlistDelegate, logger: Logger) {
    this.#delegate = delegate;
    this.#logger = logger;
  }

  call<T>(run: (delegate: MemberlistDelegate) => T): T | undefined {
    try {
      return run(this.#delegate);
    } catch (error) {
      this.#logError(error);
      return undefined;
    }
  }

  async callAsync<T>(run: (delegate: MemberlistDelegate) => Promise<T>): Promise<T | undefined> {
    try {
      return await run(this.#delegate);
    } catch (error) {
      this.#logError(error);
      return undefined;
    }
  }

  #logError(error: unknown): void {
    this.#logger.error('unexpected error handling cluster event', { error });
  }
}
