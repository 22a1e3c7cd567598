import { useState } from 'react';
import type { ReactElement } from 'react';
import { ActionButton } from '../access/action.tsx';
import type { AlertView } from '../../contract/alert-view.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { useAlert } from '../queries/alerts.ts';
import { resolveAlert } from '../queries/incident-actions.ts';
import { showDialog } from '../ui/dialog.tsx';
import { TextField } from '../ui/form/fields.tsx';
import { FormDialog } from '../ui/form/form.tsx';
import { Icon } from '../ui/icons.tsx';

/** Resolves a firing alert after confirmation. Renders nothing unless it has recovered or is from an alert source. */
export function ResolveButton({ alert }: { readonly alert: AlertView }): ReactElement | null {
  const t = useT();
  const [source = ''] = (alert.annotations['source_alert_id'] ?? '').split('/');
  const { data: detail } = useAlert(source === '' ? '' : alert.fingerprint);
  if (source === '' && alert.recovered === undefined) return null;
  return (
    <ActionButton
      on={{ alerts: detail?.isOwnPage ? [] : [alert], needsScope: true }}
      className="button button-small"
      onClick={() => showDialog(<ResolveDialog alert={alert} source={source} />)}
    >
      <Icon name="check" size={14} />
      {t('resolve.button')}
    </ActionButton>
  );
}

function ResolveDialog({
  alert,
  source,
}: {
  readonly alert: AlertView;
  readonly source: string;
}): ReactElement {
  const t = useT();
  const [comment, setComment] = useState('');
  const name = visibleText(alert.labels['alertname'] ?? t('alerts.noName'));
  const text = source === 'manual page' ? 'resolve.pageText' : 'resolve.text';
  const resolve = async (): Promise<string> => {
    await resolveAlert(alert.fingerprint, { comment: comment.trim(), startedBy: alert.startsAt });
    return t('named', { text: t('resolve.done'), name });
  };
  return (
    <FormDialog
      title={t('resolve.title')}
      submitLabel={t('resolve.confirm')}
      isDangerous
      onSubmit={resolve}
    >
      <p className="dialog-text">
        <strong className="block">{name}</strong>
        <span className="soft">
          {t(alert.recovered ? 'resolve.recoveredText' : text, {
            source: visibleText(source),
          })}
        </span>
      </p>
      <TextField label={t('acknowledge.comment')} value={comment} onChange={setComment} />
    </FormDialog>
  );
}
