import { parseIntegrationName } from '../notify/notifier.ts';
import type { FlushDetail } from './flush-event.ts';
import type {
  FlushQuery,
  NotificationSeries,
  RecipientCondition,
  RecordedFlush,
} from './history-store.ts';

export function matchesRecipient(
  conditions: readonly RecipientCondition[],
  { receiver, via, person }: Pick<NotificationSeries, 'receiver' | 'via' | 'person'>,
): boolean {
  return conditions.some(
    (each) =>
      [receiver, via].includes(each.receiver ?? receiver) && (each.person ?? person) === person,
  );
}

/**
 * Whether a flush was for one of the query's recipients. After a handover, one flush can address two people, so the
 * outcome must be that of the selected person.
 */
export function isForRecipients(
  { recipients, outcomes }: Pick<FlushQuery, 'recipients' | 'outcomes'>,
  { receiver, detail }: Pick<RecordedFlush, 'receiver' | 'detail'>,
): boolean {
  if (recipients === undefined || matchesRecipient(recipients, { receiver })) return true;
  const {
    onCall,
    step,
    integrations = [],
    muted = [],
  } = JSON.parse(detail) as Partial<FlushDetail>;
  const results = [
    { person: onCall?.member ?? step?.person, kind: muted.length > 0 ? 'muted' : 'skipped' },
    ...integrations.map(({ integration, kind }) => ({
      person: parseIntegrationName(integration).person,
      kind,
    })),
  ];
  return results.some(
    ({ person, kind }) =>
      matchesRecipient(recipients, { receiver, via: step?.via, person }) &&
      (outcomes?.some((outcome) => outcome === kind) ?? true),
  );
}
