import type { Pairs } from '../../labels/pairs.ts';
import { goQuote, quoteMeta } from '../../base/go-quote.ts';

/** The page with a receiver's alerts, or one of its groups'. `externalUrl` has no slash at the end. */
export function alertsLink(externalUrl: string, receiver: string, groupLabels?: Pairs): string {
  // The page takes the receiver as a regular expression.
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
