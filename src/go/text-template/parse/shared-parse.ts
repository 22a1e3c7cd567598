import type { Source, Tree } from '../nodes.ts';
import type { Lexer } from './lexer.ts';

/** State shared by the parsers of a template and of its nested definitions. */
export interface SharedParse {
  readonly source: Source;
  readonly lexer: Lexer;
  readonly hasFunction: (name: string) => boolean;
  /** Registers a finished tree; `line` is for the duplicate definition error. */
  readonly add: (tree: Tree, line: number) => void;
  /** Current nesting of blocks and parentheses. */
  depth: number;
}
