import { messageOf } from '../../../base/errors.ts';
import type { SecureContexts } from '../../../go/tls/secure-contexts.ts';
import type { Credentials } from '../../../go/http-client/auth/credentials.ts';
import { FileTexts } from '../../../go/http-client/file-texts.ts';
import type { OAuth2 } from '../../../go/http-client/config/schema.ts';
import {
  readTls,
  type TlsOptions,
  tlsOptions,
  type TlsTexts,
} from '../../../go/http-client/transport/tls-material.ts';
import { LOW_PRIORITY, type Release } from './connection-semaphore.ts';
import { fingerprint } from './fingerprint.ts';
import { Logins } from './logins.ts';
import { abortedError, isConnectionLimit } from './smtp-error.ts';
import { type SmtpPool, SmtpPools } from './smtp-pool.ts';
import {
  type Delivery,
  type Mail,
  type SmtpConfig,
  SmtpError,
  type SmtpSender,
} from './smtp-sender.ts';
import { type SessionDeps, SmtpSession } from './smtp-session.ts';

export interface SmtpSenderDeps extends Omit<SessionDeps, 'logins' | 'tokens'> {
  readonly secureContexts: SecureContexts;
  /** @throws CodedError when a certificate cannot be used */
  readonly tokensOf: (config: OAuth2) => Credentials;
  /** Login backoff shared by all senders. Defaults to a private one. */
  readonly logins?: Logins;
  /** Connections shared by all senders. Defaults to private ones. */
  readonly pools?: SmtpPools;
}

interface ConnectionSettings {
  /** Undefined without TLS. */
  readonly tlsTexts?: TlsTexts;
  /** Undefined without TLS. */
  readonly tls: TlsOptions | undefined;
  /** Sessions are reused only by senders with the same key. */
  readonly key: string;
}

/** Sends mail over the pooled connections of its server and account. */
export class PooledSmtpSender implements SmtpSender {
  readonly #config: SmtpConfig;
  readonly #deps: SmtpSenderDeps & SessionDeps;
  readonly #files: FileTexts;
  readonly #tokens: Credentials | undefined;
  readonly #pools: SmtpPools;
  #settings: ConnectionSettings;
  #lastLoginError: SmtpError | undefined;
  #closed = false;

  constructor(config: SmtpConfig, deps: SmtpSenderDeps) {
    this.#config = config;
    this.#files = new FileTexts(deps.readText);
    const oauth2 = config.auth?.oauth2;
    this.#tokens = oauth2 && deps.tokensOf(oauth2);
    this.#deps = { logins: new Logins(deps.clock), ...deps, tokens: this.#tokens };
    this.#pools = deps.pools ?? new SmtpPools(deps.clock);
    this.#settings = { tls: undefined, key: fingerprint(config) };
  }

  async send(mail: Mail, signal: AbortSignal): Promise<Delivery> {
    const settings = await this.#currentSettings();
    const pool = this.#pools.get(this.#config);
    const loginErrorBefore = this.#lastLoginError;
    for (;;) {
      const release = await acquire(pool, mail, signal);
      let delivery: Delivery | undefined;
      try {
        // A login that was rejected during the wait would be rejected again.
        const loginError = this.#lastLoginError;
        if (loginError !== undefined && loginError !== loginErrorBefore) throw loginError;
        delivery = await this.#sendPooled(pool, settings, mail, signal);
        return delivery;
      } catch (error) {
        // Too many connections is not a failure of this email: it waits for one of the other sends.
        if (!isConnectionLimit(error) || !pool.semaphore.learnLimit()) throw error;
      } finally {
        release(delivery !== undefined && isAccepted(mail, delivery) ? 'accepted' : 'failed');
      }
    }
  }

  async close(): Promise<void> {
    this.#closed = true;
    await this.#pools.get(this.#config).closeIdle();
    await this.#tokens?.close();
  }

  async #sendPooled(
    pool: SmtpPool,
    { tls, key }: ConnectionSettings,
    mail: Mail,
    signal: AbortSignal,
  ): Promise<Delivery> {
    const sendOn = async (session: SmtpSession): Promise<Delivery> => {
      try {
        return await session.send(mail, signal);
      } finally {
        if (this.#closed) void session.quit();
        else pool.put(session, key);
      }
    };
    const reused = await pool.takeIdle(key, signal);
    const mailsBefore = reused?.mails;
    const delivery = reused && (await unlessSpent(reused, mail, sendOn(reused), signal));
    if (delivery !== undefined) return delivery;
    const result = await sendOn(await pool.open(() => this.#connect(tls, signal)));
    if (mailsBefore !== undefined) pool.learnMailLimit(mailsBefore);
    return result;
  }

  async #connect(tls: TlsOptions | undefined, signal: AbortSignal): Promise<SmtpSession> {
    try {
      return await SmtpSession.open(this.#config, tls, this.#deps, signal);
    } catch (error) {
      if (error instanceof SmtpError && error.pauseMs !== undefined) this.#lastLoginError = error;
      throw error;
    }
  }

  /** Certificates are read for every email, as in Alertmanager. Changed certificates require new connections. */
  async #currentSettings(): Promise<ConnectionSettings> {
    const { tls, implicitTls, requireTls } = this.#config;
    if (!implicitTls && !requireTls) return this.#settings;
    try {
      const tlsTexts = await readTls(tls, this.#files);
      const previous = this.#settings.tlsTexts;
      if (previous !== undefined && isSameTls(previous, tlsTexts)) return this.#settings;
      this.#settings = {
        tlsTexts,
        tls: tlsOptions(tls, tlsTexts, this.#deps.secureContexts),
        key: fingerprint([this.#config, tlsTexts]),
      };
      return this.#settings;
    } catch (error) {
      const message = `parse TLS configuration: ${messageOf(error)}`;
      throw new SmtpError(message, { retry: false, cause: error });
    }
  }
}

/** Queues by recipients, so that a backlog for some does not delay mail to others. */
async function acquire(pool: SmtpPool, mail: Mail, signal: AbortSignal): Promise<Release> {
  try {
    return await pool.semaphore.acquire(mail.canWait ? LOW_PRIORITY : mail.to.join(), signal);
  } catch {
    throw abortedError('wait for a connection', signal);
  }
}

/** The result of `sending`, or undefined if only this connection failed and a new one may accept the mail. */
async function unlessSpent(
  session: SmtpSession,
  mail: Mail,
  sending: Promise<Delivery>,
  signal: AbortSignal,
): Promise<Delivery | undefined> {
  try {
    const delivery = await sending;
    return isAccepted(mail, delivery) || !session.isSpent ? delivery : undefined;
  } catch (error) {
    if (signal.aborted || !session.isSpent || isConnectionLimit(error)) throw error;
    return undefined;
  }
}

function isAccepted({ to }: Mail, { rejections }: Delivery): boolean {
  return rejections.length < to.length;
}

function isSameTls(a: TlsTexts, b: TlsTexts): boolean {
  return a.ca === b.ca && a.cert === b.cert && a.key === b.key;
}
