import type { Clock } from '../../../base/clock.ts';
import { orAborted } from '../../../base/timeout.ts';
import { ExpiringCache } from './expiring-cache.ts';
import { abortedError, isConnectionLimit } from './smtp-error.ts';
import { SmtpError } from './smtp-sender.ts';

/** The first pauses for credentials that have worked: a server that cannot reach its directory rejects them too. */
const PROMPT_PAUSES_MS = [2000, 10_000];
/** Backoff after a rejected login. Doubles with each further rejection. */
const FIRST_PAUSE_MS = 60_000;
/** Servers lock an account after five to ten failed logins in 15 minutes. */
const MAX_PAUSE_MS = 15 * 60_000;

/** Maximum pause reported to the caller, so that a corrected password file is picked up within this time. */
const MAX_WAIT_MS = 60_000;

/** Maximum time that other logins wait for one that hangs. */
const LOGIN_WAIT_MS = 10_000;

interface Account {
  successes: number;
  /** The login that is verifying the credentials. Others wait for it. */
  pendingLogin: PromiseWithResolvers<undefined> | undefined;
  /** Since the last successful login. */
  rejections: number;
  pausedUntilMs: number;
  error: SmtpError | undefined;
}

/** Backs off after rejected logins, because repeated failures can lock the mailbox. */
export class Logins {
  readonly #clock: Clock;
  readonly #accounts: ExpiringCache<Account>;

  constructor(clock: Clock) {
    this.#clock = clock;
    // Days can pass between two emails.
    this.#accounts = new ExpiringCache(clock, Infinity);
  }

  /**
   * Runs `login` unless the same credentials were rejected recently. `key` identifies the server and credentials.
   * A password can change at any time, so one login goes first, and those that waited for its success run in parallel.
   * Rejects with the login's error; after a rejection, that is an SmtpError with `pauseMs`.
   */
  async run(key: string, signal: AbortSignal, login: () => Promise<unknown>): Promise<void> {
    const account = this.#account(key);
    const { successes } = account;
    const isVerified = (): boolean => account.successes > successes;
    while (account.pendingLogin !== undefined && !isVerified())
      await this.#waitFor(account.pendingLogin.promise, signal);
    this.#throwIfPaused(account);
    const attempt = login();
    const { rejections } = account;
    if (!isVerified()) this.#blockOthers(account, attempt);
    try {
      await attempt;
      account.successes++;
      account.rejections = 0;
      account.error = undefined;
    } catch (error) {
      if (
        !(error instanceof SmtpError) ||
        !isCredentialRejection(error) ||
        isConnectionLimit(error)
      )
        throw error;
      // Concurrent rejections count as one.
      if (account.rejections <= rejections) this.#recordRejection(account, error);
      this.#throwIfPaused(account);
      throw error;
    }
  }

  #account(key: string): Account {
    const known = this.#accounts.get(key);
    if (known !== undefined) return known;
    const created: Account = {
      successes: 0,
      pendingLogin: undefined,
      rejections: 0,
      pausedUntilMs: 0,
      error: undefined,
    };
    this.#accounts.set(key, created);
    return created;
  }

  async #waitFor(pendingLogin: Promise<void>, signal: AbortSignal): Promise<void> {
    try {
      await orAborted(pendingLogin, signal);
    } catch {
      throw abortedError('wait for a login', signal);
    }
  }

  #blockOthers(account: Account, attempt: Promise<unknown>): void {
    account.pendingLogin = Promise.withResolvers();
    // A login that ends after its timer also ends the wait for its successor.
    const end = (): void => {
      timer.cancel();
      account.pendingLogin?.resolve(undefined);
      account.pendingLogin = undefined;
    };
    const timer = this.#clock.after(LOGIN_WAIT_MS, end);
    attempt.then(end, end);
  }

  #recordRejection(account: Account, error: SmtpError): void {
    const prompt = account.successes > 0 ? PROMPT_PAUSES_MS : [];
    const pauseMs =
      prompt[account.rejections] ??
      Math.min(MAX_PAUSE_MS, FIRST_PAUSE_MS * 2 ** (account.rejections - prompt.length));
    account.error = error;
    account.pausedUntilMs = this.#clock.monotonic() + pauseMs;
    account.rejections++;
  }

  #throwIfPaused({ error, pausedUntilMs }: Account): void {
    const leftMs = pausedUntilMs - this.#clock.monotonic();
    if (error === undefined || leftMs <= 0) return;
    const pauseMs = Math.min(leftMs, MAX_WAIT_MS);
    const { message, replyCode } = error;
    throw new SmtpError(message, { retry: true, cause: error, replyCode, pauseMs });
  }
}

/** Gmail responds with "454 4.7.0 Too many login attempts". Other 4xx codes indicate a server problem. */
function isCredentialRejection({ replyCode = 0, message }: SmtpError): boolean {
  return replyCode >= 500 || /too many/i.test(message);
}
