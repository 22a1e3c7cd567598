import { silenceHref } from '../alerts/alerts-url.ts';
import { goTo } from '../base/hash-route.ts';
import { messageOf } from '../base/http.ts';
import { serverNow } from '../base/now.ts';
import { changePreferences } from '../base/preferences.ts';
import { saveSilence } from '../queries/silences.ts';
import { useT } from '../i18n/i18n.tsx';
import type { Editor } from '../ui/form/use-edit.tsx';
import { useClockText } from '../ui/time.tsx';
import { matchersOfDraft, secondOfDraft, timesOf, type Draft } from './draft.ts';
import { nameOfSilence } from './silence-matchers.tsx';

/** Returns the action that applies the user's changes to the current silence, and opens its page. After two silences, it opens the list. */
export function useSave({ current, latest, change, forget }: Editor<Draft>): () => Promise<string> {
  const t = useT();
  const clock = useClockText();
  return async () => {
    const formHash = window.location.hash;
    const draft = await latest();
    const nowMs = serverNow();
    const { startMs, endMs } = timesOf(draft, nowMs);
    const { id, annotations } = draft;
    const [createdBy, comment] = [draft.createdBy.trim(), draft.comment.trim()];
    const [startsAt, endsAt] = [new Date(startMs).toISOString(), new Date(endMs).toISOString()];
    const matchers = matchersOfDraft(draft);
    const fields = { matchers, startsAt, endsAt, createdBy, comment, annotations };
    const saved = await saveSilence(id === undefined ? fields : { id, ...fields });
    const second = secondOfDraft(draft);
    if (second !== undefined)
      await saveSilence({ ...fields, matchers: second.matchers }).catch((cause: unknown) => {
        // Keeps only the second silence in the form, so that a retry does not repeat the first.
        change({ matchers: second.matchers, typed: '', second: undefined });
        throw new Error(t('second.failed', { error: messageOf(cause) }), { cause });
      });
    forget();
    // Do not remember a colleague's name as the user's own when editing their silence.
    if (id === undefined || createdBy !== current.createdBy)
      changePreferences({ creator: createdBy });
    const list = startMs > nowMs ? '#/silences?state=pending' : '#/silences';
    if (window.location.hash === formHash) goTo(second ? list : silenceHref(saved), 'replace');
    if (second !== undefined) return t('silenceGroups.done', { n: 2 });
    const name = nameOfSilence({ matcherSets: [matchers], comment });
    if (startMs > nowMs) return t('silences.scheduled', { at: clock(startsAt), name });
    return t(id === undefined ? 'silences.created' : 'silences.changed', { name });
  };
}
