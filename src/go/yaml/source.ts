import type { YAMLError } from 'yaml';
import type { Tree, TreeMap } from '../../base/schema/scalar.ts';
import { isTreeMap } from '../../base/schema/scalar.ts';

/** Both are 1-based. Columns count UTF-16 code units. */
export interface Position {
  readonly line: number;
  readonly column: number;
}

export function positionAt(text: string, offset: number): Position {
  return new Lines(text).positionAt(offset);
}

/** An index of line starts, because a large file may need thousands of position lookups. */
export class Lines {
  readonly #text: string;
  readonly #starts: readonly number[];

  constructor(text: string) {
    const starts = [0];
    for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) starts.push(at + 1);
    this.#text = text;
    this.#starts = starts;
  }

  positionAt(offset: number): Position {
    let [line, after] = [0, this.#starts.length];
    while (after - line > 1) {
      const middle = (line + after) >> 1;
      if (this.#startOf(middle) <= offset) line = middle;
      else after = middle;
    }
    return { line: line + 1, column: offset - this.#startOf(line) + 1 };
  }

  /** `line` is 1-based. */
  textOf(line: number): string {
    return this.#text.slice(this.#startOf(line - 1), this.#startOf(line)).replace(/\r?\n$/, '');
  }

  #startOf(index: number): number {
    return this.#starts[index] ?? this.#text.length;
  }
}

/** A syntax error. */
export interface YamlProblem {
  readonly code: string;
  readonly message: string;
  readonly offset: number;
  /** The input that `message` quotes, if any. */
  readonly excerpt?: string;
}

/** A parsed document. `tree` is undefined if it is empty or invalid. */
export interface YamlDocument {
  /** The text that offsets refer to. It differs from the input if `indentQuoted` was applied. */
  readonly text: string;
  readonly tree: Tree | undefined;
  readonly sources: SourceMap;
  readonly problems: readonly YamlProblem[];
  /** Set if a later document in the text has content. */
  readonly ignored?: IgnoredDocuments;
}

/** The documents after the first one, which are not read. */
export interface IgnoredDocuments {
  /** Where the first one with content starts. */
  readonly offset: number;
  /** The offsets of their top-level keys. */
  readonly keys: ReadonlyMap<string, number>;
}

type KeyOffsets = Readonly<Record<string, number>>;

/** An object without a prototype. `Object.create(null)` and `Map` are hash tables, which take three times the memory. */
export function emptyRecord<T>(): Record<string, T> {
  return Object.setPrototypeOf({}, null) as Record<string, T>;
}

/** Maps tree nodes and map keys to their offsets in the text. */
export class SourceMap {
  readonly #offsets = new Map<object, number>();
  readonly #keys = new Map<object, KeyOffsets>();
  readonly #substituted = new Map<object, string>();

  markSubstituted(tree: Tree, written: string): void {
    this.#substituted.set(tree, written);
  }

  /** The text of a scalar before substitution. Undefined if nothing was substituted. */
  beforeSubstitution(tree: Tree): string | undefined {
    return this.#substituted.get(tree);
  }

  setOffset(tree: Tree, offset: number): void {
    this.#offsets.set(tree, offset);
  }

  offsetOf(tree: Tree): number | undefined {
    return this.#offsets.get(tree);
  }

  setKeyOffsets(map: TreeMap, offsets: KeyOffsets): void {
    this.#keys.set(map, offsets);
  }

  keyOffset(map: TreeMap, key: string): number | undefined {
    return this.#keys.get(map)?.[key];
  }

  /** The offset of the value at `path` (of its key, if `atKey`), or else of its closest existing ancestor. */
  locate(root: Tree | undefined, path: readonly (string | number)[], atKey: boolean): number {
    let offset = root === undefined ? 0 : (this.#offsets.get(root) ?? 0);
    let node = root;
    for (const [depth, part] of path.entries()) {
      const next = node === undefined ? undefined : childOf(node, part);
      if (next === undefined) break;
      const key = isTreeMap(node) ? this.keyOffset(node, String(part)) : undefined;
      const isLast = depth === path.length - 1;
      const value = this.#offsets.get(next);
      offset = (isLast && atKey ? key : value) ?? key ?? offset;
      node = next;
    }
    return offset;
  }
}

export function nodeAt(
  root: Tree | undefined,
  path: readonly (string | number)[],
): Tree | undefined {
  return path.reduce<Tree | undefined>((node, part) => node && childOf(node, part), root);
}

function childOf(node: Tree, part: string | number): Tree | undefined {
  if (isTreeMap(node)) return node[String(part)];
  return Array.isArray(node) ? (node as readonly Tree[])[Number(part)] : undefined;
}

/** The offset of the first character that YAML does not allow, or -1. */
export function firstControlCharacter(text: string): number {
  // oxlint-disable-next-line no-control-regex -- the pattern detects control characters
  return text.search(/[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x84\x86-\x9f\ufffe\uffff]/);
}

/** libyaml's wording for the parser's errors, because users' scripts match on it. */
const LIBYAML_MESSAGES: readonly (readonly [pattern: RegExp, libyaml: string])[] = [
  [/^(Nested mappings|A block|Implicit keys)/, 'mapping values are not allowed in this context'],
  [/tab|Plain value cannot start/i, 'found character that cannot start any token'],
  [/^Missing closing ["']/, 'found unexpected end of stream'],
  [/^Invalid escape/, 'found unknown escape character'],
  [/must start at the same column/, 'did not find expected key'],
  [/need to be followed by map values/, "could not find expected ':'"],
  [/block-seq-ind/, 'block sequence entries are not allowed in this context'],
  [/^Flow (?:map|sequence).* must (?:be|end)/, "did not find expected ',' or ']'"],
];

/** Replacements for the parser's messages that consist mostly of an excerpt. */
const MESSAGES_BY_CODE: Partial<Record<YAMLError['code'], string>> = {
  BAD_DQ_ESCAPE: 'Invalid escape sequence',
  BAD_SCALAR_START: 'Plain value cannot start with this character; put the value in quotes',
  TAG_RESOLVE_FAILED: 'Invalid tag; put a value that starts with ! in quotes',
};

/** The parser's other messages append their excerpt after a colon. */
const EXCERPT = /(?<=\w): .*/s;

/** Quotes no input: a password with special characters is a common cause of syntax errors. */
export function syntaxMessage(error: Pick<YAMLError, 'code' | 'message'>): string {
  const message = MESSAGES_BY_CODE[error.code] ?? error.message.replace(EXCERPT, '');
  const libyaml = LIBYAML_MESSAGES.find(([pattern]) => pattern.test(message))?.[1];
  return libyaml === undefined ? message : `${libyaml} (${message})`;
}
