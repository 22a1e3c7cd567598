/**
 * A request to the silences API. In `path` and `body`, `<id:x>` is the ID returned to the exchange with `keep: 'x'`,
 * and `<+1h>` or `<-5m>` is a timestamp relative to the start of the run.
 */
export interface SilenceExchange {
  readonly name: string;
  readonly method: string;
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string;
  /** The name under which the response's ID is saved. */
  readonly keep?: string;
  /** An intended difference from 0.35: the reason, and Tocsin's expected response. */
  readonly differs?: Difference;
}

export interface Difference {
  readonly reason: string;
  readonly status: number;
  readonly text: string | RegExp;
}

export const SILENCES = '/api/v2/silences';
export const JSON_TYPE = { 'Content-Type': 'application/json' };
export const UNKNOWN = '11111111-2222-3333-4444-555555555555';

export const matcher = (name: string, value: string, more: object = {}): object => ({
  name,
  value,
  isRegex: false,
  isEqual: true,
  ...more,
});
export const ONE = [matcher('a', 'b')];
export const GOOD = {
  matchers: ONE,
  startsAt: '<-1h>',
  endsAt: '<+1h>',
  createdBy: 'me',
  comment: 'c',
} as const;

export function send(
  method: string,
  path: string,
  headers: Readonly<Record<string, string>> = {},
  body?: string,
): SilenceExchange {
  const shown = Object.entries(headers).map(([name, value]) => ` ${name}: ${value}`);
  const name = `${method} ${path}${shown.join('')}${body === undefined ? '' : ` ${body}`}`;
  return { name, method, path, headers, ...(body === undefined ? {} : { body }) };
}

export function get(path: string): SilenceExchange {
  return send('GET', path);
}

/** A POST with a raw body. */
export function raw(name: string, body: string, keep?: string): SilenceExchange {
  const rest = keep === undefined ? {} : { keep };
  return {
    name: `POST: ${name}`,
    method: 'POST',
    path: SILENCES,
    headers: JSON_TYPE,
    body,
    ...rest,
  };
}

/** A POST of `GOOD` with `fields` overridden. Undefined omits a field. */
export function post(name: string, fields: object = {}, keep?: string): SilenceExchange {
  return raw(name, JSON.stringify({ ...GOOD, ...fields }), keep);
}

export function list(query: string): SilenceExchange {
  return get(`${SILENCES}?${query}`);
}

export function filtered(...filters: readonly string[]): SilenceExchange {
  const query = filters.map((filter) => `filter=${encodeURIComponent(filter)}`).join('&');
  return { ...list(query), name: `GET silences with filter ${filters.join(' and ')}` };
}

export function differs(
  exchange: SilenceExchange,
  reason: string,
  status: number,
  text: string | RegExp,
): SilenceExchange {
  return { ...exchange, differs: { reason, status, text } };
}

/** Syntax error texts are specific to each parser, and clients only display them. */
export function worded(exchange: SilenceExchange): SilenceExchange {
  const text = /^\{"code":400,"message":"parsing silence body from \\"\\" failed, because .+"\}$/;
  return differs(exchange, 'the words of the parser are its own', 400, text);
}
