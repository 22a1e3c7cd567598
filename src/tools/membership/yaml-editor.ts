import { isCollection, isMap, isNode, isScalar, isSeq, parseDocument } from 'yaml';
import type { Document, Node, Pair, YAMLMap, YAMLSeq } from 'yaml';
import { CodedError } from '../../base/errors.ts';

/** In a flow list that starts further right, as in minified JSON, a new item stays on the same line. */
const MAX_ALIGNED_COLUMN = 40;

type Path = readonly (string | number)[];

/** A key and its value in YAML syntax. */
export type Entry = readonly [key: string, value: string | readonly string[]];

interface Replacement {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

/** The reason why an edit would lose or change other content. */
export class UnsafeEditError extends CodedError {
  constructor(reason: string) {
    super('unsafe_edit', reason);
  }
}

/**
 * Edits YAML by replacing ranges of its text, because printing a parsed document would reformat it. New lines imitate their
 * neighbours. Paths refer to the original text, and do not follow aliases. The caller must verify the result.
 */
export class YamlEditor {
  readonly #original: string;
  /** The text with `\n` for a lone carriage return, at the same offsets. */
  readonly #text: string;
  readonly #newline: string;
  readonly #document: Document.Parsed;
  readonly #replacements: Replacement[] = [];

  constructor(text: string) {
    this.#original = text;
    this.#text = text.replace(/\r(?!\n)/g, '\n');
    this.#newline = /\r\n?|\n/.exec(text)?.[0] ?? '\n';
    this.#document = parseDocument(this.#text, {
      schema: 'failsafe',
      uniqueKeys: false,
      logLevel: 'silent',
    });
  }

  /** The text with all edits. Insertions at one offset keep the order of the calls. */
  result(): string {
    let [result, at] = ['', 0];
    for (const { start, end, text } of this.#replacements.toSorted((a, b) => a.start - b.start)) {
      result += this.#original.slice(at, start) + text.replaceAll(/\r?\n/g, this.#newline);
      at = end;
    }
    return result + this.#original.slice(at);
  }

  /** Replaces the value of a key, or else adds the key after `afterKey`. */
  set(path: Path, [key, value]: Entry, afterKey: string): void {
    const map = this.#mapAt(path);
    const old = pairOf(map, key)?.value;
    if (isSeq(old) && old.flow !== true && typeof value !== 'string')
      this.#setBlockList(old, value);
    else if (isNode(old)) this.#replaceNode(old, flowValue(value));
    else {
      // A merge key overrides the keys before it.
      const last = map.items.findLast((pair) => [afterKey, '<<'].includes(keyOf(pair)));
      const end = this.#endOf(last ?? map.items.at(-1));
      const text = `${this.#keyText(map, key)}: ${flowValue(value)}`;
      const first = startOf(map.items[0]?.key);
      if (map.flow !== true) this.#insert(this.#lineEnd(end), `\n${this.#indentOf(first)}${text}`);
      else this.#addFlowItem(this.#startsLine(first) ? first : undefined, end, text);
    }
  }

  /** Adds a map to a list, after the map at `path` and in its style. */
  insertAfter(path: Path, entries: readonly Entry[]): void {
    const model = this.#mapAt(path);
    const list = this.#document.getIn(path.slice(0, -1), true) as YAMLSeq;
    const end = this.#endOf(model);
    const text = this.#mapText(model, entries);
    if (list.flow === true) {
      const isAligned = this.#indentOf(startOf(model)).length <= MAX_ALIGNED_COLUMN;
      this.#addFlowItem(isAligned ? startOf(model) : undefined, end, text);
      return;
    }
    const dash = `${this.#indentOf(startOf(list))}- `;
    const width = model.flow === true ? 0 : this.#indentOf(startOf(model.items[0]?.key)).length;
    this.#insert(this.#lineEnd(end), `\n${dash.padEnd(width)}${text}`);
  }

  #mapAt(path: Path): YAMLMap {
    const node = this.#document.getIn(path, true);
    if (isMap(node)) return node;
    // The configuration loader accepts such strings, as Alertmanager does.
    if (this.#document.errors.some(({ code }) => code === 'MISSING_CHAR'))
      throw new UnsafeEditError('a quoted string continues on a line that is not indented');
    throw new UnsafeEditError('the rotation comes from a YAML alias or merge key');
  }

  #mapText(model: YAMLMap, entries: readonly Entry[]): string {
    const first = startOf(model.items[0]?.key);
    const indent = this.#indentOf(first);
    const pairs = entries.map(([key, value]) => {
      const old = pairOf(model, key)?.value;
      const name = this.#keyText(model, key);
      if (!isSeq(old) || old.flow === true || typeof value === 'string')
        return `${name}: ${flowValue(value)}`;
      return `${name}:${value.map((item) => `\n${this.#indentOf(startOf(old))}- ${item}`).join('')}`;
    });
    if (model.flow !== true) return pairs.join(`\n${indent}`);
    if (this.#startsLine(first))
      return `{\n${indent}${pairs.join(`,\n${indent}`)}\n${this.#indentOf(startOf(model))}}`;
    const padding = this.#text[startOf(model) + 1] === ' ' ? ' ' : '';
    return `{${padding}${pairs.join(', ')}${padding}}`;
  }

  /** Quotes the key if the map's first key is quoted, which keeps a JSON file valid. */
  #keyText(map: YAMLMap, key: string): string {
    return this.#text[startOf(map.items[0]?.key)] === '"' ? `"${key}"` : key;
  }

  /** Adds an item after the one that ends at `end`: on a new line aligned with `alignWith`, or else on the same line. */
  #addFlowItem(alignWith: number | undefined, end: number, text: string): void {
    const lineEnd = this.#lineEnd(end);
    const [rest, comma] = /^\s*(,?)\s*(?:#.*)?$/.exec(this.#text.slice(end, lineEnd)) ?? [];
    if (alignWith === undefined) this.#insert(end, `, ${text}`);
    else if (rest === undefined) this.#insert(end, `,\n${this.#indentOf(alignWith)}${text}`);
    else {
      // A trailing comment stays with its item.
      if (comma === '') this.#insert(end, ',');
      this.#insert(lineEnd, `\n${this.#indentOf(alignWith)}${text}${comma}`);
    }
  }

  /** Moves each item with its comments. A removed item takes the comment on its line with it. */
  #setBlockList(list: YAMLSeq, values: readonly string[]): void {
    const indent = this.#indentOf(startOf(list));
    const start = startOf(list) - indent.length;
    let end = start;
    const old = list.items.map((item, i) => {
      const from = i === 0 ? start : this.#text.indexOf('\n', end) + 1;
      end = this.#lineEnd(this.#endOf(item));
      return { value: isScalar(item) ? item.value : undefined, text: this.#text.slice(from, end) };
    });
    const lines = values.map((value) => {
      const parsed: unknown = parseDocument(value, { schema: 'failsafe' }).toJS();
      const index = old.findIndex((item) => item.value === parsed);
      return (index < 0 ? undefined : old.splice(index, 1)[0]?.text) ?? `${indent}- ${value}`;
    });
    const comments = old.flatMap(({ text }) => text.match(/^[ \t]*#.*/gm) ?? []);
    this.#replacements.push({ start, end, text: [...lines, ...comments].join('\n') });
  }

  #replaceNode(node: Node, text: string): void {
    const [start, end] = [startOf(node), this.#endOf(node)];
    if (isSeq(node) && /\s#.*\r?\n/.test(this.#text.slice(start, end)))
      throw new UnsafeEditError('a list in brackets contains comments');
    // An empty value starts directly after its colon, or at its comment.
    const before = this.#text[start - 1] === ':' && start === end ? ' ' : '';
    const after = this.#text[end] === '#' ? ' ' : '';
    this.#replacements.push({ start, end, text: before + text + after });
  }

  #insert(at: number, text: string): void {
    this.#replacements.push({ start: at, end: at, text });
  }

  /** The end of the last value, without the comments and line breaks that a block collection includes. */
  #endOf(item: unknown): number {
    if (isCollection(item) && item.flow !== true) return this.#endOf(item.items.at(-1));
    if (!isNode(item)) return this.#endOf((item as Pair).value ?? (item as Pair).key);
    const start = startOf(item);
    return start + this.#text.slice(start, item.range?.[1]).trimEnd().length;
  }

  #lineEnd(offset: number): number {
    return offset + this.#text.slice(offset).search(/\r?\n|$/);
  }

  #textBefore(offset: number): string {
    return this.#text.slice(this.#text.lastIndexOf('\n', offset - 1) + 1, offset);
  }

  #startsLine(offset: number): boolean {
    return this.#textBefore(offset).trim() === '';
  }

  /** Whitespace up to the column of `offset`. */
  #indentOf(offset: number): string {
    return this.#textBefore(offset).replaceAll(/[^\t]/g, ' ');
  }
}

export function flowValue(value: Entry[1]): string {
  return typeof value === 'string' ? value : `[${value.join(', ')}]`;
}

function startOf(node: unknown): number {
  return (isNode(node) ? node.range?.[0] : undefined) ?? 0;
}

function keyOf({ key }: Pair): string {
  return isScalar(key) ? String(key.value) : '';
}

function pairOf(map: YAMLMap, key: string): Pair | undefined {
  return map.items.find((pair) => keyOf(pair) === key);
}
