import { endsInExpiry, isExpired } from '../../alerts/expiry.ts';
import { headlineOf, leadSummaries } from '../../alerts/headline.ts';
import {
  hasUnknownSeverity,
  highestPossibleSeverity,
  severityLabelOf,
  severityOf,
} from '../../alerts/severity.ts';
import { mostUrgent, stateOf } from '../../alerts/urgency.ts';
import type { Pairs } from '../../labels/pairs.ts';
import type { FlushedAlert, Notification } from '../../notify/notifier.ts';
import type { Translation } from '../../templates/translations/en.ts';
import { translationOf } from '../../templates/translations/translations.ts';
import { truncateRunes } from '../payload/truncate.ts';
import type { EMAIL_COLORS } from './email-layout.ts';
import { escalationReasonOf } from './escalation-text.ts';
import { groupName, statusCounts } from './group-summary.ts';
import { missedTextOf } from './missed-text.ts';

/** Maximum characters of the summary in a group's line. */
const SUMMARY_LENGTH = 120;
/** Maximum characters of a group's name, so that one group fits into every service's limit. */
const NAME_LENGTH = 400;
/** Maximum characters of an unknown severity. */
const SEVERITY_LENGTH = 20;
/** A title counts the alerts of further unknown severities as "other". */
const MAX_UNKNOWN_SEVERITIES = 3;

/** `[FIRING] 15 alert groups: 3 critical, 1 very high, 12 warning, 4 other, 2 resolved` */
export function digestTitle(notification: Notification): string {
  const { alerts, digest = [] } = notification;
  const t = translationOf(notification);
  const firing = firingLabelsOf(notification);
  const bySeverity = Map.groupBy(firing, (labels) => severityName(labels, t));
  const unknown = new Set(
    firing.filter(hasUnknownSeverity).map((labels) => severityName(labels, t)),
  );
  const { critical, warning, info } = t.states;
  const names = [critical, ...[...unknown].slice(0, MAX_UNKNOWN_SEVERITIES), warning, info];
  const parts = names.map((name) => ({ count: bySeverity.get(name)?.length ?? 0, name }));
  const named = parts.reduce((sum, { count }) => sum + count, 0);
  const expired = alerts.filter(isExpired).length;
  const counts = [
    ...parts,
    { count: firing.length - named, name: named > 0 ? t.states.other : t.states.firing },
    { count: expired, name: t.states.expired },
    { count: alerts.length - firing.length - expired, name: t.states.resolved },
  ]
    .filter(({ count }) => count > 0)
    .map(({ count, name }) => t.count(count, name));
  const end = expired > 0 ? statusCounts(notification) : t.tags.resolved;
  const status = firing.length > 0 ? t.tags.firing : end;
  return `[${status}] ${t.digest.groups(digest.length)}: ${counts.join(', ')}`;
}

/** As in an alert email, the color of the highest severity that the firing alerts may have. */
export function digestTone(digest: Notification): keyof typeof EMAIL_COLORS {
  if (endsInExpiry(digest)) return 'expired';
  const firing = firingLabelsOf(digest);
  return firing.length === 0 ? 'good' : highestPossibleSeverity(firing);
}

export interface GroupLineOptions {
  readonly withSummary: boolean;
  /** Unset if the digest states one reason for all groups. */
  readonly withEscalation: boolean;
}

/** `• critical: InstanceDown eu-1 (3): the headline of its most urgent alert`, unescaped. */
export function groupLine(group: Notification, options: GroupLineOptions, t: Translation): string {
  const headline = headlineOf(group);
  const state = endsInExpiry(group) ? 'expired' : stateOf(mostUrgent(group), group);
  const severities = headline.leads.map(({ labels }) => severityName(labels, t));
  const mark = state === 'unacknowledged' ? severities.join(', ') : t.states[state];
  const name = truncateRunes(groupName(group, t), NAME_LENGTH) || t.digest.allAlerts;
  const summary = options.withSummary
    ? truncateRunes(leadSummaries(headline, group.groupLabels), SUMMARY_LENGTH)
    : '';
  const escalation = options.withEscalation ? escalationReasonOf(group, t) : '';
  const missed = missedTextOf(group, t);
  return [
    `• ${mark}: ${name}${alertCount(group, t)}`,
    summary && `: ${summary}`,
    escalation && ` (${escalation})`,
    missed && t.sentenceSeparator + missed,
  ].join('');
}

function alertCount({ alerts, acknowledged }: Notification, t: Translation): string {
  const firing = alerts.filter(isFiring).length;
  const expired = alerts.filter(isExpired).length;
  const counts = {
    [t.states.firing]: firing,
    [t.states.acknowledged]: acknowledged?.size ?? 0,
    [t.states.expired]: expired,
    [t.states.resolved]: alerts.length - firing - expired,
  };
  const present = Object.entries(counts).filter(([, count]) => count > 0);
  if (alerts.length === 1) return '';
  if (present.length === 1) return ` (${alerts.length})`;
  return ` (${present.map(([state, count]) => t.count(count, state)).join(', ')})`;
}

/** The translated level, or an unknown severity as written. */
function severityName(labels: Pairs, t: Translation): string {
  if (hasUnknownSeverity(labels)) return truncateRunes(severityLabelOf(labels), SEVERITY_LENGTH);
  const level = severityOf(labels);
  return t.states[level === 'none' ? 'firing' : level];
}

function firingLabelsOf({ alerts }: Notification): readonly Pairs[] {
  return alerts.filter(isFiring).map(({ alert }) => alert.labels);
}

function isFiring({ status }: FlushedAlert): boolean {
  return status === 'firing';
}
