import { nonEmptyText, map, object, text, transform } from '../../base/schema/schema.ts';
import type { Schema } from '../../base/schema/schema.ts';
import type { StringMap } from './source-alert.ts';

/** Extracts alerts from arbitrary JSON. All fields except `list` are templates, evaluated for each list item. */
export interface Mapping {
  /** Path to the list, such as `data.events`. If empty, the body is one item or a list of items. */
  readonly list: string;
  /** Renders to the sender's own ID of the alert; if empty, the labels identify it. */
  readonly id: string;
  readonly labels: StringMap;
  readonly annotations: StringMap;
  /** Renders to `firing` or `resolved`. */
  readonly status: string;
  /** `startsAt` and `endsAt` render to a timestamp (see `timestamp.ts`) or an empty string. */
  readonly startsAt: string;
  readonly endsAt: string;
  readonly generatorUrl: string;
}

/** Parses the `mapping` of a `json` source. */
export function mappingSchema(): Schema<Mapping | undefined> {
  const shape = {
    list: text(),
    id: text(),
    labels: map(text()),
    annotations: map(text()),
    status: nonEmptyText(),
    starts_at: text(),
    ends_at: text(),
    generator_url: text(),
  };
  return transform(object(shape), (given, report): Mapping | undefined => {
    if (given === undefined) return undefined;
    if (given.labels?.['alertname'] === undefined)
      report('missing alertname label in mapping', { path: ['labels'] });
    return {
      list: given.list ?? '',
      id: given.id ?? '',
      labels: given.labels ?? {},
      annotations: given.annotations ?? {},
      status: given.status ?? 'firing',
      startsAt: given.starts_at ?? '',
      endsAt: given.ends_at ?? '',
      generatorUrl: given.generator_url ?? '',
    };
  });
}
