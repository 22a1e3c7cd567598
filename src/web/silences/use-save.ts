import { silenceHref } from '../alerts/alerts-url.ts';
import { goTo } from '../base/hash-route.ts';
import { changePreferences } from '../base/preferences.ts';
import { saveSilence } from '../queries/silences.ts';
import { useT } from '../i18n/i18n.tsx';
import type { Editor } from '../ui/form/use-edit.tsx';
import { useClockText } from '../ui/time.tsx';
import { matchersOfDraft, timesOf, type Draft } from './draft.ts';
import { nameOfSilence } from './silence-matchers.tsx';

/** Returns the action that applies the user's changes to the current silence, and opens its page. */
export function useSave({ current, latest, forget }: Editor<Draft>): () => Promise<string> {
  const t = useT();
  const clock = useClockText();
  return async () => {
    const formHash = window.location.hash;
    const draft = await latest();
    const nowMs = Date.now();
    const { startMs, endMs } = timesOf(draft, nowMs);
    const { id, annotations } = draft;
    const [createdBy, comment] = [draft.createdBy.trim(), draft.comment.trim()];
    const [startsAt, endsAt] = [new Date(startMs).toISOString(), new Date(endMs).toISOString()];
    const matchers = matchersOfDraft(draft);
    const fields = { matchers, startsAt, endsAt, createdBy, comment, annotations };
    const saved = await saveSilence(id === undefined ? fields : { id, ...fields });
    forget();
    // Do not remember a colleague's name as the user's own when editing their silence.
    if (id === undefined || createdBy !== current.createdBy)
      changePreferences({ creator: createdBy });
    if (window.location.hash === formHash) goTo(silenceHref(saved), 'replace');
    const name = nameOfSilence({ matcherSets: [matchers], comment });
    if (startMs > nowMs) return t('silences.scheduled', { at: clock(startsAt), name });
    return t(id === undefined ? 'silences.created' : 'silences.changed', { name });
  };
}
