import { type Alert, alertName } from '../../../alerts/alert.ts';
import { neutralizeBidi } from '../../../base/encoding/bidi.ts';
import { formatPromDuration } from '../../../base/duration.ts';
import { subjectOf } from '../../../labels/alert-subject.ts';
import {
  endedNote,
  endedReply,
  PHRASES,
  type SpokenLanguage,
} from '../../../receivers/calls/phrases.ts';
import { truncateRunes } from '../../../receivers/payload/truncate.ts';
import type { KeyPressResult, RemainingAlerts } from '../answers/call-acknowledger.ts';

/** In characters, so that a confirmation fits Telegram's dialog of 200. */
const NAME_LENGTH = 40;
/** In characters. A namespace, a pod and a container are together longer than a name. */
const OBJECT_LENGTH = 80;
/** Further remaining alerts are only counted. Even in four-byte characters, a reply fits ntfy's limit of 4,095 bytes. */
const MAX_NAMED_ALERTS = 5;

export type PressResult = KeyPressResult | { readonly outcome: 'test' | 'invalid' | 'expired' };
export type PressOutcome = PressResult['outcome'];

const EN = {
  acknowledged: (by: string, count: number, names: string, duration: string | undefined): string =>
    `${by} acknowledged ${count} ${count === 1 ? 'alert' : 'alerts'}${names && ` (${names})`} ${duration === undefined ? 'until resolved' : `for ${duration}`}.`,
  more: (count: number): string => `and ${count} more`,
  test: 'The test succeeded: Acknowledge buttons work.',
  invalid: 'Not acknowledged: this button is invalid. Use a newer notification or the web UI.',
  expired: 'Not acknowledged: this button has expired. Use a newer notification or the web UI.',
  stale:
    'Not acknowledged: the alerts fired again, or their acknowledgement ended. Use a newer notification.',
  unavailable:
    'Not acknowledged: these alerts were not found, and may have resolved or expired. If they are still firing, try again.',
  failed: 'Not acknowledged: could not save the acknowledgement. Escalation continues.',
};

const ZH: typeof EN = {
  acknowledged: (by, count, names, duration) =>
    `${by} 已确认 ${count} 条告警${names && `（${names}）`}，${duration === undefined ? '直到告警恢复' : `有效期 ${duration}`}。`,
  more: (count) => `另有 ${count} 条`,
  test: '测试成功：确认按钮工作正常。',
  invalid: '未确认：此按钮无效。请使用较新的通知或 Web 界面。',
  expired: '未确认：此按钮已过期。请使用较新的通知或 Web 界面。',
  stale: '未确认：告警已再次触发，或其确认已结束。请使用较新的通知。',
  unavailable: '未确认：未找到这些告警，它们可能已恢复或已停止上报。如果仍在触发，请重试。',
  failed: '未确认：无法保存确认，告警将继续升级。',
};

const REPLIES: Readonly<Record<SpokenLanguage, typeof EN>> = { en: EN, zh: ZH };

interface ReplyOptions {
  readonly language: SpokenLanguage;
  /** The person who pressed. */
  readonly name: string;
  /** 0 means until the alerts resolve. */
  readonly forMs: number;
}

/** The plain text that tells the person what a press did, or why it did nothing, with a line for each remaining alert. */
export function replyText(result: PressResult, options: ReplyOptions): string {
  const { language } = options;
  if (!('others' in result)) return REPLIES[language][result.outcome];
  return [outcomeText(result, options), ...remainingLines(result.others, language)].join('\n');
}

/** Whether the user's alerts may remain unacknowledged after the press. */
export function needsAction(result: PressResult): boolean {
  return 'others' in result ? result.others.count > 0 : result.outcome !== 'test';
}

function outcomeText(
  result: Extract<PressResult, { others: unknown }>,
  { language, name, forMs }: ReplyOptions,
): string {
  const [replies, phrases] = [REPLIES[language], PHRASES[language]];
  switch (result.outcome) {
    case 'acknowledged': {
      const { alerts } = result;
      const listed = short([...new Set(alerts.map(alertName))].filter(Boolean).join(', '));
      const duration = forMs === 0 ? undefined : formatPromDuration(forMs);
      const ended = endedNote(result, phrases);
      return replies.acknowledged(short(name), alerts.length, listed, duration) + ended;
    }
    case 'already_acknowledged':
      return phrases.alreadyAcknowledged(short(result.owner));
    case 'reassigned':
      return phrases.reassigned(short(result.holder));
    case 'resolved':
      return endedReply(result.expiredCount, phrases);
  }
}

function remainingLines(
  { alerts, count }: RemainingAlerts,
  language: SpokenLanguage,
): readonly string[] {
  if (count === 0) return [];
  const items = alerts.slice(0, MAX_NAMED_ALERTS).map((alert) => titleOf(alert, language));
  if (items.length > 0 && count > items.length)
    items.push(REPLIES[language].more(count - items.length));
  return [PHRASES[language].others(count), ...items.map((item) => `• ${item}`)];
}

/** Such as `HostDown: db-2`. */
function titleOf(alert: Alert, language: SpokenLanguage): string {
  const name = short(alertName(alert)) || PHRASES[language].unnamed;
  const object = short(subjectOf(alert).qualifiedObject, OBJECT_LENGTH);
  return object === '' ? name : `${name}: ${object}`;
}

function short(text: string, length = NAME_LENGTH): string {
  return neutralizeBidi(truncateRunes(text, length).replace(/\s+/g, ' '));
}
