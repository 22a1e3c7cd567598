import type { FlushQuery, RecipientCondition } from '../../history/history-store.ts';
import type { RecipientReader } from '../../on-call/readers/recipient-reader.ts';

/** The history filter for a receiver and a person. A receiver also matches where a schedule or a step notified it. */
export function recipientQuery(
  { receiver, person }: RecipientCondition,
  reader: RecipientReader,
): Pick<FlushQuery, 'receiver' | 'recipients'> {
  if (receiver !== undefined) {
    const memberships = reader
      .membershipsOf(receiver)
      .filter((each) => person === undefined || each.person === person);
    if (memberships.length > 0 || reader.isStepTarget(receiver))
      return { receiver: undefined, recipients: [{ receiver, person }, ...memberships] };
  }
  return { receiver, recipients: person === undefined ? undefined : [{ person }] };
}
