import type { AuditAction } from '../../contract/audit-actions.ts';
import type { AuditEntry } from '../../contract/audit.ts';
import { recipientKey } from '../../contract/recipient-names.ts';
import type { TimelineEvent } from '../../contract/timeline.ts';
import { sortEvents } from './events.ts';

export const INCIDENT_ACTIONS: readonly AuditAction[] = ['alert escalated', 'team paged'];

/**
 * Adds who paged and who escalated, from the alert's audit entries. Flushes show only the first escalation to each step.
 * The recipients of `events` must already be named.
 */
export function withActions(
  events: readonly TimelineEvent[],
  audit: readonly AuditEntry[],
): readonly TimelineEvent[] {
  const page = audit.find(({ action }) => action === 'team paged');
  const requests = audit
    .filter(({ action }) => action === 'alert escalated')
    .flatMap(({ at, by, after }) =>
      (after?.recipients ?? []).map(
        (each) =>
          ({
            kind: 'escalated',
            at,
            by: after?.by ?? by,
            ...each,
            ...(after?.to && { reassignedTo: after.to }),
            ...(after?.comment !== undefined && { comment: after.comment }),
          }) as const,
      ),
    );
  const requested = new Set(requests.map(recipientKey));
  const isDuplicate = (event: TimelineEvent): boolean =>
    event.escalation?.requestedBy !== undefined &&
    requested.has(recipientKey({ receiver: '', ...event }));
  const others = events
    .filter((event) => !isDuplicate(event))
    .map((event) =>
      page && event.kind === 'fired' ? { ...event, by: page.after?.by ?? page.by } : event,
    );
  return sortEvents([...others, ...requests]);
}
