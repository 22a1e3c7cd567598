import type {
  AcknowledgementUpdate,
  AcknowledgementView,
} from '../../contract/acknowledgements.ts';
import { labelPairs, printable } from '../text.ts';
import { localRfc3339 } from '../times.ts';

export function formatUntil(until: string | undefined): string {
  return `until ${until === undefined ? 'resolved' : localRfc3339(until)}`;
}

/** Such as `taken over from ann by bob until resolved: replacing the disk`. Not escaped. */
export function formatUpdate(update: AcknowledgementUpdate): string {
  const { by, takenOverFrom, extended, until, comment } = update;
  const note = comment === undefined ? '' : `: ${comment}`;
  const end = extended === true ? ` ${formatUntil(until)}` : '';
  if (takenOverFrom !== undefined) return `taken over from ${takenOverFrom} by ${by}${end}${note}`;
  return `${extended === true ? 'extended' : 'note'} by ${by}${end}${note}`;
}

/** One indented line for each kind of new alert that is still included. */
export function formatInclusions({ includesNew = [] }: AcknowledgementView): string {
  return includesNew
    .map((labels) => `  includes new alerts with ${printable(labelPairs(labels).join(' '))}\n`)
    .join('');
}
