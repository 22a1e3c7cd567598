import type { Random } from '../../base/random.ts';
import { contentDigest, identifyAttempt, replacementKey } from './idempotency.ts';
import type { AttemptIdentity } from '../log/unconfirmed.ts';
import type { Notification, SendFailure } from '../notifier.ts';
import { notificationKey, type Subject } from '../pending-notification.ts';

/**
 * A key is replaced after this many unknown outcomes: a receiver can replay a 502 or 504, or block a key whose first request
 * hangs.
 */
const MAX_REQUESTS_PER_KEY = 3;

/** The key of a notification that has failed. */
interface KeyUse {
  readonly key: string;
  /** Requests of this replica that the receiver may have seen with `key`. */
  readonly requests: number;
  /** The key from `identifyAttempt` that `key` stands in for. */
  readonly replaces: string | undefined;
}

/**
 * Replaces the idempotency keys that could block a delivery: a receiver that implements the header answers a known key
 * with its stored response, even if that is an error. Survives reloads.
 */
export class IdempotencyKeys {
  readonly #random: Random;
  /** By integration and group. */
  readonly #uses = new Map<string, KeyUse>();

  constructor(random: Random) {
    this.#random = random;
  }

  identify(subject: Subject, alerts: Notification['alerts']): AttemptIdentity {
    const identity = identifyAttempt(subject, contentDigest(alerts));
    const use = this.#uses.size > 0 ? this.#uses.get(notificationKey(subject)) : undefined;
    return use?.replaces === identity.key ? { ...identity, key: use.key } : identity;
  }

  /** The requests that this replica has made with `key`; undefined for a key that a peer may share. */
  requestsWith(subject: Subject, key: string): number | undefined {
    const use = this.#uses.get(notificationKey(subject));
    return use?.key === key ? use.requests : undefined;
  }

  /**
   * Replaces the key, unless the outcome is unknown and the key is below `MAX_REQUESTS_PER_KEY`. Call it for a failure that
   * may be replayed, after an unknown outcome has been noted in the log.
   */
  recordFailure(
    subject: Subject,
    { key, content }: AttemptIdentity,
    { isOutcomeUnknown }: SendFailure,
  ): void {
    const id = notificationKey(subject);
    const known = this.#uses.get(id);
    const use = known?.key === key ? known : { key, requests: 0, replaces: undefined };
    const requests = use.requests + 1;
    if (isOutcomeUnknown === true && requests < MAX_REQUESTS_PER_KEY) {
      this.#uses.set(id, { ...use, requests });
      return;
    }
    const replaces = identifyAttempt(subject, content).key;
    this.#uses.set(id, { key: replacementKey(key, this.#random), requests: 0, replaces });
  }

  clear(subject: Subject): void {
    if (this.#uses.size > 0) this.#uses.delete(notificationKey(subject));
  }

  /** Keeps only the idempotency keys whose `notificationKey` passes `isLive`. */
  retain(isLive: (key: string) => boolean): void {
    for (const key of this.#uses.keys()) if (!isLive(key)) this.#uses.delete(key);
  }
}
