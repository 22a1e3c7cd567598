import * as z from 'zod/mini';
import { CodedError } from '../../base/errors.ts';
import type { GroupRow, PartRow } from '../change.ts';

const number = z.int().check(z.nonnegative());
const time = z.int();
const texts = z.array(z.string());
const mutedBy = z.enum(['silence', 'inhibition', 'mute_time_interval', 'active_time_interval']);
const report = z.nullable(z.tuple([time, z.nullable(z.tuple([mutedBy, texts]))]));

/** A JSON segment of the group journal. Each group number appears at most once. */
const segment = z.object({
  version: z.literal(1),
  /** Name and grouping. */
  routes: z.array(z.tuple([z.string(), z.string()])),
  /** Group number, route, label names and values, next flush, report. */
  groups: z.array(z.tuple([number, number, texts, texts, time, report])),
  /** Group number, next flush, report. */
  changes: z.array(z.tuple([number, time, report])),
  removed: z.array(number),
  /** Alert fingerprint, time received, and the routes that have sent its resolved notification. */
  told: z.array(z.tuple([z.string(), time, texts])),
});

/** Replays the segments of the group journal, in order. */
export class LegacyGroups {
  readonly #groups = new Map<number, GroupRow>();
  readonly #parts = new Map<string, PartRow>();

  get groups(): GroupRow[] {
    return [...this.#groups.values()];
  }

  get parts(): PartRow[] {
    return [...this.#parts.values()].filter(({ routes }) => routes.length > 0);
  }

  /** @throws if the segment is invalid; the state is then unchanged */
  add(bytes: Uint8Array): void {
    const json = new TextDecoder('utf-8', { fatal: true }).decode(bytes);
    const { routes, groups, changes, removed, told } = segment.parse(JSON.parse(json));
    const rows = groups.map(([id, index, names, values, nextFlush, last]): GroupRow => {
      const [route, grouping] = routes[index] ?? [];
      if (route === undefined || grouping === undefined || names.length !== values.length)
        throw new CodedError('damaged-segment', `group ${id} is incomplete`);
      const labels = Object.fromEntries(names.map((name, i) => [name, values[i] ?? '']));
      const texts = { labels: JSON.stringify(labels), last: last && JSON.stringify(last) };
      return { id, route, grouping, nextFlush, ...texts };
    });
    for (const row of rows) this.#groups.set(row.id, row);
    for (const [id, nextFlush, last] of changes) {
      const known = this.#groups.get(id);
      if (known !== undefined)
        this.#groups.set(id, { ...known, nextFlush, last: last && JSON.stringify(last) });
    }
    for (const id of removed) this.#groups.delete(id);
    for (const [fingerprint, updated, names] of told)
      this.#parts.set(fingerprint, { fingerprint, updated, routes: names });
  }
}
