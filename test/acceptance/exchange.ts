import type { HttpResponse, HttpRequestOptions } from '../support/http.ts';

/** The response recorded from Alertmanager 0.34, if Debian's 0.25 responds differently. */
export interface Since {
  readonly reason: string;
  readonly status: number;
  readonly text: string | RegExp;
}

/** A request that is sent to both programs. */
export interface Exchange {
  readonly name: string;
  readonly path: string;
  readonly options?: HttpRequestOptions;
  readonly since?: Since;
  /** An intended difference, and what is still compared: the status, or the text up to "because". */
  readonly alike?: 'status' | 'until because';
}

/** The headers that clients depend on. */
const HEADERS = [
  'content-type',
  'allow',
  'vary',
  'access-control-allow-origin',
  'access-control-allow-methods',
  'access-control-allow-headers',
  'access-control-expose-headers',
];

/** Fields that 0.34 has and 0.25 lacks, at any depth. */
const NEWER_FIELDS: readonly RegExp[] = [
  /"mutedBy":\[\],/g,
  /,"routeLabels":\{\}/g,
  // The labels of a receiver; those of an alert begin with a label's name, never with `name`.
  /"labels":\{"name":"[^"]*"\},(?="name")/g,
];

/** The part of a response that is compared for `exchange`. */
export function compared(
  exchange: Exchange,
  response: HttpResponse,
): Readonly<Record<string, unknown>> {
  if (exchange.alike === 'status') return { status: response.status };
  if (exchange.alike === undefined) return comparable(response);
  return comparable({ ...response, text: response.text.replace(/because .*/s, 'because …') });
}

/** Removes nondeterministic parts of a response: server-assigned times and Go map order. */
export function comparable(response: HttpResponse): Readonly<Record<string, unknown>> {
  const sorted = (list: string): string => list.split(/, */).sort().join(',');
  const shown = (name: string, value: string): string =>
    `${name}: ${name === 'allow' ? sorted(value) : value}`;
  const headers = HEADERS.filter((name) => response.headers[name] !== undefined);
  const text = response.text
    .replace(/but \[([A-Z,]+)\] are/, (_, list: string) => `but [${sorted(list)}] are`)
    .replace(/"updatedAt":"[^"]*"/g, '"updatedAt":"…"')
    .replace(/"(startsAt|endsAt)":"20(2[2-9]|[3-9]\d)-[^"]*"/g, '"$1":"about now"');
  return {
    status: response.status,
    headers: headers.map((name) => shown(name, String(response.headers[name]))),
    // Split up, so that a failure shows which part differs.
    text: NEWER_FIELDS.reduce((left, field) => left.replace(field, ''), text).split(/(?<=\},)/),
  };
}
