import { messageOf } from '../base/errors.ts';
import { createMatcherParser } from '../labels/matchers/matcher-parser.ts';
import { formatMatcher, type Matcher } from '../labels/matchers/matcher.ts';
import { UsageError } from './command.ts';

/** Writes a matcher as one argument. */
type MatcherFormat = (matcher: Pick<Matcher, 'name' | 'operator' | 'value'>) => string;

/**
 * Returns one argument per matcher. As in amtool, a bare first argument is an alert name.
 * @throws UsageError
 */
export function expandMatcherArgs(
  args: readonly string[],
  format: MatcherFormat = formatMatcher,
): readonly string[] {
  const [first = '', ...rest] = args;
  if (args.length === 0 || isList(first) || /=|!~/.test(first)) return expandLists(args, format);
  return [format({ name: 'alertname', operator: '=', value: first }), ...expandLists(rest, format)];
}

/** Replaces each argument such as `{a="b", c=~"d"}` by its matchers. @throws UsageError */
export function expandLists(
  args: readonly string[],
  format: MatcherFormat = formatMatcher,
): readonly string[] {
  return args.flatMap((arg) => (isList(arg) ? parseList(arg).map(format) : arg));
}

function isList(arg: string): boolean {
  return arg.trimStart().startsWith('{');
}

function parseList(arg: string): Matcher[] {
  const invalid = (problem: string): UsageError =>
    new UsageError(`invalid matchers ${JSON.stringify(arg)}: ${problem}`);
  // The classic grammar would accept a list that the shell has split at a space.
  if (!arg.trimEnd().endsWith('}')) throw invalid('expected a closing brace; quote the whole list');
  let matchers: Matcher[];
  try {
    matchers = createMatcherParser('fallback').parseMatchers(arg.trim(), 'cli');
  } catch (error) {
    throw invalid(messageOf(error));
  }
  // Without a matcher, a command such as `ack` would affect every alert.
  if (matchers.length === 0) throw invalid('expected at least one matcher');
  return matchers;
}
