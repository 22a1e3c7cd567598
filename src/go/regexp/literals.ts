/** A substring that a match requires; `exact` if it is the entire match. */
export interface Literal {
  readonly text: string;
  readonly exact: boolean;
}

/**
 * Extracts literals from an anchored RE2 pattern such that every match contains at least one;
 * undefined if none can be derived. If all are `exact`, the pattern matches nothing else: access control
 * relies on this (`implication.ts`).
 */
export function literalsOf(pattern: string): readonly Literal[] | undefined {
  const reader = new PatternReader(pattern);
  const found = reader.alternation();
  return reader.isDone ? found : undefined;
}

type Literals = readonly Literal[] | undefined;

const GROUP_START = /\((?:\?:|\?P?<\w+>|(?!\?))/y;
const CLASS = /\[\^?\]?(?:\[:\^?\w+:\]|\\[dDwWsS]|\\[!-/:-@[-`{-~]|[^\\[\]])*\]/y;
const ANY = /\.|\\[dDwWsSbB]/y;
const LITERAL = /\\([!-/:-@[-`{-~])|[^\\.+*?()|[\]{}^$]/uy;
const REPEAT = /(?:[*+?]|\{(\d+)(?:,\d*)?\})\??/y;

/** The reader is recursive, and RE2 does not limit the nesting of non-capturing groups. */
const MAX_DEPTH = 100;

/** Parses the commonly used subset of RE2 syntax and stops at anything else. */
class PatternReader {
  readonly #pattern: string;
  #at = 0;
  #depth = 0;

  constructor(pattern: string) {
    this.#pattern = pattern;
  }

  get isDone(): boolean {
    return this.#at === this.#pattern.length;
  }

  alternation(): Literals {
    const branches = [this.#branch()];
    while (this.#take('|')) branches.push(this.#branch());
    const known = branches.filter((branch) => branch !== undefined);
    if (known.length < branches.length) return undefined;
    return known.flat();
  }

  /** Returns the most selective required part of a branch. */
  #branch(): Literals {
    const parts = new BranchLiterals();
    for (;;) {
      const begin = this.#at;
      const part = this.#part();
      if (this.#at === begin) return parts.best();
      parts.add(part, this.#repeat());
    }
  }

  /** Consumes the next part, if any, and returns its required literals; undefined if unknown. */
  #part(): Literals | string {
    if (this.#match(ANY) !== null || this.#match(CLASS) !== null) return undefined;
    if (this.#at === 0 && this.#take('^')) return '';
    if (this.#at === this.#pattern.length - 1 && this.#take('$')) return '';
    const literal = this.#match(LITERAL);
    if (literal !== null) return literal[1] ?? literal[0];
    const begin = this.#at;
    if (this.#depth === MAX_DEPTH || this.#match(GROUP_START) === null) return undefined;
    this.#depth++;
    const inner = this.alternation();
    this.#depth--;
    if (this.#take(')')) return inner;
    this.#at = begin;
    return undefined;
  }

  /** The minimum count of the quantifier that follows; undefined if there is no quantifier. */
  #repeat(): number | undefined {
    const found = this.#match(REPEAT);
    if (found === null) return undefined;
    return found[0].startsWith('+') ? 1 : Number(found[1] ?? 0);
  }

  #take(char: string): boolean {
    if (this.#pattern[this.#at] !== char) return false;
    this.#at++;
    return true;
  }

  #match(sticky: RegExp): RegExpExecArray | null {
    sticky.lastIndex = this.#at;
    const found = sticky.exec(this.#pattern);
    if (found !== null) this.#at = sticky.lastIndex;
    return found;
  }
}

/** Accumulates the parts of a branch and tracks the most selective literals. */
class BranchLiterals {
  /** The current run of literal characters. */
  #run = '';
  /** Whether the branch so far consists only of that run. */
  #isRunOnly = true;
  #best: Literals;
  /** Whether the branch so far consists only of the group in `#best`. */
  #isGroupOnly = false;

  add(part: Literals | string, least: number | undefined): void {
    if (typeof part === 'string') {
      if (least === undefined || least > 0) this.#run += part;
      if (least !== undefined) this.#endRun();
    } else {
      const isFirst = this.#isRunOnly && this.#run === '';
      this.#endRun();
      if (part === undefined || least === 0) return;
      this.#isGroupOnly = isFirst && least === undefined;
      this.#offer(part);
    }
  }

  best(): Literals {
    if (this.#isRunOnly) return this.#run === '' ? undefined : [{ text: this.#run, exact: true }];
    if (this.#isGroupOnly && this.#run === '') return this.#best;
    this.#endRun();
    return this.#best?.map(({ text }) => ({ text, exact: false }));
  }

  #endRun(): void {
    this.#isRunOnly = false;
    this.#isGroupOnly = false;
    if (this.#run !== '') this.#offer([{ text: this.#run, exact: false }]);
    this.#run = '';
  }

  #offer(literals: readonly Literal[]): void {
    if (shortest(literals) > shortest(this.#best ?? [])) this.#best = literals;
  }
}

function shortest(literals: readonly Literal[]): number {
  if (literals.length === 0) return 0;
  return literals.reduce((least, { text }) => Math.min(least, text.length), Infinity);
}
