import type SMTPConnection from 'nodemailer/lib/smtp-connection';
import { messageOf, stackOf, withStack } from '../../../base/errors.ts';
import { redactText } from '../../../go/http-client/redact-text.ts';
import { REDACTED, redactAckLinks } from '../../../go/http-client/redact-url.ts';
import { type Rejection, SmtpError } from './smtp-sender.ts';

type NodemailerError = SMTPConnection.SMTPError;

export const SEND_STEP = 'send mail';
const DELIVERY_STEP = 'delivery failure';

/** Maximum characters of a server response in an error message. */
const TEXT_LIMIT = 2048;
const CONNECTION_LIMIT =
  /too many (?:\w+ ){0,2}(?:connections|sessions)|(?:connections?|thread) limit/i;

/**
 * Combines Alertmanager's name for the failed step with the server's response. `fallbackStep` is used if the error
 * names no step. `secrets` are redacted, because the server may echo them.
 */
export function smtpError(
  error: unknown,
  fallbackStep: string,
  secrets: readonly string[],
): SmtpError {
  const text = sanitize(textOf(error), secrets);
  const { responseCode: replyCode } = error as NodemailerError;
  const step = stepOf(error as NodemailerError) ?? fallbackStep;
  const isTooLarge = isSizeRejection(error as NodemailerError);
  const hint = isStartTlsRequired({ replyCode, message: text })
    ? " (set 'require_tls' to true)"
    : '';
  return new SmtpError(`${step}: ${text}${hint}`, {
    retry: true,
    replyCode,
    isTooLarge,
    ...withStack(stackOf(error)),
  });
}

/** nodemailer also enforces the size that the server announces. Source: RFC 1870, and RFC 3463 for 5.2.3 and 5.3.4. */
function isSizeRejection({ code, command, response }: NodemailerError): boolean {
  if (response === undefined) return code === 'EMESSAGE' && command === 'MAIL FROM';
  return /^552\b.*(5\.2\.3|5\.3\.4|size|length|too (large|big))/is.test(response);
}

/**
 * Whether the server rejected a send for too many connections. The codes vary (usually 421 or 432), so the text is
 * matched.
 */
export function isConnectionLimit(error: unknown): boolean {
  return (
    error instanceof SmtpError &&
    error.replyCode !== undefined &&
    CONNECTION_LIMIT.test(error.message)
  );
}

/** Whether the server rejected a command because the connection is not encrypted. Source: RFC 3207 4. */
export function isStartTlsRequired({
  replyCode,
  message,
}: Pick<SmtpError, 'replyCode' | 'message'>): boolean {
  return replyCode === 530 && /STARTTLS/i.test(message);
}

/** Whether the connection failed during the mail transaction, so the server may have accepted the message. */
export function isInterrupted({ replyCode, message }: SmtpError): boolean {
  return replyCode === undefined && message.startsWith(`${SEND_STEP}:`);
}

/** Whether the server rejected the message permanently after it had received it, as for an invalid header. */
export function isMessageRejected({ replyCode = 0, message }: SmtpError): boolean {
  return replyCode >= 500 && message.startsWith(`${DELIVERY_STEP}:`);
}

/** Whether the server replied with 5xx. A rejected login is excluded: it has its own backoff, and ends with a new password. */
export function isPermanentReply(error: unknown): boolean {
  return error instanceof SmtpError && (error.replyCode ?? 0) >= 500 && error.pauseMs === undefined;
}

/** The error for a step that was aborted. */
export function abortedError(fallbackStep: string, signal: AbortSignal): SmtpError {
  return new SmtpError(`${fallbackStep}: ${messageOf(signal.reason)}`, { retry: true });
}

/** Converts nodemailer's error for a rejected recipient. */
export function rejectionOf(error: NodemailerError, secrets: readonly string[]): Rejection {
  return {
    address: error.recipient ?? '',
    temporary: error.responseCode === undefined || error.responseCode < 500,
    reason: sanitize(textOf(error), secrets),
  };
}

/** nodemailer names the command; `code` distinguishes a rejected DATA command from a rejected message. */
function stepOf({ command = '', code, response }: NodemailerError): string | undefined {
  switch (command) {
    case 'CONN':
      return code === 'EPROTOCOL' ? 'create SMTP client' : undefined;
    case 'EHLO':
    case 'HELO':
      return 'send EHLO command';
    case 'STARTTLS':
      return response === undefined
        ? 'send STARTTLS command'
        : "'require_tls' is true (default) but the server does not support STARTTLS";
    case 'MAIL FROM':
      return 'send MAIL command';
    case 'RCPT TO':
      return 'send RCPT command';
    case 'DATA':
      return code === 'EMESSAGE' ? DELIVERY_STEP : 'send DATA command';
    default:
      return undefined;
  }
}

interface Details {
  /** Node reports failures of several addresses as an AggregateError with an empty message. */
  readonly errors?: readonly unknown[];
  /** The server's explanation for rejecting a token. */
  readonly reason?: unknown;
}

function textOf(error: unknown): string {
  const { response, errors, reason } = error as NodemailerError & Details;
  if (typeof response === 'string') {
    return typeof reason === 'string' && reason !== '' ? `${response} (${reason})` : response;
  }
  const message = messageOf(error);
  return message === '' && Array.isArray(errors) ? errors.map(messageOf).join('; ') : message;
}

/** Redacts, joins lines and truncates. Truncation comes last, or part of a secret could remain. */
function sanitize(text: string, secrets: readonly string[]): string {
  const sensitive = secrets.filter((secret) => secret.length > 1);
  const safe = redactText(redactAckLinks(text), sensitive, REDACTED).replace(/[\r\n]+/g, ' ');
  return safe.length > TEXT_LIMIT ? `${safe.slice(0, TEXT_LIMIT)}…` : safe;
}
