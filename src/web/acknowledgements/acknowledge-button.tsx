import type { ReactElement } from 'react';
import { ActionButton } from '../access/action.tsx';
import type { AcknowledgementView } from '../../contract/acknowledgements.ts';
import type { AlertView } from '../../contract/alert-view.ts';
import type { Acknowledged } from '../../contract/common.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import {
  fetchAcknowledgementPreview,
  useAcknowledgements,
  withdrawAcknowledgement,
} from '../queries/acknowledgements.ts';
import { smallButtonClass } from '../ui/button-class.ts';
import { showDialog } from '../ui/dialog.tsx';
import { useAction } from '../ui/form/use-action.ts';
import { Icon } from '../ui/icons.tsx';
import { useClockText } from '../ui/time.tsx';
import { AcknowledgeDialog } from './acknowledge-dialog.tsx';
import { AcknowledgementNotes } from './acknowledgement-notes.tsx';
import { HandoverDialog, nameOfAcknowledgement } from './handover-dialog.tsx';
import { Inclusions } from './inclusions.tsx';

type ShownAlert = Pick<AlertView, 'fingerprint' | 'labels' | 'outOfScope'>;

/** Renders nothing if the alert is already acknowledged. */
export function AcknowledgeAlert({
  alert,
  isPrimary,
}: {
  readonly alert: AlertView;
  readonly isPrimary: boolean;
}): ReactElement | null {
  const t = useT();
  const { labels } = alert;
  if (alert.acknowledged !== undefined) return null;
  const name = labels['alertname'] ?? t('alerts.noName');
  const groups = [{ id: alert.fingerprint, name, alerts: [alert], added: 0 }];
  return (
    <ActionButton
      on={{ alerts: [alert] }}
      className={`${smallButtonClass(isPrimary)} alert-acknowledge`}
      data-acknowledge
      onClick={() =>
        showDialog(<AcknowledgeDialog name={name} count={1} load={() => Promise.resolve(groups)} />)
      }
    >
      <Icon name="user-check" size={14} />
      {t('alerts.acknowledge')}
    </ActionButton>
  );
}

/** Shows who owns an alert's acknowledgement and until when, with its notes and actions. */
export function AcknowledgedNow({
  alert,
  by: { id, by, at, until, takenOverAt, included },
}: {
  readonly alert: ShownAlert;
  readonly by: Acknowledged;
}): ReactElement {
  const t = useT();
  const clock = useClockText();
  const who = visibleText(by);
  const whole = useAcknowledgements('active').data?.acknowledgements.find((one) => one.id === id);
  const action = takenOverAt === undefined ? 'acknowledge' : 'handover';
  const since = { who, at: clock(takenOverAt ?? at) };
  const text =
    until === undefined
      ? t(`${action}.openSince`, since)
      : t(`${action}.since`, { ...since, until: clock(until) });
  return (
    <div className="acknowledged">
      <Icon name="user-check" size={15} />
      <span>
        {text}
        {included === true && ` · ${t('acknowledge.included')}`}
      </span>
      {whole !== undefined && (
        <>
          <AcknowledgementActions of={whole} alert={alert} />
          <Inclusions of={whole} />
          <AcknowledgementNotes of={whole} />
        </>
      )}
    </div>
  );
}

interface ActionsProps {
  readonly of: AcknowledgementView;
  /** Set on the page of one alert. */
  readonly alert?: ShownAlert | undefined;
}

export function AcknowledgementActions({ of, alert }: ActionsProps): ReactElement {
  const t = useT();
  return (
    <div className="acknowledgement-actions">
      <ActionButton
        on={{ alerts: of.page }}
        className={`${smallButtonClass(alert !== undefined)} alert-handover`}
        aria-label={`${t('handover.open')}: ${visibleText(of.by)}`}
        onClick={() => showDialog(<HandoverDialog of={of} />)}
      >
        {t('handover.open')}
      </ActionButton>
      <WithdrawButton of={of} alert={alert} />
    </div>
  );
}

/** Withdraws an acknowledgement for `alert`, or else for all of its alerts, and shows their number. */
function WithdrawButton({ of, alert }: ActionsProps): ReactElement {
  const t = useT();
  const { id, by, firing, page } = of;
  const name = nameOfAcknowledgement(of, alert);
  const withdraw = useAction(async () => {
    const alerts = alert && [alert.fingerprint];
    const { owner, owners } = await fetchAcknowledgementPreview({ remove: id, alerts });
    if (owner === undefined) return t('named', { text: t('handover.ended'), name });
    if (owner !== by)
      throw new Error(t('acknowledge.notWithdrawn', { who: visibleText(owner), name }));
    await withdrawAcknowledgement(id, alert?.fingerprint);
    const who = visibleText(owners.join(', '));
    return t('named', {
      text: t(who ? 'acknowledge.stillBy' : 'acknowledge.withdrawn', { who }),
      name,
    });
  });
  const label = t('acknowledge.withdraw', { n: alert ? 1 : Math.max(1, firing) });
  return (
    <ActionButton
      on={{ alerts: alert ? [alert] : page }}
      className="button button-small"
      aria-label={`${label}: ${visibleText(by)}`}
      onClick={withdraw}
    >
      {label}
    </ActionButton>
  );
}
