import { firingSinceOf } from '../../alerts/alert.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import type { Flush, Undelivered } from '../../notify/flush.ts';
import type { LogReader } from '../../notify/log-reader.ts';
import { type Integration, nameOf } from '../../notify/notifier.ts';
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
): Undelivered {
  const undelivered = new Map(flush.undelivered);
  const current = integrations.filter((each) => each.member === member);
  const previous = [...undelivered].filter(([name]) => !current.map(nameOf).includes(name));
  if (previous.length === 0) return undelivered;

  const withoutResolved = integrations.filter((each) => !each.sendResolved).map(nameOf);
  const notified = notifiedAlerts(flush, log);
  for (const name of current.map(nameOf)) {
    const inherited = previous.flatMap(([from, alerts]) =>
      withoutResolved.includes(from) || withoutResolved.includes(name)
        ? [...alerts].filter((labels) => !notified.has(labels))
        : [...alerts],
    );
    undelivered.set(name, new Set([...(undelivered.get(name) ?? []), ...inherited]));
  }
  return undelivered;
}

/** Uses the times of the entries, because an entry stops listing an alert as firing when it resolves. */
function notifiedAlerts(
  { alerts, route, groupKey, undelivered }: Flush,
  log: LogReader,
): ReadonlySet<LabelSet> {
  const entries = log.evidence(route.receiver, groupKey);
  const notified = alerts.filter(({ alert }) =>
    entries.some(
      ({ integration, atMs }) =>
        atMs >= firingSinceOf(alert) &&
        undelivered?.get(nameOf(integration))?.has(alert.labels) !== true,
    ),
  );
  return new Set(notified.map(({ alert }) => alert.labels));
}
