// Sound but incomplete, like `implication.ts`. Assumes that `.` matches any character of a label value.
import { pinnedValues } from './implication.ts';
import { createMatcher, formatMatcher, type Matcher } from './matcher.ts';
import { type Branch, branchesOf } from '../../go/regexp/pattern-branches.ts';

const NEGATION = { '=': '!=', '!=': '=', '=~': '!~', '!~': '=~' } as const;

/** Gives equivalent matchers one form: sorted alternatives without anchors, `=` for one value, `!=""` for `.+`, and no `=~".*"`. */
export function normalizeMatchers(matchers: readonly Matcher[]): readonly Matcher[] {
  return matchers.flatMap((matcher) => {
    const { operator, name, value } = matcher;
    if (operator === '=' || operator === '!=') return matcher;
    const branches = branchesOf(value);
    // `match_re` adds these anchors.
    if (branches === undefined)
      return /^\^\(\?:.*\)\$$/s.test(value)
        ? matcher
        : createMatcher(operator, name, `^(?:${value})$`);
    const pattern = branches.map((each) => each.pattern).join('|');
    const equality = operator === '=~' ? '=' : '!=';
    if (pattern === '.*' && operator === '=~') return [];
    if (pattern === '.+') return createMatcher(NEGATION[equality], name, '');
    const [only, other] = branches;
    if (only?.isLiteral === true && other === undefined)
      return createMatcher(equality, name, only.prefix);
    return pattern === value ? matcher : createMatcher(operator, name, pattern);
  });
}

/** Lists with equal keys match the same label sets. */
export function matchersKey(matchers: readonly Matcher[]): string {
  const conditions = [...byLabel(matchers)].flatMap(([name, onLabel]) => {
    const values = pinnedValues(onLabel, name)?.filter((value) =>
      onLabel.every((matcher) => matcher.matchesValue(value)),
    );
    if (values === undefined) return onLabel.flatMap(conditionsOf);
    return JSON.stringify([name, ...new Set(values.sort())]);
  });
  return JSON.stringify([...new Set(conditions.sort())]);
}

/** Whether provably no label set matches all of `matchers`. */
export function areContradictory(matchers: readonly Matcher[]): boolean {
  return [...byLabel(matchers)].some(([name, onLabel]) =>
    isContradiction(onLabel, pinnedValues(onLabel, name)),
  );
}

/** `onLabel` are the normalized matchers of one label, and `values` are their `pinnedValues`. */
export function isContradiction(
  onLabel: readonly Matcher[],
  values: readonly string[] | undefined,
): boolean {
  if (values !== undefined) return values.length === 0;
  const conditions = new Set(onLabel.map(({ operator, value }) => `${operator} ${value}`));
  const [first = [], ...others] = onLabel
    .filter(({ operator }) => operator === '=~')
    .map(({ value }) => branchesOf(value))
    .filter((branches) => branches !== undefined);
  return (
    conditions.has('!~ .*') ||
    onLabel.some(({ operator, value }) => conditions.has(`${NEGATION[operator]} ${value}`)) ||
    others.some((branches) => branches.every((a) => first.every((b) => startDifferently(a, b))))
  );
}

function startDifferently(a: Branch, b: Branch): boolean {
  return !a.prefix.startsWith(b.prefix) && !b.prefix.startsWith(a.prefix);
}

function byLabel(matchers: readonly Matcher[]): ReadonlyMap<string, readonly Matcher[]> {
  return Map.groupBy(normalizeMatchers(matchers), ({ name }) => name);
}

/** Excluding several alternatives is the same as excluding each. */
function conditionsOf(matcher: Matcher): readonly string[] {
  const { operator, name, value } = matcher;
  const branches = operator === '!~' ? branchesOf(value) : undefined;
  return (
    branches?.map(({ isLiteral, prefix, pattern }) =>
      formatMatcher(
        isLiteral ? { name, operator: '!=', value: prefix } : { name, operator, value: pattern },
      ),
    ) ?? [formatMatcher(matcher)]
  );
}
