import type { ReactElement } from 'react';
import type { ReviewRow } from '../../contract/review.ts';
import { useCount, useT } from '../i18n/i18n.tsx';

export function NotificationCells({
  of: { notifications, unconfirmed, escalations, offHours },
}: {
  readonly of: Pick<ReviewRow, 'notifications' | 'unconfirmed' | 'escalations' | 'offHours'>;
}): ReactElement {
  const t = useT();
  const count = useCount();
  return (
    <>
      <td>
        {count(notifications)}
        {unconfirmed > 0 && <small>{t('review.unconfirmed', { n: unconfirmed })}</small>}
      </td>
      <td>{count(escalations)}</td>
      <td>{count(offHours)}</td>
    </>
  );
}
