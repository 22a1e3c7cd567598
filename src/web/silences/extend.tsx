import { useRef } from 'react';
import type { ReactElement } from 'react';
import { ActionButton } from '../access/action.tsx';
import type { SilenceView } from '../../contract/silences.ts';
import { serverNow } from '../base/now.ts';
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
  readonly atMs: number;
}

/** Adds an hour to the current end of a silence, and offers to undo that. */
export function ExtendButton({ silence }: { readonly silence: SilenceView }): ReactElement {
  const t = useT();
  const clock = useClockText();
  const last = useRef<Extension>(undefined);
  const name = nameOfSilence(silence);
  /** Saving an expired silence would create a new one. */
  const current = async (): Promise<SilenceView> => {
    const found = await fetchSilence(silence.id);
    if (found === null || found.state === 'expired') throw new Error(t('extend.expired', { name }));
    return found;
  };
  const undo = useAction(async ({ from, to }: Extension) => {
    const found = await current();
    if (found.endsAt !== to) throw new Error(t('extend.changed', { name }));
    await (Date.parse(from) > serverNow() ? setEnd(found, from) : expireSilences([found.id]));
    return t('extend.undone', { at: clock(from), name });
  });
  const extend = useAction(async () => {
    const found = await current();
    const to = new Date(Date.parse(found.endsAt) + HOUR_MS).toISOString();
    await setEnd(found, to);
    const atMs = serverNow();
    const before = last.current;
    const isRepeat = before?.to === found.endsAt && atMs - before.atMs < UNDO_MS;
    const extension = { from: isRepeat ? before.from : found.endsAt, to, atMs };
    last.current = extension;
    const onUndo = (): void => undo(extension);
    showToast('good', t('extend.done', { at: clock(to), name }), { key: found.id, onUndo });
  });
  return (
    <ActionButton
      on={{ matcherSets: silence.matcherSets }}
      className="button button-small"
      title={t('extend.title')}
      onClick={extend}
    >
      <Icon name="clock" size={14} />
      {t('extend.button')}
    </ActionButton>
  );
}

function setEnd(silence: SilenceView, endsAt: string): Promise<string> {
  const { id, matcherSets, startsAt, createdBy, comment, annotations } = silence;
  return saveSilence({
    id,
    matchers: matcherSets[0] ?? [],
    startsAt,
    endsAt,
    createdBy,
    comment,
    annotations,
  });
}
