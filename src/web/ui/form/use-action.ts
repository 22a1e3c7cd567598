import { type UseMutationResult, useMutation, useQueryClient } from '@tanstack/react-query';
import { useId } from 'react';
import { ApiError } from '../../base/http.ts';
import { usePreferences } from '../../base/preferences.ts';
import { visibleText } from '../../base/safe-link.ts';
import { formatDayAndTime } from '../../base/time.ts';
import { type TextKey, useLanguage, useT } from '../../i18n/i18n.tsx';
import { showToast } from '../../shell/toasts.tsx';

/** Makes a change on the server. May resolve to the text of a toast. */
export type Action = () => Promise<string | undefined> | Promise<void>;

/** Runs actions one after another, and refetches everything after each, because a change can affect any query. */
export function useActionMutation(
  onError: (error: Error) => void,
): UseMutationResult<void, Error, Action> {
  const client = useQueryClient();
  return useMutation({
    scope: { id: useId() },
    mutationFn: async (action) => {
      const text = await action();
      if (typeof text === 'string') showToast('good', text);
    },
    onError,
    onSettled: () => void client.invalidateQueries(),
  });
}

/** In the page's language and time zone. Replaces the browser's words for a missing response, such as "Failed to fetch". */
export function useErrorText(noResponse: TextKey = 'form.noResponse'): (error: Error) => string {
  const [t, language, { zone }] = [useT(), useLanguage(), usePreferences()];
  return (error) => {
    if (!(error instanceof ApiError)) return error.message;
    const { status, message, reason } = error;
    if (status === 0 || status === 401) return t(status === 0 ? noResponse : 'access.needsSignIn');
    if (reason === undefined) return t(status < 500 ? 'form.rejected' : 'form.failed', { message });
    const { type, name = '', other = '', at, n = 0 } = reason;
    const time = at === undefined ? '' : formatDayAndTime(at, language, zone);
    return visibleText(t(`rejected.${type}`, { name, other, time, n }));
  };
}

/** The click handler of a button that acts without a form. An error becomes a toast. */
export function useAction<Args extends unknown[] = []>(
  action: (...args: Args) => ReturnType<Action>,
): (...args: Args) => void {
  const textOf = useErrorText();
  const { mutate } = useActionMutation((error) => showToast('bad', textOf(error)));
  return (...args) => mutate(() => action(...args));
}
