import type { ReactElement } from 'react';
import type { AlertView } from '../../contract/alert-view.ts';
import type { EscalationPreview } from '../../contract/incident-actions.ts';
import { ActionButton } from '../access/action.tsx';
import { ApiError } from '../base/http.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import {
  escalate,
  useConfirmedEscalation,
  useEscalationPreview,
} from '../queries/incident-actions.ts';
import { showDialog } from '../ui/dialog.tsx';
import { AuthorField, useAuthor } from '../ui/form/fields.tsx';
import { FormDialog } from '../ui/form/form.tsx';
import { BatchLoading } from '../ui/form/use-batch.tsx';
import { Icon } from '../ui/icons.tsx';
import { namesOf } from './names.ts';

/** Renders nothing unless the alert has a next escalation step. */
export function EscalateButton({ alert }: { readonly alert: AlertView }): ReactElement | null {
  const t = useT();
  const { data } = useEscalationPreview(alert, useAuthor());
  if (data === undefined || data.recipients.length === 0) return null;
  return (
    <ActionButton
      on={{ alerts: [alert] }}
      className="button button-small"
      onClick={() => showDialog(<EscalateDialog alert={alert} />)}
    >
      <Icon name="send" size={14} />
      {t('escalate.button')}
    </ActionButton>
  );
}

function EscalateDialog({ alert }: { readonly alert: AlertView }): ReactElement {
  const t = useT();
  // The next step depends on the requester.
  const by = useAuthor();
  const { data: preview, error, isFetching, refetch } = useConfirmedEscalation(alert, by);
  const who = namesOf(preview?.recipients ?? []);
  const name = visibleText(alert.labels['alertname'] ?? t('alerts.noName'));
  const submit = async (): Promise<string> => {
    try {
      await escalate({ alerts: [...(preview?.alerts ?? [])], preview: preview?.id ?? '', by });
    } catch (failure) {
      // After any other error, the same preview makes a retry safe.
      if (!(failure instanceof ApiError && failure.status === 409)) throw failure;
      await refetch();
      throw new Error(t('escalate.outdated'), { cause: failure });
    }
    return t('named', { text: t('escalate.done', { who }), name });
  };
  return (
    <FormDialog
      title={t('escalate.title')}
      submitLabel={t('escalate.button')}
      isDisabled={isFetching || who === ''}
      onSubmit={submit}
    >
      <strong>{name}</strong>
      {preview === undefined ? <BatchLoading error={error} /> : <Effect of={preview} />}
      <AuthorField label={t('action.by')} />
    </FormDialog>
  );
}

function Effect({ of: preview }: { readonly of: EscalationPreview }): ReactElement {
  const t = useT();
  const who = namesOf(preview.recipients);
  const { restarted = [], otherAlerts: redirected = 0 } = preview;
  return (
    <>
      <p className="dialog-text">{who === '' ? t('escalate.none') : t('escalate.text', { who })}</p>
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
    </>
  );
}
