import { type Acknowledgement, namedAlerts } from './acknowledgement.ts';

export const DIMENSIONS = ['acknowledgements', 'alerts', 'updates', 'bytes'] as const;
export type Dimension = (typeof DIMENSIONS)[number];

/** The usage of each limit by acknowledgements. */
export type Weight = Readonly<Record<Dimension, number>>;

// Measured heap sizes, including the index and the local view. An alert takes 100 to 150 bytes with the load of the hash
// tables, 190 if exactly two acknowledgements name it, and 40 if many do.
const RECORD_BYTES = 800;
export const ALERT_BYTES = 160;
export const INCLUDED_ALERT_BYTES = 240;
const UPDATE_BYTES = 280;
const INCLUSION_BYTES = 400;
const LABEL_BYTES = 60;

export function weightOf(record: Acknowledgement): Weight {
  const {
    alerts,
    by,
    comment,
    updates = [],
    inclusions = [],
    withdrawn = [],
    titles = [],
  } = record;
  const named = namedAlerts(record).length;
  let bytes = RECORD_BYTES + textBytes(by, comment, record.original?.by ?? '', ...titles);
  bytes += (alerts.length + withdrawn.length) * ALERT_BYTES;
  bytes += (named - alerts.length) * INCLUDED_ALERT_BYTES;
  for (const each of updates)
    bytes +=
      UPDATE_BYTES +
      textBytes(each.by, each.comment, each.takenOverFrom ?? '', each.requestId ?? '');
  for (const { sample, equal } of inclusions) {
    bytes += INCLUSION_BYTES;
    for (const label of [...Object.entries(sample), ...equal.map((name) => [name])])
      bytes += LABEL_BYTES + textBytes(...label);
  }
  return { acknowledgements: 1, alerts: named, updates: updates.length, bytes };
}

/** One character outside Latin-1 makes V8 store two bytes for each. */
function textBytes(...texts: readonly string[]): number {
  return 2 * texts.reduce((sum, text) => sum + text.length, 0);
}
