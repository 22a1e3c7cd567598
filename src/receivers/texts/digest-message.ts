import { SEVERITIES, severityOf } from '../../alerts/severity.ts';
import { mostUrgent, stateOf } from '../../alerts/urgency.ts';
import { summaryWithObject } from '../../labels/alert-subject.ts';
import type { FlushedAlert, Notification } from '../../notify/notifier.ts';
import type { Translation } from '../../templates/translations/en.ts';
import { translationOf } from '../../templates/translations/translations.ts';
import { truncateRunes } from '../payload/truncate.ts';
import type { EMAIL_COLORS } from './email-layout.ts';
import { escalationReasonOf } from './escalation-text.ts';
import { groupName } from './group-summary.ts';
import { worstSeverity } from './worst-severity.ts';

/** Maximum characters of the summary in a group's line. */
const SUMMARY_LENGTH = 120;
/** Maximum characters of a group's name, so that one group fits into every service's limit. */
const NAME_LENGTH = 400;

/** `[FIRING] 15 alert groups: 3 critical, 12 warning, 4 other, 2 resolved` */
export function digestTitle(notification: Notification): string {
  const { alerts, digest = [] } = notification;
  const t = translationOf(notification);
  const firing = alerts.filter(isFiring).map(({ alert }) => severityOf(alert.labels));
  const hasSeverities = firing.some((severity) => severity !== 'none');
  const parts = SEVERITIES.map((severity) => ({
    count: firing.filter((each) => each === severity).length,
    name: t.states[severity !== 'none' ? severity : hasSeverities ? 'other' : 'firing'],
  }));
  const counts = [...parts, { count: alerts.length - firing.length, name: t.states.resolved }]
    .filter(({ count }) => count > 0)
    .map(({ count, name }) => t.count(count, name));
  const status = firing.length > 0 ? t.tags.firing : t.tags.resolved;
  return `[${status}] ${t.digest.groups(digest.length)}: ${counts.join(', ')}`;
}

/** As in an alert email, the color of the highest severity. */
export function digestTone({ alerts }: Notification): keyof typeof EMAIL_COLORS {
  if (!alerts.some(isFiring)) return 'good';
  const severity = worstSeverity(alerts);
  return severity === 'none' ? 'critical' : severity;
}

export interface GroupLineOptions {
  readonly withSummary: boolean;
  /** Unset if the digest states one reason for all groups. */
  readonly withEscalation: boolean;
}

/** `• critical: InstanceDown eu-1 (3): the headline of its most urgent alert`, unescaped. */
export function groupLine(group: Notification, options: GroupLineOptions, t: Translation): string {
  const lead = mostUrgent(group);
  const severity = severityOf(lead.alert.labels);
  const state = stateOf(lead, group);
  const mark = state !== 'unacknowledged' ? state : severity === 'none' ? 'firing' : severity;
  const name = truncateRunes(groupName(group), NAME_LENGTH) || t.digest.allAlerts;
  const summary = options.withSummary
    ? truncateRunes(summaryWithObject(lead.alert, group.groupLabels), SUMMARY_LENGTH)
    : '';
  const escalation = options.withEscalation ? escalationReasonOf(group, t) : '';
  return [
    `• ${t.states[mark]}: ${name}${alertCount(group, t)}`,
    summary && `: ${summary}`,
    escalation && ` (${escalation})`,
  ].join('');
}

function alertCount({ alerts, acknowledged }: Notification, t: Translation): string {
  const firing = alerts.filter(isFiring).length;
  const counts = {
    [t.states.firing]: firing,
    [t.states.acknowledged]: acknowledged?.size ?? 0,
    [t.states.resolved]: alerts.length - firing,
  };
  const present = Object.entries(counts).filter(([, count]) => count > 0);
  if (alerts.length === 1) return '';
  if (present.length === 1) return ` (${alerts.length})`;
  return ` (${present.map(([state, count]) => t.count(count, state)).join(', ')})`;
}

function isFiring({ status }: FlushedAlert): boolean {
  return status === 'firing';
}
