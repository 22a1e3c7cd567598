import { useState } from 'react';
import type { ReactElement } from 'react';
import { ActionButton } from '../access/action.tsx';
import type { AcknowledgementView } from '../../contract/acknowledgements.ts';
import type { AlertView } from '../../contract/alert-view.ts';
import type { Acknowledged } from '../../contract/common.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { useAcknowledgements, useUnacknowledge } from '../queries/acknowledgements.ts';
import { showToast } from '../shell/toasts.tsx';
import { smallButtonClass } from '../ui/button-class.ts';
import { Dialog } from '../ui/dialog.tsx';
import { Icon } from '../ui/icons.tsx';
import { useClockText } from '../ui/time.tsx';
import { setAcknowledgeTarget } from './acknowledge-target.ts';
import { AcknowledgementNotes } from './acknowledgement-notes.tsx';
import { HandoverForm } from './handover-form.tsx';
import { Inclusions } from './inclusions.tsx';

type ShownAlert = Pick<AlertView, 'fingerprint' | 'labels'>;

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
      onClick={() => setAcknowledgeTarget({ name, count: 1, groups })}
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
  const [isOpen, setIsOpen] = useState(false);
  const close = (): void => setIsOpen(false);
  return (
    <div className="acknowledgement-actions">
      <ActionButton
        on={{ alerts: of.page }}
        className="button button-small"
        aria-label={`${t('handover.open')}: ${visibleText(of.by)}`}
        onClick={() => setIsOpen(true)}
      >
        {t('handover.open')}
      </ActionButton>
      <WithdrawButton of={of} alert={alert} />
      <Dialog opened={isOpen} onClose={close} title={t('handover.title')}>
        <HandoverForm of={of} onClose={close} />
      </Dialog>
    </div>
  );
}

/** Withdraws an acknowledgement for `alert`, or else for all of its alerts, and shows their number. */
function WithdrawButton({ of: { id, by, firing, page }, alert }: ActionsProps): ReactElement {
  const t = useT();
  const withdraw = useUnacknowledge(id);
  const label = t('acknowledge.withdraw', { n: alert ? 1 : Math.max(1, firing) });
  return (
    <ActionButton
      on={{ alerts: alert ? [alert] : page }}
      className="button button-small"
      aria-label={`${label}: ${visibleText(by)}`}
      disabled={withdraw.isPending}
      onClick={() =>
        withdraw.mutate(alert?.fingerprint, {
          onSuccess: () => showToast('good', t('acknowledge.withdrawn')),
          onError: (error) => showToast('bad', error.message),
        })
      }
    >
      {label}
    </ActionButton>
  );
}
