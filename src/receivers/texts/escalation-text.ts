import { leadingAlerts } from '../../alerts/urgency.ts';
import type { Notification } from '../../notify/notifier.ts';
import type { Translation } from '../../templates/translations/en.ts';
import { translationOf } from '../../templates/translations/translations.ts';
import { unansweredPeople } from './unanswered-people.ts';

/** Limits the cost of a large group, whose alerts usually page the same people. */
const MAX_ALERTS = 20;

/** `Escalated from db-chat: not acknowledged for 15m`, or empty. */
export function escalationReasonOf({ routeLabels }: Notification, t: Translation): string {
  const from = routeLabels.get('follow_up_of');
  return from === '' ? '' : t.escalation.from(from, routeLabels.get('follow_up'));
}

/** `No answer from alice. Could not reach bob`. Empty unless the notification is an escalation that follows a person. */
export function unansweredTextOf(notification: Notification, t: Translation): string {
  if (escalationReasonOf(notification, t) === '') return '';
  const firing = leadingAlerts(notification).filter(({ status }) => status === 'firing');
  const alerts = firing.slice(0, MAX_ALERTS).map(({ alert }) => alert);
  const { unanswered, unreachable } = unansweredPeople(notification, alerts);
  return joinSentences(
    t,
    unanswered.length > 0 ? t.escalation.unanswered(unanswered.join(', ')) : '',
    unreachable.length > 0 ? t.escalation.unreachable(unreachable.join(', ')) : '',
  );
}

/** The reason, and who did not answer. Empty unless the notification is an escalation. */
export function escalationOf(notification: Notification): string {
  const t = translationOf(notification);
  return joinSentences(t, escalationReasonOf(notification, t), unansweredTextOf(notification, t));
}

function joinSentences(t: Translation, ...sentences: readonly string[]): string {
  return sentences.filter((each) => each !== '').join(t.sentenceSeparator);
}
