/** `10.0.0.1:9094`, `[fd00::1]:9094`, as Go joins them. */
export function formatEndpoint({
  host,
  port,
}: {
  readonly host: string;
  readonly port: number;
}): string {
  return `${host.includes(':') ? `[${host}]` : host}:${port}`;
}

/**
 * Go's `net.SplitHostPort`: `host:port` or `[host]:port`, either of which may be empty.
 * @throws what `refusal` makes of Go's message
 */
export function splitHostPort(
  address: string,
  refusal: (message: string) => Error,
): { readonly host: string; readonly port: string } {
  const refuse = (what: string): Error => refusal(`address ${address}: ${what} in address`);
  const colon = address.lastIndexOf(':');
  if (colon < 0) throw refuse('missing port');
  let host = address.slice(0, colon);
  if (address.startsWith('[')) {
    const end = address.indexOf(']');
    if (end < 0) throw refuse("missing ']'");
    if (end + 1 !== colon)
      throw refuse(address[end + 1] === ':' ? 'too many colons' : 'missing port');
    host = address.slice(1, end);
  } else if (host.includes(':')) throw refuse('too many colons');
  const port = address.slice(colon + 1);
  for (const bracket of '[]')
    if ((host + port).includes(bracket)) throw refuse(`unexpected '${bracket}'`);
  return { host, port };
}
