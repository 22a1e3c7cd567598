import { withoutJson } from '../base/error-text.ts';

/** Strips the integration name and attempt count from an error; the UI shows those separately. */
export function failureReason(message: string): string {
  return withoutJson(message.replace(/^.*?: notify retry canceled .*?after \d+ attempts: /su, ''));
}
