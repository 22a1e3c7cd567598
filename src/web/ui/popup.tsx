import { useState } from 'react';
import type { ReactElement, ReactNode } from 'react';
import { Modal } from './dialog.tsx';

/** Distance from the trigger and from the window edge, in pixels. */
const GAP = 8;

/** A button that opens a popup, which closes on Escape or an outside click. */
export function Popup({
  title,
  name,
  className = 'tool',
  isCurrent = false,
  tool,
  children,
}: {
  readonly title: string;
  /** The accessible name of the button, if its content is not enough. */
  readonly name?: string;
  /** The class of the button. */
  readonly className?: string;
  /** Marks the button as the current item of a navigation. */
  readonly isCurrent?: boolean;
  /** The content of the button. */
  readonly tool: ReactNode;
  /** The content of the popup. */
  readonly children: (close: () => void) => ReactNode;
}): ReactElement {
  // Undefined while the popup is closed.
  const [trigger, setTrigger] = useState<HTMLElement>();
  const close = (): void => setTrigger(undefined);
  return (
    <>
      <button
        type="button"
        className={className}
        aria-label={name}
        aria-haspopup="dialog"
        aria-expanded={trigger !== undefined}
        aria-current={isCurrent || undefined}
        onClick={({ currentTarget }) => setTrigger(currentTarget)}
      >
        {tool}
      </button>
      {trigger !== undefined && (
        <Modal
          className="popup"
          aria-label={title}
          onOpen={(popup) => place(popup, trigger)}
          onClose={close}
        >
          <div className="popup-box">{children(close)}</div>
        </Modal>
      )}
    </>
  );
}

/** Puts the popup below its trigger, or above one in the lower half of the window. */
function place(popup: HTMLElement, trigger: HTMLElement): void {
  const { clientWidth, clientHeight } = document.documentElement;
  const { left, top, bottom } = trigger.getBoundingClientRect();
  const isBelow = top < clientHeight / 2;
  const offset = (isBelow ? bottom : clientHeight - top) + GAP;
  popup.style[isBelow ? 'top' : 'bottom'] = `${offset}px`;
  popup.style.maxHeight = `${clientHeight - offset - GAP}px`;
  popup.style.left = `${Math.max(GAP, Math.min(left, clientWidth - popup.offsetWidth - GAP))}px`;
}
