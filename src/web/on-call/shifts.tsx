import { useState } from 'react';
import type { ReactElement } from 'react';
import { withPagedBackups } from '../../contract/paged-backups.ts';
import type { ScheduleView, ShiftView } from '../../contract/schedules.ts';
import { useT } from '../i18n/i18n.tsx';
import { useShifts } from '../queries/schedules.ts';
import { StableList } from '../ui/list/stable-list.tsx';
import { Failure, Loading } from '../ui/states.tsx';
import { useShowDialog } from './override-button.tsx';
import { Person } from './person.tsx';
import { ShiftCalendar } from './shift-calendar.tsx';
import { ShiftDetails, ShiftDialog } from './shift-details.tsx';
import { usePeriodText } from './use-period-text.ts';
import { backupDuties } from './weeks.ts';

interface ShiftsProps {
  readonly schedule: ScheduleView;
  readonly isList: boolean;
  /** Limits the list to this member's shifts and backup duty, for 90 days. */
  readonly member?: string | undefined;
}

export function Shifts({ schedule, isList, member }: ShiftsProps): ReactElement {
  const t = useT();
  const [isLong, setLong] = useState(member !== undefined);
  const show = useShowDialog();
  const { data, error, refetch, isPlaceholderData } = useShifts(schedule.name, isLong);
  if (data === undefined)
    return error === null ? <Loading /> : <Failure error={error} onRetry={() => void refetch()} />;
  const shifts = withPagedBackups(data).filter(
    (shift) => member === undefined || member === (shift.member ?? shift.unreachable),
  );
  const { conflicts = [] } = data;
  const names = [...new Set(shifts.flatMap((shift) => shift.member ?? []))];
  return (
    <>
      {isList && shifts.length === 0 && <p className="soft">{t('onCall.noShifts')}</p>}
      {isList ? (
        <StableList
          className="schedule-rows schedule-shifts"
          rows={shifts}
          // The times at both ends of the list follow the clock.
          keyOf={(shift) => `${shift.member ?? ''} ${shift.continues ? '' : shift.endsAt}`}
          name={`${member ?? ''} ${isLong} ${isPlaceholderData}`}
        >
          {(shift) => <ShiftDetails schedule={schedule} shift={shift} conflicts={conflicts} />}
        </StableList>
      ) : (
        <ShiftCalendar
          shifts={shifts}
          conflicts={conflicts}
          weekCount={isLong && !isPlaceholderData ? 12 : 4}
          onSelect={(shift) =>
            show(<ShiftDialog schedule={schedule} shift={shift} conflicts={conflicts} />)
          }
        />
      )}
      {member === undefined ? (
        <div className="schedule-foot soft">
          {!isList && (
            <span className="shift-legend">
              {names.map((name) => (
                <Person key={name} name={name} />
              ))}
            </span>
          )}
          <span>{!isList && t('onCall.selectShift')}</span>
          <button type="button" className="text-button" onClick={() => setLong(!isLong)}>
            {t(isLong ? 'onCall.fewerWeeks' : 'onCall.moreWeeks')}
          </button>
        </div>
      ) : (
        <BackupList shifts={withPagedBackups(data)} member={member} />
      )}
    </>
  );
}

function BackupList({
  shifts,
  member,
}: {
  readonly shifts: readonly ShiftView[];
  readonly member: string;
}): ReactElement | null {
  const t = useT();
  const periodText = usePeriodText();
  const duties = backupDuties(shifts).filter((duty) => duty.member === member);
  if (duties.length === 0) return null;
  return (
    <>
      <h3>{t('onCall.backupDuty')}</h3>
      <ul className="backup-duties">
        {duties.map((duty, position) => (
          <li key={position}>{periodText(duty)}</li>
        ))}
      </ul>
    </>
  );
}
