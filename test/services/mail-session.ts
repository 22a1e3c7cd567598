import { Duplex } from 'node:stream';
import type { ServiceResponse, ServiceRequest } from '../../src/receivers/testing/service.ts';

export interface MailSessionDeps {
  /** The required XOAUTH2 token; undefined disables authentication. */
  readonly token: string | undefined;
  /** Whether the rate limit allows another email. */
  readonly isWithinRateLimit: () => boolean;
  /** The rejection for a recipient; undefined to accept it. */
  readonly rejectRecipient: (address: string) => string | undefined;
  /** Handles a complete message. A rejected promise drops the connection. */
  readonly deliver: (request: ServiceRequest) => Promise<ServiceResponse>;
}

/** Source: Postfix' `message_size_limit`. */
const MAX_MESSAGE_BYTES = 10_240_000;
/** Source: Stalwart's `max_messages` of a session. */
const MAX_MAILS_PER_SESSION = 10;
/** Source: RFC 5321 4.5.3.1.4, with the line end. */
const COMMAND_BYTES = 512;
/** Source: RFC 4954 4. */
const AUTH_BYTES = 12_288;

/**
 * The server side of one in-memory SMTP connection. Source: RFC 5321 (command order, sizes, 4.5.3.1.10 for "too many
 * recipients"), RFC 1870 (`SIZE`), and Stalwart's `can_send_data` (emails per connection). Authentication follows
 * Exchange Online: "Authenticate an IMAP, POP or SMTP connection using OAuth" in Microsoft's documentation.
 */
export class MailSession extends Duplex {
  readonly #deps: MailSessionDeps;
  #unread = '';
  #mails = 0;
  #from: string | undefined;
  #to: string[] = [];
  #isData = false;
  #isAuthenticated = false;

  constructor(deps: MailSessionDeps) {
    super();
    this.#deps = deps;
    process.nextTick(() => {
      this.emit('connect');
      this.#reply('220 mail.test ESMTP');
    });
  }

  /** Part of the Socket interface. */
  setTimeout(): this {
    return this;
  }

  override _read(): void {
    // Responses are pushed as they are produced.
  }

  override _write(chunk: Buffer, _encoding: string, done: () => void): void {
    this.#unread += chunk.toString('latin1');
    this.#processInput();
    done();
  }

  #processInput(): void {
    while (!this.destroyed) {
      const end = this.#isData ? '\r\n.\r\n' : '\r\n';
      const at = this.#unread.indexOf(end);
      if (at < 0) return;
      const text = this.#unread.slice(0, at);
      this.#unread = this.#unread.slice(at + end.length);
      if (this.#isData) void this.#message(`${text}\r\n`);
      else this.#reply(this.#handleCommand(text));
    }
  }

  /** Replies asynchronously, as a socket does, so that the client's streams can end between two emails. */
  #reply(text: string): void {
    process.nextTick(() => {
      if (!this.destroyed) this.push(`${text}\r\n`);
    });
  }

  async #message(stuffed: string): Promise<void> {
    this.#isData = false;
    const headers = { from: this.#from ?? '', to: this.#to.join(', ') };
    this.#from = undefined;
    const body = Buffer.from(stuffed.replace(/^\.\./gm, '.'), 'latin1').toString('utf8');
    if (stuffed.length > MAX_MESSAGE_BYTES) {
      this.#reply('552 5.3.4 Error: message file too big');
      return;
    }
    try {
      const url = new URL('smtp://mail.test');
      this.#reply(replyOf(await this.#deps.deliver({ method: 'POST', url, headers, body })));
    } catch {
      this.destroy();
    }
  }

  #handleCommand(line: string): string {
    const [, word = '', argument = ''] = /^(\w+) ?(.*)$/.exec(line) ?? [];
    const maxBytes = word === 'AUTH' ? AUTH_BYTES : COMMAND_BYTES;
    if (line.length + 2 > maxBytes) return '500 5.5.2 line too long';
    switch (word.toUpperCase()) {
      case 'EHLO':
        return [
          '250-mail.test',
          '250-PIPELINING',
          ...(this.#deps.token === undefined ? [] : ['250-AUTH LOGIN XOAUTH2']),
          `250 SIZE ${MAX_MESSAGE_BYTES}`,
        ].join('\r\n');
      case 'AUTH':
        return this.#login(argument);
      case 'MAIL':
        return this.#sender(argument);
      case 'RCPT':
        return this.#recipient(argument);
      case 'DATA':
        if (this.#to.length === 0) return '503 5.5.1 RCPT is required first';
        if (this.#mails++ >= MAX_MAILS_PER_SESSION)
          return '451 4.4.5 Maximum number of messages per session exceeded';
        this.#isData = true;
        return '354 go on';
      case 'RSET':
        this.#from = undefined;
        return '250 2.0.0 ok';
      case 'QUIT':
        setImmediate(() => this.destroy());
        return '221 2.0.0 bye';
      default:
        return '502 5.5.2 unknown command';
    }
  }

  #login(argument: string): string {
    const [method = '', response = ''] = argument.split(' ');
    if (method.toUpperCase() !== 'XOAUTH2') {
      return '550 5.7.30 Basic authentication is not supported for Client Submission.';
    }
    const fields = Buffer.from(response, 'base64').toString('utf8').split('\x01');
    const [user = '', token = '', ...end] = fields;
    const isWhole = /^user=./.test(user) && end.join() === ',';
    this.#isAuthenticated = isWhole && token === `auth=Bearer ${this.#deps.token ?? ''}`;
    return this.#isAuthenticated
      ? '235 2.7.0 Authentication successful'
      : '535 5.7.3 Authentication unsuccessful';
  }

  #sender(argument: string): string {
    if (this.#deps.token !== undefined && !this.#isAuthenticated) {
      return '530 5.7.57 Client not authenticated to send mail.';
    }
    const [, from, size = '0'] = /^FROM:<([^<>]*)>(?: SIZE=(\d+))?$/i.exec(argument) ?? [];
    if (from === undefined) return '501 5.1.7 bad sender address syntax';
    if (this.#from !== undefined) return '503 5.5.1 nested MAIL command';
    if (Number(size) > MAX_MESSAGE_BYTES) return '552 5.3.4 message size exceeds fixed limit';
    if (!this.#deps.isWithinRateLimit()) return '450 4.7.1 Error: too much mail from 192.0.2.2';
    this.#from = from;
    this.#to = [];
    return '250 2.1.0 ok';
  }

  #recipient(argument: string): string {
    const [, to] = /^TO:<((?:"[^"<>]+"|[^\s"<>@]+)@[^\s"<>@]+)>$/i.exec(argument) ?? [];
    if (this.#from === undefined) return '503 5.5.1 need MAIL command';
    if (to === undefined) return '501 5.1.3 bad recipient address syntax';
    const rejectRecipient = this.#deps.rejectRecipient(to);
    if (rejectRecipient !== undefined) return rejectRecipient;
    this.#to.push(to);
    return '250 2.1.5 ok';
  }
}

/** Maps a mock service's HTTP status to an SMTP reply. */
function replyOf({ status, body }: ServiceResponse): string {
  const line = body.replace(/[\r\n]+/g, ' ');
  if (status < 300) return `250 2.0.0 ${line}`;
  return status === 429 || status >= 500 ? `451 4.3.0 ${line}` : `554 5.6.0 ${line}`;
}
