import type { ReactElement } from 'react';
import type { ScheduleConflict, ShiftView } from '../../contract/schedules.ts';
import { usePreferences } from '../base/preferences.ts';
import { visibleText } from '../base/safe-link.ts';
import { formatWeekdayAndTime } from '../base/time.ts';
import { useLanguage, useT } from '../i18n/i18n.tsx';
import { Icon } from '../ui/icons.tsx';
import { CHECK_STYLES } from './check-status.tsx';
import { useConflictTitle } from './conflict-warning.tsx';
import { usePersonColor } from './person.tsx';
import { usePeriodText } from './use-period-text.ts';
import { backupDuties, type Period, placeInWeek, type Week, weeksFrom } from './weeks.ts';
import './shift-calendar.css';

interface CalendarProps {
  /** The first one starts at the server's current time. */
  readonly shifts: readonly ShiftView[];
  readonly conflicts: readonly ScheduleConflict[];
  readonly weekCount: number;
  readonly onSelect: (shift: ShiftView) => void;
}

/** One row per week, with a bar for each shift and a thinner one for the backup. */
export function ShiftCalendar({
  shifts,
  conflicts,
  weekCount,
  onSelect,
}: CalendarProps): ReactElement {
  const locale = useLanguage() === 'zh' ? 'zh-CN' : 'en-GB';
  // 12月28日 is wider than a column on a phone.
  const month = locale === 'zh-CN' ? 'numeric' : 'short';
  const nowMs = Date.parse(shifts[0]?.startsAt ?? '');
  const weeks = weeksFrom(nowMs, weekCount, usePreferences());
  const backups = backupDuties(shifts);
  const titleOf = useConflictTitle();
  const isTall = (week: Week): boolean =>
    [backups, conflicts].every((all) => within<Period>(week, all).length > 0);
  const format = (date: string, options: Intl.DateTimeFormatOptions): string =>
    new Date(date).toLocaleDateString(locale, { ...options, timeZone: 'UTC' });
  return (
    <div className="shift-calendar">
      <div className="shift-weekdays" aria-hidden>
        {weeks[0]?.map(({ date }) => (
          <div key={date}>{format(date, { weekday: 'short' })}</div>
        ))}
      </div>
      {weeks.map((week, row) => (
        <div key={row} className={isTall(week) ? 'shift-week shift-week-tall' : 'shift-week'}>
          {week.map(({ date, startMs, endMs }, column) => (
            <div key={date} className="shift-day" data-past={endMs <= nowMs} aria-hidden>
              <span data-today={startMs <= nowMs && nowMs < endMs}>
                {column === 0 || date.endsWith('-01')
                  ? format(date, { day: 'numeric', month })
                  : Number(date.slice(-2))}
              </span>
            </div>
          ))}
          {within(week, shifts).map((shift, index) => (
            <ShiftBar
              key={index}
              week={week}
              shift={shift}
              isCurrent={shift === shifts[0]}
              onSelect={onSelect}
            />
          ))}
          {within(week, backups).map((duty, index) => (
            <ThinBar key={index} week={week} period={duty} member={duty.member}>
              {visibleText(duty.member)}
            </ThinBar>
          ))}
          {within(week, conflicts).map((conflict, index) => (
            <ThinBar key={index} week={week} period={conflict}>
              {titleOf(conflict)}
            </ThinBar>
          ))}
        </div>
      ))}
    </div>
  );
}

function within<T extends Period>(week: Week, periods: readonly T[]): readonly T[] {
  return periods.filter((each) => placeInWeek(week, each) !== undefined);
}

interface BarProps extends Pick<CalendarProps, 'onSelect'> {
  readonly week: Week;
  readonly shift: ShiftView;
  readonly isCurrent: boolean;
}

function ShiftBar({ week, shift, isCurrent, onSelect }: BarProps): ReactElement {
  const t = useT();
  const language = useLanguage();
  const { zone } = usePreferences();
  const periodText = usePeriodText();
  const { member, replaces, override, check, startsAt } = shift;
  const name = member === undefined ? t('onCall.nobody') : visibleText(member);
  const note =
    replaces === undefined
      ? override && t('onCall.overridden')
      : t('onCall.replacing', { name: visibleText(replaces) });
  const startsHere = Date.parse(startsAt) >= (week[0]?.startMs ?? 0);
  // The label of a shift that starts in the evening is in the next day's column, so it names the weekday.
  const start = isCurrent ? t('when.now') : formatWeekdayAndTime(startsAt, language, zone);
  const detail = [startsHere && start, note].filter(Boolean).join(' · ');
  const description = [periodText(shift), check && t(`onCall.check.${check.status}`)]
    .filter(Boolean)
    .join(', ');
  return (
    <button
      type="button"
      className={`shift-bar ${member === undefined ? 'shift-gap' : 'person-color'}`}
      style={{ ...usePersonColor(member), ...placeInWeek(week, shift) }}
      data-starts={startsHere}
      aria-label={`${name} ${detail}, ${description}`}
      title={`${name}, ${description}`}
      onClick={() => onSelect(shift)}
    >
      <span>
        {check && (
          <span className={CHECK_STYLES[check.status].className}>
            <Icon name={CHECK_STYLES[check.status].icon} size={13} />
          </span>
        )}
        <strong>{name}</strong> <small>{detail}</small>
      </span>
    </button>
  );
}

interface ThinBarProps {
  readonly week: Week;
  readonly period: Period;
  /** The backup. Undefined for a conflict. */
  readonly member?: string;
  readonly children: string;
}

/** Hidden from screen readers, because the dialog of each shift names its backup, and the page lists the conflicts. */
function ThinBar({ week, period, member, children: text }: ThinBarProps): ReactElement {
  const isConflict = member === undefined;
  const label = useT()(isConflict ? 'onCall.conflict' : 'onCall.backup');
  return (
    <div
      className={`backup-bar ${isConflict ? 'conflict-bar' : 'person-color'}`}
      style={{ ...usePersonColor(member), ...placeInWeek(week, period) }}
      title={`${isConflict ? '' : `${label}: `}${text}, ${usePeriodText()(period)}`}
      aria-hidden
    >
      <span>
        {isConflict ? label : <small>{label}</small>} {isConflict ? <small>{text}</small> : text}
      </span>
    </div>
  );
}
