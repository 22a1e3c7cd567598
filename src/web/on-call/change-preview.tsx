import type { UseQueryResult } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import type { OverridePreview } from '../../contract/schedules.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { useErrorText } from '../ui/form/use-action.ts';
import { ConflictWarning } from './conflict-warning.tsx';
import { Person } from './person.tsx';
import { usePeriodText } from './use-period-text.ts';

const DUTIES = { onCall: 'nav.onCall', backup: 'onCall.backup', step: 'onCall.step' } as const;

/** Whose duties a change would move. */
export function ChangePreview({
  schedule,
  of: { data, error, isPlaceholderData },
}: {
  readonly schedule: string | undefined;
  readonly of: UseQueryResult<OverridePreview>;
}): ReactElement {
  const t = useT();
  const periodText = usePeriodText();
  const errorText = useErrorText('failure.unreachable');
  const hasSchedules = data?.changes.some((each) => each.schedule !== schedule) === true;
  const person = (name = ''): ReactElement =>
    name === '' ? <span className="bad">{t('onCall.noRecipient')}</span> : <Person name={name} />;
  return (
    <div className="change-preview" role="status" aria-busy={isPlaceholderData}>
      <h3>{t('onCall.preview')}</h3>
      {error && <p className="bad">{errorText(error)}</p>}
      {data?.absences?.map((absence, index) => (
        <p key={index} className="bad">
          {t('onCall.absentWarning', {
            name: visibleText(absence.replaces ?? ''),
            period: periodText(absence),
          })}
        </p>
      ))}
      {data?.conflicts?.map((conflict, index) => (
        <ConflictWarning key={index} of={conflict} />
      ))}
      {data?.changes.length === 0 && <p>{t('onCall.noChange')}</p>}
      <ul>
        {data?.changes.map((change, index) => (
          <li key={index}>
            <span className="soft">{t(DUTIES[change.duty])}</span>{' '}
            <span>
              {person(change.after)} {t('onCall.insteadOf')} {person(change.before)}
            </span>{' '}
            <small className="soft">
              {hasSchedules && `${visibleText(change.schedule)} · `}
              {periodText(change)}
            </small>
          </li>
        ))}
      </ul>
      {data?.truncated && <p className="soft">{t('onCall.previewTruncated')}</p>}
    </div>
  );
}
