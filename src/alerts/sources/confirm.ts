import { CodedError } from '../../base/errors.ts';

/** Sends a GET request and resolves with the response status. */
export type Visit = (url: string) => Promise<number>;

/**
 * Confirms a subscription by requesting its confirmation URL. That URL is untrusted input, so it must use HTTPS and
 * be on one of `hosts`.
 * @throws CodedError `source.confirm` with instructions for confirming manually
 */
export async function confirmSubscription(
  url: string,
  hosts: readonly string[],
  visit: Visit,
): Promise<string> {
  const { protocol, host } = URL.canParse(url) ? new URL(url) : { protocol: '', host: '' };
  if (protocol !== 'https:' || !hosts.includes(host))
    throw new CodedError(
      'source.confirm',
      `subscription not confirmed: add ${JSON.stringify(host)} to confirm_hosts if you trust it, or open ${url} yourself`,
    );
  const status = await visit(url);
  if (status < 200 || status > 299)
    throw new CodedError(
      'source.confirm',
      `subscription not confirmed: ${host} returned ${status}`,
    );
  return `the subscription is confirmed at ${host}`;
}
