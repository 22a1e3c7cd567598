import { useEffect } from 'react';
import type { ReactElement, ReactNode } from 'react';
import { absoluteUrl } from '../base/http.ts';
import { pageDefaults } from '../base/page-defaults.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { useConnection } from '../queries/live.tsx';
import { Logo } from '../shell/header.tsx';
import { ToastContainer } from '../shell/toasts.tsx';
import { SignInMethods, SignOutButton } from './account.tsx';
import { IS_PASSWORD_REQUESTED } from './password-form.tsx';

/** Replaces the application when its session ends or its grants are removed, so that stale alerts are not shown. */
export function RequireAccess({ children }: { readonly children: ReactNode }): ReactNode {
  const { status } = useConnection();
  const { access } = pageDefaults;
  if (IS_PASSWORD_REQUESTED && access !== undefined && access.user === undefined)
    return <SignInPage />;
  if (status !== 401 && status !== 403) return children;
  const hasSession = access?.user?.canSignOut === true;
  return hasSession ? <SignInPage hasEnded={status === 401} /> : <SignInAgainPage />;
}

/** Never redirects to the identity provider, so that the password stays reachable while that is down. */
export function SignInPage({ hasEnded = false }: { readonly hasEnded?: boolean }): ReactElement {
  const t = useT();
  const user = hasEnded ? undefined : pageDefaults.access?.user;
  useEffect(signInWithUrlPassword, []);
  return (
    <SignInCard title={t(user === undefined ? 'access.signIn' : 'access.denied')}>
      {hasEnded && <p role="alert">{t('access.signedOut')}</p>}
      {user !== undefined && (
        <p>
          {t('access.deniedText', {
            name: visibleText(user.name),
            subject: visibleText(user.subject),
          })}
        </p>
      )}
      {user === undefined ? <SignInMethods /> : <SignOutButton />}
    </SignInCard>
  );
}

/** For a wall display. The page is public, and a browser sends the password of a URL only after a challenge. */
function signInWithUrlPassword(): void {
  const { user, signInMethods = [] } = pageDefaults.access ?? {};
  const hasPassword = new URL(document.baseURI).password !== '';
  if (user !== undefined || !hasPassword || !signInMethods.includes('password')) return;
  const { hash } = window.location;
  const [load] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  // The challenge redirects back here. Chromium then sends the cached password only to a URL without one.
  window.location.replace(
    load?.redirectCount === 0
      ? `-/login?with=password&next=${encodeURIComponent(hash)}`
      : absoluteUrl(`./${hash}`),
  );
}

/** For credentials that Tocsin does not manage, such as a proxy's session. Only a page load can renew them. */
function SignInAgainPage(): ReactElement {
  const t = useT();
  return (
    <SignInCard title={t('access.signIn')}>
      <p role="alert">{t('access.expiredOrDenied')}</p>
      <button
        type="button"
        className="button button-primary"
        onClick={() => window.location.reload()}
      >
        {t('access.signInAgain')}
      </button>
    </SignInCard>
  );
}

function SignInCard({
  title,
  children,
}: {
  readonly title: string;
  readonly children: ReactNode;
}): ReactElement {
  useEffect(() => {
    document.title = `${title} · Tocsin`;
  }, [title]);
  return (
    <main className="card account sign-in">
      <span className="brand">
        <Logo />
        Tocsin
      </span>
      <h1>{title}</h1>
      {children}
      <ToastContainer />
    </main>
  );
}
