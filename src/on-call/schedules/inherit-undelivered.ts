import { firingSinceOf } from '../../alerts/alert.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import type { Flush } from '../../notify/flush.ts';
import type { LogReader } from '../../notify/log-reader.ts';
import { type Integration, nameOf } from '../../notify/notifier.ts';
import { alsoUndelivered, owedFor, undeliveredTo } from '../../notify/obligations.ts';
import type { Recipient } from './flush-plan.ts';

/**
 * What a previous member never received is owed to the current one. Without `send_resolved`, that is a page for an alert
 * that may have resolved, so it passes on only if no other integration has notified the alert.
 */
export function inheritUndelivered(
  flush: Flush,
  integrations: readonly Integration[],
  member: Recipient,
  log: LogReader,
): Flush {
  const current = integrations.filter((each) => each.member === member).map(nameOf);
  const previous = owedFor('undelivered', flush.obligations).filter(
    ({ integration }) => !current.includes(integration),
  );
  if (previous.length === 0) return flush;

  const withoutResolved = integrations.filter((each) => !each.sendResolved).map(nameOf);
  const notified = notifiedAlerts(flush, log);
  const inheritedBy = (name: string): readonly LabelSet[] =>
    previous.flatMap(({ integration, alerts }) =>
      withoutResolved.includes(integration) || withoutResolved.includes(name)
        ? [...alerts].filter((labels) => !notified.has(labels))
        : [...alerts],
    );
  return current.reduce((owing, name) => alsoUndelivered(owing, name, inheritedBy(name)), flush);
}

/** Uses the times of the entries, because an entry stops listing an alert as firing when it resolves. */
function notifiedAlerts(
  { alerts, route, groupKey, obligations }: Flush,
  log: LogReader,
): ReadonlySet<LabelSet> {
  const entries = log.evidence(route.receiver, groupKey);
  const notified = alerts.filter(({ alert }) =>
    entries.some(
      ({ integration, atMs }) =>
        atMs >= firingSinceOf(alert) &&
        undeliveredTo(nameOf(integration), obligations)?.alerts.has(alert.labels) !== true,
    ),
  );
  return new Set(notified.map(({ alert }) => alert.labels));
}
