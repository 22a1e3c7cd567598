// A member who takes over an acknowledgement may never have been paged, so the notification log owes them no resolution.
import { type Alert, firingSinceOf } from '../../alerts/alert.ts';
import type { Flush } from '../../notify/flush.ts';
import { escalationChain, type EscalationRules } from '../../notify/escalation-rule.ts';
import type { LogReader } from '../../notify/log-reader.ts';
import { type FlushedAlert, type Integration, nameOf } from '../../notify/notifier.ts';
import { alsoUndelivered } from '../../notify/obligations.ts';
import type { Directory } from '../people/directory.ts';

export interface OwnerDeps {
  readonly directory: Directory;
  readonly rules: EscalationRules;
  /** By receiver, including the integrations of members. */
  readonly integrations: ReadonlyMap<string, readonly Integration[]>;
  /** Who took over the acknowledgement that covers the alert, or covered it when it resolved. */
  readonly ownerOf: (alert: Alert) => string | undefined;
}

/** The alerts of each owner, once all of them have resolved. Omits the owners whom any step has notified. */
export function ownerResolutions(
  { alerts, route, groupKey, paging }: Flush,
  log: LogReader,
  { directory, rules, integrations, ownerOf }: OwnerDeps,
): ReadonlyMap<string, readonly FlushedAlert[]> {
  const owed = new Map<string, readonly FlushedAlert[]>();
  if (paging?.step?.cause !== undefined || alerts.every(({ status }) => status === 'firing'))
    return owed;
  const members = (integrations.get(route.receiver) ?? []).flatMap(({ member }) => member ?? []);
  const later = escalationChain(route.receiver, rules).map(({ rule }) => rule.receiver);
  for (const [owner, owned] of Map.groupBy(alerts, ({ alert }) => ownerOf(alert))) {
    const member = members.find((each) => owner !== undefined && directory.isAuthor(each, owner));
    if (member === undefined || owned.some(({ status }) => status === 'firing')) continue;
    const isNotified = [route.receiver, ...later]
      .flatMap((receiver) => log.evidence(receiver, groupKey))
      .filter(({ integration }) => integration.person === member && integration.sendResolved)
      .some((entry) =>
        owned.some(
          ({ alert }) =>
            entry.atMs >= firingSinceOf(alert) && entry.statusOf(alert.labels) !== undefined,
        ),
      );
    if (!isNotified) owed.set(member, owned);
  }
  return owed;
}

/** Marks the alerts as undelivered to the integrations, which makes the pipeline send their resolution. */
export function owing(
  flush: Flush,
  alerts: readonly FlushedAlert[],
  integrations: readonly Integration[],
): Flush {
  const labels = alerts.map(({ alert }) => alert.labels);
  // Without `send_resolved`, an undelivered alert could be carried over as firing.
  return integrations
    .filter((each) => each.sendResolved)
    .reduce((next, each) => alsoUndelivered(next, nameOf(each), labels), flush);
}
