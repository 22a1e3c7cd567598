import type { ComponentProps, ReactElement, ReactNode } from 'react';
import { changePreferences, usePreferences } from '../../base/preferences.ts';
import { formatDuration } from '../../base/time.ts';
import { useLanguage, useT } from '../../i18n/i18n.tsx';
import { useMe } from '../../queries/server.ts';
import { useTried } from './form.tsx';

interface TextFieldProps extends Omit<ComponentProps<'input'>, 'onChange'> {
  readonly label: string;
  readonly value: string;
  /** Makes the field required, and is its error while it is blank. */
  readonly missing?: string;
  readonly hasInitialFocus?: boolean;
  readonly onChange?: (value: string) => void;
}

export function TextField(props: TextFieldProps): ReactElement {
  const { label, missing, hasInitialFocus = false, onChange, ...input } = props;
  const isInvalid = useTried() && missing !== undefined && input.value.trim() === '';
  return (
    <label className="field">
      <span className="field-label">{label}</span>
      <input
        className="input"
        maxLength={1000}
        aria-required={missing !== undefined}
        aria-invalid={isInvalid}
        data-autofocus={hasInitialFocus ? true : undefined}
        onChange={(event) => onChange?.(event.currentTarget.value)}
        {...input}
      />
      {isInvalid && (
        <span className="field-error" role="alert">
          {missing}
        </span>
      )}
    </label>
  );
}

export function SelectField({
  label,
  ...select
}: { readonly label: string } & ComponentProps<'select'>): ReactElement {
  return (
    <label className="field">
      <span className="field-label">{label}</span>
      <select className="input" {...select} />
    </label>
  );
}

/** The signed-in user, or else the name from the settings, which `AuthorField` edits. */
export function useAuthor(): string {
  const { creator } = usePreferences();
  return useMe().data?.user ?? creator.trim();
}

/** Renders nothing for a signed-in user. */
export function AuthorField({ label }: { readonly label: string }): ReactElement | null {
  const t = useT();
  const { creator } = usePreferences();
  if (useMe().data?.user !== undefined) return null;
  return (
    <TextField
      label={label}
      value={creator}
      maxLength={100}
      missing={t('draft.noCreator')}
      hasInitialFocus={creator === ''}
      onChange={(name) => changePreferences({ creator: name })}
    />
  );
}

/** A duration of 0 means until resolved. */
export function Durations(props: {
  readonly chosenMs: number | undefined;
  readonly presetsMs: readonly number[];
  readonly onChoose: (ms: number) => void;
  readonly children?: ReactNode;
}): ReactElement {
  const { chosenMs, presetsMs, onChoose, children } = props;
  const t = useT();
  const language = useLanguage();
  return (
    <div className="field presets" role="group" aria-label={t('when.title')}>
      {presetsMs.map((ms) => (
        <button
          key={ms}
          type="button"
          className="preset"
          aria-pressed={ms === chosenMs}
          onClick={() => onChoose(ms)}
        >
          {ms === 0 ? t('acknowledge.untilResolved') : formatDuration(ms, language)}
        </button>
      ))}
      {children}
    </div>
  );
}
