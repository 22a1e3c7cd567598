import type { Steps } from '../../base/time-slices.ts';
import { hasBreak, isPrintable, styleOf } from './scalar-style.ts';

/** A node to print. `text` is quoted as needed, `verbatim` is written unchanged, and map entries keep their order. */
export type Printable =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'verbatim'; readonly text: string }
  | { readonly kind: 'list'; readonly items: readonly Item[]; readonly flow?: boolean }
  | { readonly kind: 'map'; readonly entries: readonly Entry[]; readonly flow?: boolean };

/** A function is called when its item is printed, so that a long list is never in memory as a whole. */
type Item = Printable | (() => Printable);

export type Entry = readonly [key: string, value: Printable];

/** Strings are folded at the first space after this column. */
const WIDTH = 80;
const INDENT = 2;
/** Longer keys use the explicit `? key` form. */
const MAX_SIMPLE_KEY = 128;
/** A single space between two other characters. */
const FOLDABLE_SPACE = /(?<=[^ ]) (?=[^ ])/;
const PARTS_PER_STEP = 2000;

/** Prints a document byte for byte as Go's yaml.v2 (its port of libyaml's emitter) does. */
export function* printYaml(root: Printable): Steps<string> {
  const printer = new Printer();
  if (isBlock(root)) yield* printer.block(root, 'root');
  else printer.inline(root, 'root');
  return printer.finish();
}

type Collection = Extract<Printable, { readonly kind: 'list' | 'map' }>;

function isBlock(node: Printable): node is Collection & { readonly flow?: false } {
  if (node.kind !== 'list' && node.kind !== 'map') return false;
  return node.flow !== true && (node.kind === 'list' ? node.items : node.entries).length > 0;
}

function nodeOf(item: Item): Printable {
  return typeof item === 'function' ? item() : item;
}

type Context = 'root' | 'key' | 'value' | 'item';

class Printer {
  /** The output is joined in chunks, because a string that is built with `+=` retains 32 bytes per part. */
  readonly #chunks: string[] = [];
  readonly #parts: string[] = [];
  #column = 0;
  #indent = -1;
  #flowLevel = 0;
  /** Whether the output is empty or ends with white space. */
  #whitespace = true;
  /** Whether the current line contains only indentation. */
  #indention = true;

  finish(): string {
    this.#indent = 0;
    this.#writeIndent();
    return [...this.#chunks, ...this.#parts].join('');
  }

  block(node: Collection, context: Context): Steps<void> {
    return node.kind === 'list'
      ? this.#blockList(node.items, context)
      : this.#blockMap(node.entries);
  }

  /** Prints a scalar, or a collection in the flow style. */
  inline(node: Printable, context: Context): void {
    switch (node.kind) {
      case 'text': {
        // Continuation lines are indented one more level.
        const outer = this.#indent;
        this.#indent = outer < 0 ? INDENT : outer + INDENT;
        this.#text(node.text, context === 'key');
        this.#indent = outer;
        break;
      }
      case 'verbatim':
        this.#plain(node.text, context !== 'key');
        break;
      case 'list':
        this.#flowList(node.items);
        break;
      case 'map':
        this.#flowMap(node.entries);
        break;
    }
  }

  *#blockMap(entries: readonly Entry[]): Steps<void> {
    const outer = this.#indent;
    this.#indent = outer < 0 ? 0 : outer + INDENT;
    for (const [key, value] of entries) {
      this.#writeIndent();
      this.#keyAndColon(key);
      if (isBlock(value)) yield* this.block(value, 'value');
      else this.inline(value, 'value');
    }
    this.#indent = outer;
  }

  #keyAndColon(key: string): void {
    const node = { kind: 'text', text: key } as const;
    if (key.length <= MAX_SIMPLE_KEY && !hasBreak(key)) {
      this.inline(node, 'key');
      this.#indicator(':', { needsSpace: false });
      return;
    }
    this.#indicator('?', { needsSpace: true, keepsIndention: true });
    this.inline(node, 'value');
    if (this.#flowLevel === 0) this.#writeIndent();
    this.#indicator(':', { needsSpace: true, keepsIndention: this.#flowLevel === 0 });
  }

  *#blockList(items: readonly Item[], context: Context): Steps<void> {
    const outer = this.#indent;
    // A list under a key is not indented further than the key.
    if (context !== 'value' || this.#indention) this.#indent = outer < 0 ? 0 : outer + INDENT;
    for (const item of items) {
      this.#writeIndent();
      this.#indicator('-', { needsSpace: true, keepsIndention: true });
      const node = nodeOf(item);
      if (isBlock(node)) yield* this.block(node, 'item');
      else this.inline(node, 'item');
      if (this.#parts.length < PARTS_PER_STEP) continue;
      this.#chunks.push(this.#parts.splice(0).join(''));
      yield;
    }
    this.#indent = outer;
  }

  #flowList(items: readonly Item[]): void {
    this.#inFlow('[', ']', items, (item) => this.inline(nodeOf(item), 'item'));
  }

  #flowMap(entries: readonly Entry[]): void {
    this.#inFlow('{', '}', entries, ([key, value]) => {
      this.#keyAndColon(key);
      this.inline(value, 'value');
    });
  }

  #inFlow<T>(open: string, close: string, items: readonly T[], print: (item: T) => void): void {
    this.#indicator(open, { needsSpace: true, isSpace: true });
    const outer = this.#indent;
    this.#indent = outer < 0 ? INDENT : outer + INDENT;
    this.#flowLevel++;
    for (const [index, item] of items.entries()) {
      if (index > 0) this.#indicator(',', { needsSpace: false });
      if (this.#column > WIDTH) this.#writeIndent();
      print(item);
    }
    this.#flowLevel--;
    this.#indent = outer;
    this.#indicator(close, { needsSpace: false });
  }

  #text(text: string, isKey: boolean): void {
    const inFlow = this.#flowLevel > 0;
    switch (styleOf(text, { inFlow, isKey })) {
      case 'plain':
        this.#plain(text, !isKey);
        break;
      case 'single':
        this.#single(text, !isKey);
        break;
      case 'double':
        this.#double(text, !isKey);
        break;
      case 'literal':
        this.#literal(text);
        break;
    }
  }

  #plain(text: string, mayFold: boolean): void {
    if (!this.#whitespace) this.#put(' ');
    this.#writeFolded(text, mayFold);
    this.#endScalar();
  }

  #single(text: string, mayFold: boolean): void {
    this.#indicator("'", { needsSpace: true });
    this.#writeFolded(text.replaceAll("'", "''"), mayFold);
    this.#indicator("'", { needsSpace: false });
    this.#endScalar();
  }

  /** Writes a single-line string, folding it at single spaces if it is too long. */
  #writeFolded(text: string, mayFold: boolean): void {
    if (!mayFold || this.#column + text.length <= WIDTH || !text.includes(' ')) {
      this.#put(text);
      return;
    }
    for (const [index, word] of text.split(FOLDABLE_SPACE).entries()) {
      if (index > 0 && this.#column > WIDTH) this.#writeIndent();
      else if (index > 0) this.#put(' ');
      this.#put(word);
      this.#indention = false;
    }
  }

  #double(text: string, mayFold: boolean): void {
    this.#indicator('"', { needsSpace: true });
    const characters = Array.from(text);
    let afterSpace = false;
    for (const [index, character] of characters.entries()) {
      const isInside = index > 0 && index < characters.length - 1;
      if (character === ' ' && mayFold && !afterSpace && this.#column > WIDTH && isInside) {
        this.#writeIndent();
        if (characters[index + 1] === ' ') this.#put('\\');
      } else {
        this.#put(escaped(character));
      }
      afterSpace = character === ' ';
    }
    this.#indicator('"', { needsSpace: false });
    this.#endScalar();
  }

  #literal(text: string): void {
    this.#indicator('|', { needsSpace: true });
    if (/^[ \n\r\x85\u2028\u2029]/.test(text)) this.#put(String(INDENT));
    const trailing = /[\n\r\x85\u2028\u2029]*$/.exec(text)?.[0].length ?? 0;
    if (trailing === 0) this.#put('-');
    else if (trailing > 1 || text.length === 1) this.#put('+');
    this.#break();
    let atStart = true;
    for (const character of text) {
      if (hasBreak(character)) {
        this.#break(character);
        atStart = true;
      } else {
        if (atStart) this.#writeIndent();
        this.#put(character);
        this.#indention = false;
        atStart = false;
      }
    }
  }

  #endScalar(): void {
    this.#whitespace = false;
    this.#indention = false;
  }

  #indicator(
    text: string,
    options: { needsSpace: boolean; isSpace?: boolean; keepsIndention?: boolean },
  ): void {
    if (options.needsSpace && !this.#whitespace) this.#put(' ');
    this.#put(text);
    this.#whitespace = options.isSpace ?? false;
    this.#indention = this.#indention && (options.keepsIndention ?? false);
  }

  #writeIndent(): void {
    const indent = Math.max(this.#indent, 0);
    const isPast = this.#column > indent || (this.#column === indent && !this.#whitespace);
    if (!this.#indention || isPast) this.#break();
    this.#put(' '.repeat(Math.max(indent - this.#column, 0)));
    this.#whitespace = true;
    this.#indention = true;
  }

  #put(text: string): void {
    this.#parts.push(text);
    this.#column += /[\ud800-\udfff]/.test(text) ? Array.from(text).length : text.length;
  }

  #break(character = '\n'): void {
    this.#parts.push(character);
    this.#column = 0;
    this.#indention = true;
    this.#whitespace = true;
  }
}

const SHORT_ESCAPES: Readonly<Record<string, string>> = {
  '\0': '\\0',
  '\x07': '\\a',
  '\b': '\\b',
  '\t': '\\t',
  '\n': '\\n',
  '\v': '\\v',
  '\f': '\\f',
  '\r': '\\r',
  '\x1b': '\\e',
  '"': '\\"',
  '\\': '\\\\',
  '\x85': '\\N',
  '\u2028': '\\L',
  '\u2029': '\\P',
};

function escaped(character: string): string {
  const short = SHORT_ESCAPES[character];
  if (short !== undefined) return short;
  if (isPrintable(character)) return character;
  const code = character.codePointAt(0) ?? 0;
  const hex = code.toString(16).toUpperCase();
  if (code <= 0xff) return `\\x${hex.padStart(2, '0')}`;
  return code <= 0xffff ? `\\u${hex.padStart(4, '0')}` : `\\U${hex.padStart(8, '0')}`;
}
