import { type Issue, list, type Report, type Schema, transform } from '../base/schema/schema.ts';
import type { MatcherParser } from '../labels/matchers/matcher-parser.ts';

/** What the main file defines for a section to refer to. */
export interface MainNames {
  readonly receivers: readonly { readonly name: string }[];
  readonly timeIntervals: ReadonlyMap<string, unknown>;
}

export interface SectionContext<Main = MainNames> {
  readonly main: Main;
  /** The path of the main file, for error messages. */
  readonly mainFile: string;
  /** Resolves a path against the directory of the extensions file. */
  readonly join: (path: string) => string;
  /** Like `join`, for a value that a team's file may have. Its path is relative to the root. */
  readonly joinAt: (path: Issue['path']) => (path: string) => string;
  /** Paths are relative to the section's key. */
  readonly report: Report;
}

/** Has the items of a section parsed one at a time, so that a reload does not block the event loop. See `ReadAhead`. */
export type InSteps = <Item>(item: Schema<Item>) => Schema<Item>;

/**
 * One top-level key of the extensions file. `Given` is the output of the schema, `Value` is what the feature reads from
 * `config.extensions`, and `Main` is the part of the main configuration that the section reads.
 */
export interface ExtensionSection<Given, Value = Given | undefined, Main = MainNames> {
  readonly key: string;
  /** A list that grows with the number of teams passes the schema of its items through `inSteps`. */
  schema(parser: MatcherParser, inSteps: InSteps): Schema<Given | undefined>;
  /**
   * Checks names and references, if the key is present. The server only warns about issues with the code
   * `undefined_name`, so `resolve` and the feature must tolerate those references.
   */
  check?(given: Given, context: SectionContext<Main>): void;
  /** Applies defaults and resolves paths. `given` is undefined if the key is absent. */
  resolve(given: Given | undefined, context: SectionContext<Main>): Value;
}

/** A section that is a list. An absent key is an empty list. */
export type ListSection<Item> = ExtensionSection<readonly Item[], readonly Item[]>;

/** A list without its null items. */
export function itemList<T>(item: Schema<T | undefined>): Schema<readonly T[] | undefined> {
  return transform(list(item), (items) => items?.filter((each) => each !== undefined));
}

export function checkUniqueNames(
  key: string,
  items: readonly { readonly name: string }[],
  report: Report,
): void {
  const seen = new Set<string>();
  for (const [i, { name }] of items.entries()) {
    if (seen.has(name))
      report(`${JSON.stringify(name)} is not unique in ${key}`, {
        code: 'duplicate_name',
        path: [i, 'name'],
      });
    seen.add(name);
  }
}
