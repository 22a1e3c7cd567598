/** `THREAD:error:CODE:LIBRARY:FUNCTION:REASON:FILE:LINE:DETAIL`. The thread and the last three fields are optional. */
const OPENSSL_ERROR =
  /(?:[\dA-F]{8,16}:)?error:[\dA-F]{8}:[\w ]*:\w*:([^:\n]+)(?::[\w./-]+:\d+:.*\n?)?/g;

const NOT_TLS = 'the port does not expect TLS; check the port, and the URL scheme or TLS settings';

const REMEDIES: ReadonlyMap<string, string> = new Map([
  ['wrong version number', NOT_TLS],
  ['packet length too long', NOT_TLS],
  ['no start line', 'expected PEM format, which starts with "-----BEGIN"'],
  ['key values mismatch', 'use the private key that belongs to the certificate'],
  ['tlsv13 alert certificate required', 'set a client certificate with cert_file and key_file'],
  ['tlsv1 alert protocol version', 'no common TLS version; check min_version and max_version'],
]);

/** Replaces the OpenSSL errors of common mistakes with their reason and remedy. Others keep their searchable code. */
export function explainOpenSslErrors(message: string): string {
  return message.replace(OPENSSL_ERROR, (error, reason: string) => {
    const remedy = REMEDIES.get(reason);
    return remedy === undefined ? error : `${reason} (${remedy})`;
  });
}
