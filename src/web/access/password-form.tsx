import { useMutation } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import type { SignInRequest } from '../../contract/sign-in.ts';
import { absoluteUrl, ApiError, postJson } from '../base/http.ts';
import { useT } from '../i18n/i18n.tsx';
import { useErrorText } from '../ui/form/use-action.ts';

/** The server's sign-in error page links to the form with this query. */
export const IS_PASSWORD_REQUESTED = window.location.search === '?with=password';

/** The inputs are uncontrolled, because some password managers fill them without an event. */
export function PasswordForm(): ReactElement {
  const t = useT();
  const textOf = useErrorText('failure.unreachable');
  const { mutate, error, isPending, isSuccess } = useMutation({
    mutationFn: ({ elements }: HTMLFormElement) => {
      const valueOf = (name: string): string =>
        (elements.namedItem(name) as HTMLInputElement).value;
      const login = { user: valueOf('username'), password: valueOf('password') };
      return postJson('-/login', { ...login, baseUrl: absoluteUrl('.') } satisfies SignInRequest);
    },
    // The page embeds the user's identity, and a navigation tells password managers that the sign-in succeeded.
    onSuccess: () =>
      IS_PASSWORD_REQUESTED
        ? window.location.replace(`./${window.location.hash}`)
        : window.location.reload(),
  });
  const status = error instanceof ApiError ? error.status : undefined;
  const isBusy = isPending || isSuccess;
  return (
    <form
      className="account"
      method="post"
      onSubmit={(event) => {
        event.preventDefault();
        if (!isBusy) mutate(event.currentTarget);
      }}
    >
      <label>
        <span className="field-label">{t('access.user')}</span>
        <input
          className="input"
          name="username"
          autoComplete="username"
          autoCapitalize="none"
          spellCheck={false}
          autoFocus
          required
        />
      </label>
      <label>
        <span className="field-label">{t('access.password')}</span>
        <input className="input" name="password" type="password" autoComplete="current-password" />
      </label>
      {error !== null && (
        <p className="field-error" role="alert">
          {status === 401
            ? t('access.wrongPassword')
            : status === 429
              ? t('access.throttled')
              : t('access.failed', { error: textOf(error) })}
        </p>
      )}
      <button type="submit" className="button button-primary" aria-disabled={isBusy}>
        {t('access.signIn')}
      </button>
    </form>
  );
}
