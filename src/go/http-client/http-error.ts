import { DnsError } from '../dns/resolver.ts';
import { messageOf, stackOf, withStack } from '../../base/errors.ts';
import { ABORTED, HttpError } from './http-sender.ts';

/**
 * Formats a request error as Go does: `Post "<redacted>": connect ECONNREFUSED 127.0.0.1:9`. The address is kept; the
 * path and query never appear.
 */
export function httpError(method: string, error: unknown, signal: AbortSignal): HttpError {
  const operation = method.charAt(0).toUpperCase() + method.slice(1).toLowerCase();
  const code = signal.aborted ? ABORTED : codeOf(error);
  const message =
    signal.aborted && !(error instanceof DnsError) ? messageOf(signal.reason) : describe(error);
  return new HttpError(code, `${operation} "<redacted>": ${message}`, withStack(stackOf(error)));
}

/** An error whose message needs no redaction. The sender adds the method and `<redacted>`. */
export function requestError(code: string, message: string): HttpError {
  return new HttpError(code, message);
}

/** Node reports failures of several addresses as an AggregateError with an empty message. */
function describe(error: unknown): string {
  const message = messageOf(error);
  if (message !== '') return message;
  const several =
    typeof error === 'object' && error !== null && 'errors' in error ? error.errors : [];
  return Array.isArray(several) && several.length > 0
    ? several.map(messageOf).join('; ')
    : codeOf(error);
}

function codeOf(error: unknown): string {
  const code =
    typeof error === 'object' && error !== null && 'code' in error ? error.code : undefined;
  return typeof code === 'string' ? code : 'http_failed';
}
