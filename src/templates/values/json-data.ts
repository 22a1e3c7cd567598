import { CodedError, messageOf } from '../../base/errors.ts';
import { GoTime } from '../../go/time/go-time.ts';
import type { Location } from '../../go/zones/location.ts';
import { parseTime } from '../../go/time/parse.ts';
import type { PlainAlert, PlainData, PlainLabels } from './notification-data.ts';

/**
 * Parses template data from JSON, as `amtool template render --template.data` does: keys are
 * case-insensitive, unknown keys are ignored, and missing or null values are empty. Times with the
 * offset of `local` get that time zone. Throws `template.data` with the field path.
 */
export function readJsonData(text: string, local: Location): PlainData {
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch (error) {
    throw new CodedError('template.data', `template data: ${messageOf(error)}`);
  }
  const fields = new Fields(json, 'Data', local);
  return {
    receiver: fields.text('receiver'),
    status: fields.text('status'),
    alerts: fields.list('alerts')?.map((item) => readAlert(item, local)),
    groupKey: fields.text('groupKey'),
    notificationReason: fields.text('notification_reason'),
    groupLabels: fields.labels('groupLabels'),
    commonLabels: fields.labels('commonLabels'),
    commonAnnotations: fields.labels('commonAnnotations'),
    routeLabels: fields.labels('routeLabels'),
    externalUrl: fields.text('externalURL'),
  };
}

function readAlert(json: unknown, local: Location): PlainAlert {
  const fields = new Fields(json, 'Data.alerts', local);
  return {
    status: fields.text('status'),
    labels: fields.labels('labels'),
    annotations: fields.labels('annotations'),
    startsAt: fields.time('startsAt'),
    endsAt: fields.time('endsAt'),
    generatorUrl: fields.text('generatorURL'),
    fingerprint: fields.text('fingerprint'),
    isChanged: fields.isTrue('changed'),
  };
}

const RFC3339 = '2006-01-02T15:04:05Z07:00';

/** Typed, case-insensitive access to a JSON object. */
class Fields {
  readonly #values: ReadonlyMap<string, unknown>;
  readonly #path: string;
  readonly #local: Location;

  constructor(json: unknown, path: string, local: Location) {
    if (json !== null && (typeof json !== 'object' || Array.isArray(json))) {
      throw wrongType(json, path, 'an object');
    }
    const entries = Object.entries(json ?? {}) as [string, unknown][];
    this.#values = new Map(entries.map(([name, value]) => [name.toLowerCase(), value]));
    this.#path = path;
    this.#local = local;
  }

  text(name: string): string {
    const value = this.#get(name);
    if (value === undefined) return '';
    if (typeof value === 'string') return value.toWellFormed();
    throw wrongType(value, `${this.#path}.${name}`, 'a string');
  }

  /** Rejects no value, because `amtool` ignores Tocsin's keys. */
  isTrue(name: string): boolean {
    return this.#get(name) === true;
  }

  list(name: string): readonly unknown[] | undefined {
    const value = this.#get(name);
    if (value === undefined || Array.isArray(value)) return value;
    throw wrongType(value, `${this.#path}.${name}`, 'a list');
  }

  labels(name: string): PlainLabels {
    const value = this.#get(name);
    if (value === undefined) return undefined;
    const path = `${this.#path}.${name}`;
    if (typeof value !== 'object' || Array.isArray(value))
      throw wrongType(value, path, 'an object');
    const labels = new Map<string, string>();
    for (const [label, text] of Object.entries(value as Record<string, unknown>)) {
      if (text !== null && typeof text !== 'string') {
        throw wrongType(text, `${path}.${label}`, 'a string');
      }
      labels.set(label.toWellFormed(), (text ?? '').toWellFormed());
    }
    return labels;
  }

  time(name: string): GoTime {
    const value = this.#get(name);
    if (value === undefined) return GoTime.zero;
    const path = `${this.#path}.${name}`;
    if (typeof value !== 'string') throw wrongType(value, path, 'a time');
    try {
      return parseTime(RFC3339, value, this.#local);
    } catch (error) {
      throw new CodedError('template.data', `template data: ${path}: ${messageOf(error)}`);
    }
  }

  #get(name: string): unknown {
    return this.#values.get(name.toLowerCase()) ?? undefined;
  }
}

function wrongType(value: unknown, path: string, wanted: string): CodedError {
  const found = Array.isArray(value) ? 'a list' : `a value of type ${typeof value}`;
  return new CodedError(
    'template.data',
    `template data: ${path}: expected ${wanted}, got ${found}`,
  );
}
