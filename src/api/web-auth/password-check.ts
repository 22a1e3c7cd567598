import { createHmac } from 'node:crypto';
import type { Clock } from '../../base/clock.ts';
import { FailureThrottle } from './failure-throttle.ts';

/** Per cache. Successes and failures are cached separately, so that guessing cannot evict valid credentials. */
const MAX_CACHED = 1000;
/** At bcrypt cost 10, a full queue drains within seconds. */
const MAX_PENDING = 32;

/** Verifies a password against a bcrypt hash without blocking the event loop. */
export interface HashVerifier {
  verify(password: string, hash: string): Promise<boolean>;
}

/** The credentials of a request, with the hash to verify them against. */
export interface Credentials {
  readonly user: string;
  readonly password: string;
  readonly hash: string;
  /** False for an unknown user, whose hash is a decoy. */
  readonly exists: boolean;
}

/** `wait`: the address is throttled or the queue is full; retry after `ms`. */
export type CheckResult =
  | { readonly kind: 'valid' }
  | { readonly kind: 'invalid' }
  | { readonly kind: 'wait'; readonly ms: number };

export interface PasswordCheckOptions {
  readonly verifier: HashVerifier;
  readonly clock: Pick<Clock, 'monotonic'>;
  /** A random HMAC key for cache entries, so that no password stays in memory. */
  readonly secret: Uint8Array;
}

/**
 * Verifies passwords and caches the results. Cached valid credentials are always accepted; others are throttled per
 * address.
 */
export class PasswordCheck {
  readonly #options: PasswordCheckOptions;
  readonly #valid = new Set<string>();
  readonly #invalid = new Set<string>();
  readonly #pending = new Map<string, Promise<CheckResult>>();
  readonly #throttle = new FailureThrottle();

  constructor(options: PasswordCheckOptions) {
    this.#options = options;
  }

  /** The cached result, if any. */
  cached(credentials: Credentials): CheckResult | undefined {
    const key = this.#key(credentials);
    if (this.#valid.has(key)) return { kind: 'valid' };
    return this.#invalid.has(key) ? { kind: 'invalid' } : undefined;
  }

  /** Verifies uncached credentials. Rejects if the verifier fails. */
  async check(credentials: Credentials, address: string): Promise<CheckResult> {
    const key = this.#key(credentials);
    const pending = this.#pending.get(key);
    if (pending !== undefined) return pending;
    if (this.#pending.size >= MAX_PENDING) return { kind: 'wait', ms: 1000 };
    const ms = this.#throttle.take(address, this.#options.clock.monotonic());
    if (ms > 0) return { kind: 'wait', ms };
    const check = this.#verify(credentials, key, address);
    this.#pending.set(key, check);
    try {
      return await check;
    } finally {
      this.#pending.delete(key);
    }
  }

  async #verify(credentials: Credentials, key: string, address: string): Promise<CheckResult> {
    const { verifier, clock } = this.#options;
    const { password, hash, exists } = credentials;
    // The decoy is verified too, so that timing does not reveal which users exist.
    const isValid = (await verifier.verify(password, hash)) && exists;
    remember(isValid ? this.#valid : this.#invalid, key);
    if (isValid) this.#throttle.refund(address, clock.monotonic());
    return { kind: isValid ? 'valid' : 'invalid' };
  }

  #key({ user, password, hash, exists }: Credentials): string {
    const text = JSON.stringify([user, password, hash, exists]);
    return createHmac('sha256', this.#options.secret).update(text).digest('base64');
  }
}

function remember(cached: Set<string>, key: string): void {
  cached.add(key);
  if (cached.size <= MAX_CACHED) return;
  for (const oldest of cached) {
    cached.delete(oldest);
    return;
  }
}
