import { unescape } from 'node:querystring';
import { redactText } from './redact-text.ts';

export const REDACTED = '<redacted>';

/** A path segment that is a key rather than a word of the API, such as `chat.postMessage`. */
const KEY_SEGMENT = /^(?:(?=.*\d).{12,}|.{24,})$/;

/**
 * Removes a receiver's URL and its sensitive parts (user, password, path and query) from a response that echoes them.
 */
export function redactUrl(text: string, url: string): string {
  const parsed = URL.parse(url);
  const parts = [url, ...(parsed === null ? [] : sensitiveParts(parsed))];
  return redactText(
    text,
    parts.filter((part) => part.length > 1),
    REDACTED,
  );
}

function sensitiveParts(url: URL): readonly string[] {
  const { href, pathname, search, username, password } = url;
  const userinfo = unescape(`${username}:${password}`);
  return [
    href,
    pathname + search,
    pathname,
    ...pathname.split('/').filter((segment) => KEY_SEGMENT.test(segment)),
    search,
    ...url.searchParams.values(),
    username,
    password,
    // As sent in the Authorization header.
    userinfo === ':' ? '' : Buffer.from(userinfo).toString('base64'),
  ];
}

/** A truncated token matches too. */
const ACK_TOKEN = /(?<=ack\/)[0-9a-f]{16,}/gi;

/** Removes the tokens of acknowledgement links, which work without a login, from a response that echoes the request. */
export function redactAckLinks(text: string): string {
  return redactText(text, [ACK_TOKEN], REDACTED);
}
