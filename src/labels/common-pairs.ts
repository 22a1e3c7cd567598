import { Pairs } from './pairs.ts';

/**
 * The pairs of the first set that all other sets share. As in Alertmanager, an absent name equals
 * an empty value.
 */
export function commonPairs([first, ...others]: readonly Pairs[]): Pairs {
  if (first === undefined) return Pairs.empty;
  const common = [...first.entries()].filter(([name, value]) =>
    others.every((other) => other.get(name) === value),
  );
  return common.length === first.size ? first : Pairs.of(Object.fromEntries(common));
}
