import { Composer, type CST, isSeq, Lexer, Parser } from 'yaml';
import type { Document } from 'yaml';
import type { Steps } from '../../base/time-slices.ts';
import type { TreeReader } from './tree-reader.ts';

/** Bounds the work of a step in a deeply nested document. */
const MAX_FOLDED_DEPTH = 32;
/** The parser still appends comments to the last two items of an open list. */
const OPEN_ITEMS = 2;
/** The meaning of an anchor, an alias or a tag depends on the text before it. */
const CONTEXT_INDICATORS = new Set(['&', '*', '!']);

export function compose(tokens: Iterable<CST.Token>): Generator<Document.Parsed, void> {
  return new Composer({
    schema: 'failsafe',
    resolveKnownTags: false,
    uniqueKeys: false,
    merge: false,
    prettyErrors: false,
    logLevel: 'silent',
  }).compose(tokens);
}

/**
 * Parses a text into tokens, which take about 50 times its memory. After each step, it therefore folds the finished items
 * of the first document's block lists: `reader` converts them early, and a placeholder replaces their tokens. Items that
 * have an error or depend on their context are not folded, so the result is the same as without folding.
 */
export class TokenStream {
  readonly #reader: TreeReader;
  readonly #parser = new Parser();
  /** For each open list, the index of the first item that has not been considered. */
  readonly #cursors = new WeakMap<CST.BlockSequence, number>();
  /** Items that start at or before this offset are not folded. */
  #barrier = -1;

  constructor(reader: TreeReader) {
    this.#reader = reader;
  }

  *read(text: string, lexemesPerStep: number): Steps<readonly CST.Token[]> {
    const parser = this.#parser;
    const tokens: CST.Token[] = [];
    let isFirstDocument = true;
    let lexemes = 0;
    for (const lexeme of new Lexer().lex(text)) {
      if (CONTEXT_INDICATORS.has(lexeme.charAt(0))) this.#barrier = parser.offset;
      for (const token of parser.next(lexeme)) {
        tokens.push(token);
        if (token.type === 'document') isFirstDocument = false;
      }
      if (++lexemes % lexemesPerStep !== 0) continue;
      if (isFirstDocument)
        for (const token of parser.stack.slice(0, MAX_FOLDED_DEPTH))
          if (token.type === 'block-seq') this.#fold(token);
      yield;
    }
    tokens.push(...parser.end());
    return tokens;
  }

  #fold(list: CST.BlockSequence): void {
    const from = this.#cursors.get(list) ?? 0;
    const to = list.items.length - OPEN_ITEMS;
    if (to <= from) return;
    this.#cursors.set(list, to);
    const dash = dashOf(list, from);
    // A missing dash is reported at the end of the previous item, which a placeholder would move.
    if (dash === undefined || dash.offset <= this.#barrier || !dashOf(list, to)) return;
    const { offset, indent } = dash;
    const value = { ...list, items: list.items.slice(from, to) };
    const [document] = compose([{ type: 'document', offset, start: [], value }]);
    const isFolded =
      document?.errors.length === 0 &&
      isSeq(document.contents) &&
      this.#reader.readAhead(document.contents, offset);
    if (!isFolded) {
      this.#barrier = this.#parser.offset;
      return;
    }
    const placeholder = { type: 'scalar', offset, indent, source: '~' } as const;
    list.items.splice(from, to - from, { start: [dash], value: placeholder });
    this.#cursors.set(list, from + 1);
  }
}

function dashOf(list: CST.BlockSequence, index: number): CST.SourceToken | undefined {
  return list.items[index]?.start.find(({ type }) => type === 'seq-item-ind');
}
