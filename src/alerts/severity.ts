import type { Pairs } from '../labels/pairs.ts';

export type Severity = 'critical' | 'warning' | 'info' | 'none';

/** Worst first. */
export const SEVERITIES: readonly Severity[] = ['critical', 'warning', 'info', 'none'];

const WORDS: ReadonlyMap<string, Severity> = new Map(
  (
    [
      ['critical', 'critical crit page fatal emergency disaster alert high error p0 p1 sev1'],
      ['warning', 'warning warn major medium ticket p2 sev2'],
      ['info', 'info information informational notice minor low p3 sev3'],
    ] as const
  ).flatMap(([severity, words]) => words.split(' ').map((word) => [word, severity] as const)),
);

/** Normalizes the common values of the `severity` or `priority` label. */
export function severityOf(labels: Pairs): Severity {
  const word = labels.get('severity') || labels.get('priority');
  return WORDS.get(word) ?? WORDS.get(word.toLowerCase()) ?? 'none';
}
