import type { ReactElement } from 'react';
import type { ScheduleView, ShiftView } from '../../contract/schedules.ts';
import { useT } from '../i18n/i18n.tsx';
import { DayAndTime } from '../ui/time.tsx';
import { CheckStatus } from './check-status.tsx';
import { Member } from './member.tsx';
import { OverrideButton } from './override-button.tsx';
import { Person } from './person.tsx';
import { swappable } from './swap-form.tsx';
import { usePeriodText } from './use-period-text.ts';

export type ShiftAction = 'cover' | 'swap';

interface DetailsProps {
  readonly schedule: ScheduleView;
  readonly shift: ShiftView;
  readonly onAction: (action: ShiftAction) => void;
}

/** A row of the shift list, and the content of a shift's dialog. */
export function ShiftDetails({ schedule, shift, onAction }: DetailsProps): ReactElement {
  const t = useT();
  const periodText = usePeriodText();
  const button = { schedule, className: 'button button-small' };
  return (
    <div className="shift-details">
      <strong>
        <Member of={shift} />
      </strong>
      <div>
        {periodText(shift)}
        {shift.check && <CheckStatus of={shift.check} />}
      </div>
      <div>
        {shift.backups?.map(({ startsAt, member }, index) => (
          <div key={index}>
            <span className="soft">
              {index === 0 ? (
                t('onCall.backup')
              ) : (
                <>
                  <DayAndTime at={startsAt} /> →
                </>
              )}
            </span>{' '}
            {member === undefined ? t('onCall.noBackup') : <Person name={member} />}
          </div>
        ))}
      </div>
      <div className="actions">
        <OverrideButton {...button} onClick={() => onAction('cover')}>
          {t('onCall.cover')}
        </OverrideButton>
        {swappable(shift) && (
          <OverrideButton {...button} onClick={() => onAction('swap')}>
            {t('onCall.swap')}
          </OverrideButton>
        )}
      </div>
    </div>
  );
}
