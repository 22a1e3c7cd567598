/** The accepted differences from Alertmanager on the wire. docs/internals/alertmanager-differences.md repeats them. */
export const DIFFERENCES = {
  'SMTP envelope':
    '`MAIL FROM` declares `SIZE`, and `SMTPUTF8` only if an address needs it. Domains are in Punycode, a quoted local part keeps its quotes, and a repeated recipient is sent once.',
  '`Message-Id`':
    'The [idempotency key](../reference/delivery.md#idempotency-keys) at the domain of `from`.',
  'Address headers':
    'Only non-ASCII display names are encoded, and `;` between addresses becomes `,`. Alertmanager also encodes the addresses, which is invalid.',
  'Invalid email headers':
    'Line breaks become spaces, and lines over 998 bytes are folded. A configured `Date` replaces the default. Invalid names, `Content-Type`, `Content-Transfer-Encoding` and `MIME-Version` are ignored.',
  'Email body':
    'The default HTML has [another design](../reference/compatibility.md#templates). A part that renders empty is omitted, so that it cannot hide the other; one part always remains.',
  '`User-Agent`': '`Alertmanager/0.35.1 (Tocsin/VERSION)`, also for proxies.',
  '`Idempotency-Key`': 'Added to webhook requests.',
  'Omitted HTTP headers':
    '`Referer` after a redirect, because a URL can be secret. `Accept-Encoding` in OAuth 2.0 token requests.',
  URL: 'The host is in lower case, without a default port. Spaces, `"<>` and non-ASCII characters in a query are escaped. Escapes in a path, such as `%2F`, are never decoded.',
} as const;

export type Subject = keyof typeof DIFFERENCES;
