import type { ConfigWarning } from '../../config/problem.ts';

/** The warnings in `now` beyond those in `old`. Lines and list positions are ignored, because any edit moves them. */
export function newWarnings(
  old: readonly ConfigWarning[],
  now: readonly ConfigWarning[],
): readonly ConfigWarning[] {
  const keyOf = ({ code, message, path }: ConfigWarning): string =>
    `${code} ${path} ${message}`.replaceAll(/\[\d+]|line \d+|\S*:\d+/g, '');
  const known = Map.groupBy(old, keyOf);
  return [...Map.groupBy(now, keyOf)].flatMap(([key, warnings]) => {
    const before = known.get(key) ?? [];
    if (warnings.length <= before.length) return [];
    const moved = warnings.filter(({ path }) => !before.some((each) => each.path === path));
    return moved.length > 0 ? moved : warnings;
  });
}
