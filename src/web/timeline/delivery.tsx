import type { ReactElement } from 'react';
import { isUndeliveredCall } from '../../contract/call-outcomes.ts';
import type { ReceiverDelivery } from '../../contract/timeline.ts';
import { deliveryName, integrationName } from '../../contract/recipient-names.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { failureReason } from '../ui/failure-reason.ts';
import { Icon, type IconName } from '../ui/icons.tsx';
import { TimeNote } from '../ui/time-note.tsx';
import { ClockTime, Countdown } from '../ui/time.tsx';
import { CALL_STYLES } from './call-styles.ts';
import { MutedBy } from './muted-by.tsx';
import './timeline.css';

const DELIVERY_STYLES = {
  sent: ['good', 'check'],
  'partly sent': ['warning', 'alert'],
  'resolved only': ['warning', 'alert'],
  failed: ['bad', 'close'],
  unknown: ['warning', 'question'],
  pending: ['soft', 'clock'],
  muted: ['quiet', 'bell-off'],
  'not sent': ['soft', 'bell-off'],
  'no integrations': ['soft', 'bell-off'],
} as const satisfies Record<ReceiverDelivery['state'], readonly [tone: string, icon: IconName]>;

type Outcome = Pick<ReceiverDelivery, 'state' | 'call' | 'betweenFlushes'>;

/** No receiver sees a flap between two flushes, so the previous notification stands, as in the alert's row. */
export function shownState({ state, betweenFlushes }: Outcome): ReceiverDelivery['state'] {
  return state === 'not sent' && betweenFlushes ? 'sent' : state;
}

export function deliveryStyle(of: Outcome): readonly [tone: string, icon: IconName] {
  const state = shownState(of);
  return state === 'sent' && of.call ? CALL_STYLES[of.call] : DELIVERY_STYLES[state];
}

interface DeliveryProps {
  readonly of: ReceiverDelivery;
  readonly isFiring: boolean;
  /** The alert is hypothetical. */
  readonly isForecast?: boolean;
}

/** The server's statement of whether a receiver was notified, as one sentence with notes for each person. */
export function Delivery({ of, ...tense }: DeliveryProps): ReactElement {
  if (of.people === undefined) return <Sentence of={of} {...tense} />;
  return (
    <span className="delivery-people">
      {of.people.map((each, index) => (
        <Sentence key={index} of={each} {...tense} />
      ))}
    </span>
  );
}

function Sentence(props: DeliveryProps): ReactElement {
  const t = useT();
  const { of, isFiring } = props;
  const { state, error, groupError, pausedUntil, muted, integrations, call } = of;
  const [tone, icon] = deliveryStyle(of);
  const [attemptStartedAt] = integrations.flatMap((each) => each.attemptStartedAt ?? []).sort();
  return (
    <span className="delivery">
      <span className={`tone-${tone}`}>
        <Icon name={icon} size={15} />
      </span>
      <span>
        <strong>{visibleText(deliveryName(of))}</strong> <Statement {...props} />
        {state === 'partly sent' && (
          <span className="delivery-note soft">
            {integrations
              .map(
                (each) =>
                  `${visibleText(integrationName(each))}: ${t(`deliveryState.${each.state}`)}`,
              )
              .join(' · ')}
          </span>
        )}
        <SkipCause of={of} />
        {call !== undefined && state !== 'failed' && (
          <span className="delivery-note soft">
            {t('delivery.lastCall', { outcome: t(`call.${call}`) })}
          </span>
        )}
        {error !== undefined && state !== 'failed' && !isUndeliveredCall(call) && (
          <span className="delivery-note bad">
            {t('delivery.lastError')} {visibleText(failureReason(error))}
          </span>
        )}
        {groupError !== undefined && (
          <span className="delivery-note bad">
            {t('delivery.groupError')} {visibleText(failureReason(groupError))}
          </span>
        )}
        <TimeNote text="health.attemptSince" at={attemptStartedAt} className="delivery-note bad" />
        <TimeNote text="health.pausedUntil" at={pausedUntil} className="delivery-note bad" />
        {muted !== undefined && state !== 'muted' && isFiring && (
          <span className="delivery-note soft">
            {t('delivery.now')} <MutedBy of={muted} />
          </span>
        )}
      </span>
    </span>
  );
}

/** Why no notification listed the alert, and which settings would change that. */
function SkipCause({ of }: Pick<DeliveryProps, 'of'>): ReactElement | null {
  const t = useT();
  const { skipCause, betweenFlushes = false, missingSettings = [] } = of;
  if (skipCause === undefined) return null;
  const remedies = skipCause === 'omitted' ? [skipCause] : missingSettings;
  return (
    <span className="delivery-note">
      {t(betweenFlushes ? 'cause.between flushes' : `cause.${skipCause}`)}{' '}
      <span className="soft">{remedies.map((each) => t(`remedy.${each}`)).join(' ')}</span>
    </span>
  );
}

function Statement({ of, isFiring, isForecast }: DeliveryProps): ReactElement {
  const t = useT();
  const { state, notifiedAt, error = '', muted, dueAt, cause, skipCause, call } = of;
  switch (state) {
    case 'sent':
    case 'partly sent':
    case 'resolved only':
      return (
        <>
          {t(`delivery.${state}`)} {notifiedAt !== undefined && <ClockTime at={notifiedAt} />}
        </>
      );
    case 'failed':
      return (
        <>
          {t('delivery.failed')}{' '}
          <span className="bad">
            {isUndeliveredCall(call) ? t(`call.${call}`) : visibleText(failureReason(error))}
          </span>
        </>
      );
    case 'pending':
      if (isForecast) return <>{t('delivery.would')}</>;
      if (of.pausedUntil !== undefined) return <>{t('delivery.paused')}</>;
      if (dueAt === undefined) return <>{t('delivery.sending')}</>;
      return (
        <>
          {t('delivery.pending')} <Countdown to={dueAt} />
        </>
      );
    case 'muted':
      return (
        <>
          {t(isForecast ? 'delivery.wouldNot' : isFiring ? 'delivery.muted' : 'delivery.wasMuted')}{' '}
          {muted && <MutedBy of={muted} />}
        </>
      );
    case 'no integrations':
      return <>{t(isForecast ? 'delivery.wouldNot.no integrations' : `delivery.${state}`)}</>;
    case 'unknown':
    case 'not sent':
      if (of.betweenFlushes) return <>{t('delivery.beforeFlap')}</>;
      return <>{t(`delivery.${skipCause ?? of.canceledBy ?? cause ?? state}`)}</>;
  }
}
