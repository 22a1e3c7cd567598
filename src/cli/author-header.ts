export const AUTHOR_HEADER = 'x-tocsin-author';

/** The header that names a user for the audit log. Percent-encoded, because `fetch` allows only Latin-1 in a header. */
export function authorHeader(user: string): Readonly<Record<string, string>> {
  return user === '' ? {} : { [AUTHOR_HEADER]: encodeURIComponent(user) };
}
