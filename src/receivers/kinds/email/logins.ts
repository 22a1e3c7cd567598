import { backoffMs } from '../../../base/backoff.ts';
import type { Clock } from '../../../base/clock.ts';
import { toTimestamp } from '../../../base/time/time-format.ts';
import { orAborted } from '../../../base/timeout.ts';
import { ExpiringCache } from './expiring-cache.ts';
import { abortedError, isConnectionLimit, isStartTlsRequired } from './smtp-error.ts';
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

/** The scope of a backoff that applies to all connection settings. */
const WHOLE_ACCOUNT = '';

export interface LoginKey {
  /** Identifies the server and the credentials. */
  readonly account: string;
  /** Identifies the other settings that can cause a rejection, such as a client certificate. Never empty. */
  readonly connection: string;
}

interface Account {
  successes: number;
  /** The login that is verifying the credentials. Others wait for it. */
  pendingLogin: PromiseWithResolvers<undefined> | undefined;
  /** By scope: a `LoginKey.connection`, or `WHOLE_ACCOUNT`. */
  readonly backoffs: Map<string, Backoff>;
}

interface Backoff {
  /** Since the last successful login. */
  readonly rejections: number;
  /** Monotonic. */
  readonly pausedUntilMs: number;
  readonly error: SmtpError;
  /** The same throughout a pause, so that the log and the history can combine repeated failures. */
  readonly message: string;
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
   * Runs `login` unless its credentials or connection settings were rejected recently.
   * A password can change at any time, so one login goes first, and those that waited for its success run in parallel.
   * Rejects with the login's error; after a rejection, that is an SmtpError with `pauseMs`.
   */
  async run(key: LoginKey, signal: AbortSignal, login: () => Promise<unknown>): Promise<void> {
    const account = this.#account(key.account);
    const scopes = [WHOLE_ACCOUNT, key.connection];
    const { successes } = account;
    const isVerified = (): boolean => account.successes > successes;
    while (account.pendingLogin !== undefined && !isVerified())
      await this.#waitFor(account.pendingLogin.promise, signal);
    for (const scope of scopes) this.#throwIfPaused(account.backoffs.get(scope));
    const attempt = login();
    if (!isVerified()) this.#blockOthers(account, attempt);
    const before = new Map(account.backoffs);
    try {
      await attempt;
      account.successes++;
      for (const scope of scopes) account.backoffs.delete(scope);
    } catch (error) {
      if (!(error instanceof SmtpError)) throw error;
      const scope = backoffScope(error, key);
      if (scope === undefined) throw error;
      // Concurrent rejections count as one.
      if (account.backoffs.get(scope) === before.get(scope))
        this.#recordRejection(account, scope, error);
      this.#throwIfPaused(account.backoffs.get(scope));
      throw error;
    }
  }

  #account(key: string): Account {
    const known = this.#accounts.get(key);
    if (known !== undefined) return known;
    const created: Account = { successes: 0, pendingLogin: undefined, backoffs: new Map() };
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

  #recordRejection({ successes, backoffs }: Account, scope: string, error: SmtpError): void {
    const rejections = backoffs.get(scope)?.rejections ?? 0;
    const prompt = successes > 0 ? PROMPT_PAUSES_MS : [];
    // A server that requires STARTTLS has not checked the password, so that pause does not grow.
    const maxMs = isStartTlsRequired(error) ? FIRST_PAUSE_MS : MAX_PAUSE_MS;
    const backoff = { initialMs: FIRST_PAUSE_MS, factor: 2, maxMs };
    const pauseMs = prompt[rejections] ?? backoffMs(backoff, rejections - prompt.length);
    const until = toTimestamp(this.#clock.now() + pauseMs);
    backoffs.set(scope, {
      rejections: rejections + 1,
      pausedUntilMs: this.#clock.monotonic() + pauseMs,
      error,
      message: `${error.message} (logins are paused until ${until} to avoid a mailbox lockout)`,
    });
  }

  #throwIfPaused(backoff: Backoff | undefined): void {
    if (backoff === undefined) return;
    const { pausedUntilMs, error, message } = backoff;
    const pauseMs = Math.min(pausedUntilMs - this.#clock.monotonic(), MAX_WAIT_MS);
    if (pauseMs <= 0) return;
    throw new SmtpError(message, {
      retry: true,
      cause: error,
      replyCode: error.replyCode,
      pauseMs,
    });
  }
}

/**
 * The logins that a failure pauses, if any. 535 (RFC 4954) and Gmail's "454 4.7.0 Too many login attempts" concern the
 * credentials. Other 5xx codes may also concern the connection, and other 4xx codes indicate a server problem.
 */
function backoffScope(error: SmtpError, { connection }: LoginKey): string | undefined {
  if (isConnectionLimit(error)) return undefined;
  const { replyCode = 0, message } = error;
  if (replyCode === 535 || /too many/i.test(message)) return WHOLE_ACCOUNT;
  return replyCode >= 500 ? connection : undefined;
}
