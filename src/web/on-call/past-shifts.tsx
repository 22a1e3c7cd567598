import type { ReactElement } from 'react';
import { useT } from '../i18n/i18n.tsx';
import { usePastShifts } from '../queries/schedules.ts';
import { Failure, Loading } from '../ui/states.tsx';
import { DayAndTime } from '../ui/time.tsx';
import { Member } from './member.tsx';

/** Who was on call, newest first. */
export function PastShifts({ schedule }: { readonly schedule: string }): ReactElement {
  const t = useT();
  const { data, error, refetch } = usePastShifts(schedule);
  if (data === undefined)
    return error === null ? <Loading /> : <Failure error={error} onRetry={() => void refetch()} />;
  return (
    <>
      <ul className="schedule-rows schedule-shifts">
        {data.shifts.toReversed().map((shift, position) => (
          <li key={position} className="shift-details">
            <strong>
              {shift.unknown ? (
                <span className="soft">{t('onCall.unknown')}</span>
              ) : (
                <Member of={shift} />
              )}
            </strong>
            <div>
              <DayAndTime at={shift.startsAt} />
              {' – '}
              {position === 0 ? t('when.now') : <DayAndTime at={shift.endsAt} />}
            </div>
            {shift.computed && <div className="soft">{t(`onCall.computed.${shift.computed}`)}</div>}
          </li>
        ))}
      </ul>
      <div className="schedule-foot soft">{t('onCall.pastText')}</div>
    </>
  );
}
