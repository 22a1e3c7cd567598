import type { ReactElement, ReactNode } from 'react';
import { useT } from '../i18n/i18n.tsx';
import { Dialog } from './dialog.tsx';

interface ConfirmDialogProps {
  readonly opened: boolean;
  readonly title: string;
  readonly confirmLabel: string;
  readonly isPending: boolean;
  readonly onConfirm: () => void;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

/** Requests confirmation of an action that cannot be undone. */
export function ConfirmDialog(props: ConfirmDialogProps): ReactElement {
  const { opened, title, confirmLabel, isPending, onConfirm, onClose, children } = props;
  const t = useT();
  return (
    <Dialog opened={opened} onClose={onClose} title={title}>
      {children}
      <div className="actions actions-end">
        <button type="button" className="button" onClick={onClose}>
          {t('cancel')}
        </button>
        <button
          type="button"
          className="button button-danger"
          data-autofocus
          disabled={isPending}
          onClick={onConfirm}
        >
          {confirmLabel}
        </button>
      </div>
    </Dialog>
  );
}
