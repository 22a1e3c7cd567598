import { TIME_TOLERANCE_MS } from '../../alerts/alert.ts';
import type { AuditAction } from '../../contract/audit-actions.ts';
import type { AuditEntry } from '../../contract/audit.ts';
import { recipientKey } from '../../contract/recipient-names.ts';
import type { TimelineEvent } from '../../contract/timeline.ts';
import { sortEvents } from './events.ts';

export const INCIDENT_ACTIONS: readonly AuditAction[] = [
  'alert escalated',
  'alert returned',
  'team paged',
];

/**
 * Adds who paged, escalated and reassigned, and the returns, from the alert's audit entries. Flushes show only the first
 * escalation to each step. The recipients of `events` must already be named.
 */
export function withActions(
  events: readonly TimelineEvent[],
  audit: readonly AuditEntry[],
): readonly TimelineEvent[] {
  const page = audit.find(({ action }) => action === 'team paged');
  const requests = audit.filter((each) => each.action !== 'team paged');
  const requested = new Set(
    requests.flatMap(({ after }) => after?.recipients ?? []).map(recipientKey),
  );
  const isDuplicate = (event: TimelineEvent): boolean =>
    event.escalation?.requestedBy !== undefined &&
    requested.has(recipientKey({ receiver: '', ...event }));
  const others = events
    .filter((event) => !isDuplicate(event))
    .map((event) =>
      page && event.kind === 'fired' ? { ...event, by: page.after?.by ?? page.by } : event,
    );
  return sortEvents([...others, ...requests.flatMap(eventsOf)]);
}

/** When the alert changed its holder. Slightly earlier, because another replica may have paged by another clock. */
export function moveTimesMs(audit: readonly AuditEntry[]): readonly number[] {
  return audit.flatMap(({ at, after }) =>
    after?.to === undefined ? [] : Date.parse(after.returnedAt ?? at) - TIME_TOLERANCE_MS,
  );
}

/** One event for each recipient of an escalation, and one for a reassignment or a return. */
function eventsOf({ at, by, after = {} }: AuditEntry): readonly TimelineEvent[] {
  const { to, recipients = [], comment, isGivenBack, returnedFrom, returnedAt = at } = after;
  const author = returnedFrom === undefined ? { by: after.by ?? by } : { returnedFrom };
  const event = { kind: 'escalated', at: returnedAt, ...author } as const;
  if (to === undefined) return recipients.map((each) => ({ ...event, ...each }));
  const byUser = isGivenBack ? 'givenBack' : 'reassigned';
  return [
    {
      ...event,
      ...recipients[0],
      reassignedTo: to,
      reassignment: returnedFrom === undefined ? byUser : 'returned',
      ...(comment !== undefined && { comment }),
    },
  ];
}
