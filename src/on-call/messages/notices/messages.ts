import { toTimestamp } from '../../../base/time/time-format.ts';
import { LabelSet } from '../../../labels/label-set.ts';
import { Pairs } from '../../../labels/pairs.ts';
import type { NoticeContent, ShiftNotice } from '../../../receivers/shift-notice.ts';
import { ACK_URL } from '../../../receivers/texts/ack-url.ts';
import { noticeKey } from './notice-kind.ts';
import type { OpenNotice } from './shift-notices.ts';
import { formatTime, type Language, NOTICE_TEXTS, shiftFacts } from './texts.ts';

/** The `alertname` that webhooks and the templates of a destination see. */
export const NOTICE_ALERT_NAMES = {
  notice: 'OnCallShift',
  unconfirmed: 'OnCallShiftUnconfirmed',
} as const;

/** The notice itself, or the report that a check is overdue. */
export interface NoticeMessage {
  readonly kind: keyof typeof NOTICE_ALERT_NAMES;
  readonly notice: OpenNotice;
}

interface MessageContext {
  readonly receiver: string;
  readonly language: Language;
  readonly scheduleUrl: string;
  readonly confirmUrl: string;
  readonly wasNoticeSent: boolean;
  readonly nowMs: number;
}

export function groupKeyOf({ kind, notice }: NoticeMessage): string {
  return noticeKey(notice.record) + (kind === 'notice' ? '' : `/${kind}`);
}

export function notificationOf(message: NoticeMessage, context: MessageContext): ShiftNotice {
  const { receiver, nowMs } = context;
  const { schedule, member, notice: name, startsAtMs, dueAtMs } = message.notice.record;
  const notice = contentOf(message, context);
  const alertname = NOTICE_ALERT_NAMES[message.kind];
  const labels = { alertname, schedule, member, notice: name, shift: toTimestamp(startsAtMs) };
  const alert = {
    labels: LabelSet.of(labels),
    annotations: Pairs.of({ summary: notice.title, description: notice.lines.join(' ') }),
    startsAtMs: dueAtMs,
    startsAtDetail: undefined,
    endsAtMs: message.notice.shift.endsAtMs,
    endsAtDetail: undefined,
    updatedAtMs: dueAtMs,
    generatorUrl: context.scheduleUrl,
    timeout: true,
  };
  return {
    kind: 'shift-notice',
    timeZone: message.notice.schedule.zone.name,
    receiver,
    groupKey: groupKeyOf(message),
    groupLabels: Pairs.of(labels),
    // A member's address may be a template of `on_call`.
    routeLabels: Pairs.of({
      on_call: member,
      ...(notice.isCheck && { [ACK_URL]: notice.link.url }),
    }),
    reason: 'first notification',
    alerts: [{ alert, status: 'firing' }],
    nowMs,
    notice,
  };
}

function contentOf(message: NoticeMessage, context: MessageContext): NoticeContent {
  const { language, nowMs } = context;
  const { config, shift, record, deadlineMs } = message.notice;
  const texts = NOTICE_TEXTS[language];
  const facts = shiftFacts(message.notice, language, nowMs);
  const link = { text: texts.viewSchedule, url: context.scheduleUrl };
  if (message.kind === 'unconfirmed') {
    const lines = [context.wasNoticeSent ? texts.delivered : texts.undelivered, texts.unchanged];
    return { isCheck: false, title: texts.unconfirmed(facts), lines, link };
  }
  if (record.isCanceled) return { isCheck: false, title: texts.canceled(facts), lines: [], link };
  if (config.confirm === undefined) {
    const isExtension = record.revision !== undefined && facts.from === undefined;
    const lines =
      shift.previous === undefined || isExtension ? [] : [texts.previous(shift.previous)];
    return { isCheck: false, title: texts.shift(facts), lines, link };
  }
  const deadline = texts.deadline(formatTime(deadlineMs, message.notice, language));
  return {
    isCheck: true,
    title: texts.check(texts.shift(facts)),
    lines: deadlineMs > nowMs ? [deadline] : [],
    link: { text: texts.confirm, url: context.confirmUrl },
  };
}
