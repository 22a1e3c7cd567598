/** More context could show the credentials of a neighbouring section. */
const CONTEXT_LINES = 1;

/** A unified diff with one hunk, for texts that differ in a few nearby lines. */
export function unifiedDiff(path: string, before: string, after: string): string {
  const lines = compareLines(linesOf(before), linesOf(after));
  const isChanged = (line: string): boolean => !line.startsWith(' ');
  const start = Math.max(0, lines.findIndex(isChanged) - CONTEXT_LINES);
  const hunk = lines.slice(start, lines.findLastIndex(isChanged) + 1 + CONTEXT_LINES);
  const rangeWithout = (sign: string): string =>
    `${start + 1},${hunk.filter((line) => !line.startsWith(sign)).length}`;
  const body = hunk.map((line) =>
    /[\r\n]$/.test(line) ? line.replace(/\r$/, '\n') : `${line}\n\\ No newline at end of file\n`,
  );
  return `--- ${path}\n+++ ${path}\n@@ -${rangeWithout('+')} +${rangeWithout('-')} @@\n${body.join('')}`;
}

/** Each line includes its line break. */
function linesOf(text: string): readonly string[] {
  return text.split(/(?<=\n|\r(?!\n))/);
}

/** Prefixes each line with a space, `-` or `+`. */
function compareLines(before: readonly string[], after: readonly string[]): readonly string[] {
  const lines: string[] = [];
  let [i, k] = [0, 0];
  while (i < before.length || k < after.length) {
    const [removed, added] = nextMatch(before, i, after, k);
    lines.push(
      ...before.slice(i, i + removed).map((line) => `-${line}`),
      ...after.slice(k, k + added).map((line) => `+${line}`),
      ...before.slice(i + removed, i + removed + 1).map((line) => ` ${line}`),
    );
    i += removed + 1;
    k += added + 1;
  }
  return lines;
}

/** The fewest lines to remove and add until the texts match again, or both have ended. */
function nextMatch(
  before: readonly string[],
  i: number,
  after: readonly string[],
  k: number,
): readonly [removed: number, added: number] {
  // Prefers the unchanged end of the file to a similar line in the next schedule.
  const extra = after.length - k - (before.length - i);
  if (
    extra > 0 &&
    before[i] !== after[k] &&
    before.slice(i).every((line, n) => line === after[k + extra + n])
  )
    return [0, extra];
  for (let distance = 0; ; distance++)
    for (let removed = 0; removed <= distance; removed++)
      if (before[i + removed] === after[k + distance - removed])
        return [removed, distance - removed];
}
