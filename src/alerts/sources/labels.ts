import { withoutEmpty } from './fields.ts';
import type { StringMap } from './source-alert.ts';

/**
 * Applies `overrides` to the sender's labels. As in Prometheus, a conflicting label is kept as `exported_<name>`, so that
 * alerts that differ only in it stay distinct. An empty override removes the label.
 */
export function overrideLabels(own: StringMap, overrides: StringMap): StringMap {
  const labels = new Map(Object.entries({ ...own, ...overrides }));
  for (const [name, value] of Object.entries(own)) {
    if (labels.get(name) === value || labels.get(name) === '') continue;
    let exported = `exported_${name}`;
    while (labels.has(exported)) exported = `exported_${exported}`;
    labels.set(exported, value);
  }
  return withoutEmpty(Object.fromEntries(labels));
}

/**
 * Converts tags to labels. A tag without a value becomes `name="true"`. A repeated tag keeps its last value, and
 * `<name>_values` lists all of them.
 */
export function tagLabels(tags: readonly (readonly [name: string, value: string])[]): StringMap {
  const labels = new Map<string, string>();
  for (const [name, group] of Map.groupBy(tags, ([tag]) => tag)) {
    if (name === '') continue;
    const values = group.map(([, value]) => value).filter((value) => value !== '');
    labels.set(name, values.at(-1) ?? 'true');
    const distinct = [...new Set(values)];
    if (distinct.length > 1) labels.set(`${name}_values`, distinct.sort().join(','));
  }
  return Object.fromEntries(labels);
}

/** A string that is equal for equal label sets. */
export function labelsKey(labels: StringMap): string {
  return JSON.stringify(Object.entries(labels).sort(([a], [b]) => (a < b ? -1 : 1)));
}
