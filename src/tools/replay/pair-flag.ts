import { UsageError } from '../../cli/command.ts';

/** Splits each value of a repeatable flag at its first `=`. @throws UsageError */
export function parsePairs(
  flag: string,
  syntax: string,
  values: readonly string[],
): ReadonlyMap<string, string> {
  return new Map(
    values.map((text) => {
      const at = text.indexOf('=');
      if (at <= 0)
        throw new UsageError(`invalid ${flag} ${JSON.stringify(text)}: expected ${syntax}`);
      return [text.slice(0, at), text.slice(at + 1).replace(/^"(.*)"$/s, '$1')];
    }),
  );
}
