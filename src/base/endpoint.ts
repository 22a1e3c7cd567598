export interface Endpoint {
  /** An IP literal. */
  readonly host: string;
  readonly port: number;
}

/** Go's `net.JoinHostPort`: `10.0.0.1:9094`, `[fd00::1]:9094`. */
export function formatEndpoint({
  host,
  port,
}: {
  readonly host: string;
  readonly port: number;
}): string {
  return `${host.includes(':') ? `[${host}]` : host}:${port}`;
}

const LIST_HINT = ' (expected one address without commas; repeat a flag that accepts several)';

/**
 * Go's `net.SplitHostPort`: `host:port` or `[host]:port`; either part may be empty. @throws the
 * error that `createError` builds from Go's message
 */
export function splitHostPort(
  address: string,
  createError: (message: string) => Error,
): { readonly host: string; readonly port: string } {
  const invalid = (problem: string): Error =>
    createError(
      `address ${address}: ${problem} in address${address.includes(',') ? LIST_HINT : ''}`,
    );
  const colon = address.lastIndexOf(':');
  if (colon < 0) throw invalid('missing port');
  let host = address.slice(0, colon);
  if (address.startsWith('[')) {
    const end = address.indexOf(']');
    if (end < 0) throw invalid("missing ']'");
    if (end + 1 !== colon)
      throw invalid(address[end + 1] === ':' ? 'too many colons' : 'missing port');
    host = address.slice(1, end);
  } else if (host.includes(':')) throw invalid('too many colons');
  const port = address.slice(colon + 1);
  for (const bracket of '[]')
    if ((host + port).includes(bracket)) throw invalid(`unexpected '${bracket}'`);
  return { host, port };
}
