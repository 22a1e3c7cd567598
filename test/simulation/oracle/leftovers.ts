// Templates choose a page's title, severity and channel by its common labels. These must not depend on whether another
// integration of the receiver is failing, so a page lists no alert that the group keeps only for that one.
import { sendsResolved } from '../configuration.ts';
import { containing, type Interval, overlapsAny } from '../intervals.ts';
import type { Delivery } from '../observations.ts';
import { deliveriesOf, describeDelivery, type Evidence } from './evidence.ts';
import type { Finding } from './finding.ts';

export function checkLeftovers(evidence: Evidence): Finding[] {
  const { plan, deliveries } = evidence;
  return deliveries
    .filter(({ integration, firing }) => firing.length > 0 && sendsResolved(plan, integration))
    .flatMap((page) =>
      page.resolved
        .filter((id) => isLeftover(evidence, page, id))
        .map((id): Finding => {
          const message = `${describeDelivery(page)} lists ${id}, whose resolution only another integration lacks`;
          return { kind: 'leftover alert', atMs: page.atMs, id, message };
        }),
    );
}

/** As in Alertmanager, a resend of the resolution returns an alert to its group, and each replica drops it at its own flush. */
function isLeftover(evidence: Evidence, page: Delivery, id: string): boolean {
  const { contract, conditions, alerts, posts, rejections } = evidence;
  const { integration, groupKey, atMs } = page;
  const flushMs = conditions.earliestFlushMs(page);
  const since: Interval = [flushMs - contract.boundMs, atMs];
  const reports = deliveriesOf(evidence, integration, id).filter((each) => each.atMs < since[0]);
  const report = reports.at(-1);
  const alert = alerts.find((each) => each.id === id);
  if (report?.resolved.includes(id) !== true || report.respondedMs === undefined) return false;
  return (
    !overlapsAny([report.atMs, atMs], alert?.firing.possibly ?? []) &&
    !posts.some((each) => each.id === id && containing([since], each.sentMs)) &&
    rejections.some(
      (each) =>
        each.integration !== integration &&
        each.groupKey === groupKey &&
        containing([[report.atMs, atMs]], each.atMs),
    )
  );
}
