import type { NotificationWarning } from '../../contract/history.ts';

/** Describes a redirect that dropped the content of a request, such as a 302 after a POST. */
export const REDIRECTED =
  'redirected to a page that did not receive the message, such as a login page: check the URL and the credentials';

/**
 * Marks a success after such a redirect, unless it asked for a sign-in. Some hosts, such as Google Apps Script, process
 * the request and then redirect to its result. After a failure, they would receive the notification again at every flush.
 */
export const REDIRECT_WARNING: NotificationWarning = {
  code: 'other',
  detail: `delivery unconfirmed: ${REDIRECTED}`,
};

/** Compares the text, because redaction copies warnings. */
export function isRedirectWarning({ detail }: NotificationWarning): boolean {
  return detail === REDIRECT_WARNING.detail;
}
