import type { ReactElement } from 'react';
import type { FiringSummary } from '../../contract/firings.ts';
import { severityOf } from '../../contract/severity.ts';
import { locationOf } from '../alerts/location.ts';
import { RecipientLine } from '../alerts/recipient-line.tsx';
import { hrefOf } from '../base/hash-route.ts';
import { visibleText } from '../base/safe-link.ts';
import { formatDuration } from '../base/time.ts';
import { useLanguage, useT } from '../i18n/i18n.tsx';
import { TimeOfDay } from '../ui/time.tsx';
import { FiringState } from './firing-state.tsx';
import { Line } from './results.tsx';

type Recipients = FiringSummary['recipients'];

/** A firing with its duration, recipients and acknowledgements. Links to its timeline. */
export function FiringRow({ of }: { readonly of: FiringSummary }): ReactElement {
  const t = useT();
  const { fingerprint, labels, reporterLabels, summary, startsAt } = of;
  const href = hrefOf(`/alerts/${fingerprint}`, { at: startsAt });
  return (
    <article className={`alert alert-${severityOf(labels)}`}>
      <div className="notification firing">
        <span className="notification-time">
          <TimeOfDay at={startsAt} />
          <FiringState of={of} end={of.expiry ? 'expired' : 'resolved'} />
        </span>
        <span className="alert-text">
          <span className="alert-head">
            <a className="alert-name" href={href} data-main>
              {visibleText(labels['alertname'] ?? t('alerts.noName'))}
            </a>
            <span className="alert-location">
              {visibleText(locationOf(labels, {}, reporterLabels).join(' · '))}
            </span>
          </span>
          <span className="alert-summary">{visibleText(summary)}</span>
        </span>
        <Outcome of={of} />
      </div>
    </article>
  );
}

function Outcome({
  of: { recipients, acknowledgements, incomplete, startsAt },
}: {
  readonly of: FiringSummary;
}): ReactElement {
  const t = useT();
  const language = useLanguage();
  const inState = (state: Recipients[number]['state']): Recipients =>
    recipients.filter((each) => each.state === state);
  const paged = inState('sent').filter(({ person }) => person !== undefined);
  // A schedule without escalation steps does not imply that the team acknowledges alerts.
  const hasSteps = paged.some(({ method }) => method !== undefined);
  const isUnsent = recipients.every(({ state }) => state === 'not sent');
  return (
    <span className="who">
      <RecipientLine of={inState('failed')} state="failed" />
      <RecipientLine of={inState('unknown')} state="unknown" />
      <RecipientLine of={paged} state="paged" />
      {acknowledgements.map(({ at, by = '', comment, withdrawn }) => (
        <Line key={by} styleClass={withdrawn ? 'who-plain' : 'who-good'} icon="user-check">
          {t(withdrawn ? 'firings.withdrawn' : 'firings.acknowledged', {
            who: visibleText(by) || t('silence.nobody'),
            duration: formatDuration(Date.parse(at) - Date.parse(startsAt), language, true),
          })}
          {comment !== undefined && <span className="who-comment">{visibleText(comment)}</span>}
        </Line>
      ))}
      {hasSteps && acknowledgements.length === 0 && (
        <Line styleClass="who-bad" icon="bell">
          {t('firings.unacknowledged')}
        </Line>
      )}
      <RecipientLine
        of={inState('sent').filter((each) => !paged.includes(each))}
        state="notified"
      />
      <RecipientLine of={inState('resolved only')} state="resolved only" />
      <RecipientLine of={inState('pending')} state="waiting" />
      <RecipientLine of={inState('muted')} state="muted" />
      {incomplete && (
        <Line styleClass="who-plain" icon="question">
          {t('firings.incomplete')}
        </Line>
      )}
      {isUnsent && !incomplete && (
        <Line styleClass="who-plain" icon="bell-off">
          {t('deliveryState.not sent')}
        </Line>
      )}
    </span>
  );
}
