import { CodedError } from '../../../base/errors.ts';
import type { MatcherParser } from '../../../labels/matchers/matcher-parser.ts';
import type { Matcher } from '../../../labels/matchers/matcher.ts';
import { ApiError } from '../../http/api-error.ts';
import { exceededFilterLimit } from '../../v2/matcher-limits.ts';

export function invalid(field: string, problem: string): ApiError {
  return ApiError.withCode(400, `invalid ${field}: ${problem}`);
}

/** @throws ApiError 400 naming `field` if `exceeded` describes a limit */
export function rejectIfExceeded(field: string, exceeded: string | undefined): void {
  if (exceeded !== undefined) throw invalid(field, exceeded);
}

/** Runs a parser. @throws ApiError 400 with the parser's message, prefixed by `field` */
export function parseField<T>(field: string, parse: () => T): T {
  try {
    return parse();
  } catch (error) {
    if (!(error instanceof CodedError)) throw error;
    throw ApiError.withCode(400, `${field}: ${error.message}`);
  }
}

/** Parses the values of a `filter` parameter. Not part of the query schema, because the syntax depends on a flag. */
export function parseFilter(texts: readonly string[], parser: MatcherParser): readonly Matcher[] {
  rejectIfExceeded('filter', exceededFilterLimit(texts));
  return texts.map((text) => parseField('filter', () => parser.parseMatcher(text, 'api')));
}
