import { isRequestUri } from '../../base/schema/go-url.ts';
import { type Alert, ZERO_TIME_MS } from '../../alerts/alert.ts';
import { type ParsedTime, parseAlertTime } from '../../base/time/time-format.ts';
import { messageOf } from '../../base/errors.ts';
import { forEachInSteps, type Steps } from '../../base/time-slices.ts';
import type { LabelInterner } from '../../labels/interner.ts';
import { LabelSet } from '../../labels/label-set.ts';
import { kindOf, required, unreadable as unreadableBody } from '../v2/body-errors.ts';
import { dateProblem } from '../v2/date-problem.ts';
import { ApiError } from '../http/api-error.ts';
import { readJson } from '../v2/read-json.ts';

export interface DecodeOptions {
  readonly interner: LabelInterner;
  /** Returns the interned labels, or undefined to reject the alert. */
  readonly admit: (labels: TextMap) => LabelSet | undefined;
  readonly isValidLabelName: (name: string) => boolean;
  /** The lifetime of an alert without `endsAt`. */
  readonly resolveTimeoutMs: number;
}

/** Valid alerts are accepted even if others are invalid. */
export interface DecodedAlerts {
  readonly valid: readonly Alert[];
  /** One message per invalid alert. */
  readonly problems: readonly string[];
  /** The number of alerts that `admit` rejected. */
  readonly rejected: number;
  readonly firing: number;
  readonly resolved: number;
}

type TextMap = Readonly<Record<string, string>>;

const NONE: TextMap = {};
const NO_LABELS = LabelSet.of(NONE);

/**
 * Decodes the body of `POST /api/v2/alerts`.
 * @throws ApiError with Alertmanager's status, code and message if the whole body is rejected
 */
export function* decodeAlerts(
  body: string,
  nowMs: number,
  options: DecodeOptions,
): Steps<DecodedAlerts> {
  if (body.length === 0) throw required('alerts');
  const posted = read(body);
  const valid: Alert[] = [];
  const problems: string[] = [];
  let rejected = 0;
  let firing = 0;
  let rejection: ApiError | undefined;
  yield* forEachInSteps(posted, (each, i) => {
    const fields = asFields(each);
    const labels = fields && textMap(field(fields, 'labels'), 'Alert.labels');
    const admitted = options.admit(labels ?? NONE);
    const alert = toAlert(fields ?? NONE, admitted ?? NO_LABELS, nowMs, options);
    // Deferred, because Alertmanager checks the types of all alerts before it looks for missing fields.
    rejection ??= missing(i, fields, labels, alert);
    if (alert.endsAtMs > nowMs) firing++;
    if (admitted === undefined) {
      rejected++;
      return;
    }
    const problem = check(alert, options);
    if (problem === undefined) valid.push(alert);
    else problems.push(problem);
  });
  if (rejection !== undefined) throw rejection;
  return { valid, problems, rejected, firing, resolved: posted.length - firing };
}

function read(body: string): readonly unknown[] {
  let value: unknown;
  try {
    value = readJson(body);
  } catch (error) {
    throw unreadable(messageOf(error));
  }
  if (value === null) return [];
  if (!Array.isArray(value)) {
    throw unreadable(
      `json: cannot unmarshal ${kindOf(value)} into Go value of type models.PostableAlerts`,
    );
  }
  return value as readonly unknown[];
}

function asFields(value: unknown): Readonly<Record<string, unknown>> | undefined {
  if (value === null) return undefined;
  if (typeof value !== 'object' || Array.isArray(value)) {
    throw unreadable(`json: cannot unmarshal ${kindOf(value)} into Go value of type struct`);
  }
  return value as Readonly<Record<string, unknown>>;
}

function missing(
  i: number,
  fields: unknown,
  labels: unknown,
  { generatorUrl }: Alert,
): ApiError | undefined {
  if (fields === undefined) return required(String(i));
  if (labels === undefined) return required(`${i}.labels`);
  if (generatorUrl === '' || isRequestUri(generatorUrl)) return undefined;
  const message = `${i}.generatorURL in body must be of type uri: ${JSON.stringify(generatorUrl)}`;
  return ApiError.withCode(422, message, 601);
}

function toAlert(
  fields: Readonly<Record<string, unknown>>,
  labels: LabelSet,
  nowMs: number,
  { interner, resolveTimeoutMs }: DecodeOptions,
): Alert {
  const annotations = textMap(field(fields, 'annotations'), '.annotations') ?? NONE;
  const start = time(field(fields, 'startsAt'), 'startsAt');
  const end = time(field(fields, 'endsAt'), 'endsAt');
  const url = text(field(fields, 'generatorURL'), 'Alert.generatorURL');
  // `startsAt` defaults to `endsAt` or now, and `endsAt` to now plus `resolve_timeout`.
  const begin = start ?? end;
  return {
    labels,
    annotations: interner.annotations(annotations, labels.isKnown),
    startsAtMs: begin?.ms ?? nowMs,
    startsAtDetail: begin?.detail,
    endsAtMs: end?.ms ?? nowMs + resolveTimeoutMs,
    endsAtDetail: end?.detail,
    updatedAtMs: nowMs,
    generatorUrl: labels.isKnown ? url : interner.text(url),
    timeout: end === undefined,
  };
}

/** Go finds a field by its name or, failing that, by its name in another case. */
function field(fields: Readonly<Record<string, unknown>>, name: string): unknown {
  const value = fields[name];
  if (value !== undefined) return value;
  const lower = name.toLowerCase();
  for (const key in fields)
    if (key.length === name.length && key.toLowerCase() === lower) return fields[key];
  return undefined;
}

function textMap(value: unknown, where: string): TextMap | undefined {
  if (value === undefined || value === null) return undefined;
  if (typeof value !== 'object' || Array.isArray(value)) {
    throw unreadable(
      `json: cannot unmarshal ${kindOf(value)} into Go struct field ${where} of type models.LabelSet`,
    );
  }
  const map = value as Record<string, unknown>;
  for (const name in map) {
    const entry = map[name];
    if (typeof entry === 'string') continue;
    if (entry !== null)
      throw unreadable(
        `json: cannot unmarshal ${kindOf(entry)} into Go struct field ${where} of type string`,
      );
    map[name] = '';
  }
  return map as TextMap;
}

function text(value: unknown, where: string): string {
  if (value === undefined || value === null) return '';
  if (typeof value !== 'string')
    throw unreadable(
      `json: cannot unmarshal ${kindOf(value)} into Go struct field ${where} of type string`,
    );
  return value;
}

/** Undefined if the time is absent, null or Go's zero time. */
function time(value: unknown, name: string): ParsedTime | undefined {
  if (value === undefined || value === null) return undefined;
  const written = text(value, `.${name}`);
  const read = parseAlertTime(written);
  if (read === undefined) throw unreadable(dateProblem(written));
  return read.ms === ZERO_TIME_MS ? undefined : read;
}

function check(alert: Alert, { isValidLabelName }: DecodeOptions): string | undefined {
  if (endsBeforeStart(alert)) return 'start time must be before end time';
  if (alert.labels.size === 0) return 'at least one label pair required';
  const badLabel = alert.labels.names.find((name) => !isValidLabelName(name));
  if (badLabel !== undefined) {
    return `invalid label set: invalid name ${JSON.stringify(badLabel)}`;
  }
  const badAnnotation = alert.annotations.names.find((name) => !isValidLabelName(name));
  if (badAnnotation === undefined) return undefined;
  return `invalid annotations: invalid name ${JSON.stringify(badAnnotation)}`;
}

/** Whether an alert ends before it starts, to the nanosecond. */
function endsBeforeStart(alert: Alert): boolean {
  if (alert.endsAtMs !== alert.startsAtMs) return alert.endsAtMs < alert.startsAtMs;
  return (alert.endsAtDetail?.nanos ?? 0) < (alert.startsAtDetail?.nanos ?? 0);
}

function unreadable(reason: string): ApiError {
  return unreadableBody('alerts', reason);
}
