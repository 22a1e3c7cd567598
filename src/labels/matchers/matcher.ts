import { compareBytewise } from '../../base/compare.ts';
import { goQuote } from '../../base/encoding/go-quote.ts';
import { hasReservedCharacter } from '../label-name.ts';
import type { Pairs } from '../pairs.ts';
import { compileAnchored, type TextTest } from '../../go/regexp/regexp.ts';

export type MatchOperator = '=' | '!=' | '=~' | '!~';

/** A condition on one label. An absent label has the empty value. */
export interface Matcher {
  readonly name: string;
  readonly operator: MatchOperator;
  /** As written: a regular expression without its anchors. */
  readonly value: string;
  matchesValue(value: string): boolean;
  matches(labels: Pairs): boolean;
  /** `name="value"`. Part of group keys, so it must match Alertmanager byte for byte. */
  toString(): string;
}

/** Throws `regexp.syntax` if the value of `=~` or `!~` does not compile. */
export function createMatcher(operator: MatchOperator, name: string, value: string): Matcher {
  return operator === '=' || operator === '!='
    ? new EqualityMatcher(operator, name, value)
    : new RegexpMatcher(operator, name, value);
}

export type MatcherFactory = typeof createMatcher;

class EqualityMatcher implements Matcher {
  readonly name: string;
  readonly operator: '=' | '!=';
  readonly value: string;
  readonly #equal: boolean;

  constructor(operator: '=' | '!=', name: string, value: string) {
    this.name = name;
    this.operator = operator;
    this.value = value;
    this.#equal = operator === '=';
  }

  matchesValue(value: string): boolean {
    return (value === this.value) === this.#equal;
  }

  matches(labels: Pairs): boolean {
    return (labels.get(this.name) === this.value) === this.#equal;
  }

  toString(): string {
    return formatMatcher(this);
  }
}

class RegexpMatcher implements Matcher {
  readonly name: string;
  readonly operator: '=~' | '!~';
  readonly value: string;
  readonly #positive: boolean;
  readonly #regexp: TextTest;

  constructor(operator: '=~' | '!~', name: string, value: string) {
    this.name = name;
    this.operator = operator;
    this.value = value;
    this.#positive = operator === '=~';
    this.#regexp = compileAnchored(value);
  }

  matchesValue(value: string): boolean {
    return this.#regexp.test(value) === this.#positive;
  }

  matches(labels: Pairs): boolean {
    return this.#regexp.test(labels.get(this.name)) === this.#positive;
  }

  toString(): string {
    return formatMatcher(this);
  }
}

/**
 * A name with a reserved character can only have come from the UTF-8 grammar, where both sides are Go literals;
 * anything else is printed so that both grammars read it alike.
 */
export function formatMatcher({
  name,
  operator,
  value,
}: Pick<Matcher, 'name' | 'operator' | 'value'>): string {
  if (hasReservedCharacter(name)) return goQuote(name) + operator + goQuote(value);
  return `${name}${operator}"${value.replace(/[\\\n"]/g, (found) => (found === '\n' ? '\\n' : `\\${found}`))}"`;
}

const OPERATORS: readonly MatchOperator[] = ['=', '!=', '=~', '!~'];

/** The order in which Alertmanager sorts matchers: by name, value (both bytewise), operator. */
export function compareMatchers(a: Matcher, b: Matcher): number {
  return (
    compareBytewise(a.name, b.name) ||
    compareBytewise(a.value, b.value) ||
    OPERATORS.indexOf(a.operator) - OPERATORS.indexOf(b.operator)
  );
}

export function equalMatchers(a: Matcher, b: Matcher): boolean {
  return a.name === b.name && a.operator === b.operator && a.value === b.value;
}

/** Formats matchers in the given order, without spaces: `{a="b",c=~"d"}`. */
export function matchersToString(matchers: readonly Matcher[]): string {
  return `{${matchers.join(',')}}`;
}

/** True for an empty list. */
export function matchesAll(matchers: readonly Matcher[], labels: Pairs): boolean {
  for (const matcher of matchers) if (!matcher.matches(labels)) return false;
  return true;
}
