import { withoutErrorPage } from '../../contract/error-page.ts';
import { withoutJson } from '../base/error-text.ts';

/** Strips the integration name and attempt count, which the UI shows separately, and the markup of a response. */
export function failureReason(message: string): string {
  const cause = message.replace(/^.*?: notify retry canceled .*?after \d+ attempts: /su, '');
  return withoutJson(withoutErrorPage(cause));
}
