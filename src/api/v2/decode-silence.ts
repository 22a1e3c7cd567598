import { parseAlertTime } from '../../base/time/time-format.ts';
import { messageOf } from '../../base/errors.ts';
import { type MatcherRecord, msToNs } from '../../state/records/records.ts';
import type { SilenceInput } from '../../muting/silences/validate.ts';
import { kindOf, required, unreadable } from './body-errors.ts';
import { dateProblem } from './date-problem.ts';
import { ApiError } from '../http/api-error.ts';
import { exceededMatcherLimit } from './matcher-limits.ts';
import { readJson } from './read-json.ts';

type Fields = Readonly<Record<string, unknown>>;

/** Absent and null fields are undefined. */
interface PostedSilence {
  id?: string;
  annotations?: Readonly<Record<string, string>>;
  comment?: string;
  createdBy?: string;
  endsAt?: bigint;
  matchers?: readonly (PostedMatcher | undefined)[];
  startsAt?: bigint;
}

interface PostedMatcher {
  isEqual?: boolean;
  isRegex?: boolean;
  name?: string;
  value?: string;
}

/**
 * Decodes the body of `POST /api/v2/silences`.
 * @throws ApiError with Alertmanager's status, code and message for a wrong type, a missing field or invalid times
 */
export function decodeSilence(body: string, nowMs: number): SilenceInput {
  if (body.trim() === '') throw required('silence');
  const posted = read(body);
  const { id = '', annotations = {} } = posted;
  if (posted.comment === undefined) throw required('comment');
  if (posted.createdBy === undefined) throw required('createdBy');
  if (posted.endsAt === undefined) throw required('endsAt');
  const matchers = toMatchers(posted.matchers);
  if (posted.startsAt === undefined) throw required('startsAt');
  if (posted.startsAt >= posted.endsAt) throw invalidSilence('start time must be before end time');
  if (posted.endsAt < msToNs(nowMs)) throw invalidSilence("end time can't be in the past");
  const exceeded = exceededMatcherLimit(matchers);
  if (exceeded !== undefined) throw invalidSilence(exceeded);
  return {
    id,
    matcherSets: [matchers],
    startsAtNs: posted.startsAt,
    endsAtNs: posted.endsAt,
    createdBy: posted.createdBy,
    comment: posted.comment,
    annotations,
  };
}

function read(body: string): PostedSilence {
  let value: unknown;
  try {
    value = readJson(body);
  } catch (error) {
    throw unreadable('silence', messageOf(error));
  }
  if (value === null) return {};
  if (typeof value !== 'object' || Array.isArray(value)) {
    const into = 'struct { ID string "json:\\"id,omitempty\\"" }';
    throw unreadable(
      'silence',
      `json: cannot unmarshal ${kindOf(value)} into Go value of type ${into}`,
    );
  }
  return new SilenceReader().read(value as Fields);
}

/**
 * Reports errors in the order of Go's decoder: the ID first, then the first wrong type in document order, except that
 * an invalid time stops decoding immediately.
 */
class SilenceReader {
  #problem: string | undefined;

  read(fields: Fields): PostedSilence {
    const posted: PostedSilence = {};
    each(fields, { id: (value) => void (posted.id = this.#text(value, '.id')) });
    this.#throwIfInvalid();
    each(fields, {
      annotations: (value) => void (posted.annotations = this.#annotations(value)),
      comment: (value) => void (posted.comment = this.#text(value, 'Silence.comment')),
      createdby: (value) => void (posted.createdBy = this.#text(value, 'Silence.createdBy')),
      endsat: (value) => void (posted.endsAt = timeNs(value, 'Silence.endsAt')),
      matchers: (value) => void (posted.matchers = this.#matchers(value)),
      startsat: (value) => void (posted.startsAt = timeNs(value, 'Silence.startsAt')),
    });
    this.#throwIfInvalid();
    return posted;
  }

  #throwIfInvalid(): void {
    if (this.#problem !== undefined) throw unreadable('silence', this.#problem);
  }

  #annotations(value: unknown): Readonly<Record<string, string>> {
    if (typeof value !== 'object' || Array.isArray(value)) {
      this.#recordWrongType(value, 'Silence.annotations', 'models.LabelSet');
      return {};
    }
    const entries = Object.entries(value as Fields).map(([name, text]) => [
      name,
      text === null ? '' : this.#text(text, 'Silence.annotations'),
    ]);
    return Object.fromEntries(entries) as Readonly<Record<string, string>>;
  }

  #matchers(value: unknown): readonly (PostedMatcher | undefined)[] {
    if (Array.isArray(value)) return value.map((each: unknown) => this.#matcher(each));
    this.#recordWrongType(value, 'Silence.matchers', 'models.Matchers');
    return [];
  }

  #matcher(value: unknown): PostedMatcher | undefined {
    if (value === null) return undefined;
    const posted: PostedMatcher = {};
    if (typeof value !== 'object' || Array.isArray(value)) {
      this.#recordWrongType(value, 'Silence.matchers', 'models.Matcher');
      return posted;
    }
    const at = 'Matcher.matchers';
    each(value as Fields, {
      isequal: (part) => void (posted.isEqual = this.#flag(part, `${at}.isEqual`)),
      isregex: (part) => void (posted.isRegex = this.#flag(part, `${at}.isRegex`)),
      name: (part) => void (posted.name = this.#text(part, `${at}.name`)),
      value: (part) => void (posted.value = this.#text(part, `${at}.value`)),
    });
    return posted;
  }

  #text(value: unknown, where: string): string {
    if (typeof value === 'string') return value;
    this.#recordWrongType(value, where, 'string');
    return '';
  }

  #flag(value: unknown, where: string): boolean {
    if (typeof value === 'boolean') return value;
    this.#recordWrongType(value, where, 'bool');
    return false;
  }

  #recordWrongType(value: unknown, where: string, type: string): void {
    this.#problem ??= wrongType(value, where, type);
  }
}

/** Visits fields in document order. Like Go, ignores the case of names and treats null as absent. */
function each(fields: Fields, visitors: Readonly<Record<string, (value: unknown) => void>>): void {
  for (const [key, value] of Object.entries(fields)) {
    const name = key.toLowerCase();
    if (value !== null && Object.hasOwn(visitors, name)) visitors[name]?.(value);
  }
}

function wrongType(value: unknown, where: string, type: string): string {
  return `json: cannot unmarshal ${kindOf(value)} into Go struct field ${where} of type ${type}`;
}

function timeNs(value: unknown, where: string): bigint {
  if (typeof value !== 'string') throw unreadable('silence', wrongType(value, where, 'string'));
  const time = parseAlertTime(value);
  if (time === undefined) throw unreadable('silence', dateProblem(value));
  return msToNs(time.ms) + BigInt(time.detail?.nanos ?? 0);
}

function toMatchers(posted: PostedSilence['matchers']): readonly MatcherRecord[] {
  if (posted === undefined) throw required('matchers');
  if (posted.length === 0)
    throw ApiError.withCode(422, 'matchers in body should have at least 1 items', 612);
  return posted.map((matcher, i) => {
    // Alertmanager panics on a null matcher and closes the connection.
    if (matcher === undefined) throw required(`matchers.${i}`);
    const { isEqual = true, isRegex, name, value } = matcher;
    if (isRegex === undefined) throw required(`matchers.${i}.isRegex`);
    if (name === undefined) throw required(`matchers.${i}.name`);
    if (value === undefined) throw required(`matchers.${i}.value`);
    const operator = isRegex ? (isEqual ? '=~' : '!~') : isEqual ? '=' : '!=';
    return { operator, name, value };
  });
}

function invalidSilence(reason: string): ApiError {
  return ApiError.plain(400, `Failed to create silence: ${reason}`);
}
