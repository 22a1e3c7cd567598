// Predicts what the server will allow. The browser has no RE2, so in doubt an action stays enabled and the server decides.
import type { AlertGroup } from '../../contract/alerts.ts';
import type { Labels } from '../../contract/common.ts';
import type { MeResponse } from '../../contract/status.ts';
import { type Matcher, matchersOf, sameMatcher } from '../base/matchers.ts';

type Matchers = readonly Matcher[];

/** The matchers of each grant that allows silencing. An empty scope covers all alerts. */
export function grantedScopes(grants: MeResponse['grants']): readonly Matchers[] {
  if (grants === undefined) return [[]];
  return grants
    .filter(({ role }) => role === 'responder' || role === 'admin')
    .map(({ matchers }) =>
      matchers.map(({ name, operator, value }) => ({ name, operator, value })),
    );
}

export function coversAlert(scopes: readonly Matchers[], labels: Labels): boolean {
  const absent = scopes.flat().map(({ name }) => [name, ''] as const);
  return coversSilence(scopes, matchersOf({ ...Object.fromEntries(absent), ...labels }));
}

export type GroupLabels = Pick<AlertGroup, 'labels' | 'shared' | 'differing'>;

/** Whether any alert of a group may be covered. The values of its `differing` labels are unknown. */
export function mayCoverGroup(
  scopes: readonly Matchers[],
  { labels, shared, differing }: GroupLabels,
): boolean {
  const decidable = scopes.map((scope) => scope.filter(({ name }) => !differing.includes(name)));
  return coversAlert(decidable, { ...shared, ...labels });
}

export function coversSilence(scopes: readonly Matchers[], matchers: Matchers): boolean {
  return scopes.some((scope) => scope.every((required) => mayImply(matchers, required)));
}

/**
 * Adds the matchers of the first grant that `matchers` do not contradict, preferring one that covers `labels`.
 * Leaves a contradiction alone, because the result would be a silence that matches nothing.
 */
export function withGrant(
  scopes: readonly Matchers[],
  matchers: Matchers,
  labels?: Labels,
): Matchers {
  if (coversSilence(scopes, matchers)) return matchers;
  const scope = scopes
    .filter((each) => labels === undefined || coversAlert([each], labels))
    .find((each) => each.every((required) => !contradicts(matchers, required)));
  return [...matchers, ...(scope ?? []).filter((required) => !mayImply(matchers, required))];
}

/** The matchers that contradict the grants, such as another team's label. Empty if adding matchers can satisfy one. */
export function conflictsOf(scopes: readonly Matchers[], matchers: Matchers): Matchers {
  const conflicts = scopes.map((scope) =>
    matchers.filter((matcher) => scope.some((required) => contradicts([matcher], required))),
  );
  return conflicts.some(({ length }) => length === 0) ? [] : [...new Set(conflicts.flat())];
}

function mayImply(matchers: Matchers, required: Matcher): boolean {
  const isPinned = matchers.some(
    ({ name, operator, value }) =>
      name === required.name && (operator === '=' || (operator === '=~' && !/\.[*+]/.test(value))),
  );
  if (matchers.some((matcher) => sameMatcher(matcher, required))) return true;
  return isPinned && !contradicts(matchers, required);
}

function contradicts(matchers: Matchers, required: Matcher): boolean {
  return matchers.some(
    ({ name, operator, value }) =>
      name === required.name && operator === '=' && !mayMatch(required, value),
  );
}

function mayMatch({ operator, value: expected }: Matcher, value: string): boolean {
  if (!operator.endsWith('~')) return (value === expected) === (operator === '=');
  // `.` and `\s` match other white space in RE2.
  if (/[^\S ]/.test(value)) return true;
  try {
    // Unicode mode rejects the RE2 syntax that JavaScript would otherwise misread.
    return new RegExp(`^(?:${expected})$`, 'u').test(value) === (operator === '=~');
  } catch {
    return true;
  }
}
