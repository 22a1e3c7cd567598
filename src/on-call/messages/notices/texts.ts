import { GoTime } from '../../../go/time/go-time.ts';
import { translationOf } from '../../../templates/translations/translations.ts';
import type { OpenNotice } from './shift-notices.ts';

export type Language = 'en' | 'zh';

/** Times are already formatted. */
interface ShiftFacts {
  readonly member: string;
  readonly schedule: string;
  /** Undefined once the shift has started. */
  readonly from: string | undefined;
  /** Undefined if the end is not in sight. */
  readonly until: string | undefined;
}

const EN = {
  shift: ({ member, schedule, from, until }: ShiftFacts): string =>
    (from === undefined
      ? `${member} is now on call for ${schedule}`
      : `${member} is on call for ${schedule} from ${from}`) +
    (until === undefined ? '' : ` until ${until}`),
  canceled: ({ member, schedule, from = '' }: ShiftFacts): string =>
    `${member} is no longer on call for ${schedule} on ${from}`,
  check: (shift: string): string => `On-call check: ${shift}`,
  unconfirmed: ({ member, schedule, from }: ShiftFacts): string =>
    from === undefined
      ? `${member} has not confirmed the current ${schedule} shift`
      : `${member} has not confirmed the ${schedule} shift that starts on ${from}`,
  previous: (member: string): string => `Handover from ${member}.`,
  deadline: (time: string): string => `Confirm by ${time}, or your team is notified.`,
  delivered: 'The check was sent.',
  undelivered: 'The check could not be sent, or the service did not respond.',
  unchanged: 'The schedule is unchanged. Contact the member, or cover the shift.',
  confirm: 'Confirm shift',
  confirmedBy: (by: string, time: string): string => `Confirmed by ${by} on ${time}.`,
  overdue: (time: string): string => `Overdue since ${time}. You can still confirm.`,
  obsolete: 'This shift has changed or ended. There is nothing to confirm.',
  viewSchedule: 'View schedule',
};

const ZH: typeof EN = {
  shift: ({ member, schedule, from, until }) =>
    (from === undefined
      ? `${member} 现在负责 ${schedule} 值班`
      : `${member} 将从 ${from} 起负责 ${schedule} 值班`) +
    (until === undefined ? '' : `，至 ${until}`),
  canceled: ({ member, schedule, from = '' }) => `${member} 不再负责 ${from} 的 ${schedule} 值班`,
  check: (shift) => `值班确认：${shift}`,
  unconfirmed: ({ member, schedule, from }) =>
    from === undefined
      ? `${member} 尚未确认当前的 ${schedule} 班次`
      : `${member} 尚未确认 ${from} 开始的 ${schedule} 班次`,
  previous: (member) => `交班人：${member}。`,
  deadline: (time) => `请在 ${time} 前确认，否则将通知你的团队。`,
  delivered: '确认请求已发送。',
  undelivered: '确认请求未能发送，或服务未响应。',
  unchanged: '排班未变。请联系该成员，或安排替班。',
  confirm: '确认班次',
  confirmedBy: (by, time) => `${by} 已于 ${time} 确认。`,
  overdue: (time) => `已于 ${time} 逾期，你仍可确认。`,
  obsolete: '该班次已变更或结束，无需确认。',
  viewSchedule: '查看排班',
};

export const NOTICE_TEXTS: Readonly<Record<Language, typeof EN>> = { en: EN, zh: ZH };

/** In the schedule's time zone. Each time has its own abbreviation, because a shift can span a daylight saving change. */
export function formatTime(atMs: number, { schedule }: OpenNotice, language: Language): string {
  return translationOf({ language }).time(GoTime.ofMillis(atMs, 0, schedule.zone));
}

export function shiftFacts(notice: OpenNotice, language: Language, nowMs: number): ShiftFacts {
  const { member, startsAtMs, endsAtMs, continues } = notice.shift;
  return {
    member,
    schedule: notice.record.schedule,
    from: startsAtMs > nowMs ? formatTime(startsAtMs, notice, language) : undefined,
    until: continues ? undefined : formatTime(endsAtMs, notice, language),
  };
}
