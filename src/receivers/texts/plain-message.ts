import { byUrgency, mostUrgent, type NotifiedAlerts, stateOf } from '../../alerts/urgency.ts';
import { genericSummaryOf, subjectOf } from '../../labels/alert-subject.ts';
import type { Pairs } from '../../labels/pairs.ts';
import type { Notification } from '../../notify/notifier.ts';
import { translationOf } from '../../templates/translations/translations.ts';
import type { Fits } from '../templating.ts';
import { escalationOf } from './escalation-text.ts';
import { ackUrlOf } from './group-summary.ts';
import { formatLinks, joinLines, literal, type Markup } from './markup.ts';
import { missedTextOf } from './missed-text.ts';
import { longestPrefix, mostThatFit } from './most-that-fit.ts';
import { type TruncateValue, withValuesThatFit } from './truncate-values.ts';

/** Further alerts are only counted, to stay within size limits. */
const MAX_ALERTS = 20;
const MAX_REASON_LENGTH = 500;

export interface PlainMessageOptions {
  /** The template's error message. */
  readonly problem: string;
  readonly markup: Markup;
  /** In the service's syntax. */
  readonly mentions: readonly string[];
}

/** As much of the plain-text fallback as fits. The acknowledgement link and the mentions are dropped last. */
export function plainMessageThatFits(
  notification: Notification,
  { problem, markup, mentions }: PlainMessageOptions,
  fits: Fits = () => true,
): string {
  const ackLink = formatLinks([{ text: 'Acknowledge', url: ackUrlOf(notification) }], markup);
  const format = (lines: readonly string[]): string =>
    joinLines([...lines.map((line) => literal(line, markup)), ackLink, mentions.join(' ')], markup);
  const render = (maxAlerts: number, truncate?: TruncateValue): string =>
    format(plainLines(notification, problem, maxAlerts, truncate));
  const whole = render(MAX_ALERTS);
  if (fits(whole)) return whole;
  const shortened =
    mostThatFit(notification.alerts.length, render, fits)?.value ??
    withValuesThatFit(whole.length, (truncate) => render(1, truncate), fits);
  if (shortened !== undefined) return shortened;
  const minimal = minimalMessage(notification);
  const prefix = longestPrefix(minimal, (text) => fits(format(text.split('\n'))));
  if (prefix !== '') return format(prefix.split('\n'));
  return literal(
    longestPrefix(minimal, (text) => fits(literal(text, markup))),
    markup,
  );
}

/** Lists at most `maxAlerts` per state. */
function plainLines(
  notification: Notification,
  problem: string,
  maxAlerts: number,
  truncate: TruncateValue = (value) => value,
): readonly string[] {
  const { groupLabels, acknowledged } = notification;
  const alerts = byUrgency(notification);
  const firing = alerts.filter(({ status }) => status === 'firing');
  const resolved = alerts.filter(({ status }) => status === 'resolved');
  const about = formatPairs(groupLabels, truncate);
  const head = firing.length > 0 ? `[FIRING:${firing.length}]` : '[RESOLVED]';
  return [
    `${head} ${about}`.trim(),
    escalationOf(notification),
    missedTextOf(notification, translationOf(notification)),
    // Near the start, because services truncate long messages.
    `Sent as plain text because its template ${truncateProblem(problem)}`,
    ...list('Firing', { alerts: firing, acknowledged }, maxAlerts, truncate),
    ...list('Resolved', { alerts: resolved }, maxAlerts, truncate),
  ];
}

/** The last resort, ordered so that any prefix identifies the most urgent alert as well as possible. */
function minimalMessage(notification: Notification): string {
  const { alert, status } = mostUrgent(notification);
  const count = notification.alerts.filter((each) => each.status === 'firing').length;
  const head = status === 'firing' ? `[FIRING:${count}]` : '[RESOLVED]';
  const { labels } = alert;
  const parts = [labels.get('alertname'), subjectOf(alert).summary, formatPairs(labels)];
  return `${head} ${parts.filter((part) => part !== '').join('\n')}`;
}

function formatPairs(pairs: Pairs, truncate: TruncateValue = (value) => value): string {
  return Array.from(pairs.entries(), ([name, value]) => `${name}=${truncate(value, name)}`).join(
    ' ',
  );
}

function list(
  title: string,
  group: NotifiedAlerts,
  maxAlerts: number,
  truncate: TruncateValue,
): string[] {
  const { alerts } = group;
  if (alerts.length === 0) return [];
  const shown = alerts.slice(0, maxAlerts).map((each) => {
    const { labels, annotations } = each.alert;
    const mark = stateOf(each, group) === 'acknowledged' ? 'acknowledged: ' : '';
    const pairs = mark + formatPairs(labels, truncate);
    const summary = truncate(genericSummaryOf(annotations), 'summary');
    return summary === '' ? `- ${pairs}` : `- ${pairs}: ${summary}`;
  });
  const more = alerts.length - shown.length;
  return [`${title}:`, ...shown, ...(more > 0 ? [`… and ${more} more`] : [])];
}

function truncateProblem(text: string): string {
  return text.length <= MAX_REASON_LENGTH ? text : `${text.slice(0, MAX_REASON_LENGTH)}…`;
}
