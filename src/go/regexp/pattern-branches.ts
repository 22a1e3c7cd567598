import { quoteMeta } from '../../base/encoding/go-quote.ts';

/** One alternative of a regular expression. */
export interface Branch {
  readonly pattern: string;
  /** The text that every match starts with. */
  readonly prefix: string;
  /** Whether it matches nothing but `prefix`. */
  readonly isLiteral: boolean;
}

/** Groups multiply the number of branches, and the length of the pattern in characters. */
const MAX_PRODUCT = 256;
const MAX_ADDED_LENGTH = 4000;

const TOKEN =
  /(?:\((?:\?:)?(?!\?)|\[\^?(?:\\[!-/:-@[-`{-~dDwWsS]|[^\\[\]])+\]|\\[!-/:-@[-`{-~dDwWsSbB]|[^\\[(*+?{])(?:[*+?]\??)?/guy;
const LITERAL = /^(?:\\([!-/:-@[-`{-~])|([^\\.^$|()]))$/u;

/** A character, class, anchor or repeated group, with its quantifier. */
type Atom = string;

/**
 * The alternatives of an anchored RE2 pattern, sorted, without anchors and with groups expanded: `^Kube(Pod|Job)$` has
 * `KubeJob` and `KubePod`. Undefined for flags, counted repetitions, other rare syntax, and too large a result.
 */
export function branchesOf(pattern: string): readonly Branch[] | undefined {
  const tokens: string[] = pattern.match(TOKEN) ?? [];
  if (tokens.join('') !== pattern) return undefined;
  const alternatives = readAlternatives(tokens.reverse());
  if (alternatives === undefined || tokens.length > 0) return undefined;
  const length = alternatives.reduce((sum, atoms) => sum + atoms.join('').length, 0);
  if (length > pattern.length + MAX_ADDED_LENGTH) return undefined;
  const branches = new Map(alternatives.map(toBranch).map((each) => [each.pattern, each]));
  return [...branches.values()].sort((a, b) => (a.pattern < b.pattern ? -1 : 1));
}

/** Pops tokens, up to the end of the current group. */
function readAlternatives(tokens: string[]): Atom[][] | undefined {
  const finished: Atom[][] = [];
  let current: Atom[][] = [[]];
  while (tokens.length > 0 && tokens.at(-1)?.startsWith(')') !== true) {
    const token = tokens.pop() ?? '';
    if (token === '|') {
      finished.push(...current);
      current = [[]];
    } else if (token.startsWith('(')) {
      const group = readGroup(tokens);
      const product = group && concatenate(current, group);
      if (product === undefined) return undefined;
      current = product;
    } else {
      const character = literalOf(token);
      for (const atoms of current) atoms.push(character ? quoteMeta(character) : token);
    }
  }
  return [...finished, ...current];
}

function readGroup(tokens: string[]): Atom[][] | undefined {
  const inner = readAlternatives(tokens);
  const quantifier = tokens.pop()?.slice(1);
  if (inner === undefined || quantifier === undefined) return undefined;
  if (quantifier === '') return inner;
  const patterns = inner.map((atoms) => atoms.join('')).sort();
  return [[`(?:${patterns.join('|')})${quantifier}`]];
}

function concatenate(heads: Atom[][], tails: Atom[][]): Atom[][] | undefined {
  if (heads.length > 1 && heads.length * tails.length > MAX_PRODUCT) return undefined;
  return heads.flatMap((head) => tails.map((tail) => [...head, ...tail]));
}

function toBranch(anchored: readonly Atom[]): Branch {
  const atoms = anchored.slice(
    anchored.findIndex((atom) => atom !== '^'),
    anchored.findLastIndex((atom) => atom !== '$') + 1,
  );
  const characters = atoms.map(literalOf);
  const end = characters.indexOf(undefined);
  const prefix = (end === -1 ? characters : characters.slice(0, end)).join('');
  return { pattern: atoms.join(''), prefix, isLiteral: end === -1 };
}

function literalOf(atom: Atom): string | undefined {
  const [, escaped, plain] = LITERAL.exec(atom) ?? [];
  return escaped ?? plain;
}
