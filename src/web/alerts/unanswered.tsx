import type { ReactElement } from 'react';
import type { AlertDetail, AlertGroup, UnansweredPage } from '../../contract/alerts.ts';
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
  of: { reassigned: of, counts },
}: {
  readonly of: Partial<Pick<AlertGroup, 'reassigned' | 'counts'>>;
}): ReactElement | null {
  const t = useT();
  if (of === undefined) return null;
  const names = { to: of.holder, from: of.to.name, who: of.by };
  return (
    <span className="who-line">
      <Icon name="send" size={13} />
      <span>
        {visibleText(t(`reassign.${of.kind}`, names))}
        {of.alerts && ` · ${t('escalate.count', { n: of.alerts, of: counts?.total ?? 0 })}`}
        {of.note !== undefined && <span className="who-comment">{visibleText(of.note)}</span>}
      </span>
    </span>
  );
}

/** Renders only the alert's reassignment, if any, unless an escalation waits for its acknowledgement. */
export function UnansweredBanner({ alert }: { readonly alert: AlertDetail }): ReactElement {
  const t = useT();
  const { unanswered, groups } = alert;
  if (unanswered === undefined) return <ReassignedLine of={alert} />;
  return (
    <div className="unanswered">
      <UnansweredLines of={unanswered} startsAt={alert.startsAt} />
      <ReassignedLine of={alert} />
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
