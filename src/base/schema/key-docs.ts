// Types and helpers for `*.docs.ts` files, which describe the keys of the schema next to them. Only `npm run docs` and its
// specs import these files, so the server never loads the descriptions.
import { treeOf } from './scalar.ts';
import { readTree, type Schema } from './schema.ts';

export interface KeyDocs {
  /** Markdown. Links are relative to docs/reference. */
  readonly text: string;
  /** The default as a value taken from the code. Durations are in milliseconds. */
  readonly default?: unknown;
  /** Markdown, for a default that is not a constant, such as an inherited value. */
  readonly defaultText?: string;
  /** Only for keys that are required whatever the other keys are. */
  readonly required?: true;
  /** The value's strings are notification templates. */
  readonly template?: true;
  /** Describes the value's keys, or those of its items. A function allows recursion. */
  readonly section?: SectionDocs | (() => SectionDocs);
}

export type KeysDocs = Readonly<Record<string, string | KeyDocs>>;

/** Describes a map with fixed keys. Keys that share one `SectionDocs` share one table in the reference. */
export interface SectionDocs {
  /** The heading. Defaults to the key's path. */
  readonly name?: string;
  /** Markdown above the table. */
  readonly intro?: string;
  /** Defaults by key, for schemas that already have such a table. */
  readonly defaults?: Readonly<Record<string, unknown>>;
  /** In the order of the reference. */
  readonly keys: KeysDocs;
}

export function required(text: string): KeyDocs {
  return { text, required: true };
}

export function template(text: string): KeyDocs {
  return { text, template: true };
}

/** Describes `key` and its `<key>_file` variant. */
export function withFile(key: string, docs: string | KeyDocs): KeysDocs {
  return { [key]: docs, [`${key}_file`]: fileVariantText(key) };
}

export function fileVariantText(key: string): string {
  return `File to read \`${key}\` from. Set only one of the two.`;
}

/** Parses a minimal valid input, to obtain the defaults that the schema applies. */
export function parseExample<T>(schema: Schema<T>, input: unknown): NonNullable<T> {
  const result = readTree(schema, treeOf(input));
  const value = 'value' in result ? result.value : undefined;
  if (value === undefined || value === null)
    throw new Error(`invalid example: ${JSON.stringify(result.issues)}`);
  return value;
}
