import { useState } from 'react';
import type { ReactElement } from 'react';
import { usePermissions } from '../access/use-permissions.ts';
import { usePreferences } from '../base/preferences.ts';
import { visibleText } from '../base/safe-link.ts';
import { formatDuration } from '../base/time.ts';
import { useLanguage, useT } from '../i18n/i18n.tsx';
import { useMe } from '../queries/server.ts';
import { type AcknowledgeTarget, alertsOf, setAcknowledgeTarget } from './acknowledge-target.ts';
import { DEFAULT_DURATION_MS, Durations, TextField } from './form-fields.tsx';
import { TargetAlerts } from './target-alerts.tsx';
import { useSend } from './use-send.ts';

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
  const { send, isPending } = useSend(target, user === undefined);
  const close = (): void => setAcknowledgeTarget(undefined);
  return (
    <form
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        setTried(true);
        if (by !== '') void send({ by, comment: comment.trim(), forMs, includeNew });
      }}
    >
      <p className="dialog-text">
        {target.name !== undefined && (
          <>
            <strong>{visibleText(target.name)}</strong>
            <br />
          </>
        )}
        <span className="soft">{t('acknowledge.text')}</span>
      </p>
      {scopeText !== undefined && target.count > 1 && target.error === undefined && (
        <p className="dialog-text">{t('access.alertOutside', { scope: scopeText })}</p>
      )}
      <TargetAlerts target={target} />
      <Durations chosenMs={forMs} onChoose={setForMs} />
      {alertsOf(target)?.some(({ inIncident }) => inIncident) === true && (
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
      <div className="actions actions-end">
        <button type="button" className="button" onClick={close}>
          {t('cancel')}
        </button>
        <Submit
          forMs={forMs}
          hasInitialFocus={by !== ''}
          disabled={isPending || target.groups === undefined}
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
