import { useT } from '../i18n/i18n.tsx';
import { useExpireSilences } from '../queries/silences.ts';
import { sayBriefly } from '../shell/toasts.tsx';

/** Ends silences by their ids, and says what became of it: `done` words what went well. */
export function useExpiring(done: (n: number) => string): {
  readonly isPending: boolean;
  readonly expire: (ids: readonly string[], onDone?: () => void, onSettled?: () => void) => void;
} {
  const t = useT();
  const { isPending, mutate } = useExpireSilences();
  return {
    isPending,
    expire: (ids, onDone, onSettled) =>
      mutate(ids, {
        onSuccess: ({ silences }) => {
          const failed = silences.filter(({ outcome }) => outcome !== 'expired');
          const expired = silences.length - failed.length;
          if (expired > 0) sayBriefly('good', done(expired));
          for (const { id, message } of failed)
            sayBriefly('bad', `${id}: ${message ?? t('expire.notFound')}`);
          onDone?.();
        },
        onError: (error) => sayBriefly('bad', error.message),
        onSettled: () => onSettled?.(),
      }),
  };
}
