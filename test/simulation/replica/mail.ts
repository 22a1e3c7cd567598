// Email goes through the real notifier, sender and connection pool. Only `SmtpSession` is simulated, because nodemailer needs
// sockets and real timers.
import { type Clock, sleep } from '../../../src/base/clock.ts';
import {
  type Notification,
  type Notifier,
  type SendFailure,
  type SendResult,
  withNotify,
} from '../../../src/notify/notifier.ts';
import {
  abortedError,
  SEND_STEP,
  smtpError,
} from '../../../src/receivers/kinds/email/smtp-error.ts';
import type { Delivery, Mail } from '../../../src/receivers/kinds/email/smtp-sender.ts';
import { SmtpSession } from '../../../src/receivers/kinds/email/smtp-session.ts';
import type { MailServer } from '../plan/plan.ts';
import { SMTP_TIMEOUT_MS } from '../world/faults.ts';

const CONNECT_STEP = 'establish connection to server';
const CONNECT_MS = 20;

type Submit = (
  notification: Notification,
  queuedMs: number,
  signal: AbortSignal,
) => Promise<SendResult>;

/** A call of a notifier that may submit emails. */
interface Call {
  readonly connections: MailConnections;
  readonly submit: (signal: AbortSignal) => Promise<SendResult>;
}

/** The pool passes each call's signal to the sessions that it uses for that call. */
const CALLS = new WeakMap<AbortSignal, Call>();

// Other specs of a Jest worker share this class, and still get real sessions.
const openReal = SmtpSession.open.bind(SmtpSession);
SmtpSession.open = (config, tls, deps, signal) =>
  CALLS.get(signal)?.connections.open(signal) ?? openReal(config, tls, deps, signal);

/** Postfix's replies, by the reason of the pager's failure. */
const REPLIES: Partial<Record<SendFailure['reason'], Record<MailServer['rejects'], string>>> = {
  serverError: {
    message: '451 4.3.0 Error: queue file write error',
    recipient: '451 4.3.0 Temporary lookup failure',
  },
  clientError: {
    message: '554 5.7.1 message content rejected',
    recipient: '550 5.1.1 Recipient address rejected: User unknown',
  },
};
const RATE_LIMIT_REPLY = '450 4.7.1 Error: too much mail from this client';
const CONNECTION_LIMIT_REPLY = '421 4.7.0 Error: too many connections from this client';

/** The connections of one process to the mail server. */
export class MailConnections {
  readonly #server: MailServer;
  readonly #clock: Clock;
  readonly #open = new Set<Session>();

  constructor(server: MailServer, clock: Clock) {
    this.#server = server;
    this.#clock = clock;
  }

  /** Makes the email notifier use these connections, and `submit` each message. */
  connect(real: Notifier, submit: Submit): Notifier {
    return withNotify(real, (notification, flush) => {
      const queuedMs = this.#clock.monotonic();
      const signal = AbortSignal.any([flush]);
      CALLS.set(signal, {
        connections: this,
        submit: (each) => submit(notification, queuedMs, each),
      });
      return real.notify(notification, signal);
    });
  }

  async open(signal: AbortSignal): Promise<SmtpSession> {
    await sleep(this.#clock, CONNECT_MS, signal);
    if (signal.aborted) throw abortedError(CONNECT_STEP, signal);
    if (this.#open.size >= (this.#server.maxConnections ?? Infinity))
      throw replyError(CONNECTION_LIMIT_REPLY, 'CONN', 'EPROTOCOL');
    return new Session(this.#server, this.#clock, this.#open) as unknown as SmtpSession;
  }
}

class Session implements Pick<SmtpSession, keyof SmtpSession> {
  mails = 0;
  isSpent = false;
  isReusable = true;
  readonly #server: MailServer;
  readonly #clock: Clock;
  readonly #open: Set<Session>;

  constructor(server: MailServer, clock: Clock, open: Set<Session>) {
    this.#server = server;
    this.#clock = clock;
    this.#open = open.add(this);
  }

  async send({ to }: Mail, signal: AbortSignal): Promise<Delivery> {
    const call = CALLS.get(signal);
    if (call === undefined) throw new Error('the pool has replaced the signal of an email');
    this.mails++;
    const timeout = new AbortController();
    const timer = this.#clock.after(SMTP_TIMEOUT_MS, () => timeout.abort());
    const result = await call.submit(AbortSignal.any([signal, timeout.signal]));
    timer.cancel();
    if (result.kind === 'sent') return { rejections: [] };

    this.isReusable = false;
    const { rejects } = this.#server;
    const reply = REPLIES[result.reason]?.[rejects];
    const temporary = result.retry;
    if (reply !== undefined && rejects === 'recipient')
      return { rejections: to.map((address) => ({ address, temporary, reason: reply })) };
    this.isSpent = temporary;
    if (reply !== undefined) throw replyError(reply, 'DATA', 'EMESSAGE');
    if (result.reason === 'rateLimited')
      throw replyError(RATE_LIMIT_REPLY, 'MAIL FROM', 'EENVELOPE');
    this.end();
    if (signal.aborted) throw abortedError(SEND_STEP, signal);
    throw smtpError(
      new Error(result.message),
      result.isOutcomeUnknown ? SEND_STEP : CONNECT_STEP,
      [],
    );
  }

  isReady(): Promise<boolean> {
    return Promise.resolve(this.#open.has(this));
  }

  quit(): Promise<void> {
    this.end();
    return Promise.resolve();
  }

  end(): void {
    this.#open.delete(this);
  }
}

/** The error that the real session makes of nodemailer's. */
function replyError(response: string, command: string, code: string): Error {
  return smtpError(
    { response, responseCode: Number.parseInt(response), command, code },
    SEND_STEP,
    [],
  );
}
