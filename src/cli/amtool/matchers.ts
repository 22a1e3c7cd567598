import type { Labels } from '../../contract/common.ts';
import { messageOf } from '../../base/errors.ts';
import { createMatcherParser } from '../../labels/matchers/matcher-parser.ts';
import { formatMatcher, type Matcher } from '../../labels/matchers/matcher.ts';
import { expandMatcherArgs } from '../matcher-args.ts';
import { UsageError } from '../command.ts';

/** The positional arguments of a command that selects by matchers. */
export const MATCHER_ARGS = [
  {
    syntax: '[matcher...]',
    description: 'Label matchers (=, !=, =~, !~). The first may be an alert name.',
  },
];

/** @throws UsageError */
export function parseMatcherArgs(args: readonly string[]): Matcher[] {
  return expandMatcherArgs(args).map((arg) => parseMatcher('matcher', arg));
}

/** The `filter` query parameters for matcher arguments. @throws UsageError */
export function filterParams(args: readonly string[]): [string, string][] {
  return parseMatcherArgs(args).map((matcher) => ['filter', formatMatcher(matcher)]);
}

/** Parses `name=value` arguments, whose values may be quoted as in matchers. @throws UsageError */
export function parsePairs(what: 'label' | 'annotation', args: readonly string[]): Labels {
  const pairs = args.map((arg) => {
    const { name, operator, value } = parseMatcher(what, arg);
    if (operator === '=') return [name, value] as const;
    throw new UsageError(`invalid ${what} ${JSON.stringify(arg)}: expected NAME=VALUE`);
  });
  return Object.fromEntries(pairs);
}

function parseMatcher(what: string, arg: string): Matcher {
  try {
    return createMatcherParser('fallback').parseMatcher(arg, 'cli');
  } catch (error) {
    throw new UsageError(`invalid ${what} ${JSON.stringify(arg)}: ${messageOf(error)}`);
  }
}
