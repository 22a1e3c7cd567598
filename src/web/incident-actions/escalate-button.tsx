import { type ReactElement, useState } from 'react';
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
  useReassignmentTargets,
} from '../queries/incident-actions.ts';
import { showDialog } from '../ui/dialog.tsx';
import { AuthorField, SelectField, TextField, useAuthor } from '../ui/form/fields.tsx';
import { FormDialog } from '../ui/form/form.tsx';
import { useAction } from '../ui/form/use-action.ts';
import { BatchLoading } from '../ui/form/use-batch.tsx';
import { Icon } from '../ui/icons.tsx';
import { namesOf } from './names.ts';

type Action = 'escalate' | 'reassign';

interface EscalateProps {
  readonly alerts: readonly AlertView[];
  /** Set if the button is for a whole row, of which `alerts` may be only the first page. */
  readonly group?: AlertGroup | undefined;
}

/** The API's limit. */
const MAX_NOTE_LENGTH = 200;

const fingerprintsOf = (alerts: readonly AlertView[]): readonly string[] =>
  alerts.map(({ fingerprint }) => fingerprint);

/** Renders "Escalate now" if one of the alerts has a next step, and "Reassign" if one has escalation at all. */
export function EscalateButton({ alerts, group }: EscalateProps): ReactElement {
  const t = useT();
  const { denial } = usePermissions();
  // The server rejects a list with any alert outside the user's scope. If all are, the button gives the reason.
  const permitted = alerts.filter((alert) => denial({ alerts: [alert] }) === undefined);
  const targets = permitted.length > 0 ? permitted : alerts;
  const { data } = useEscalationPreview(fingerprintsOf(targets), useAuthor());
  // A preview of the first page says nothing about the other alerts.
  const partial = group && alerts.length < group.counts.total ? group : undefined;
  const alertsOf = useGroupAlerts();
  const open = useAction(async (action: Action) => {
    const all = group ? await alertsOf(group) : targets;
    if (all.length === 0) throw new Error(denial({ alerts }) ?? t('escalate.none'));
    showDialog(<EscalateDialog action={action} alerts={all} group={group} />);
  });
  const button = {
    on: partial ? { group: partial } : { alerts: targets },
    className: 'button button-small',
  };
  return (
    <>
      {(partial ? partial.canEscalate : data?.recipients[0]) && (
        <ActionButton {...button} onClick={() => open('escalate')}>
          <Icon name="send" size={14} />
          {t('escalate.button')}
        </ActionButton>
      )}
      {(partial ?? data)?.canReassign && (
        <ActionButton {...button} onClick={() => open('reassign')}>
          {t('reassign.button')}
        </ActionButton>
      )}
    </>
  );
}

function EscalateDialog(props: EscalateProps & { readonly action: Action }): ReactElement {
  const { action, alerts, group } = props;
  const t = useT();
  const [to, setTo] = useState(action === 'reassign' ? '' : undefined);
  const [note, setNote] = useState('');
  // The next step depends on the requester.
  const by = useAuthor();
  const query = useConfirmedEscalation(fingerprintsOf(alerts), by, to);
  const { data: preview, error, isFetching, refetch } = query;
  const who = namesOf(preview?.recipients ?? []);
  const name = visibleText(
    (group ? titleOf(group) : alerts[0]?.labels['alertname']) || t('alerts.noName'),
  );
  const submit = async (): Promise<string> => {
    try {
      await escalate({
        alerts: [...(preview?.alerts ?? [])],
        preview: preview?.id ?? '',
        by,
        ...(to !== undefined && { to, note }),
      });
    } catch (failure) {
      // After any other error, the same preview makes a retry safe.
      if (!(failure instanceof ApiError && failure.status === 409)) throw failure;
      await refetch();
      throw new Error(t(`${action}.outdated`), { cause: failure });
    }
    const kind = preview?.isGivenBack ? 'givenBack' : 'reassigned';
    const moved = preview?.to && t(`reassign.${kind}`, { to: preview.to.name, who: by });
    return t('named', { text: visibleText(moved ?? t('escalate.done', { who })), name });
  };
  return (
    <FormDialog
      title={t(`${action}.${group ? 'groupTitle' : 'title'}`)}
      submitLabel={t(`${action}.button`)}
      isDisabled={isFetching || who === ''}
      onSubmit={submit}
    >
      <strong>{name}</strong>{' '}
      {group && preview && who !== '' && (
        <span className="soft">
          {t('escalate.count', { n: preview.alerts.length, of: group.counts.total })}
        </span>
      )}
      {to !== undefined && <TargetField value={to} onChange={setTo} />}
      {to !== '' &&
        (preview === undefined ? <BatchLoading error={error} /> : <Effect of={preview} />)}
      {to !== undefined && (
        <TextField
          label={t('reassign.note')}
          value={note}
          maxLength={MAX_NOTE_LENGTH}
          onChange={setNote}
        />
      )}
      <AuthorField label={t('action.by')} />
    </FormDialog>
  );
}

function TargetField({
  value,
  onChange,
}: {
  readonly value: string;
  readonly onChange: (to: string) => void;
}): ReactElement {
  const t = useT();
  const { data, error } = useReassignmentTargets();
  if (data === undefined) return <BatchLoading error={error} />;
  return (
    <SelectField
      label={t('reassign.to')}
      value={value}
      onChange={(event) => onChange(event.currentTarget.value)}
    >
      <option value="">{t('reassign.choose')}</option>
      {(['team', 'person'] as const).map((kind) => (
        <optgroup key={kind} label={t(`reassign.${kind}`)}>
          {data.targets
            .filter((each) => each.kind === kind)
            .map(({ name }) => (
              <option key={name} value={`${kind}:${name}`}>
                {visibleText(name)}
              </option>
            ))}
        </optgroup>
      ))}
    </SelectField>
  );
}

function Effect({ of: preview }: { readonly of: EscalationPreview }): ReactElement {
  const t = useT();
  const who = namesOf(preview.recipients);
  const { restarted = [], otherAlerts: redirected = 0, to, obstacle, takenFrom } = preview;
  const effect = t(to === undefined || preview.isGivenBack ? 'escalate.text' : 'reassign.text', {
    who,
  });
  const none = t(obstacle === undefined ? 'escalate.none' : `reassign.${obstacle}`, {
    to: visibleText(to?.name ?? ''),
  });
  const remarks = [
    takenFrom &&
      t('acknowledge.includeReassignedText', { holder: visibleText(takenFrom.join(', ')) }),
    redirected > 0 && t('escalate.redirected', { n: redirected }),
    restarted.length > 0 && t('escalate.restarts', { who: namesOf(restarted) }),
  ].filter(Boolean);
  return (
    <>
      <p className="dialog-text">{who === '' ? none : effect}</p>
      {preview.acknowledgements.map(({ id, by, otherAlerts }) => (
        <p key={id} className="dialog-text">
          {t('escalate.ends', { who: visibleText(by) })}{' '}
          {otherAlerts > 0 && <strong>{t('escalate.others', { n: otherAlerts })}</strong>}
        </p>
      ))}
      {remarks.length > 0 && <p className="dialog-text">{remarks.join(' ')}</p>}
    </>
  );
}
