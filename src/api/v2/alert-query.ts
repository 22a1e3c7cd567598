import { compileAnchored, type TextTest } from '../../go/regexp/regexp.ts';
import { messageOf } from '../../base/errors.ts';
import type { Matcher } from '../../labels/matchers/matcher.ts';
import type { Pairs } from '../../labels/pairs.ts';
import { exceededPatternLimit } from '../../go/regexp/regexp-limits.ts';
import { ApiError } from '../http/api-error.ts';
import { exceededFilterLimit } from './matcher-limits.ts';

/** Query parameters by name. A repeated parameter is an array. */
export type Query = Readonly<Record<string, unknown>>;

/** Parses one matcher with the syntax that the server uses. */
export type ParseMatcher = (input: string) => Matcher;

/** The parameters of `GET /alerts` and `GET /alerts/groups`. */
export interface AlertQuery {
  readonly matchers: readonly Matcher[];
  readonly active: boolean;
  readonly silenced: boolean;
  readonly inhibited: boolean;
  readonly muted: boolean;
  readonly wantsReceiver: (name: string) => boolean;
  /** Whether the query filters by receiver. */
  readonly byReceiver: boolean;
}

/** The values that go-openapi's `swag.ConvertBool` treats as true. */
const TRUE = new Set(['true', '1', 'yes', 'ok', 'y', 'on', 'selected', 'checked', 't', 'enabled']);

/**
 * `receiverLabels` holds the labels of each receiver by name.
 * @throws ApiError 400 for an invalid filter or regular expression
 */
export function parseAlertQuery(
  query: Query,
  parse: ParseMatcher,
  receiverLabels: ReadonlyMap<string, Pairs>,
): AlertQuery {
  const matchers = parseMatchers(query['filter'], parse, '');
  const receiver = last(query['receiver']);
  const regexp = receiver === undefined || receiver === '' ? undefined : receiverRegexp(receiver);
  const receiverMatchers = parseMatchers(
    query['receiver_matchers'],
    parse,
    'failed to parse receiver_matchers param: ',
  );
  const wants = (name: string): boolean => {
    if (regexp !== undefined && !regexp.test(name)) return false;
    if (receiverMatchers.length === 0) return true;
    const labels = receiverLabels.get(name);
    return labels !== undefined && receiverMatchers.every((matcher) => matcher.matches(labels));
  };
  return {
    matchers,
    active: flag(query['active']),
    silenced: flag(query['silenced']),
    inhibited: flag(query['inhibited']),
    muted: flag(query['muted']),
    wantsReceiver: wants,
    byReceiver: regexp !== undefined || receiverMatchers.length > 0,
  };
}

/** Parses one matcher per value. @throws ApiError 400 with a message that starts with `prefix` */
export function parseMatchers(values: unknown, parse: ParseMatcher, prefix: string): Matcher[] {
  const texts = all(values);
  const exceeded = exceededFilterLimit(texts);
  if (exceeded !== undefined) throw ApiError.plain(400, prefix + exceeded);
  return texts.map((value) => {
    try {
      return parse(value);
    } catch (error) {
      throw ApiError.plain(400, prefix + messageOf(error));
    }
  });
}

function receiverRegexp(pattern: string): TextTest {
  const exceeded = exceededPatternLimit([pattern]);
  if (exceeded !== undefined)
    throw ApiError.plain(400, `failed to parse receiver param: ${exceeded}`);
  try {
    return compileAnchored(pattern);
  } catch (error) {
    throw ApiError.plain(400, `failed to parse receiver param: ${messageOf(error)}`);
  }
}

/** Parses a boolean parameter that defaults to true. */
export function flag(value: unknown): boolean {
  const text = last(value);
  return text === undefined || text === '' || TRUE.has(text.toLowerCase());
}

function all(value: unknown): readonly string[] {
  if (Array.isArray(value)) return value.filter((each) => typeof each === 'string');
  return typeof value === 'string' ? [value] : [];
}

function last(value: unknown): string | undefined {
  return all(value).at(-1);
}
