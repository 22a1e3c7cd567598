import type { ComponentProps, ReactElement } from 'react';
import type { AlertGroup, GroupReceiver } from '../../contract/alerts.ts';
import { recipientKey, recipientName } from '../../contract/recipient-names.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { failureReason } from '../ui/failure-reason.ts';
import { Icon } from '../ui/icons.tsx';
import { ClockTime, Countdown, useClockText } from '../ui/time.tsx';
import { explainAlertHref, silenceHref } from './alerts-url.ts';
import { FollowUps } from './follow-up.tsx';
import { RecipientLine } from './recipient-line.tsx';
import { ReassignedLine, UnansweredLines } from './unanswered.tsx';

/** The receivers that lack some of a group's alerts because of a problem, failures first. */
export function problemsOf({ receivers }: AlertGroup): readonly GroupReceiver[] {
  const others = receivers.filter(
    ({ state, undelivered }) =>
      state === 'not sent' || (state === 'waiting' && undelivered !== undefined),
  );
  return [...receivers.filter(({ state }) => state === 'failed'), ...others];
}

/** The notification status of a group: which receivers were notified, and why others were not. */
export function NotificationStatus({ group }: { readonly group: AlertGroup }): ReactElement {
  const t = useT();
  const { receivers, silence, notified, unanswered, counts } = group;
  const problems = problemsOf(group);
  const of = (state: GroupReceiver['state']): readonly GroupReceiver[] =>
    receivers.filter((one) => one.state === state && !problems.includes(one));
  const sent = of('sent').filter(
    ({ receiver }) => unanswered?.paged.some((each) => each.receiver === receiver) !== true,
  );
  return (
    <span className="who">
      {unanswered !== undefined && (
        <UnansweredLines
          of={unanswered}
          total={counts.total}
          startsAt={counts.total === 1 ? group.alerts[0]?.startsAt : undefined}
        />
      )}
      <ReassignedLine of={group} />
      {silence !== undefined && <Silenced by={silence} />}
      <Inhibited group={group} />
      {problems.map((one) => (
        <Problem key={recipientKey(one)} of={one} total={counts.total} />
      ))}
      <Acknowledged group={group} />
      <FollowUps of={[group]} />
      {of('muted').map((one) => (
        <MutedReceiver key={recipientKey(one)} of={one} />
      ))}
      <RecipientLine of={sent} state={unanswered === undefined ? 'sent' : 'notified'} />
      <RecipientLine of={of('waiting')} state="waiting">
        {notified?.nextFlushAt !== undefined && (
          <>
            {' '}
            <Countdown to={notified.nextFlushAt} />
          </>
        )}
      </RecipientLine>
      <RecipientLine of={of('none')} state="none" reason={t('who.noneReason')} />
    </span>
  );
}

/** Names the receiver and the reason, and links to the explanation of an affected alert. */
function Problem({
  of,
  total,
}: {
  readonly of: GroupReceiver;
  readonly total: number;
}): ReactElement {
  const t = useT();
  const clock = useClockText();
  const { state, undelivered, omitted, error, pausedUntil, fingerprint } = of;
  const n = state === 'not sent' ? omitted : undelivered;
  const reasons = [
    n !== undefined && total > 1 && t('alerts.inGroup', { n }),
    state === 'not sent' && t(omitted === undefined ? 'who.previousFiring' : 'cause.omitted'),
    error !== undefined &&
      visibleText(failureReason(error).replace(/^unexpected status code/, 'HTTP')),
    pausedUntil !== undefined && `${t('health.pausedUntil')} ${clock(pausedUntil)}`,
  ].filter((reason) => reason !== false);
  return (
    <RecipientLine
      of={[of]}
      state={problemState(of)}
      href={fingerprint && explainAlertHref(fingerprint)}
      reason={reasons.join(' · ')}
    />
  );
}

function problemState(of: GroupReceiver): ComponentProps<typeof RecipientLine>['state'] {
  if (of.state === 'waiting') return 'delayed';
  if (of.state === 'not sent') return 'not sent';
  if (of.partlySent) return 'partial';
  return of.outcomeUnknown ? 'unknown' : 'failed';
}

/** Who acknowledged the group, and until when if there is only one acknowledgement. */
function Acknowledged({ group }: { readonly group: AlertGroup }): ReactElement | null {
  const t = useT();
  const clock = useClockText();
  const { acknowledged = [], counts } = group;
  const [last] = acknowledged;
  if (last === undefined) return null;
  const n = counts.acknowledged ?? 0;
  const comment = acknowledged.length === 1 ? last.comment : undefined;
  const who = [...new Set(acknowledged.map(({ by }) => visibleText(by)))].join(', ');
  const until =
    last.until === undefined || acknowledged.length > 1
      ? ''
      : ` ${t('acknowledge.until', { at: clock(last.until) })}`;
  return (
    <span className="who-line who-good">
      <Icon name="user-check" size={13} />
      <span>
        {n === counts.total
          ? t('who.acknowledged', { who })
          : t('who.acknowledgedSome', { who, n, of: counts.total })}
        {until}
        {comment !== undefined && <span className="who-comment">{visibleText(comment)}</span>}
      </span>
    </span>
  );
}

function MutedReceiver({ of }: { readonly of: GroupReceiver }): ReactElement {
  const t = useT();
  const names = visibleText((of.muted?.ids ?? []).join(', '));
  const by = of.muted?.by === 'active_time_interval' ? of.muted.by : 'mute_time_interval';
  return (
    <span className="who-line who-quiet">
      <Icon name="clock" size={13} />
      <span>
        {visibleText(recipientName(of))}: {t(`muteBadge.${by}`, { names })}
      </span>
    </span>
  );
}

function Silenced({ by }: { readonly by: NonNullable<AlertGroup['silence']> }): ReactElement {
  const t = useT();
  return (
    <span className="who-line who-quiet">
      <Icon name="bell-off" size={13} />
      <a href={silenceHref(by.id)}>
        {t('who.silenced', { who: visibleText(by.createdBy) || t('silence.nobody') })}{' '}
        <ClockTime at={by.endsAt} />
      </a>
    </span>
  );
}

function Inhibited({ group }: { readonly group: AlertGroup }): ReactElement | null {
  const t = useT();
  const { inhibited } = group.counts;
  if (inhibited === 0) return null;
  return (
    <span className="who-line who-quiet">
      <Icon name="shield" size={13} />
      {t('who.inhibited', { n: inhibited })}
    </span>
  );
}
