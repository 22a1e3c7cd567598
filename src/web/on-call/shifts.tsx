import { useState } from 'react';
import type { ReactElement } from 'react';
import type { ScheduleView, ShiftView } from '../../contract/schedules.ts';
import { useT } from '../i18n/i18n.tsx';
import { useShifts } from '../queries/schedules.ts';
import { Failure, Loading } from '../ui/states.tsx';
import { ShiftCalendar } from './shift-calendar.tsx';
import { ShiftDetails } from './shift-details.tsx';
import { ShiftDialog, type ShiftSelection } from './shift-dialog.tsx';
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
  const [selection, setSelection] = useState<ShiftSelection>();
  const { data, error, refetch, isPlaceholderData } = useShifts(schedule.name, isLong);
  if (data === undefined)
    return error === null ? <Loading /> : <Failure error={error} onRetry={() => void refetch()} />;
  const shifts = data.shifts.filter(
    (shift) => member === undefined || member === (shift.member ?? shift.unreachable),
  );
  return (
    <>
      {isList ? (
        <ul className="schedule-rows schedule-shifts">
          {shifts.length === 0 && <li className="soft">{t('onCall.noShifts')}</li>}
          {shifts.map((shift, position) => (
            <li key={position}>
              <ShiftDetails
                schedule={schedule}
                shift={shift}
                onAction={(action) => setSelection({ shift, action })}
              />
            </li>
          ))}
        </ul>
      ) : (
        <ShiftCalendar
          shifts={shifts}
          weekCount={isLong && !isPlaceholderData ? 12 : 4}
          onSelect={(shift) => setSelection({ shift })}
        />
      )}
      {member === undefined ? (
        <div className="schedule-foot soft">
          <span>{!isList && t('onCall.selectShift')}</span>
          <button type="button" className="text-button" onClick={() => setLong(!isLong)}>
            {t(isLong ? 'onCall.fewerWeeks' : 'onCall.moreWeeks')}
          </button>
        </div>
      ) : (
        <BackupList shifts={data.shifts} member={member} />
      )}
      {selection && (
        <ShiftDialog schedule={schedule} selection={selection} onChange={setSelection} />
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
