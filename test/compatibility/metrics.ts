interface Metric {
  readonly type: string;
  readonly labels: readonly string[];
}

/**
 * The metrics of a released docs/reference/metrics.md that the current one lacks, or lists with another type or without
 * one of their labels. test/acceptance/metrics-reference.spec.ts compares the current page with the server.
 */
export function brokenMetrics(releasedPage: string, currentPage: string): string[] {
  const released = metricsOf(releasedPage);
  if (released.size === 0) throw new Error('the released metrics reference lists no metrics');
  const current = metricsOf(currentPage);
  return Array.from(released)
    .filter(([name, { type, labels }]) => {
      const now = current.get(name);
      return now?.type !== type || !labels.every((label) => now.labels.includes(label));
    })
    .map(([name]) => name);
}

function metricsOf(page: string): Map<string, Metric> {
  const rows = page.matchAll(/^\| `(\w+)` \| (\w+) \| ([^|]*)\|/gm);
  return new Map(
    Array.from(rows, ([, name = '', type = '', cell = '']) => [
      name,
      { type, labels: cell.match(/`\w+`/g) ?? [] },
    ]),
  );
}
