import { neutralizeBidi } from '../../base/encoding/bidi.ts';
import { formatPromDuration } from '../../base/duration.ts';
import { PHRASES, type SpokenLanguage } from '../../receivers/calls/phrases.ts';
import { truncateRunes } from '../../receivers/payload/truncate.ts';
import type { KeyPressResult } from '../ack/call-acknowledger.ts';

/** In characters, so that a reply fits Telegram's limit of 200. */
const NAME_LENGTH = 40;

export type PressResult = KeyPressResult | { readonly outcome: 'test' | 'invalid' | 'expired' };
export type PressOutcome = PressResult['outcome'];

const EN = {
  acknowledged: (by: string, count: number, names: string, duration: string | undefined): string =>
    `${by} acknowledged ${count} ${count === 1 ? 'alert' : 'alerts'}${names && ` (${names})`} ${duration === undefined ? 'until resolved' : `for ${duration}`}.`,
  test: 'The test succeeded: Acknowledge buttons work.',
  invalid: 'Not acknowledged: this button is invalid. Use a newer notification or the web UI.',
  expired: 'Not acknowledged: this button has expired. Use a newer notification or the web UI.',
  stale:
    'Not acknowledged: the alerts fired again, or their acknowledgement ended. Use a newer notification.',
  unavailable:
    'Not acknowledged: these alerts were not found, and may have resolved. If they are still firing, try again.',
  failed: 'Not acknowledged: could not save the acknowledgement. Escalation continues.',
};

const ZH: typeof EN = {
  acknowledged: (by, count, names, duration) =>
    `${by} 已确认 ${count} 条告警${names && `（${names}）`}，${duration === undefined ? '直到告警恢复' : `有效期 ${duration}`}。`,
  test: '测试成功：确认按钮工作正常。',
  invalid: '未确认：此按钮无效。请使用较新的通知或 Web 界面。',
  expired: '未确认：此按钮已过期。请使用较新的通知或 Web 界面。',
  stale: '未确认：告警已再次触发，或其确认已结束。请使用较新的通知。',
  unavailable: '未确认：未找到这些告警，它们可能已恢复。如果仍在触发，请重试。',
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

/** The plain text that tells the person what a press did, or why it did nothing. */
export function replyText(result: PressResult, { language, name, forMs }: ReplyOptions): string {
  const [replies, phrases] = [REPLIES[language], PHRASES[language]];
  if (!('others' in result)) return replies[result.outcome];
  const others = result.others > 0 ? ` ${phrases.others(result.others)}` : '';
  switch (result.outcome) {
    case 'acknowledged': {
      const names = new Set(result.alerts.map(({ labels }) => labels.get('alertname')));
      const listed = short([...names].filter(Boolean).join(', '));
      const duration = forMs === 0 ? undefined : formatPromDuration(forMs);
      return replies.acknowledged(short(name), result.alerts.length, listed, duration) + others;
    }
    case 'already_acknowledged':
      return phrases.alreadyAcknowledged(short(result.owner)) + others;
    case 'resolved':
      return phrases.resolved + others;
  }
}

function short(text: string): string {
  return neutralizeBidi(truncateRunes(text, NAME_LENGTH).replace(/\s+/g, ' '));
}
