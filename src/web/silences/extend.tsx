import { useRef, useState } from 'react';
import type { ReactElement } from 'react';
import { ActionButton } from '../access/action.tsx';
import type { SilenceView } from '../../contract/silences.ts';
import { serverNow } from '../base/now.ts';
import { randomId } from '../base/random-id.ts';
import { HOUR_MS } from '../base/time.ts';
import { expireSilences, fetchSilence, saveSilence } from '../queries/silences.ts';
import { useT } from '../i18n/i18n.tsx';
import { showToast, UNDO_MS } from '../shell/toasts.tsx';
import { showDialog } from '../ui/dialog.tsx';
import { FormDialog } from '../ui/form/form.tsx';
import { useAction } from '../ui/form/use-action.ts';
import { Icon } from '../ui/icons.tsx';
import { useClockText } from '../ui/time.tsx';
import { RelatedSilences } from './related-silences.tsx';
import { nameOfSilence } from './silence-matchers.tsx';

/** The ends before and after one or more consecutive clicks. */
interface Extension {
  readonly from: string;
  readonly to: string;
  /** Undefined until the server has confirmed it. */
  readonly atMs?: number;
}

type Extend = (ids: readonly string[]) => Promise<void>;

/** Adds an hour to the current end of a silence, and offers to undo that. */
export function ExtendButton({ silence }: { readonly silence: SilenceView }): ReactElement {
  const t = useT();
  const extend = useExtend(nameOfSilence(silence));
  const extendOne = useAction(() => extend([silence.id]));
  return (
    <ActionButton
      on={{ silences: [silence] }}
      className="button button-small"
      title={t('extend.title')}
      onClick={({ detail: clicks }) => {
        if (clicks > 1) return;
        if (silence.related === undefined) extendOne();
        else showDialog(<ExtendDialog silence={silence} extend={extend} />);
      }}
    >
      <Icon name="clock" size={14} />
      {t('extend.button')}
    </ActionButton>
  );
}

function ExtendDialog({
  silence,
  extend,
}: {
  readonly silence: SilenceView;
  readonly extend: Extend;
}): ReactElement {
  const t = useT();
  const [also, setAlso] = useState<readonly string[]>([]);
  return (
    <FormDialog
      title={t('extend.title')}
      submitLabel={t('extend.button')}
      onSubmit={() => extend([silence.id, ...also])}
    >
      <p className="dialog-text">{nameOfSilence(silence)}</p>
      <RelatedSilences related={silence.related} action="extend" chosen={also} onChange={setAlso} />
    </FormDialog>
  );
}

/** After a failure, the next call repeats the extensions instead of adding another hour. */
function useExtend(ownName: string): Extend {
  const t = useT();
  const clock = useClockText();
  const last = useRef(new Map<string, Extension>());
  const current = async (id: string): Promise<SilenceView> => {
    const found = await fetchSilence(id);
    if (found !== null && found.state !== 'expired') return found;
    throw new Error(t('extend.expired', { name: found ? nameOfSilence(found) : ownName }));
  };
  const undo = useAction(async (id: string, { from, to }: Extension) => {
    const found = await current(id);
    const name = nameOfSilence(found);
    if (found.endsAt !== to) throw new Error(t('extend.changed', { name }));
    await (Date.parse(from) > serverNow()
      ? saveSilence({ key: randomId(), id, endsAt: from })
      : expireSilences([id]));
    return t('extend.undone', { at: clock(from), name });
  });
  const extendOne = async (found: SilenceView): Promise<readonly [SilenceView, Extension]> => {
    const { id, endsAt } = found;
    const before = last.current.get(id);
    const isOwnEnd = before?.to === endsAt;
    if (isOwnEnd && before.atMs === undefined) return [found, before];
    const isRepeat = isOwnEnd && serverNow() - (before.atMs ?? 0) < UNDO_MS;
    const to = new Date(Date.parse(endsAt) + HOUR_MS).toISOString();
    const extension = { from: isRepeat ? before.from : endsAt, to };
    last.current.set(id, extension);
    return [await saveSilence({ key: randomId(), id, endsAt: to }), extension];
  };
  return async (ids) => {
    const silences = await Promise.all(ids.map(current));
    for (const [found, extension] of await Promise.all(silences.map(extendOne))) {
      last.current.set(found.id, { ...extension, atMs: serverNow() });
      const text = t('extend.done', { at: clock(extension.to), name: nameOfSilence(found) });
      showToast('good', text, { key: found.id, onUndo: () => undo(found.id, extension) });
    }
  };
}
