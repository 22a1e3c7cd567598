import { createHmac } from 'node:crypto';
import { createServer, type Socket } from 'node:net';
import { createServer as createTlsServer, TLSSocket } from 'node:tls';
import { fixture } from './certificates.ts';
import { listen, type TestServer } from './test-server.ts';

export interface ReceivedMail {
  readonly from: string;
  readonly to: readonly string[];
  /** The message, with dot-stuffing removed. */
  readonly data: string;
}

export interface SmtpConversation {
  /** The TLS socket, after STARTTLS. */
  socket: Socket;
  /** The client's commands, without message data. */
  readonly lines: string[];
  readonly mails: ReceivedMail[];
  secure: boolean;
  /** The mechanism and user of a successful login. */
  login?: { readonly method: string; readonly user: string; readonly identity?: string };
}

export interface SmtpOptions {
  /** Defaults to a free port. */
  readonly port?: number;
  /** Receives each accepted message. The server then records nothing, so that it can run indefinitely. */
  readonly onMail?: (mail: ReceivedMail) => void;
  /** Defaults to `starttls`. `implicit` is TLS from the first byte. */
  readonly tls?: 'implicit' | 'starttls' | 'none';
  /** The AUTH mechanisms to announce. */
  readonly auth?: string;
  /** Additional lines for the EHLO response. */
  readonly announces?: readonly string[];
  readonly user?: string;
  readonly password?: string;
  /**
   * Overrides the response to a line; `null` sends nothing. `line` is `mail` at the end of a message, and `greeting`
   * for a new connection.
   */
  readonly respond?: (line: string, conversation: SmtpConversation) => string | null | undefined;
}

/** A loopback SMTP server that records what it receives. */
export interface SmtpServer extends Pick<TestServer, 'port' | 'connections' | 'close'> {
  readonly conversations: readonly SmtpConversation[];
  /** In order of arrival. */
  readonly mails: readonly ReceivedMail[];
}

const CERTIFICATE = { cert: fixture('server'), key: fixture('server-key') };
const CHALLENGE = '<1.2@test>';

/** Starts an SMTP server that accepts everything unless `respond` overrides it. */
export async function startSmtpServer(options: SmtpOptions = {}): Promise<SmtpServer> {
  const conversations: SmtpConversation[] = [];
  const mails: ReceivedMail[] = [];
  const onSocket = (socket: Socket): void => {
    const secure = socket instanceof TLSSocket;
    const conversation: SmtpConversation = { socket, lines: [], mails: [], secure };
    if (options.onMail === undefined) conversations.push(conversation);
    new ServerSession(options, conversation, mails).begin(socket);
  };
  const server =
    options.tls === 'implicit'
      ? createTlsServer(CERTIFICATE, onSocket).on('tlsClientError', () => undefined)
      : createServer(onSocket);
  return { ...(await listen(server, options.port)), conversations, mails };
}

/** The server side of one connection. */
class ServerSession {
  readonly #options: SmtpOptions;
  readonly #conversation: SmtpConversation;
  readonly #mails: ReceivedMail[];
  #socket: Socket | undefined;
  #unread = '';
  /** If set, handles the next line instead of the command parser. */
  #next: ((line: string) => string) | undefined;
  #from = '';
  #to: string[] = [];
  #data: string[] | undefined;

  constructor(options: SmtpOptions, conversation: SmtpConversation, mails: ReceivedMail[]) {
    this.#options = options;
    this.#conversation = conversation;
    this.#mails = mails;
  }

  begin(socket: Socket): void {
    this.#listen(socket);
    this.#reply(this.#override('greeting') ?? '220 test ESMTP');
  }

  #listen(socket: Socket): void {
    this.#socket = socket;
    socket.on('error', () => undefined);
    socket.on('data', (chunk: Buffer) => {
      const lines = (this.#unread + chunk.toString('utf8')).split('\r\n');
      this.#unread = lines.pop() ?? '';
      for (const line of lines) this.#line(line);
    });
  }

  #reply(text: string): void {
    if (text !== '' && this.#socket?.writable === true) this.#socket.write(`${text}\r\n`);
  }

  /** The test's override for `line`; an empty string sends nothing. */
  #override(line: string): string | undefined {
    const reply = this.#options.respond?.(line, this.#conversation);
    return reply === null ? '' : reply;
  }

  #line(line: string): void {
    if (this.#data !== undefined) {
      if (line === '.') this.#mailEnds(this.#data);
      else this.#data.push(line.startsWith('.') ? line.slice(1) : line);
      return;
    }
    if (this.#options.onMail === undefined) this.#conversation.lines.push(line);
    const next = this.#next;
    this.#next = undefined;
    const own = this.#override(line);
    if (own === undefined) this.#reply(next === undefined ? this.#command(line) : next(line));
    else this.#reply(own);
  }

  #mailEnds(lines: readonly string[]): void {
    this.#data = undefined;
    const own = this.#override('mail');
    if (own === undefined || own.startsWith('250')) {
      const mail = { from: this.#from, to: this.#to, data: lines.join('\r\n') };
      if (this.#options.onMail === undefined) {
        this.#mails.push(mail);
        this.#conversation.mails.push(mail);
      } else this.#options.onMail(mail);
    }
    this.#reply(own ?? '250 ok');
  }

  #command(line: string): string {
    const [, word = '', rest = ''] = /^(\w+) ?(.*)$/.exec(line) ?? [];
    switch (word.toUpperCase()) {
      case 'EHLO':
        return this.#hello();
      case 'STARTTLS':
        return this.#startTls();
      case 'AUTH':
        return this.#auth(rest);
      case 'MAIL':
        this.#from = address(rest);
        this.#to = [];
        return '250 ok';
      case 'RCPT':
        this.#to.push(address(rest));
        return '250 ok';
      case 'DATA':
        this.#data = [];
        return '354 go on';
      case 'QUIT':
        this.#socket?.end('221 bye\r\n');
        return '';
      case 'HELO':
      case 'RSET':
        return '250 ok';
      default:
        return '502 what?';
    }
  }

  #hello(): string {
    const { tls = 'starttls', auth, announces = [] } = this.#options;
    const lines = ['test', ...announces];
    if (tls === 'starttls' && !this.#conversation.secure) lines.push('STARTTLS');
    if (auth !== undefined) lines.push(`AUTH ${auth}`);
    return lines.map((line, i) => `250${i === lines.length - 1 ? ' ' : '-'}${line}`).join('\r\n');
  }

  #startTls(): string {
    const plain = this.#socket;
    const { tls = 'starttls' } = this.#options;
    if (tls !== 'starttls' || plain === undefined) return '502 no TLS here';
    this.#reply('220 go on');
    plain.removeAllListeners('data');
    const secured = new TLSSocket(plain, { ...CERTIFICATE, isServer: true });
    secured.on('secure', () => (this.#conversation.secure = true));
    this.#conversation.socket = secured;
    this.#listen(secured);
    return '';
  }

  #auth(rest: string): string {
    const [method = '', initial = ''] = rest.split(' ');
    const { user = 'user', password = 'pass' } = this.#options;
    const interpret = (isGood: boolean, identity?: string): string => {
      if (!isGood) return '535 5.7.8 no';
      this.#conversation.login = { method, user, ...(identity !== undefined && { identity }) };
      return '235 welcome';
    };
    if (method === 'PLAIN') {
      const [identity = '', ...given] = decoded(initial).split('\0');
      return interpret(given.join('\0') === `${user}\0${password}`, identity);
    }
    if (method === 'LOGIN') {
      this.#next = (name) => {
        this.#next = (word) => interpret(decoded(name) === user && decoded(word) === password);
        return '334 UGFzc3dvcmQ6';
      };
      return '334 VXNlcm5hbWU6';
    }
    this.#next = (response) => {
      const digest = createHmac('md5', password).update(CHALLENGE).digest('hex');
      return interpret(decoded(response) === `${user} ${digest}`);
    };
    return `334 ${Buffer.from(CHALLENGE).toString('base64')}`;
  }
}

function decoded(base64: string): string {
  return Buffer.from(base64, 'base64').toString('utf8');
}

function address(rest: string): string {
  return /<(.*?)>/.exec(rest)?.[1] ?? '';
}
