import { useSyncExternalStore } from 'react';
import type { ReactElement } from 'react';
import { Store } from '../base/store.ts';
import { useT } from '../i18n/i18n.tsx';
import { Icon } from '../ui/icons.tsx';

interface Toast {
  readonly key: string;
  readonly kind: 'good' | 'bad';
  readonly text: string;
  readonly onUndo?: () => void;
}

const SHOWN_MS = 6000;
/** How long a toast offers to undo its change. */
export const UNDO_MS = 15_000;

const toasts = new Store<readonly Toast[]>([]);

/** Replaces a toast with the same key, which defaults to the text. Errors stay until dismissed. */
export function showToast(
  kind: Toast['kind'],
  text: string,
  options: Partial<Pick<Toast, 'key' | 'onUndo'>> = {},
): void {
  const toast = { kind, text, key: text, ...options };
  toasts.set([
    ...toasts
      .current()
      .filter(({ key }) => key !== toast.key)
      .slice(-3),
    toast,
  ]);
  if (kind === 'good') window.setTimeout(() => remove(toast), toast.onUndo ? UNDO_MS : SHOWN_MS);
}

/** The `ref` of an element whose buttons stick to the bottom of the screen, where toasts would cover them. */
export function raiseToasts(): () => void {
  document.body.classList.add('has-action-bar');
  return () => document.body.classList.remove('has-action-bar');
}

function remove(toast: Toast): void {
  toasts.set(toasts.current().filter((each) => each !== toast));
}

export function ToastContainer(): ReactElement {
  const t = useT();
  const all = useSyncExternalStore(toasts.subscribe, toasts.current);
  return (
    <div className="toasts" role="status" aria-live="polite">
      {all.map((toast) => (
        <div key={toast.key} className={`toast toast-${toast.kind}`}>
          <Icon name={toast.kind === 'good' ? 'check' : 'alert'} />
          <span>{toast.text}</span>
          {toast.onUndo && (
            <button
              type="button"
              className="button button-small"
              onClick={() => {
                remove(toast);
                toast.onUndo?.();
              }}
            >
              {t('undo')}
            </button>
          )}
          <button
            type="button"
            className="icon-button"
            aria-label={t('close')}
            onClick={() => remove(toast)}
          >
            <Icon name="close" size={14} />
          </button>
        </div>
      ))}
    </div>
  );
}
