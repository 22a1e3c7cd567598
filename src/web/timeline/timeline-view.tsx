import { useState } from 'react';
import type { ReactElement } from 'react';
import type { Timeline, TimelineEvent, TimelineGap } from '../../contract/timeline.ts';
import {
  isFallback,
  onCallNames,
  recipientKey,
  recipientName,
} from '../../contract/recipient-names.ts';
import { personTimeline } from '../../contract/person-timeline.ts';
import { alertHref } from '../alerts/alerts-url.ts';
import { useUpdateText } from '../acknowledgements/update-text.ts';
import { visibleText } from '../base/safe-link.ts';
import { useConfiguration } from '../queries/configuration.ts';
import { useT } from '../i18n/i18n.tsx';
import { ExpiryText } from '../ui/expiry.tsx';
import { failureReason } from '../ui/failure-reason.ts';
import { Icon, type IconName } from '../ui/icons.tsx';
import { Time, useClockText } from '../ui/time.tsx';
import { PersonSelect } from '../ui/recipient-selects.tsx';
import { CALL_STYLES } from './call-styles.ts';
import { useEscalationText, useReasonText } from './escalation-text.ts';
import { MutedBy } from './muted-by.tsx';
import './timeline.css';

const STYLES = {
  fired: ['bad', 'bell'],
  muted: ['quiet', 'bell-off'],
  deduplicated: ['warning', 'bell-off'],
  omitted: ['warning', 'bell-off'],
  escalated: ['warning', 'route'],
  handover: ['warning', 'user-check'],
  failed: ['bad', 'close'],
  unknown: ['warning', 'question'],
  sent: ['good', 'send'],
  acknowledged: ['good', 'user-check'],
  unacknowledged: ['soft', 'user-check'],
  resolved: ['good', 'check'],
} as const satisfies Record<TimelineEvent['kind'], readonly [tone: string, icon: IconName]>;

const EXPIRY_STYLES = {
  ...STYLES,
  resolved: ['warning', 'question'],
  sent: ['soft', 'send'],
} as const;

/** The events of one firing, oldest first, with links to the adjacent firings. */
export function TimelineView({ of }: { readonly of: Timeline }): ReactElement {
  const t = useT();
  const [person, setPerson] = useState<string>();
  const named = [...of.events, ...(of.onCall ?? [])].flatMap((each) => each.person ?? []);
  const { people: configured = [] } = useConfiguration().data ?? {};
  const shown = personTimeline(of, person);
  const { skipped = [], handovers = [], gaps, receivers, previousStartsAt, nextStartsAt } = shown;
  const events = [...handovers, ...shown.events, ...skipped].sort(
    (a, b) => Date.parse(a.at) - Date.parse(b.at),
  );
  const hrefAt = (at: string): string => `${alertHref(of)}?at=${encodeURIComponent(at)}`;
  const unambiguous = new Set(
    of.receivers.filter((each) => each.integrations.length === 1).map(recipientKey),
  );
  const escalated = new Set(receivers.filter((each) => each.escalation).map(recipientKey));
  return (
    <section className="timeline">
      <div className="timeline-head">
        <h2>{t('timeline.title')}</h2>
        <PersonSelect
          people={named.length === 0 ? [] : [...named, ...configured]}
          person={person}
          onChange={setPerson}
        />
        {previousStartsAt !== undefined && (
          <a href={hrefAt(previousStartsAt)}>{t('timeline.previous')}</a>
        )}
        {nextStartsAt !== undefined && <a href={hrefAt(nextStartsAt)}>{t('timeline.next')}</a>}
      </div>
      {person !== undefined && receivers.length === 0 && (
        <p>
          {t('timeline.notPaged', { name: visibleText(person) })}{' '}
          {of.onCall &&
            t('timeline.wasOnCall', { names: visibleText(onCallNames(of.onCall).join(', ')) })}
        </p>
      )}
      {gaps.map((gap) => (
        <Gap key={`${gap.reason} ${gap.from ?? ''}`} of={gap} />
      ))}
      <ol className="timeline-events card">
        {events.map((event, position) => {
          const { kind, status, call } = event;
          const expiry = kind === 'resolved' || status === 'resolved' ? of.expiry : undefined;
          const [tone, icon] = call ? CALL_STYLES[call] : (expiry ? EXPIRY_STYLES : STYLES)[kind];
          const key = recipientKey({ receiver: '', ...event });
          return (
            <li key={position} className={`timeline-event timeline-${event.kind}`}>
              <span className="timeline-time soft">
                <Time at={event.at} />
              </span>
              <span className={`timeline-mark tone-${tone}`}>
                <Icon name={icon} size={13} />
              </span>
              <span className="timeline-text">
                <Title of={event} expiry={expiry} namesIntegration={!unambiguous.has(key)} />
                <Details of={event} isEscalation={escalated.has(key)} />
              </span>
            </li>
          );
        })}
      </ol>
    </section>
  );
}

function Title({
  of,
  expiry,
  namesIntegration,
}: {
  readonly of: TimelineEvent;
  /** Set on the end of an expired alert, and on the notifications of that end. */
  readonly expiry: Timeline['expiry'];
  readonly namesIntegration: boolean;
}): ReactElement {
  const t = useT();
  const { kind, status, integration = '', index = 0, muted, receivers = [], by } = of;
  const receiver = visibleText(recipientName({ receiver: '', ...of }));
  const who = visibleText(by ?? '');
  const updateText = useUpdateText();
  if (of.update !== undefined) return <strong>{updateText(of.update)}</strong>;
  const names = { to: of.reassignedTo?.name ?? '', from: of.returnedFrom ?? '', who };
  if (of.reassignment) return <strong>{t(`reassign.${of.reassignment}`, names)}</strong>;
  if (of.expired === true) return <strong>{t('timeline.expired')}</strong>;
  if (kind === 'resolved' && expiry !== undefined)
    return (
      <>
        <strong>{t('expiry.title')}</strong>
        <span className="timeline-detail soft">
          <ExpiryText of={expiry} />
        </span>
      </>
    );
  const end = expiry === undefined ? 'resolved' : 'expired';
  switch (kind) {
    case 'fired':
    case 'escalated':
      if (by !== undefined) return <strong>{t(`timeline.${kind}.by`, { receiver, who })}</strong>;
      return (
        <strong>
          {t(isFallback(of) ? 'timeline.fallback' : `timeline.${kind}`, { receiver })}
        </strong>
      );
    case 'handover': {
      const [from, to] = [visibleText(of.previousMember ?? ''), visibleText(of.member ?? '')];
      const key = from === '' ? 'timeline.onCall' : 'timeline.handover';
      return <strong>{t(to === '' ? 'timeline.gap' : key, { receiver, from, to })}</strong>;
    }
    case 'muted':
      return (
        <>
          {t('timeline.muted', { receivers: visibleText(receivers.join(', ')) })}{' '}
          {muted && <MutedBy of={muted} maxNames={Infinity} />}
        </>
      );
    case 'deduplicated':
      return <>{t('timeline.deduplicated', { receiver })}</>;
    case 'acknowledged':
    case 'unacknowledged':
    case 'resolved':
      if (of.included) return <strong>{t('timeline.included', { who })}</strong>;
      if (of.continued) return <strong>{t('acknowledge.continued', { who })}</strong>;
      return <strong>{t(`timeline.${kind}${by === undefined ? '' : '.by'}`, { who })}</strong>;
    case 'sent':
    case 'failed':
    case 'unknown':
    case 'omitted':
      return (
        <>
          {of.call === undefined
            ? t(status === 'resolved' ? `timeline.${kind}.${end}` : `timeline.${kind}`, {
                receiver,
              })
            : t('timeline.call', { receiver, outcome: t(`call.${of.call}`) })}{' '}
          {namesIntegration && of.method === undefined && (
            <span className="mono soft">
              {integration.split('/').at(-1)}[{index}]
            </span>
          )}
        </>
      );
  }
}

function Details({
  of,
  isEscalation,
}: {
  readonly of: TimelineEvent;
  /** The escalation has its own event, which replaces the reason "first notification". */
  readonly isEscalation: boolean;
}): ReactElement {
  const t = useT();
  const clock = useClockText();
  const escalationText = useEscalationText();
  const reasonText = useReasonText();
  const { kind, status, count = 1, reason, digest, escalation, lastAt, until, comment } = of;
  const hasReason = status === 'firing' && !(isEscalation && reason === 'first notification');
  const wasAccepted = kind === 'sent' || kind === 'omitted';
  const facts = [
    kind === 'deduplicated' &&
      t(of.betweenFlushes === true ? 'cause.between flushes' : 'cause.previous firing'),
    kind === 'omitted' && t('cause.omitted'),
    escalation && escalationText(escalation),
    of.resumed === true
      ? t('timeline.resumed')
      : hasReason && reason !== undefined && reasonText({ reason }),
    of.sentBy && t('outcome.sentBy', { name: visibleText(of.sentBy.join(', ')) }),
    count > 1 && t(wasAccepted ? 'timeline.notifications' : 'outcome.attempts', { n: count }),
    lastAt !== undefined && t('timeline.last', { at: clock(lastAt) }),
    digest !== undefined && t('timeline.digest', { n: digest }),
    until !== undefined &&
      of.update === undefined &&
      t(kind === 'muted' ? 'timeline.unmuted' : 'acknowledge.until', { at: clock(until) }),
    comment !== undefined && visibleText(comment),
  ].filter((text) => typeof text === 'string' && text !== '');
  const problem = of.call === undefined ? (of.error ?? of.warning) : of.warning;
  return (
    <>
      {facts.length > 0 && <span className="timeline-detail soft">{facts.join(' · ')}</span>}
      {problem !== undefined && (
        <span className="timeline-detail bad">{visibleText(failureReason(problem))}</span>
      )}
    </>
  );
}

function Gap({ of: { reason, from, to } }: { readonly of: TimelineGap }): ReactElement {
  const t = useT();
  const clock = useClockText();
  const values = { to: clock(to), reason: t(`gap.${reason}`) };
  return (
    <p className="timeline-gap" role="status">
      <Icon name="alert" size={15} />
      {from === undefined
        ? t('gap.before', values)
        : t('gap.between', { ...values, from: clock(from) })}
    </p>
  );
}
