import type { ReactElement } from 'react';
import type { AlertDetail, UnansweredPage } from '../../contract/alerts.ts';
import { useT } from '../i18n/i18n.tsx';
import { Icon } from '../ui/icons.tsx';
import { Age } from '../ui/time.tsx';
import { FollowUps } from './follow-up.tsx';
import { RecipientLine } from './recipient-line.tsx';

/** How long a page has been unanswered, and who was paged. */
export function UnansweredLines({
  of: { since, alerts, paged },
  total = alerts,
}: {
  readonly of: UnansweredPage;
  /** The number of alerts in the row. */
  readonly total?: number;
}): ReactElement {
  const t = useT();
  return (
    <>
      <span className="who-line who-bad">
        <Icon name="bell" size={13} />
        <span>
          {t(alerts === total ? 'unanswered.for' : 'unanswered.someFor', { n: alerts, of: total })}{' '}
          <Age at={since} brief />
        </span>
      </span>
      <RecipientLine of={paged} state="paged" />
    </>
  );
}

/** Renders nothing unless an escalation waits for the alert's acknowledgement. */
export function UnansweredBanner({
  alert: { unanswered, groups },
}: {
  readonly alert: AlertDetail;
}): ReactElement | null {
  const t = useT();
  if (unanswered === undefined) return null;
  return (
    <div className="unanswered">
      <UnansweredLines of={unanswered} />
      <FollowUps of={groups} />
      {unanswered.paged.length > 0 && groups.every(({ followUps }) => followUps === undefined) && (
        <span className="who-line">
          <Icon name="alert" size={13} />
          {t('unanswered.noEscalation')}
        </span>
      )}
    </div>
  );
}
