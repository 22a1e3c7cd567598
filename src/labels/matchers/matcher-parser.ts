import type { Feature } from '../../base/flags/features.ts';
import { CodedError } from '../../base/errors.ts';
import { isClassicLabelName, isUtf8LabelName } from '../label-name.ts';
import { parseMatcherClassic, parseMatchersClassic } from './matcher-classic.ts';
import { matcherSyntaxError } from './matcher-lexer.ts';
import { parseMatchersUtf8, parseMatcherUtf8 } from './matcher-utf8.ts';
import { createMatcher, equalMatchers, type Matcher, type MatcherFactory } from './matcher.ts';

/**
 * The grammar for matchers and label names: both (the default), classic only
 * (`--enable-feature=classic-mode`) or UTF-8 only (`utf8-strict-mode`).
 */
export type MatcherMode = 'fallback' | 'classic' | 'utf8';

export function matcherModeOf(features: ReadonlySet<Feature>): MatcherMode {
  if (features.has('classic-mode')) return 'classic';
  return features.has('utf8-strict-mode') ? 'utf8' : 'fallback';
}

/** Reported in fallback mode for input that is accepted but should be rewritten. */
export interface MatcherWarning {
  /**
   * Only the classic grammar accepts the input, or the grammars disagree. The classic result is
   * used either way.
   */
  readonly kind: 'deprecated-syntax' | 'disagreement';
  readonly input: string;
  /** The source of the input, as given by the caller: `config`, `api`, … */
  readonly origin: string;
  /** An equivalent input on which both grammars agree. */
  readonly suggestion: string;
  /** The error from the UTF-8 grammar for `deprecated-syntax`; otherwise empty. */
  readonly problem: string;
}

/**
 * Parses matchers in the configured mode. Both parse functions throw `matcher.syntax` or
 * `regexp.syntax`.
 */
export abstract class MatcherParser {
  /** One matcher; outside classic mode it must not begin with `{` nor end with `}`. */
  abstract readonly parseMatcher: (input: string, origin: string) => Matcher;
  /** Any number of matchers, in braces or not. */
  abstract readonly parseMatchers: (input: string, origin: string) => Matcher[];
  abstract readonly isValidLabelName: (name: string) => boolean;
}

/** `onWarning` is called only in fallback mode, before the parse returns. */
export function createMatcherParser(
  mode: MatcherMode,
  onWarning?: (warning: MatcherWarning) => void,
): MatcherParser {
  switch (mode) {
    case 'classic':
      return {
        parseMatcher: (input) => parseMatcherClassic(input),
        parseMatchers: (input) => parseMatchersClassic(input),
        isValidLabelName: isClassicLabelName,
      };
    case 'utf8':
      return {
        parseMatcher: (input) => parseMatcherUtf8(rejectBraces(input)),
        parseMatchers: (input) => parseMatchersUtf8(input),
        isValidLabelName: isUtf8LabelName,
      };
    case 'fallback':
      return fallbackParser(onWarning ?? (() => undefined));
  }
}

function fallbackParser(onWarning: (warning: MatcherWarning) => void): MatcherParser {
  const parse = (input: string, origin: string, single: boolean): Matcher[] => {
    const utf8 = attempt(() => (single ? [parseMatcherUtf8(input)] : parseMatchersUtf8(input)));
    const classic = attempt(() =>
      single ? [parseMatcherClassic(input)] : parseMatchersClassic(input),
    );
    if (classic instanceof CodedError) {
      // If both grammars reject the input, report the classic error.
      if (utf8 instanceof CodedError) throw classic;
      return utf8;
    }
    const utf8Failed = utf8 instanceof CodedError;
    if (!utf8Failed && sameMatchers(utf8, classic)) return utf8;
    const suggestion = classic.join(',');
    const kind = utf8Failed ? 'deprecated-syntax' : 'disagreement';
    onWarning({ kind, input, origin, suggestion, problem: utf8Failed ? utf8.message : '' });
    return classic;
  };
  return {
    parseMatcher: (input, origin) => {
      const [matcher] = parse(rejectBraces(input), origin, true);
      if (matcher === undefined) throw matcherSyntaxError('no matchers');
      return matcher;
    },
    parseMatchers: (input, origin) => parse(input, origin, false),
    isValidLabelName: isUtf8LabelName,
  };
}

/**
 * The regular expressions that parsing `inputs` would compile, up to the first syntax error of each. The grammars split
 * and unquote differently, so there is one list per grammar.
 */
export function patternsByGrammar(inputs: readonly string[]): string[][] {
  return [parseMatchersUtf8, parseMatchersClassic, parseMatcherClassic].map((parse) => {
    const patterns: string[] = [];
    const collect: MatcherFactory = (operator, name, value) => {
      if (operator.endsWith('~')) patterns.push(value);
      return createMatcher('=', name, value);
    };
    for (const input of inputs) attempt(() => parse(input, collect));
    return patterns;
  });
}

function rejectBraces(input: string): string {
  if (!input.startsWith('{') && !input.endsWith('}')) return input;
  throw matcherSyntaxError(`unexpected open or close brace: ${input}`);
}

function attempt<T>(parse: () => T): T | CodedError {
  try {
    return parse();
  } catch (error) {
    if (error instanceof CodedError) return error;
    throw error;
  }
}

function sameMatchers(a: readonly Matcher[], b: readonly Matcher[]): boolean {
  return a.length === b.length && a.every((matcher, i) => equalMatchers(matcher, b[i] ?? matcher));
}
