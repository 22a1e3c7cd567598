import { CodedError } from '../../../base/errors.ts';
import type { Secret } from '../../../base/secret.ts';
import type { OAuth2, TlsConfig } from '../../../go/http-client/config/schema.ts';

/** SMTP credentials. The password and secret are set inline or in a file that is read at every login. */
export interface SmtpAuth {
  /** Never empty. */
  readonly username: string;
  /** The authorization identity for PLAIN. */
  readonly identity: string;
  /** For PLAIN and LOGIN. */
  readonly password: Secret | undefined;
  readonly passwordFile: string | undefined;
  /** For CRAM-MD5. */
  readonly secret: Secret | undefined;
  readonly secretFile: string | undefined;
  /** Whether the password and secret come from `global`. */
  readonly isInherited?: boolean;
  /** The token source for XOAUTH2, which is preferred if the server offers it. */
  readonly oauth2?: OAuth2 | undefined;
}

export interface SmtpConfig {
  readonly host: string;
  /** Digits, as configured. */
  readonly port: string;
  /** The name given in EHLO. */
  readonly hello: string;
  /** TLS from the first byte. */
  readonly implicitTls: boolean;
  /** If true, sending fails without STARTTLS. If false, STARTTLS is not attempted. */
  readonly requireTls: boolean;
  readonly tls: TlsConfig;
  readonly auth: SmtpAuth | undefined;
}

export interface Mail {
  /** Plain addresses: `user@host`. */
  readonly from: string;
  /** Never empty. */
  readonly to: readonly string[];
  /** Includes the headers. */
  readonly message: Buffer;
  /** Whether it lets all other emails have a connection first. */
  readonly canWait?: boolean;
}

/** A rejected recipient. */
export interface Rejection {
  readonly address: string;
  /** Whether the reply code was 4xx. */
  readonly temporary: boolean;
  /** The server's response, with secrets redacted. */
  readonly reason: string;
}

/** If every recipient was rejected, nothing was sent. */
export interface Delivery {
  readonly rejections: readonly Rejection[];
}

export interface SmtpSender {
  /** Rejects with `SmtpError` for any failure other than rejected recipients, and promptly when `signal` aborts. */
  send(mail: Mail, signal: AbortSignal): Promise<Delivery>;
  close(): Promise<void>;
}

/** A failed send. The message contains no secrets. */
export class SmtpError extends CodedError {
  override readonly name = 'SmtpError';
  /** Whether a retry may succeed. */
  readonly retry: boolean;
  /** The SMTP reply code, if the server sent one. */
  readonly replyCode: number | undefined;
  /** The backoff after a rejected login. */
  readonly pauseMs: number | undefined;
  /** Whether the server may accept a smaller email. */
  readonly isTooLarge: boolean;

  constructor(message: string, options: SmtpErrorOptions) {
    const { retry, replyCode, pauseMs, isTooLarge = false, cause } = options;
    super('smtp_failed', message, { cause });
    this.retry = retry;
    this.replyCode = replyCode;
    this.pauseMs = pauseMs;
    this.isTooLarge = isTooLarge;
  }
}

interface SmtpErrorOptions {
  readonly retry: boolean;
  readonly replyCode?: number | undefined;
  readonly pauseMs?: number | undefined;
  readonly isTooLarge?: boolean;
  readonly cause?: unknown;
}
