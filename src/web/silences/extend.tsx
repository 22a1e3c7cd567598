import { useRef } from 'react';
import type { ReactElement } from 'react';
import { ActionButton } from '../access/action.tsx';
import type { SilenceView } from '../../contract/silences.ts';
import { serverNow } from '../base/now.ts';
import { randomId } from '../base/random-id.ts';
import { HOUR_MS } from '../base/time.ts';
import { expireSilences, fetchSilence, saveSilence } from '../queries/silences.ts';
import { useT } from '../i18n/i18n.tsx';
import { showToast, UNDO_MS } from '../shell/toasts.tsx';
import { useAction } from '../ui/form/use-action.ts';
import { Icon } from '../ui/icons.tsx';
import { useClockText } from '../ui/time.tsx';
import { nameOfSilence } from './silence-matchers.tsx';

/** The ends before and after one or more consecutive clicks. */
interface Extension {
  readonly from: string;
  readonly to: string;
  /** Undefined until the server has confirmed it. */
  readonly atMs?: number;
}

/** Adds an hour to the current end of a silence and its related ones, and offers to undo that. */
export function ExtendButton({ silence }: { readonly silence: SilenceView }): ReactElement {
  const t = useT();
  const extend = useAction(useExtend(silence));
  return (
    <ActionButton
      on={{ silences: [silence] }}
      className="button button-small"
      title={t('extend.title')}
      onClick={() => extend()}
    >
      <Icon name="clock" size={14} />
      {t('extend.button')}
    </ActionButton>
  );
}

/** After a failure, the next call repeats the extension instead of adding another hour. */
function useExtend(silence: SilenceView): () => Promise<void> {
  const t = useT();
  const clock = useClockText();
  const last = useRef<Extension>(undefined);
  const { id } = silence;
  const current = async (): Promise<SilenceView> => {
    const found = await fetchSilence(id);
    if (found !== null && found.state !== 'expired') return found;
    throw new Error(t('extend.expired', { name: nameOfSilence(found ?? silence) }));
  };
  const undo = useAction(async ({ from, to }: Extension) => {
    const found = await current();
    const name = nameOfSilence(found);
    if (found.endsAt !== to) throw new Error(t('extend.changed', { name }));
    await (Date.parse(from) > serverNow()
      ? saveSilence({ key: randomId(), id, endsAt: from })
      : expireSilences([id]));
    return t('extend.undone', { at: clock(from), name });
  });
  const save = async ({ endsAt }: SilenceView): Promise<Extension> => {
    const before = last.current;
    const isOwnEnd = before?.to === endsAt;
    if (isOwnEnd && before.atMs === undefined) return before;
    const isRepeat = isOwnEnd && serverNow() - (before.atMs ?? 0) < UNDO_MS;
    const to = new Date(Date.parse(endsAt) + HOUR_MS).toISOString();
    const extension = { from: isRepeat ? before.from : endsAt, to };
    last.current = extension;
    await saveSilence({ key: randomId(), id, endsAt: to });
    return extension;
  };
  return async () => {
    const found = await current();
    const extension = await save(found);
    last.current = { ...extension, atMs: serverNow() };
    const text = t('extend.done', { at: clock(extension.to), name: nameOfSilence(found) });
    showToast('good', text, { key: id, onUndo: () => undo(extension) });
  };
}
