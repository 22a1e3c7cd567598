/** What an RE2 pattern costs, estimated from its text without expanding it. */
export interface RegexpCost {
  /** An upper bound of the compiled program's instructions. Large classes and optional parts count as several. */
  readonly size: number;
  /** Code points in case-insensitive ranges, which the parser folds one at a time. */
  readonly foldedCodePoints: number;
  /** No shorter text matches. Meaningless for an invalid pattern. */
  readonly minLength: number;
}

/** Takes linear time, and accepts invalid patterns. */
export function regexpCost(pattern: string): RegexpCost {
  return new CostReader(pattern).read();
}

interface Part {
  readonly size: number;
  readonly minLength: number;
  /** The largest product of nested repeat counts; 1 if absent. */
  readonly copies?: number;
}

const NOTHING: Part = { size: 0, minLength: 0 };
const ASSERTION: Part = { size: 1, minLength: 0 };
const CHARACTER: Part = { size: 1, minLength: 1 };

/** A class such as `\pL` has about 650 ranges, which are copied and scanned. */
const UNICODE_CLASS_SIZE = 32;
const RANGES_PER_INSTRUCTION = 16;
/** An optional copy is one more instruction, but its syntax tree takes as much memory as four while it is compiled. */
const OPTIONAL_SIZE = 4;
const LOOP_SIZE = 2;
/** RE2 rejects more copies before it expands them, also if they come from nested repeats. */
const MAX_REPEAT = 1000;
/** The last code point that has a case. */
const MAX_FOLDED = 0x1e943;

const GROUP_START = /\((?:\?P?<\w*>|\?([imsU-]*)([:)]))?/y;
const REPEAT = /(?:([*+?])|\{(0|[1-9]\d*)(,(0|[1-9]\d*)?)?\})\??/y;
const QUOTED = /\\Q([^]*?)(?:\\E|$)/y;
const ASSERTIONS = /[$^]|\\[AbBz]/y;
const UNICODE_CLASS = /\\[pP](?:\{\^?\w*\}|[^])/y;
const CLASS_START = /\[\^?/y;
const CLASS_END = /\]/y;
const ASCII_CLASS = /\[:\^?[a-z]+:\]|\\[dDsSwW]/y;
const RANGE_DASH = /-(?!\])/y;
const CODE_POINT = /\\x\{([\da-fA-F]+)\}|\\x([\da-fA-F]{2})|\\([0-7]{1,3})|\\?([^])/uy;
const CONTROL_ESCAPE = /^\\[afnrtv]$/;

/** Follows the grammar of Go's `regexp/syntax`. Not recursive, because the input is not validated yet. */
class CostReader {
  readonly #pattern: string;
  #at = 0;
  #group = new Group();
  readonly #outerGroups: Group[] = [];
  /** Stays set after its group ends, which can only overestimate. */
  #ignoresCase = false;
  #foldedCodePoints = 0;

  constructor(pattern: string) {
    this.#pattern = pattern;
  }

  read(): RegexpCost {
    while (this.#at < this.#pattern.length) this.#token();
    while (this.#outerGroups.length > 0) this.#closeGroup();
    const { size, minLength } = this.#group.total();
    return { size, minLength, foldedCodePoints: this.#foldedCodePoints };
  }

  #token(): void {
    if (this.#openGroup() || this.#repeat() || this.#quoted()) return;
    if (this.#match(ASSERTIONS)) this.#group.add(ASSERTION);
    else if (this.#match(UNICODE_CLASS))
      this.#group.add({ size: UNICODE_CLASS_SIZE, minLength: 1 });
    else if (this.#match(CLASS_START)) this.#group.add({ size: this.#classSize(), minLength: 1 });
    else {
      const text = this.#match(CODE_POINT)?.[0];
      if (text === ')') this.#closeGroup();
      else if (text === '|') this.#group.endBranch();
      else this.#group.add(CHARACTER);
    }
  }

  /** Also reads `(?flags)`, which opens no group. */
  #openGroup(): boolean {
    const found = this.#match(GROUP_START);
    if (found === null) return false;
    const [, flags = '', end] = found;
    this.#ignoresCase ||= flags.includes('i');
    if (end === ')') return true;
    this.#outerGroups.push(this.#group);
    this.#group = new Group(end === undefined);
    return true;
  }

  #closeGroup(): void {
    const outer = this.#outerGroups.pop();
    if (outer === undefined) return;
    outer.add(this.#group.total());
    this.#group = outer;
  }

  #repeat(): boolean {
    const found = this.#match(REPEAT);
    if (found === null) return false;
    const [, operator, least, comma, most] = found;
    if (operator !== undefined)
      this.#group.repeat(operator === '+' ? 1 : 0, operator === '?' ? 1 : undefined);
    else if (comma === undefined) this.#group.repeat(Number(least), Number(least));
    else this.#group.repeat(Number(least), most === undefined ? undefined : Number(most));
    return true;
  }

  #quoted(): boolean {
    const text = this.#match(QUOTED)?.[1];
    if (text === undefined) return false;
    for (let count = Array.from(text).length; count > 0; count--) this.#group.add(CHARACTER);
    return true;
  }

  /** Reads the rest of a bracketed class. Its first item may be `]`. */
  #classSize(): number {
    let size = 1;
    do {
      if (this.#match(UNICODE_CLASS)) size += UNICODE_CLASS_SIZE;
      else {
        size += 1 / RANGES_PER_INSTRUCTION;
        if (!this.#match(ASCII_CLASS)) this.#range();
      }
    } while (this.#at < this.#pattern.length && !this.#match(CLASS_END));
    return Math.floor(size);
  }

  #range(): void {
    const low = this.#codePoint();
    if (!this.#match(RANGE_DASH)) return;
    const high = Math.min(this.#codePoint(), MAX_FOLDED);
    if (this.#ignoresCase) this.#foldedCodePoints += Math.max(0, high - low + 1);
  }

  #codePoint(): number {
    const [text = '', braced, hex = braced, octal, plain = ''] = this.#match(CODE_POINT) ?? [];
    if (hex !== undefined) return Number.parseInt(hex, 16);
    if (octal !== undefined) return Number.parseInt(octal, 8);
    return CONTROL_ESCAPE.test(text) ? 0 : (plain.codePointAt(0) ?? 0);
  }

  #match(sticky: RegExp): RegExpExecArray | null {
    sticky.lastIndex = this.#at;
    const found = sticky.exec(this.#pattern);
    if (found !== null) this.#at = sticky.lastIndex;
    return found;
  }
}

/** Adds up the alternatives of a group. */
class Group {
  /** Excludes `#last`, as does `#branchLength`. */
  #size: number;
  #branchLength = 0;
  #shortestBranch = Infinity;
  #copies = 1;
  /** The operand of the next repeat. */
  #last = NOTHING;

  constructor(isCapture = false) {
    this.#size = isCapture ? 2 : 0;
  }

  add(part: Part): void {
    this.#size += this.#last.size;
    this.#branchLength += this.#last.minLength;
    this.#copies = Math.max(this.#copies, this.#last.copies ?? 1);
    this.#last = part;
  }

  repeat(least: number, most: number | undefined): void {
    const { size, minLength, copies = 1 } = this.#last;
    const count = Math.max(1, least, most ?? 0);
    if (copies * count > MAX_REPEAT) return;
    const branching = most === undefined ? LOOP_SIZE : OPTIONAL_SIZE * Math.max(0, most - least);
    this.#last = {
      size: size * count + branching,
      minLength: least * minLength,
      copies: most === 0 ? 1 : copies * count,
    };
  }

  /** An empty branch compiles to one instruction, and so does each `|`. */
  endBranch(): void {
    this.#size += this.#last === NOTHING ? 2 : 1;
    this.add(NOTHING);
    this.#shortestBranch = Math.min(this.#shortestBranch, this.#branchLength);
    this.#branchLength = 0;
  }

  total(): Part {
    return {
      size: this.#size + Math.max(1, this.#last.size),
      minLength: Math.min(this.#shortestBranch, this.#branchLength + this.#last.minLength),
      copies: Math.max(this.#copies, this.#last.copies ?? 1),
    };
  }
}
