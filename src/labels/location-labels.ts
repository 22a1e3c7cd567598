/** Labels that locate an alert, in display order. */
const LOCATION_LABELS = [
  'cluster',
  'namespace',
  'pod',
  'node',
  'host',
  'instance',
  'device',
  'mountpoint',
  'service',
  'job',
];
const MAX_LOCATION_LABELS = 4;

/** Labels that a message shows in its heading. */
const HEADING_LABELS = ['alertname', 'severity', 'priority'];

/** The names that are not part of a heading, location labels first. */
export function locationFirst(names: readonly string[]): readonly string[] {
  const others = names.filter(
    (name) => !LOCATION_LABELS.includes(name) && !HEADING_LABELS.includes(name),
  );
  return [...LOCATION_LABELS.filter((name) => names.includes(name)), ...others];
}

/** The few label names that best locate an alert with these labels. */
export function locationNames(names: readonly string[]): readonly string[] {
  return locationFirst(names).slice(0, MAX_LOCATION_LABELS);
}
