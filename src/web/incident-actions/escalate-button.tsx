import { useState } from 'react';
import type { ReactElement } from 'react';
import type { AlertView } from '../../contract/alert-view.ts';
import type { EscalationPreview } from '../../contract/incident-actions.ts';
import { ActionButton } from '../access/action.tsx';
import { ApiError } from '../base/http.ts';
import { usePreferences } from '../base/preferences.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import {
  useEscalate,
  useEscalationPreview,
  useLoadEscalationPreview,
} from '../queries/incident-actions.ts';
import { useMe } from '../queries/server.ts';
import { showToast } from '../shell/toasts.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { Icon } from '../ui/icons.tsx';
import { ActionForm, namesOf } from './action-form.tsx';

/** Renders nothing unless the alert has a next escalation step. */
export function EscalateButton({ alert }: { readonly alert: AlertView }): ReactElement {
  const t = useT();
  const { creator } = usePreferences();
  // The server substitutes a signed-in user for an empty name.
  const requester = useMe().data?.user === undefined ? creator : '';
  const { data } = useEscalationPreview(alert, requester);
  const { mutate, isPending, error } = useLoadEscalationPreview(alert);
  const [shown, setShown] = useState<EscalationPreview>();
  const close = (): void => setShown(undefined);
  const open = (): void =>
    mutate(requester, { onSuccess: setShown, onError: ({ message }) => showToast('bad', message) });
  const refresh = (by: string): void =>
    mutate(by, { onSuccess: (latest) => setShown((current) => current && latest) });
  return (
    <>
      {data !== undefined && data.recipients.length > 0 && (
        <ActionButton on={{ alerts: [alert] }} className="button button-small" onClick={open}>
          <Icon name="send" size={14} />
          {t('escalate.button')}
        </ActionButton>
      )}
      <Dialog opened={shown !== undefined} title={t('escalate.title')} onClose={close}>
        {shown && (
          <EscalateForm
            alert={alert}
            preview={shown}
            isLoading={isPending}
            loadError={error}
            onOutdated={refresh}
            onClose={close}
          />
        )}
      </Dialog>
    </>
  );
}

interface EscalateFormProps {
  readonly alert: AlertView;
  readonly preview: EscalationPreview;
  readonly isLoading: boolean;
  readonly loadError: Error | null;
  /** The next step depends on the requester. */
  readonly onOutdated: (by: string) => void;
  readonly onClose: () => void;
}

function EscalateForm({
  alert,
  preview,
  isLoading,
  loadError,
  onOutdated,
  onClose,
}: EscalateFormProps): ReactElement {
  const t = useT();
  const { mutate, isPending, error } = useEscalate();
  const who = namesOf(preview.recipients);
  const { restarted = [], otherAlerts: redirected = 0 } = preview;
  const submit = (by: string | undefined): void =>
    mutate(
      { alerts: [...preview.alerts], preview: preview.id, by },
      {
        onSuccess: () => {
          showToast('good', t('escalate.done', { who }));
          onClose();
        },
        // After any other error, the same preview makes a retry safe.
        onError: (failure) => {
          if (isConflict(failure)) onOutdated(by ?? '');
        },
      },
    );
  return (
    <ActionForm
      submitLabel={t('escalate.button')}
      isDisabled={isPending || isLoading || who === ''}
      problem={isConflict(error) ? t('escalate.outdated') : (error ?? loadError)?.message}
      onSubmit={submit}
      onNameChange={onOutdated}
      onClose={onClose}
    >
      <p className="dialog-text">
        <strong>{visibleText(alert.labels['alertname'] ?? t('alerts.noName'))}</strong>
        <br />
        {who === '' ? t('escalate.none') : t('escalate.text', { who })}
      </p>
      {preview.acknowledgements.map(({ id, by, otherAlerts }) => (
        <p key={id} className="dialog-text">
          {t('escalate.ends', { who: visibleText(by) })}{' '}
          {otherAlerts > 0 && <strong>{t('escalate.others', { n: otherAlerts })}</strong>}
        </p>
      ))}
      {redirected > 0 && (
        <p className="dialog-text">{t('escalate.redirected', { n: redirected })}</p>
      )}
      {restarted.length > 0 && (
        <p className="dialog-text">{t('escalate.restarts', { who: namesOf(restarted) })}</p>
      )}
    </ActionForm>
  );
}

function isConflict(error: Error | null): boolean {
  return error instanceof ApiError && error.status === 409;
}
