import type { ReactElement } from 'react';
import type { AlertDetail, UnansweredPage } from '../../contract/alerts.ts';
import type { Reassigned } from '../../contract/reassignments.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { Icon } from '../ui/icons.tsx';
import { Age } from '../ui/time.tsx';
import { FollowUps } from './follow-up.tsx';
import { RecipientLine } from './recipient-line.tsx';

/** How long a page has been unanswered, and who was paged. */
export function UnansweredLines({
  of: { since, alerts, paged },
  total = alerts,
  startsAt = since,
}: {
  readonly of: UnansweredPage;
  /** The number of alerts in the row. */
  readonly total?: number;
  /** Set for a single alert, which may be younger than its incident. */
  readonly startsAt?: string | undefined;
}): ReactElement {
  const t = useT();
  const all = Date.parse(since) < Date.parse(startsAt) ? 'unanswered.incident' : 'unanswered.for';
  return (
    <>
      <span className="who-line who-bad">
        <Icon name="bell" size={13} />
        <span>
          {t(alerts === total ? all : 'unanswered.someFor', { n: alerts, of: total })}{' '}
          <Age at={since} brief />
        </span>
      </span>
      <RecipientLine of={paged} state="paged" />
    </>
  );
}

export function ReassignedLine({
  of,
}: {
  readonly of: Reassigned | undefined;
}): ReactElement | null {
  const t = useT();
  if (of === undefined) return null;
  const names = { to: visibleText(of.to.name), who: visibleText(of.by) };
  return (
    <span className="who-line">
      <Icon name="send" size={13} />
      <span>
        {t(of.hasReturned ? 'reassign.returned' : 'reassign.by', names)}
        {of.note !== undefined && <span className="who-comment">{visibleText(of.note)}</span>}
      </span>
    </span>
  );
}

/** Renders only the alert's reassignment, if any, unless an escalation waits for its acknowledgement. */
export function UnansweredBanner({
  alert: { unanswered, reassigned, groups, startsAt },
}: {
  readonly alert: AlertDetail;
}): ReactElement {
  const t = useT();
  if (unanswered === undefined) return <ReassignedLine of={reassigned} />;
  const mayReturn = reassigned !== undefined && reassigned.hasReturned !== true;
  return (
    <div className="unanswered">
      <UnansweredLines of={unanswered} startsAt={startsAt} />
      <ReassignedLine of={reassigned} />
      <FollowUps of={groups} />
      {unanswered.paged.length > 0 &&
        !mayReturn &&
        groups.every(({ followUps }) => followUps === undefined) && (
          <span className="who-line">
            <Icon name="alert" size={13} />
            {t('unanswered.noEscalation')}
          </span>
        )}
    </div>
  );
}
