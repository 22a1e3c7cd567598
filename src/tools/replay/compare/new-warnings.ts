import type { Caveat } from '../replayer.ts';
import { type ConfigWarning, formatWarning } from '../../../config/problem.ts';

/** The warnings in `now` beyond those in `old`. Ignores lines and list positions, which any edit moves, and the notation of matchers. */
export function newWarnings(
  old: readonly ConfigWarning[],
  now: readonly ConfigWarning[],
): readonly Caveat[] {
  const keyOf = ({ code, message, path }: ConfigWarning): string =>
    `${code} ${path.replace(/match(?:ers|_re)?\b.*/, '')} ${message}`.replaceAll(
      /\[\d+]|line \d+|\S*:\d+/g,
      '',
    );
  const known = Map.groupBy(old, keyOf);
  return [...Map.groupBy(now, keyOf)].flatMap(([key, warnings]) => {
    const before = known.get(key) ?? [];
    if (warnings.length <= before.length) return [];
    const moved = warnings.filter(({ path }) => !before.some((each) => each.path === path));
    return (moved.length > 0 ? moved : warnings).map((warning) => ({
      message: formatWarning(warning),
      identity: `${key} ${warnings.length}`,
    }));
  });
}
