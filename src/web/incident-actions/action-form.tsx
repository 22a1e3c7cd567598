import { useState } from 'react';
import type { ReactElement, ReactNode } from 'react';
import { recipientName } from '../../contract/recipient-names.ts';
import type { Recipient } from '../../contract/recipients.ts';
import { changePreferences, usePreferences } from '../base/preferences.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { useMe } from '../queries/server.ts';

interface ActionFormProps {
  readonly submitLabel: string;
  readonly isDisabled: boolean;
  readonly problem: string | undefined;
  /** `by` is undefined for a signed-in user. */
  readonly onSubmit: (by: string | undefined) => void;
  readonly onNameChange?: (name: string) => void;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

/** The author, error and buttons that the incident actions share. */
export function ActionForm({
  submitLabel,
  isDisabled,
  problem,
  onSubmit,
  onNameChange,
  onClose,
  children,
}: ActionFormProps): ReactElement {
  const t = useT();
  const isSignedIn = useMe().data?.user !== undefined;
  const [name, setName] = useState(usePreferences().creator);
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        if (isDisabled) return;
        if (!isSignedIn) changePreferences({ creator: name.trim() });
        onSubmit(isSignedIn ? undefined : name);
      }}
    >
      {children}
      {!isSignedIn && (
        <label className="field">
          <span className="field-label">{t('action.by')}</span>
          <input
            className="input"
            value={name}
            maxLength={100}
            required
            pattern=".*\S.*"
            data-autofocus
            onChange={({ currentTarget: { value } }) => {
              setName(value);
              onNameChange?.(value);
            }}
          />
        </label>
      )}
      {problem !== undefined && (
        <p className="field-error" role="alert">
          {problem}
        </p>
      )}
      <div className="actions actions-end">
        <button type="button" className="button" onClick={onClose}>
          {t('cancel')}
        </button>
        <button type="submit" className="button button-primary" aria-disabled={isDisabled}>
          {submitLabel}
        </button>
      </div>
    </form>
  );
}

export function namesOf(recipients: readonly Recipient[]): string {
  return visibleText(recipients.map(recipientName).join(', '));
}
