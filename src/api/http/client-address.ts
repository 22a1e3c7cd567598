/** The IP address of a socket's peer. A listener on all interfaces reports an IPv4 client as `::ffff:10.0.0.1`. */
export function clientAddress(socket: {
  readonly remoteAddress?: string | undefined;
}): string | undefined {
  return socket.remoteAddress?.replace(/^::ffff:/, '');
}
