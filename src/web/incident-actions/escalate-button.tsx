import type { ReactElement } from 'react';
import type { AlertView } from '../../contract/alert-view.ts';
import type { AlertGroup } from '../../contract/alerts.ts';
import type { EscalationPreview } from '../../contract/incident-actions.ts';
import { ActionButton } from '../access/action.tsx';
import { usePermissions } from '../access/use-permissions.ts';
import { useGroupAlerts } from '../alerts/acknowledge-group.tsx';
import { titleOf } from '../alerts/location.ts';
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
import { useAction } from '../ui/form/use-action.ts';
import { BatchLoading } from '../ui/form/use-batch.tsx';
import { Icon } from '../ui/icons.tsx';
import { namesOf } from './names.ts';

interface EscalateProps {
  readonly alerts: readonly AlertView[];
  /** Set if the button is for a whole row, of which `alerts` may be only the first page. */
  readonly group?: AlertGroup | undefined;
}

const fingerprintsOf = (alerts: readonly AlertView[]): readonly string[] =>
  alerts.map(({ fingerprint }) => fingerprint);

/** Renders nothing unless one of the alerts has a next escalation step. */
export function EscalateButton({ alerts, group }: EscalateProps): ReactElement | null {
  const t = useT();
  const { denial } = usePermissions();
  // The server rejects a list with any alert outside the user's scope. If all are, the button gives the reason.
  const permitted = alerts.filter((alert) => denial({ alerts: [alert] }) === undefined);
  const targets = permitted.length > 0 ? permitted : alerts;
  const { data } = useEscalationPreview(fingerprintsOf(targets), useAuthor());
  const alertsOf = useGroupAlerts();
  const open = useAction(async () => {
    showDialog(<EscalateDialog alerts={group ? await alertsOf(group) : targets} group={group} />);
  });
  if (data === undefined || data.recipients.length === 0) return null;
  return (
    <ActionButton on={{ alerts: targets }} className="button button-small" onClick={open}>
      <Icon name="send" size={14} />
      {t('escalate.button')}
    </ActionButton>
  );
}

function EscalateDialog({ alerts, group }: EscalateProps): ReactElement {
  const t = useT();
  // The next step depends on the requester.
  const by = useAuthor();
  const {
    data: preview,
    error,
    isFetching,
    refetch,
  } = useConfirmedEscalation(fingerprintsOf(alerts), by);
  const who = namesOf(preview?.recipients ?? []);
  const name = visibleText(
    (group ? titleOf(group) : alerts[0]?.labels['alertname']) || t('alerts.noName'),
  );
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
      title={t(group ? 'escalate.groupTitle' : 'escalate.title')}
      submitLabel={t('escalate.button')}
      isDisabled={isFetching || who === ''}
      onSubmit={submit}
    >
      <strong>{name}</strong>{' '}
      {group && preview && who !== '' && (
        <span className="soft">
          {t('escalate.count', { n: preview.alerts.length, of: group.counts.total })}
        </span>
      )}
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
