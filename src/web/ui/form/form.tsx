import { createContext, useContext, useRef, useState } from 'react';
import type { KeyboardEvent, ReactElement, ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { useT } from '../../i18n/i18n.tsx';
import { showToast } from '../../shell/toasts.tsx';
import { Dialog, useCloseDialog } from '../dialog.tsx';
import { type Action, useActionMutation, useErrorText } from './use-action.ts';

/** Keeps a form open without an error message, because the form itself shows the reason. */
export class NotSaved extends Error {}

const TriedContext = createContext(false);

/** Whether the user has tried to submit the enclosing form. Until then, its fields show no errors. */
export function useTried(): boolean {
  return useContext(TriedContext);
}

export interface FormProps {
  readonly submitLabel: string;
  readonly isDangerous?: boolean;
  /** Disables only `onSubmit`, for example while its data loads. Invalid fields and open questions block every action. */
  readonly isDisabled?: boolean;
  readonly onSubmit: Action;
  /** A second submit button. */
  readonly other?: { readonly label: string; readonly onSubmit: Action } | undefined;
  readonly children: ReactNode;
}

/** Every form that changes something: validates, submits once, also with Ctrl+Enter, and shows the error or a toast. */
export function Form(
  props: FormProps & { readonly onDone?: () => void; readonly onCancel: () => void },
): ReactElement {
  const { submitLabel, isDangerous = false, isDisabled = false, onSubmit, onDone, other } = props;
  const t = useT();
  const [form, setForm] = useState<HTMLFormElement | null>(null);
  const [tried, setTried] = useState(false);
  const textOf = useErrorText();
  // `isPending` changes only with a later render, which the second click of a double click can precede.
  const isSubmitted = useRef(false);
  const { mutate, isPending, error } = useActionMutation((failure) => {
    if (form?.isConnected !== true && failure.message !== '') showToast('bad', textOf(failure));
    // The form renders the reason once the query cache has notified it.
    else window.setTimeout(() => focusBlocker(form));
  });
  const submit = (action: Action, isBlocked = false): void => {
    flushSync(() => setTried(true));
    if (focusBlocker(form) || isBlocked || isSubmitted.current) return;
    isSubmitted.current = true;
    mutate(
      async () => {
        const text = await action();
        // Close before the refetch, which would request the preview of a deleted object.
        flushSync(() => onDone?.());
        return text ?? undefined;
      },
      { onSettled: () => (isSubmitted.current = false) },
    );
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === 'Escape' && !event.nativeEvent.isComposing)
      leaveField(event.target as HTMLElement);
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    submit(onSubmit, isDisabled);
  };
  return (
    <form
      ref={setForm}
      noValidate
      onKeyDown={onKeyDown}
      onSubmit={(event) => {
        event.preventDefault();
        submit(onSubmit, isDisabled);
      }}
    >
      <TriedContext value={tried}>{props.children}</TriedContext>
      <div className="actions form-buttons">
        {/* On a phone, only this bar is always visible. */}
        {error !== null && !(error instanceof NotSaved) && <FormError>{textOf(error)}</FormError>}
        <button
          type="submit"
          className={`button ${isDangerous ? 'button-danger' : 'button-primary'}`}
          title="Ctrl+Enter"
          aria-keyshortcuts="Control+Enter Meta+Enter"
          // Not `disabled`, which would refuse the focus.
          aria-disabled={isDisabled || isPending}
          data-autofocus
        >
          {submitLabel}
        </button>
        {other && (
          <button type="button" className="button" onClick={() => submit(other.onSubmit)}>
            {other.label}
          </button>
        )}
        <button type="button" className="button" onClick={props.onCancel}>
          {t('cancel')}
        </button>
      </div>
    </form>
  );
}

/** A `Form` for `showDialog`. The first field with `data-autofocus` gets the focus, or else the submit button. */
export function FormDialog({
  title,
  ...form
}: FormProps & { readonly title: string }): ReactElement {
  const close = useCloseDialog();
  return (
    <Dialog opened title={title} onClose={close}>
      <Form {...form} onDone={close} onCancel={close} />
    </Dialog>
  );
}

export function FormError({ children }: { readonly children: ReactNode }): ReactElement {
  return (
    <p className="field-error" role="alert">
      {children}
    </p>
  );
}

/** Focuses the first open question or invalid field, and returns whether there is one. */
function focusBlocker(form: HTMLFormElement | null): boolean {
  const blocker = form?.querySelector<HTMLElement>('[data-blocker], [aria-invalid=true]');
  blocker?.focus();
  return Boolean(blocker);
}

/** Makes the shortcuts available. Dialogs and completions handle Escape themselves. */
function leaveField(field: HTMLElement): void {
  if (field.matches('input, textarea') && !field.closest('dialog, [role=combobox]')) field.blur();
}
