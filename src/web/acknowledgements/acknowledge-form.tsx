import { useState } from 'react';
import type { ReactElement } from 'react';
import type { AcknowledgementView } from '../../contract/acknowledgements.ts';
import { usePermissions } from '../access/use-permissions.ts';
import { changePreferences, usePreferences } from '../base/preferences.ts';
import { visibleText } from '../base/safe-link.ts';
import { formatDuration } from '../base/time.ts';
import { useLanguage, useT } from '../i18n/i18n.tsx';
import { useAcknowledge } from '../queries/acknowledgements.ts';
import { useMe } from '../queries/server.ts';
import { showToast } from '../shell/toasts.tsx';
import { type AcknowledgeTarget, setAcknowledgeTarget } from './acknowledge-target.ts';
import { DEFAULT_DURATION_MS, Durations, TextField } from './form-fields.tsx';
import { TargetAlerts } from './target-alerts.tsx';

/** Prefilled with defaults, so that a known user only has to confirm. */
export function AcknowledgeForm({ target }: { readonly target: AcknowledgeTarget }): ReactElement {
  const t = useT();
  const { creator } = usePreferences();
  const user = useMe().data?.user;
  const { scopeText } = usePermissions();
  const [name, setName] = useState(creator);
  const [comment, setComment] = useState('');
  const [forMs, setForMs] = useState(DEFAULT_DURATION_MS);
  const [includeNew, setIncludeNew] = useState(false);
  const [tried, setTried] = useState(false);
  const by = user ?? name.trim();
  const { send, isPending, error } = useSend(target, user === undefined);
  const close = (): void => setAcknowledgeTarget(undefined);
  return (
    <form
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        setTried(true);
        if (by !== '') send({ by, comment: comment.trim(), forMs, includeNew });
      }}
    >
      <p className="dialog-text">
        <strong>{visibleText(target.name)}</strong>
        <br />
        <span className="soft">{t('acknowledge.text')}</span>
      </p>
      {scopeText !== undefined && target.count > 1 && target.error === undefined && (
        <p className="dialog-text">{t('access.alertOutside', { scope: scopeText })}</p>
      )}
      <TargetAlerts target={target} />
      <Durations chosenMs={forMs} onChoose={setForMs} />
      {target.alerts?.some(({ inIncident }) => inIncident) === true && (
        <IncludeNew isChecked={includeNew} onChange={setIncludeNew} />
      )}
      {user === undefined && (
        <TextField
          label={t('acknowledge.by')}
          value={name}
          problem={tried && by === '' ? t('draft.noCreator') : undefined}
          hasInitialFocus={creator === ''}
          onChange={setName}
        />
      )}
      <TextField label={t('acknowledge.comment')} value={comment} onChange={setComment} />
      {error !== null && (
        <p className="field-error" role="alert">
          {error.message}
        </p>
      )}
      <div className="actions actions-end">
        <button type="button" className="button" onClick={close}>
          {t('cancel')}
        </button>
        <Submit
          forMs={forMs}
          hasInitialFocus={by !== ''}
          disabled={isPending || target.alerts === undefined}
        />
      </div>
    </form>
  );
}

function IncludeNew({
  isChecked,
  onChange,
}: {
  readonly isChecked: boolean;
  readonly onChange: (isChecked: boolean) => void;
}): ReactElement {
  const t = useT();
  return (
    <label className="field acknowledge-option">
      <input
        type="checkbox"
        checked={isChecked}
        onChange={(event) => onChange(event.currentTarget.checked)}
      />
      <span>
        {t('acknowledge.includeNew')}
        <br />
        <span className="soft">{t('acknowledge.includeNewText')}</span>
      </span>
    </label>
  );
}

interface Sending extends Pick<ReturnType<typeof useAcknowledge>, 'isPending' | 'error'> {
  readonly send: (fields: {
    by: string;
    comment: string;
    forMs: number;
    includeNew: boolean;
  }) => void;
}

/** With `keepName`, the typed name is saved as the default for next time. */
function useSend({ alerts }: AcknowledgeTarget, keepName: boolean): Sending {
  const t = useT();
  const { mutate, isPending, error } = useAcknowledge();
  const send: Sending['send'] = (fields) => {
    if (alerts === undefined || isPending) return;
    if (keepName) changePreferences({ creator: fields.by });
    const onSuccess = ({ firing, included }: AcknowledgementView): void => {
      // A replica of an earlier release ignores the option.
      if (fields.includeNew && included === undefined)
        showToast('bad', t('acknowledge.notIncluded'));
      else showToast('good', t('acknowledge.done', { n: firing }));
      setAcknowledgeTarget(undefined);
    };
    const fingerprints = alerts.map(({ fingerprint }) => fingerprint);
    const startedBy = alerts
      .map(({ startsAt }) => startsAt)
      .sort()
      .at(-1);
    mutate({ ...fields, alerts: fingerprints, startedBy }, { onSuccess });
  };
  return { send, isPending, error };
}

function Submit({
  forMs,
  hasInitialFocus,
  disabled,
}: {
  readonly forMs: number;
  readonly hasInitialFocus: boolean;
  readonly disabled: boolean;
}): ReactElement {
  const t = useT();
  const language = useLanguage();
  const time = formatDuration(forMs, language);
  return (
    <button
      type="submit"
      className="button button-primary"
      data-autofocus={hasInitialFocus ? true : undefined}
      // Not `disabled`, which would refuse the initial focus while the alerts load.
      aria-disabled={disabled}
    >
      {forMs === 0 ? t('acknowledge.confirmOpen') : t('acknowledge.confirm', { time })}
    </button>
  );
}
