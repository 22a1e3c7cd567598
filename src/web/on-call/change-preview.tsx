import type { ReactElement } from 'react';
import type { OverrideRequest } from '../../contract/schedules.ts';
import { useT } from '../i18n/i18n.tsx';
import { useOverridePreview } from '../queries/schedules.ts';
import { Person } from './person.tsx';
import { usePeriodText } from './use-period-text.ts';

interface PreviewProps {
  readonly schedule: string;
  readonly id: string;
  /** Each is previewed separately, so they must not overlap. */
  readonly requests: readonly OverrideRequest[];
}

/** Whom the overrides would displace. */
export function ChangePreview({ schedule, id, requests }: PreviewProps): ReactElement {
  const t = useT();
  const periodText = usePeriodText();
  const { data, error, isPlaceholderData } = useOverridePreview(schedule, id, requests);
  const person = (name: string | undefined): ReactElement =>
    name === undefined ? (
      <span className="bad">{t('onCall.noRecipient')}</span>
    ) : (
      <Person name={name} />
    );
  return (
    <div className="change-preview" role="status" aria-busy={isPlaceholderData}>
      <h3>{t('onCall.preview')}</h3>
      {error && <p className="bad">{error.message}</p>}
      {data?.changes.length === 0 && <p>{t('onCall.noChange')}</p>}
      <ul>
        {data?.changes.map((change, index) => (
          <li key={index}>
            <span className="soft">
              {t(change.duty === 'onCall' ? 'nav.onCall' : 'onCall.backup')}
            </span>{' '}
            <span>
              {person(change.after)} {t('onCall.insteadOf')} {person(change.before)}
            </span>{' '}
            <small className="soft">{periodText(change)}</small>
          </li>
        ))}
      </ul>
      {data?.truncated && <p className="soft">{t('onCall.previewTruncated')}</p>}
    </div>
  );
}
