import type { ComponentProps, ReactElement, ReactNode } from 'react';
import { changePreferences, usePreferences } from '../base/preferences.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { useMe } from '../queries/server.ts';

export type SubmitHandler = (author: {
  readonly createdBy: string;
  readonly comment: string;
}) => void;

interface ChangeFormProps {
  readonly submitLabel: string;
  readonly comment?: string | undefined;
  readonly isPending: boolean;
  readonly problem: string | undefined;
  readonly onSubmit: SubmitHandler;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

/** The author, comment and buttons that the override and swap forms share. */
export function ChangeForm({
  submitLabel,
  comment,
  isPending,
  problem,
  onSubmit,
  onClose,
  children,
}: ChangeFormProps): ReactElement {
  const t = useT();
  const { creator } = usePreferences();
  const user = useMe().data?.user;
  const send = (form: FormData): void => {
    const field = (name: string): string => {
      const value = form.get(name);
      return typeof value === 'string' ? value : '';
    };
    const createdBy = field('by').trim();
    if (createdBy !== '') changePreferences({ creator: createdBy });
    onSubmit({ createdBy, comment: field('comment').trim() });
  };
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        if (!isPending) send(new FormData(event.currentTarget));
      }}
    >
      {children}
      {user === undefined && (
        <Field label={t('onCall.by')} name="by" defaultValue={creator} maxLength={256} required />
      )}
      <Field
        label={t('acknowledge.comment')}
        name="comment"
        defaultValue={comment}
        maxLength={1024}
      />
      {problem !== undefined && (
        <p className="field-error" role="alert">
          {problem}
        </p>
      )}
      <div className="actions actions-end">
        <button type="button" className="button" onClick={onClose}>
          {t('cancel')}
        </button>
        <button type="submit" className="button button-primary" aria-disabled={isPending}>
          {submitLabel}
        </button>
      </div>
    </form>
  );
}

/** Use one ID per form, so that a retry after a timeout creates no duplicate. `crypto.randomUUID` requires HTTPS. */
export function randomId(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(8));
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
}

export function Field({
  label,
  ...input
}: { readonly label: string } & ComponentProps<'input'>): ReactElement {
  return (
    <label className="field">
      <span className="field-label">{label}</span>
      <input className="input" {...input} />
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

export function nameOption(name: string): ReactElement {
  return (
    <option key={name} value={name}>
      {visibleText(name)}
    </option>
  );
}
