import type { ReactElement, ReactNode } from 'react';
import type { FlushView, IntegrationOutcome } from '../../contract/history.ts';
import { integrationName } from '../../contract/recipient-names.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { useReasonText } from '../timeline/escalation-text.ts';
import { failureReason } from '../ui/failure-reason.ts';
import { Icon, type IconName } from '../ui/icons.tsx';
import { outcomeText } from '../ui/outcome-text.ts';
import { warningText } from '../ui/warning-text.ts';
import { MutedBy } from '../timeline/muted-by.tsx';

/** The receiver and results of a notification, failures first. */
export function Results({ of }: { readonly of: FlushView }): ReactElement {
  const t = useT();
  const { muted, integrations, firing, resolved } = of;
  const all = firing + resolved;
  const relevant = integrations.filter(
    ({ kind, inProgress }) => inProgress ?? (kind !== 'skipped' && kind !== 'unwanted'),
  );
  const ofKind = (isFailed: boolean): readonly IntegrationOutcome[] =>
    relevant.filter(({ kind }) => (kind === 'failed') === isFailed);
  return (
    <span className="who">
      <strong className="notification-receiver">{visibleText(of.via ?? of.receiver)}</strong>
      {ofKind(true).map((one) => (
        <Outcome
          key={`${one.integration} ${one.index}`}
          of={one}
          flush={of}
          named={integrations.length > 1}
        />
      ))}
      {muted.map((mute) => (
        <Line
          key={mute.by}
          styleClass="who-quiet"
          icon={mute.by === 'inhibition' ? 'shield' : 'bell-off'}
        >
          {mute.alerts < all && `${t('notifications.some', { n: mute.alerts, of: all })} `}
          <MutedBy of={mute} isStandalone maxNames={1} />
        </Line>
      ))}
      {ofKind(false).map((one) => (
        <Outcome
          key={`${one.integration} ${one.index}`}
          of={one}
          flush={of}
          named={integrations.length > 1}
        />
      ))}
      {relevant.length + muted.length === 0 && (
        <span className="who-line">{t('integration.nothingNew')}</span>
      )}
    </span>
  );
}

function Outcome({
  of,
  flush,
  named,
}: {
  readonly of: IntegrationOutcome;
  readonly flush: FlushView;
  /** Whether to name a receiver's own integration. A person is always named. */
  readonly named: boolean;
}): ReactElement {
  const t = useT();
  const reasonText = useReasonText();
  const { integration, kind, attempts = 1, unknownAttempts, message, warning } = of;
  const label = of.person === undefined ? integration : visibleText(integrationName(of));
  const name = named || of.person !== undefined ? `${label}: ` : '';
  if (of.inProgress)
    return (
      <Line styleClass="who-quiet" icon="clock">
        {name}
        {t('outcome.inProgress')}
      </Line>
    );
  if (kind === 'failed')
    return (
      <Line styleClass="who-bad" icon="close">
        {name}
        {unknownAttempts === undefined
          ? t('integration.failed', { n: attempts })
          : t('outcome.unknown')}
        {message !== undefined && (
          <span className="notification-message"> {visibleText(failureReason(message))}</span>
        )}
      </Line>
    );
  return (
    <Line styleClass="who-good" icon="check">
      {name}
      <span className="sr-only">{t(`outcome.${kind}`)}, </span>
      {reasonText(of, flush)}
      {(kind !== 'sent' || of.sentBy !== undefined) && ` (${outcomeText(of, t)})`}
      {warning !== undefined && <span className="bad"> {visibleText(warningText(of, t))}</span>}
    </Line>
  );
}

export function Line({
  styleClass,
  icon,
  children,
}: {
  readonly styleClass: string;
  readonly icon: IconName;
  readonly children: ReactNode;
}): ReactElement {
  return (
    <span className={`who-line ${styleClass}`}>
      <Icon name={icon} size={13} />
      <span>{children}</span>
    </span>
  );
}
