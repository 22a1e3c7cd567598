import { SECOND_MS } from '../../base/duration.ts';
import { localTimeOf } from '../../base/zones/local-time.ts';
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

interface NoticeTexts {
  /** `local` holds the local time in its UTC fields. */
  readonly date: (local: Date) => string;
  readonly shift: (shift: ShiftFacts) => string;
  readonly check: (shift: string) => string;
  readonly unconfirmed: (shift: ShiftFacts) => string;
  readonly previous: (member: string) => string;
  readonly deadline: (time: string) => string;
  readonly delivered: string;
  readonly undelivered: string;
  readonly unchanged: string;
  readonly confirm: string;
  readonly confirmedBy: (by: string, time: string) => string;
  readonly overdue: (time: string) => string;
  readonly obsolete: string;
  readonly saveFailed: string;
  readonly viewSchedule: string;
}

const WEEKDAYS = 'Sunday Monday Tuesday Wednesday Thursday Friday Saturday'.split(' ');
const MONTHS =
  'January February March April May June July August September October November December'.split(
    ' ',
  );

const EN: NoticeTexts = {
  date: (local) =>
    [WEEKDAYS[local.getUTCDay()], local.getUTCDate(), MONTHS[local.getUTCMonth()]].join(' '),
  shift: ({ member, schedule, from, until }) =>
    (from === undefined
      ? `${member} is now on call for ${schedule}`
      : `${member} is on call for ${schedule} from ${from}`) +
    (until === undefined ? '' : ` until ${until}`),
  check: (shift) => `On-call check: ${shift}`,
  unconfirmed: ({ member, schedule, from }) =>
    from === undefined
      ? `${member} has not confirmed the current ${schedule} shift`
      : `${member} has not confirmed the ${schedule} shift that starts on ${from}`,
  previous: (member) => `Handover from ${member}.`,
  deadline: (time) => `Confirm by ${time}, or your team is notified.`,
  delivered: 'The check was sent.',
  undelivered: 'The check could not be sent.',
  unchanged: 'The schedule is unchanged. Contact the member, or cover the shift.',
  confirm: 'Confirm shift',
  confirmedBy: (by, time) => `Confirmed by ${by} on ${time}.`,
  overdue: (time) => `Overdue since ${time}. You can still confirm.`,
  obsolete: 'This shift has changed or ended. There is nothing to confirm.',
  saveFailed: 'Could not save the confirmation. Try again.',
  viewSchedule: 'View schedule',
};

const ZH: NoticeTexts = {
  date: (local) =>
    `${local.getUTCMonth() + 1}月${local.getUTCDate()}日周${'日一二三四五六'.charAt(local.getUTCDay())}`,
  shift: ({ member, schedule, from, until }) =>
    (from === undefined
      ? `${member} 现在负责 ${schedule} 值班`
      : `${member} 将从 ${from} 起负责 ${schedule} 值班`) +
    (until === undefined ? '' : `，至 ${until}`),
  check: (shift) => `值班确认：${shift}`,
  unconfirmed: ({ member, schedule, from }) =>
    from === undefined
      ? `${member} 尚未确认当前的 ${schedule} 班次`
      : `${member} 尚未确认 ${from} 开始的 ${schedule} 班次`,
  previous: (member) => `交班人：${member}。`,
  deadline: (time) => `请在 ${time} 前确认，否则将通知你的团队。`,
  delivered: '确认请求已发送。',
  undelivered: '确认请求未能发送。',
  unchanged: '排班未变。请联系该成员，或安排替班。',
  confirm: '确认班次',
  confirmedBy: (by, time) => `${by} 已于 ${time} 确认。`,
  overdue: (time) => `已于 ${time} 逾期，你仍可确认。`,
  obsolete: '该班次已变更或结束，无需确认。',
  saveFailed: '无法保存确认，请重试。',
  viewSchedule: '查看排班',
};

export const NOTICE_TEXTS: Readonly<Record<Language, NoticeTexts>> = { en: EN, zh: ZH };

/** In the schedule's time zone. Each time has its own abbreviation, because a shift can span a daylight saving change. */
export function formatTime(atMs: number, { schedule }: OpenNotice, language: Language): string {
  const local = new Date(localTimeOf(atMs, schedule.zone));
  const { abbreviation } = schedule.zone.at(Math.floor(atMs / SECOND_MS));
  return `${NOTICE_TEXTS[language].date(local)} ${local.toISOString().slice(11, 16)} ${abbreviation}`;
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
