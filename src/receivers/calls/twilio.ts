import { isIP } from 'node:net';
import type { SendResult } from '../../notify/notifier.ts';

/** Reference: https://www.twilio.com/docs/api/errors/21609 */
const INVALID_STATUS_CALLBACK = /"code":\s*21609\b/;
const PRIVATE_DOMAIN = /\.(?:local|localhost|localdomain|internal|lan|svc|home\.arpa)$/;

export type TwilioResource = 'call' | 'message';

/** What a request creates, if it is one to Twilio's API. With `url_file`, only the parameters tell. */
export function twilioResourceOf(
  url: string | undefined,
  form: Readonly<Record<string, string>> = {},
): TwilioResource | undefined {
  if (url?.includes('/Calls.json') ?? 'Twiml' in form) return 'call';
  return (url?.includes('/Messages.json') ?? 'Body' in form) ? 'message' : undefined;
}

export function isStatusCallbackRejected(result: SendResult): boolean {
  return result.kind === 'failed' && INVALID_STATUS_CALLBACK.test(result.message);
}

/** Judges by the name alone, so a host that passes may still be unreachable from the internet. */
export function hasPublicHostName(url: string): boolean {
  const { hostname } = new URL(url);
  return hostname.includes('.') && isIP(hostname) === 0 && !PRIVATE_DOMAIN.test(hostname);
}
