import { type UseMutationResult, useMutation, useQueryClient } from '@tanstack/react-query';
import { useId } from 'react';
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

/** The click handler of a button that acts without a form. An error becomes a toast. */
export function useAction<Args extends unknown[] = []>(
  action: (...args: Args) => ReturnType<Action>,
): (...args: Args) => void {
  const { mutate } = useActionMutation(({ message }) => showToast('bad', message));
  return (...args) => mutate(() => action(...args));
}
