const PAGE_START = /<(?:!doctype html|html|head|body)[\s>]/i;
const HEADING = /<(?:title|h1)\b[^<>]*>([^<>]*)</i;

/** Replaces the HTML page at the end of an error, such as a proxy's, with its title. Also works if it is truncated. */
export function withoutErrorPage(error: string): string {
  const start = error.search(PAGE_START);
  if (start < 0) return error;
  const title = HEADING.exec(error.slice(start))?.[1]?.trim().replaceAll(/\s+/g, ' ') ?? '';
  const before = error.slice(0, start);
  if (title === '') return before.replace(/:? ?$/, '');
  // A title usually repeats the status code.
  return (before + title).replace(/\b(\d{3}): \1 /, '$1: ');
}
