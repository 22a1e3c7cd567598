import { messageOf } from '../../base/errors.ts';
import type { ParsedTime } from '../../base/time/time-format.ts';
import type { Steps } from '../../base/time-slices.ts';
import { checkCount, withoutEmpty } from './fields.ts';
import type { Mapping } from './mapping-schema.ts';
import {
  type Decoded,
  invalidBody,
  invalidValue,
  MAX_ALERTS_PER_BODY,
  type SourceAlert,
  type StringMap,
} from './source-alert.ts';
import { parseTimestamp } from './timestamp.ts';

/** Binds parsed JSON as the data of templates. The returned function throws a CodedError if a template fails. */
export type JsonRenderer = (data: unknown) => (template: string) => string;

/** Applies a mapping to any JSON. @throws CodedError `source.body` that names the item and the field */
export function* mappedAlerts(
  body: unknown,
  mapping: Mapping,
  renderer: JsonRenderer,
): Steps<Decoded> {
  const items = itemsOf(body, mapping.list);
  checkCount(mapping.list || 'request body', items.length, MAX_ALERTS_PER_BODY);
  const alerts: SourceAlert[] = [];
  for (const [index, item] of items.entries()) {
    try {
      alerts.push(alertOf(item, mapping, renderer));
    } catch (error) {
      throw invalidBody(`item ${index}: ${messageOf(error)}`);
    }
    yield;
  }
  return { alerts };
}

function itemsOf(body: unknown, list: string): readonly unknown[] {
  const names = list.split('.').filter((name) => name !== '');
  let found = body;
  for (const name of names) {
    if (typeof found !== 'object' || found === null || !Object.hasOwn(found, name))
      throw invalidBody(`missing required field "${list}"`);
    found = (found as Readonly<Record<string, unknown>>)[name];
  }
  if (Array.isArray(found)) return found;
  if (names.length > 0) throw invalidBody(`invalid ${list}: expected an array`);
  if (typeof found !== 'object' || found === null)
    throw invalidBody('invalid request body: expected an object or an array');
  return [found];
}

function alertOf(item: unknown, mapping: Mapping, renderer: JsonRenderer): SourceAlert {
  const longIntegers: bigint[] = [];
  const fields = new RenderedFields(
    renderer(
      withIntegers(item, (value) => {
        longIntegers.push(value);
        return value;
      }),
    ),
  );
  const rendered = fields.text('status', mapping.status);
  const status = rendered.toLowerCase();
  if (status !== 'firing' && status !== 'resolved')
    throw invalidValue('status', rendered, 'firing or resolved');
  return {
    id: fields.text('id', mapping.id),
    labels: fields.texts('labels', mapping.labels),
    legacyLabels: longIntegers.length > 0 ? roundedLabels(item, mapping, renderer) : undefined,
    annotations: fields.texts('annotations', mapping.annotations),
    status,
    startsAt: fields.time('starts_at', mapping.startsAt),
    endsAt: status === 'resolved' ? fields.time('ends_at', mapping.endsAt) : undefined,
    generatorUrl: fields.text('generator_url', mapping.generatorUrl),
  };
}

/** Earlier releases rounded long integers to floats. A template that fails on a float stored no alert then. */
function roundedLabels(
  item: unknown,
  mapping: Mapping,
  renderer: JsonRenderer,
): StringMap | undefined {
  try {
    return new RenderedFields(renderer(withIntegers(item, Number))).texts('labels', mapping.labels);
  } catch {
    return undefined;
  }
}

/** The templates of a mapping, rendered for one item. Errors name the field. */
class RenderedFields {
  readonly #render: (template: string) => string;

  constructor(render: (template: string) => string) {
    this.#render = render;
  }

  text(field: string, template: string): string {
    try {
      // Go templates print this for a missing field.
      return this.#render(template).replaceAll('<no value>', '').trim();
    } catch (error) {
      throw invalidBody(`${field}: ${messageOf(error)}`);
    }
  }

  texts(field: string, templates: StringMap): StringMap {
    const entries = Object.entries(templates).map(
      ([name, template]) => [name, this.text(`${field}.${name}`, template)] as const,
    );
    return withoutEmpty(Object.fromEntries(entries));
  }

  time(field: string, template: string): ParsedTime | undefined {
    return parseTimestamp(this.text(field, template), field);
  }
}

/** Makes templates print whole numbers as Go prints an `int`: 12345678, not 1.2345678e+07. */
function withIntegers(value: unknown, convertLong: (value: bigint) => unknown): unknown {
  if (typeof value === 'bigint') return convertLong(value);
  if (Number.isSafeInteger(value)) return BigInt(value as number);
  if (Array.isArray(value)) return value.map((each) => withIntegers(each, convertLong));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, each]) => [name, withIntegers(each, convertLong)]),
  );
}
