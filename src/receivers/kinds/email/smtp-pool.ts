import type { Clock, Timer } from '../../../base/clock.ts';
import { ConnectionSemaphore } from './connection-semaphore.ts';
import { ExpiringCache } from './expiring-cache.ts';
import type { SmtpConfig } from './smtp-sender.ts';
import type { SmtpSession } from './smtp-session.ts';

/**
 * Exim accepts further emails, but holds them until its next queue run (`smtp_accept_queue_per_connection`). No
 * response reveals that, so this limit cannot be learned.
 */
const MAX_MAILS_PER_CONNECTION = 10;
/** A learned limit expires, because the server may only have been restarting. */
const LEARNED_LIMIT_TTL_MS = 3_600_000;
/** Only until the next batch of a storm: an idle connection counts against the server's limit for all clients. */
const IDLE_TIMEOUT_MS = 250;
/** A connection that has accepted an email more recently needs no RSET to show that it is alive. */
const PROBE_AFTER_MS = 100;
/** Source: Microsoft, "Message storage and concurrent connection throttling". Applies per mailbox. */
const MICROSOFT_365_CONNECTIONS = 3;
/** Client submission endpoints. The limit does not apply to direct send (`*.mail.protection.outlook.com`). */
const MICROSOFT_365_HOST =
  /^(?:[\w-]+\.office365\.(?:com|us)|smtp(?:-mail)?\.outlook\.com|smtp\.partner\.outlook\.cn)\.?$/i;

interface IdleSession {
  readonly session: SmtpSession;
  /** Equal for senders whose TLS and login settings let them share a session. */
  readonly settingsKey: string;
  /** Monotonic. */
  readonly sinceMs: number;
  readonly timer: Timer;
}

/** The connections of one account on one server. */
export class SmtpPool {
  readonly semaphore: ConnectionSemaphore;
  readonly #clock: Clock;
  /** Oldest first. */
  readonly #idle = new Set<IdleSession>();
  /** One entry per connection that has been opening for longer than the idle timeout. */
  readonly #slowOpens = new Set<Timer>();
  #learnedLimit = { mails: MAX_MAILS_PER_CONNECTION, untilMs: 0 };

  constructor(clock: Clock, host: string) {
    this.#clock = clock;
    const documentedLimit = MICROSOFT_365_HOST.test(host) ? MICROSOFT_365_CONNECTIONS : Infinity;
    this.semaphore = new ConnectionSemaphore(clock, documentedLimit);
  }

  /**
   * The most recently used idle session, if it still responds. No second one is probed: a network fault affects them
   * all, and each would add a timeout.
   */
  async takeIdle(settingsKey: string, signal: AbortSignal): Promise<SmtpSession | undefined> {
    for (;;) {
      const idle = [...this.#idle].findLast((each) => each.settingsKey === settingsKey);
      if (idle === undefined) return undefined;
      const session = this.#remove(idle);
      const isFresh = this.#clock.monotonic() - idle.sinceMs < PROBE_AFTER_MS;
      if (this.#isExhausted(session)) void session.quit();
      else if (isFresh && session.isReusable) return session;
      else return (await session.isReady(signal)) ? session : undefined;
    }
  }

  /** Keeps a session for reuse, or closes it if it could delay or fail another email. */
  put(session: SmtpSession, settingsKey: string): void {
    // A server whose processes are all busy greets the next connection only when one closes.
    const mayBlock = this.#slowOpens.size > 0 && !this.semaphore.hasWaiters;
    if (mayBlock || !session.isReusable || this.#isExhausted(session)) {
      void session.quit();
      return;
    }
    const timer = this.#clock.after(IDLE_TIMEOUT_MS, () => void this.#remove(idle).quit());
    const idle = { session, settingsKey, sinceMs: this.#clock.monotonic(), timer };
    this.#idle.add(idle);
  }

  /** Opens a session with `connect`. Idle sessions with other settings count against the limit, and make way. */
  async open(connect: () => Promise<SmtpSession>): Promise<SmtpSession> {
    for (const idle of this.#idle) {
      if (this.#idle.size + this.semaphore.active <= this.semaphore.limit) break;
      void this.#remove(idle).quit();
    }
    const timer = this.#clock.after(IDLE_TIMEOUT_MS, () => this.#slowOpens.add(timer));
    try {
      return await connect();
    } finally {
      timer.cancel();
      this.#slowOpens.delete(timer);
    }
  }

  /** Records that the server accepts only this many mails per connection. */
  learnMailLimit(mails: number): void {
    this.#learnedLimit = { mails, untilMs: this.#clock.monotonic() + LEARNED_LIMIT_TTL_MS };
  }

  async closeIdle(): Promise<void> {
    await Promise.all([...this.#idle].map((idle) => this.#remove(idle).quit()));
  }

  #remove(idle: IdleSession): SmtpSession {
    idle.timer.cancel();
    this.#idle.delete(idle);
    return idle.session;
  }

  #isExhausted(session: SmtpSession): boolean {
    const { mails, untilMs } = this.#learnedLimit;
    return session.mails >= (this.#clock.monotonic() < untilMs ? mails : MAX_MAILS_PER_CONNECTION);
  }
}

/** One pool per server and account, shared by all receivers and across reloads. */
export class SmtpPools {
  readonly #clock: Clock;
  readonly #pools: ExpiringCache<SmtpPool>;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#pools = new ExpiringCache(clock);
  }

  get({ host, port, auth }: SmtpConfig): SmtpPool {
    const key = JSON.stringify([host, port, auth?.username]).toLowerCase();
    const pool = this.#pools.get(key) ?? new SmtpPool(this.#clock, host);
    this.#pools.set(key, pool);
    return pool;
  }
}
