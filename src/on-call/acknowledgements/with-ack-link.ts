import { hash } from 'node:crypto';
import { ACK_URL } from '../../receivers/texts/ack-url.ts';
import type { AckLinks } from './links.ts';
import { Pairs } from '../../labels/pairs.ts';
import type { Flush } from '../../notify/flush.ts';
import type { Notification } from '../../notify/notifier.ts';

const PERSON_DIGITS = 8;

/**
 * Identifies the person whom a link was sent to. It only fills in the form, so it is not signed. A hash keeps the link
 * short and safe from chat markup.
 */
export function linkedPerson(name: string): string {
  return hash('sha256', name).slice(0, PERSON_DIGITS);
}

/** Adds the acknowledgement link to a flush's route labels. A route label with the same name takes precedence. */
export function withAckLink(flush: Flush, links: AckLinks, person?: string): Flush {
  const { routeLabels, alerts, groupKey, nowMs } = flush;
  if (routeLabels.has(ACK_URL) || !alerts.some(({ status }) => status === 'firing')) return flush;
  const url = links.urlOf(groupKey, nowMs);
  if (url === undefined) return flush;
  const query = person === undefined ? '' : `?p=${linkedPerson(person)}`;
  const labels = { ...routeLabels.toRecord(), [ACK_URL]: url + query };
  return { ...flush, routeLabels: Pairs.of(labels) };
}

/**
 * Adds one acknowledgement link for the groups of a digest. It excludes groups without a link of their own: those that
 * have resolved, and those whose route overrides the label.
 */
export function withDigestAckLink(notification: Notification, links: AckLinks): Notification {
  const { digest = [], routeLabels, nowMs } = notification;
  const linked = digest.filter((group) => links.isLink(group.routeLabels.get(ACK_URL)));
  const groupKeys = linked.map(({ groupKey }) => groupKey);
  const url = groupKeys.length === 0 ? undefined : links.digestUrlOf(groupKeys, nowMs);
  if (url === undefined) return notification;
  // The link names a person only if all groups are for that person.
  const [query = '', ...others] = new Set(
    linked.map((group) => new URL(group.routeLabels.get(ACK_URL)).search),
  );
  const labels = { ...routeLabels.toRecord(), [ACK_URL]: others.length === 0 ? url + query : url };
  return { ...notification, routeLabels: Pairs.of(labels) };
}
