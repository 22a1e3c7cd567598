import type { Report } from '../../../base/schema/schema.ts';

type Given = Readonly<Record<string, unknown>>;

export function countGiven(given: Given, keys: readonly string[]): number {
  return keys.filter((key) => given[key] !== undefined).length;
}

/** Reports an error, in Alertmanager's wording, if more than one of `keys` is set. */
export function atMostOne(
  given: Given,
  keys: readonly string[],
  prefix: string,
  report: Report,
): void {
  if (countGiven(given, keys) < 2) return;
  const names = `${keys.slice(0, -1).join(', ')} & ${keys.at(-1) ?? ''}`;
  report(`at most one of ${prefix}${names} must be configured`, { code: 'exclusive' });
}

/** Rejects secret references: like Alertmanager, Tocsin has no secret manager. */
export function noReferences(given: Given, report: Report): void {
  for (const key of Object.keys(given)) {
    if (!key.endsWith('_ref') || given[key] === undefined) continue;
    report('cannot use a secret reference: secret managers are not supported', {
      code: 'unsupported',
      path: [key],
    });
  }
}
