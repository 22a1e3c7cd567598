import {
  createContext,
  useContext,
  useEffect,
  useEffectEvent,
  useId,
  useLayoutEffect,
  useRef,
  useSyncExternalStore,
} from 'react';
import type { AriaAttributes, ReactElement, ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { Store } from '../base/store.ts';
import { useT } from '../i18n/i18n.tsx';
import { Icon } from './icons.tsx';

const shown = new Store<{ readonly key: number; readonly dialog?: ReactElement }>({ key: 0 });
const CloseContext = createContext((): void => undefined);

/** Shows a dialog outside the component that opens it, so that it survives if its row scrolls away or is removed. */
export function showDialog(dialog: ReactElement): void {
  shown.set({ key: shown.current().key + 1, dialog });
}

/** Closes the enclosing dialog of `showDialog`, and never a later one. */
export function useCloseDialog(): () => void {
  return useContext(CloseContext);
}

/** Renders the dialog of `showDialog` until the `path` of the page changes. */
export function DialogHost({ path }: { readonly path: string }): ReactElement {
  const { key, dialog } = useSyncExternalStore(shown.subscribe, shown.current);
  useEffect(() => () => shown.set({ key: shown.current().key }), [path]);
  const close = (): void => {
    if (shown.current().key === key) shown.set({ key });
  };
  return (
    <CloseContext key={key} value={close}>
      {dialog}
    </CloseContext>
  );
}

interface DialogProps {
  readonly opened: boolean;
  readonly title: string;
  readonly isWide?: boolean;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

/**
 * A modal dialog that closes on Escape or a backdrop click. The element with `data-autofocus` gets
 * the focus.
 */
export function Dialog({ opened, ...rest }: DialogProps): ReactElement | null {
  return opened ? createPortal(<OpenDialog {...rest} />, document.body) : null;
}

function OpenDialog({
  title,
  isWide = false,
  onClose,
  children,
}: Omit<DialogProps, 'opened'>): ReactElement {
  const t = useT();
  const titleId = useId();
  return (
    <Modal
      className={isWide ? 'dialog dialog-wide' : 'dialog'}
      aria-labelledby={titleId}
      onClose={onClose}
    >
      <div className="dialog-box">
        <div className="dialog-head">
          <h2 id={titleId}>{title}</h2>
          <button type="button" className="icon-button" aria-label={t('close')} onClick={onClose}>
            <Icon name="close" />
          </button>
        </div>
        {children}
      </div>
    </Modal>
  );
}

interface ModalProps extends AriaAttributes {
  readonly className: string;
  /** Called once the element has its size. */
  readonly onOpen?: (dialog: HTMLDialogElement) => void;
  readonly onClose: () => void;
  /** Must fill the element, because a click on the element itself counts as a backdrop click. */
  readonly children: ReactNode;
}

/**
 * A native modal dialog that is open while mounted. Mantine's moves the focus with a timer, which
 * misses fast key presses.
 */
export function Modal({ onOpen, onClose, ...props }: ModalProps): ReactElement {
  const element = useRef<HTMLDialogElement>(null);
  const opened = useEffectEvent((dialog: HTMLDialogElement) => onOpen?.(dialog));
  useLayoutEffect(() => {
    const dialog = element.current;
    if (dialog === null) return undefined;
    dialog.showModal();
    opened(dialog);
    dialog.querySelector<HTMLElement>('[data-autofocus]')?.focus({ preventScroll: true });
    // `close` restores the focus; unmounting alone does not.
    return () => dialog.close();
  }, []);
  return (
    <dialog
      ref={element}
      onCancel={onClose}
      // Not `onClick`: a text selection may end on the backdrop.
      onMouseDown={(event) => {
        if (event.target !== event.currentTarget) return;
        event.preventDefault();
        onClose();
      }}
      {...props}
    />
  );
}
