import type { Alert } from '../../../alerts/alert.ts';
import { textPattern } from '../../../go/regexp/text-pattern.ts';

/** Selects alerts whose label or annotation values contain all of the texts, ignoring case. */
export function textFilter(texts: readonly string[]): (alert: Alert) => boolean {
  const patterns = texts.map(textPattern);
  return ({ labels, annotations }) =>
    patterns.every((pattern) => {
      const contains = (value: string): boolean => pattern.test(value);
      return labels.values.some(contains) || annotations.values.some(contains);
    });
}
