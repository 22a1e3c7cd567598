import { useState } from 'react';
import { silenceHref } from '../alerts/alerts-url.ts';
import { goTo } from '../base/hash-route.ts';
import { ApiError } from '../base/http.ts';
import { changePreferences } from '../base/preferences.ts';
import { randomId } from '../base/random-id.ts';
import { saveSilence } from '../queries/silences.ts';
import { useT } from '../i18n/i18n.tsx';
import type { Editor } from '../ui/form/use-edit.tsx';
import { useClockText } from '../ui/time.tsx';
import { keepsRelated, machineToSave, matchersOfDraft, type Draft } from './draft.ts';
import { sameMatchers } from './scope.ts';
import { nameOfSilence } from './silence-matchers.tsx';
import type { Affected } from './use-affected.ts';

/** Returns the action that applies the user's changes to the current silence, and opens its page. */
export function useSave(
  { current, save, change, forget }: Editor<Draft>,
  { preview }: Affected,
): () => Promise<string> {
  const t = useT();
  const clock = useClockText();
  const [formKey, setFormKey] = useState(randomId);
  const submit = async (draft: Draft, formHash: string): Promise<string> => {
    const { id, startMs, endMs, durationMs, annotations, attempt } = draft;
    const [createdBy, comment] = [draft.createdBy.trim(), draft.comment.trim()];
    const matchers = matchersOfDraft(draft);
    // A restored draft repeats its attempt, unless the user has turned it into another silence.
    const key = attempt && sameMatchers(attempt.matchers, matchers) ? attempt.key : formKey;
    change({ attempt: { key, matchers } });
    const saved = await saveSilence({
      key,
      id,
      matchers,
      ...(!keepsRelated(draft) && { machine: machineToSave(draft, preview.data?.machine) }),
      createdBy,
      comment,
      annotations,
      ...(startMs !== undefined && { startsAt: new Date(startMs).toISOString() }),
      ...(endMs === undefined ? { durationMs } : { endsAt: new Date(endMs).toISOString() }),
    }).catch((error: unknown) => {
      // The silence of an earlier attempt has been expired, so the next one creates another.
      if (error instanceof ApiError && error.status === 409) {
        change({ attempt: undefined });
        setFormKey(randomId());
      }
      throw error;
    });
    forget();
    // Do not remember a colleague's name as the user's own when editing their silence.
    if (id === undefined || createdBy !== current.createdBy)
      changePreferences({ creator: createdBy });
    if (window.location.hash === formHash) goTo(silenceHref(saved.id), 'replace');
    const name = nameOfSilence(saved);
    if (saved.state === 'pending')
      return t('silences.scheduled', { at: clock(saved.startsAt), name });
    return t(id === undefined ? 'silences.created' : 'silences.changed', { name });
  };
  return () => {
    const formHash = window.location.hash;
    return save((draft) => submit(draft, formHash));
  };
}
