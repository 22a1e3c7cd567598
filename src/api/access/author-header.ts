import type { IncomingHttpHeaders } from 'node:http';
import { headerText } from '../../base/encoding/header-text.ts';

/** In characters. */
const MAX_LENGTH = 100;

/**
 * The unverified name in `X-Tocsin-Author`, or an empty string. Browsers cannot send UTF-8 in a header, so it may be
 * percent-encoded.
 */
export function authorOf(headers: IncomingHttpHeaders): string {
  const text = headerText(headers['x-tocsin-author']);
  return percentDecoded(text).trim().slice(0, MAX_LENGTH).toWellFormed();
}

function percentDecoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
