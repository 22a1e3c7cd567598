import { createPatch, FILE_HEADERS_ONLY } from 'diff';

/** More context could show the credentials of a neighbouring section. */
const CONTEXT_LINES = 1;

export function unifiedDiff(path: string, before: string, after: string): string {
  const options = { context: CONTEXT_LINES, headerOptions: FILE_HEADERS_ONLY };
  return createPatch(
    path,
    withLineFeeds(before),
    withLineFeeds(after),
    undefined,
    undefined,
    options,
  );
}

/** The library would read a file whose lines end with a lone carriage return as one line, and print all of it. */
function withLineFeeds(text: string): string {
  return text.replace(/\r(?!\n)/g, '\n');
}
