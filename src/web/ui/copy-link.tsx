import { useState } from 'react';
import type { ReactElement } from 'react';
import { absoluteUrl } from '../base/http.ts';
import { useT } from '../i18n/i18n.tsx';
import { Icon } from './icons.tsx';

const CONFIRMATION_MS = 2000;

/** Copies the absolute URL of a route to the clipboard. */
export function CopyLink({ href }: { readonly href: string }): ReactElement {
  const t = useT();
  const [copied, setCopied] = useState(false);
  const copy = async (): Promise<void> => {
    await write(absoluteUrl(href));
    setCopied(true);
    window.setTimeout(() => setCopied(false), CONFIRMATION_MS);
  };
  return (
    <button type="button" className="button button-small" onClick={() => void copy()}>
      <Icon name={copied ? 'check' : 'copy'} size={13} />
      <span aria-live="polite">{t(copied ? 'links.copied' : 'links.copy')}</span>
    </button>
  );
}

async function write(text: string): Promise<void> {
  try {
    await navigator.clipboard.writeText(text);
  } catch {
    // The Clipboard API is unavailable over plain HTTP; fall back to copying a selection.
    const field = document.createElement('textarea');
    field.value = text;
    // Outside an open modal dialog, the field could not be selected.
    (document.querySelector('dialog') ?? document.body).append(field);
    field.select();
    // oxlint-disable-next-line typescript/no-deprecated -- nothing else works there
    document.execCommand('copy');
    field.remove();
  }
}
