import { useState } from 'react';
import type { ReactElement } from 'react';
import { ActionButton } from '../access/action.tsx';
import type { AlertView } from '../../contract/alert-view.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { useResolveAlert } from '../queries/sources.ts';
import { showToast } from '../shell/toasts.tsx';
import { ConfirmDialog } from '../ui/confirm-dialog.tsx';
import { Icon } from '../ui/icons.tsx';

/** Resolves a firing alert after confirmation. Renders nothing unless it is from an alert source. */
export function ResolveButton({ alert }: { readonly alert: AlertView }): ReactElement | null {
  const t = useT();
  const [opened, setOpened] = useState(false);
  const [comment, setComment] = useState('');
  const { mutate, isPending } = useResolveAlert(alert.fingerprint);
  const [source = ''] = (alert.annotations['source_alert_id'] ?? '').split('/');
  if (source === '') return null;
  const resolve = (): void =>
    mutate(
      { comment: comment.trim() },
      {
        onSuccess: () => showToast('good', t('resolve.done')),
        onError: (error) => showToast('bad', error.message),
        // Also close on failure, because the dialog would cover the error toast.
        onSettled: () => setOpened(false),
      },
    );
  return (
    <>
      <ActionButton
        on={{ alerts: [alert] }}
        className="button button-small"
        onClick={() => setOpened(true)}
      >
        <Icon name="check" size={14} />
        {t('resolve.button')}
      </ActionButton>
      <ConfirmDialog
        opened={opened}
        title={t('resolve.title')}
        confirmLabel={t('resolve.confirm')}
        isPending={isPending}
        onConfirm={resolve}
        onClose={() => setOpened(false)}
      >
        <p className="dialog-text">
          <strong>{visibleText(alert.labels['alertname'] ?? t('alerts.noName'))}</strong>
          <br />
          <span className="soft">
            {t(source === 'manual page' ? 'resolve.pageText' : 'resolve.text', {
              source: visibleText(source),
            })}
          </span>
        </p>
        <label className="field">
          <span className="field-label">{t('acknowledge.comment')}</span>
          <input
            className="input"
            value={comment}
            maxLength={1000}
            onChange={(event) => setComment(event.currentTarget.value)}
          />
        </label>
      </ConfirmDialog>
    </>
  );
}
