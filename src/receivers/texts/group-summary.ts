import { isExpired } from '../../alerts/expiry.ts';
import { countOtherNames, headlineOf, leadSummaries } from '../../alerts/headline.ts';
import { groupSilenceLinks, runbookLink } from '../../alerts/message-links.ts';
import { SEVERITY_LABELS } from '../../alerts/severity.ts';
import { leadingPageMessage } from '../../alerts/sources/manual-page.ts';
import { byUrgency, stateOf } from '../../alerts/urgency.ts';
import { displayedLabels, HEADING_LABELS, subjectOf } from '../../labels/alert-subject.ts';
import { commonPairs } from '../../labels/common-pairs.ts';
import type { Pairs } from '../../labels/pairs.ts';
import type { FlushedAlert, Notification } from '../../notify/notifier.ts';
import type { Translation } from '../../templates/translations/en.ts';
import { translationOf } from '../../templates/translations/translations.ts';
import { truncateRunes } from '../payload/truncate.ts';
import { unlessEmpty } from '../payload/unless-empty.ts';
import { ACK_URL } from './ack-url.ts';
import { groupLink } from './alerts-link.ts';
import { escalationOf } from './escalation-text.ts';
import { missedTextOf } from './missed-text.ts';

/** Further alerts are only counted, which keeps a message within 12 lines. */
const MAX_ALERTS = 5;
/** More labels are shown only if two lines would otherwise be equal. */
const USUAL_LABELS = 3;
const SINGLE_ALERT_LABELS = 4;
/** In characters. */
const TITLE_LENGTH = 200;

/** Content of a group's compact message. All strings are unescaped. */
export interface GroupSummary {
  readonly translation: Translation;
  readonly title: string;
  /** Empty unless the notification is an escalation. */
  readonly escalation: string;
  /** Names the alerts that could not be delivered in time, if any. */
  readonly missed: string;
  /** Such as `alice (platform)`. Empty in a message to a person. */
  readonly onCall: readonly string[];
  /** The note on expired alerts. Added by `compactTexts`, which has the time zones. */
  readonly expiry?: string;
  /** Empty unless all alerts share it. */
  readonly summary: string;
  /** The objects and summaries of the headline's alerts, marked if they are acknowledged. */
  readonly headline: string;
  /** The most urgent alerts. */
  readonly alerts: readonly AlertSummary[];
  readonly total: number;
  /** How many of the `total` are acknowledged. */
  readonly acknowledged: number;
  readonly alertsUrl: string;
  readonly runbookUrl: string | undefined;
  readonly ackUrl: string | undefined;
  /** The preferred link first. Later ones are shorter, and may cover fewer alerts. */
  readonly silenceUrls: readonly string[];
}

/** Fields that distinguish an alert within its group. The others are empty strings. */
export interface AlertSummary {
  /** The translation of `resolved` or `expired`, or the severity. */
  readonly state: string;
  readonly isAcknowledged: boolean;
  readonly name: string;
  /** Includes the object even if all alerts share it, unless the title shows it. */
  readonly labels: readonly (readonly [name: string, value: string])[];
  readonly summary: string;
}

export function summarizeGroup(notification: Notification, externalUrl: string): GroupSummary {
  const { groupLabels, person, responders } = notification;
  const t = translationOf(notification);
  const alerts = byUrgency(notification);
  const isAcknowledged = (each: FlushedAlert): boolean =>
    stateOf(each, notification) === 'acknowledged';
  const commonLabels = commonPairs(alerts.map(({ alert }) => alert.labels));
  const headline = headlineOf(notification);
  const { summary, describesAll } = headline;
  const shown = alerts.slice(0, MAX_ALERTS);
  const lines = labelLines(shown, groupLabels, commonLabels);
  const firing = alerts.filter(({ status }) => status === 'firing');
  const lead = firing[0]?.alert;
  const expired = alerts.filter(isExpired).length;
  const isMixed = firing.length > 0 || (expired > 0 && expired < alerts.length);
  const describe = (each: FlushedAlert, index: number): AlertSummary => {
    const { alert, status } = each;
    const { labels } = alert;
    const own = (name: string): string => (commonLabels.has(name) ? '' : labels.get(name));
    const isException = status === 'resolved' && isMixed;
    const end = isExpired(each) ? t.states.expired : t.states.resolved;
    return {
      state: isException ? end : own('severity') || own('priority'),
      isAcknowledged: isAcknowledged(each),
      name: own('alertname'),
      labels: (lines[index] ?? []).map((name) => [name, labels.get(name)]),
      summary: describesAll ? '' : subjectOf(alert).summary,
    };
  };
  const mark = alerts[0] !== undefined && isAcknowledged(alerts[0]) ? t.states.acknowledged : '';
  return {
    translation: t,
    title: groupTitle(notification),
    escalation: escalationOf(notification),
    missed: missedTextOf(notification, t),
    onCall: lead === undefined || person !== undefined ? [] : (responders?.onCall(lead) ?? []),
    summary: describesAll ? summary : '',
    headline: [mark, leadSummaries(headline, groupLabels)].filter((part) => part !== '').join(': '),
    alerts: shown.map(describe),
    total: alerts.length,
    acknowledged: alerts.filter(isAcknowledged).length,
    alertsUrl: groupLink(externalUrl, notification),
    runbookUrl: lead && runbookLink(lead.annotations),
    ackUrl: ackUrlOf(notification),
    silenceUrls: groupSilenceLinks(externalUrl, notification),
  };
}

/**
 * `FIRING:3, RESOLVED:1`. It always has one of these two words, as in `EXPIRED:2, RESOLVED:0`, because a chat robot
 * that requires them as keywords rejects other messages.
 */
export function statusCounts(notification: Notification): string {
  const { alerts } = notification;
  const firing = alerts.filter(({ status }) => status === 'firing').length;
  const expired = alerts.filter(isExpired).length;
  const { tags } = translationOf(notification);
  return Object.entries({
    [tags.firing]: firing,
    [tags.expired]: expired,
    [tags.resolved]: alerts.length - firing - expired,
  })
    .filter(([tag, count]) => count > 0 || (tag === tags.resolved && firing === 0))
    .map(([tag, count]) => `${tag}:${count}`)
    .join(', ');
}

/** `[FIRING:3] DiskFull eu-1 (critical)`, with the headline's name and severity. */
export function groupTitle(notification: Notification): string {
  const { groupLabels } = notification;
  const counts = statusCounts(notification);
  const { severity } = headlineOf(notification);
  const isGroupLabel = SEVERITY_LABELS.some((name) => groupLabels.get(name) === severity);
  const suffix = severity === '' || isGroupLabel ? '' : ` (${severity})`;
  const page = leadingPageMessage(notification);
  const t = translationOf(notification);
  const name = page === '' ? groupName(notification, t) : page + otherNamesMark(notification, t);
  return truncateRunes(`[${counts}] ${name}${suffix}`, TITLE_LENGTH).trim();
}

/** The headline's name, and the values of the other group labels: `DiskFull eu-1`, or `DiskFull +2 more, eu-1`. */
export function groupName(notification: Notification, t: Translation): string {
  const { groupLabels } = notification;
  const others = [...groupLabels.entries()].filter(([name]) => name !== 'alertname');
  const name = groupLabels.get('alertname') || headlineOf(notification).name;
  const mark = otherNamesMark(notification, t);
  const separator = mark !== '' && others.length > 0 ? ',' : '';
  return [name + mark + separator, ...others.map(([, value]) => value)].join(' ').trim();
}

/** ` +2 more`; empty if the headline names all alerts. */
function otherNamesMark(notification: Notification, t: Translation): string {
  const count = countOtherNames(notification, headlineOf(notification));
  return count === 0 ? '' : ` ${t.otherNames(count)}`;
}

export function ackUrlOf({ routeLabels }: Notification): string | undefined {
  return unlessEmpty(routeLabels.get(ACK_URL));
}

/** The label names in the line of each alert. */
function labelLines(
  alerts: readonly FlushedAlert[],
  groupLabels: Pairs,
  common: Pairs,
): readonly (readonly string[])[] {
  const isSingle = alerts.length === 1;
  let lines = alerts.map(({ alert }) => {
    const subject = subjectOf(alert);
    const isCandidate = (name: string): boolean =>
      !groupLabels.has(name) &&
      (isSingle || !common.has(name) || subject.objectLabels.includes(name));
    const limit = isSingle ? SINGLE_ALERT_LABELS : USUAL_LABELS;
    return { labels: alert.labels, names: displayedLabels(subject, isCandidate, limit) };
  });
  const countDistinct = (all: typeof lines): number =>
    new Set(
      all.map(({ labels, names }) =>
        JSON.stringify([...HEADING_LABELS, ...names].map((name) => [name, labels.get(name)])),
      ),
    ).size;
  for (const name of new Set(alerts.flatMap(({ alert }) => alert.labels.names))) {
    const distinct = countDistinct(lines);
    if (distinct === lines.length) break;
    const extended = lines.map(({ labels, names }) => ({
      labels,
      names: labels.has(name) && !names.includes(name) ? [...names, name] : names,
    }));
    if (countDistinct(extended) > distinct) lines = extended;
  }
  return lines.map(({ names }) => names);
}
