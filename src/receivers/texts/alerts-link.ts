import type { Pairs } from '../../labels/pairs.ts';
import { goQuote, quoteMeta } from '../../base/encoding/go-quote.ts';
import type { Notification } from '../../notify/notifier.ts';

/** A longer link loses its group filter, so that it does not displace the alerts. */
const MAX_LINK_LENGTH = 500;

/** The web UI link to the alerts of a notification's group. */
export function groupLink(externalUrl: string, { receiver, groupLabels }: Notification): string {
  const filtered = alertsLink(externalUrl, receiver, groupLabels);
  return filtered.length <= MAX_LINK_LENGTH ? filtered : alertsLink(externalUrl, receiver);
}

/** The web UI link to the alerts of a receiver or one of its groups. `externalUrl` has no trailing slash. */
export function alertsLink(externalUrl: string, receiver: string, groupLabels?: Pairs): string {
  // The web UI treats the receiver as a regular expression.
  const link = `${externalUrl}/#/alerts?receiver=${encoded(quoteMeta(receiver))}`;
  if (groupLabels === undefined || groupLabels.size === 0) return link;
  const matchers = Array.from(
    groupLabels.entries(),
    ([name, value]) => `${/^[a-zA-Z_]\w*$/.test(name) ? name : goQuote(name)}=${goQuote(value)}`,
  );
  return `${link}&filter=${encoded(`{${matchers.join(',')}}`)}`;
}

function encoded(text: string): string {
  return encodeURIComponent(text.toWellFormed());
}
