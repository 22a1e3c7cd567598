import { useState } from 'react';
import type { ReactElement } from 'react';
import type { SignOutRequest } from '../../contract/sign-in.ts';
import { useHash } from '../base/hash-route.ts';
import { absoluteUrl, postJson } from '../base/http.ts';
import { pageDefaults } from '../base/page-defaults.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { showToast } from '../shell/toasts.tsx';
import { useErrorText } from '../ui/form/use-action.ts';
import { Icon } from '../ui/icons.tsx';
import { Popup } from '../ui/popup.tsx';
import { IS_PASSWORD_REQUESTED, PasswordForm } from './password-form.tsx';
import { usePermissions } from './use-permissions.ts';
import './access.css';

/** Shows who is signed in and with which roles. Renders nothing without access control. */
export function AccountMenu(): ReactElement | null {
  const t = useT();
  const { me, scopeText } = usePermissions();
  if (me?.grants === undefined) return null;
  const name = me.user === undefined ? t('access.anonymous') : visibleText(me.user);
  const roles = new Set(me.grants.map(({ role }) => t(`access.role.${role}`)));
  const tool = (
    <>
      <Icon name="user" />
      <span className="account-name">{name}</span>
    </>
  );
  return (
    <Popup title={t('access.account')} name={`${t('access.account')}: ${name}`} tool={tool}>
      {() => (
        <div className="account">
          <strong>{name}</strong>
          <span className="soft">{t('access.roles', { roles: [...roles].join(', ') })}</span>
          {scopeText !== undefined && <span>{t('access.scope', { scope: scopeText })}</span>}
          {me.user === undefined ? <SignInMethods /> : <SignOutButton />}
        </div>
      )}
    </Popup>
  );
}

/** Each way to sign in returns to the current page. */
export function SignInMethods(): ReactElement {
  const t = useT();
  const next = encodeURIComponent(useHash());
  const methods = pageDefaults.access?.signInMethods ?? [];
  const hasOidc = methods.includes('oidc');
  const [hasForm, setHasForm] = useState(!hasOidc || IS_PASSWORD_REQUESTED);
  if (methods.length === 0) return <span className="soft">{t('access.noMethod')}</span>;
  return (
    <>
      {hasOidc && (
        <a className={hasForm ? 'button' : 'button button-primary'} href={`-/login?next=${next}`}>
          {t('access.signIn.oidc')}
        </a>
      )}
      {methods.includes('password') &&
        (hasForm ? (
          <PasswordForm />
        ) : (
          <button type="button" className="button" onClick={() => setHasForm(true)}>
            {t('access.signIn.password')}
          </button>
        ))}
    </>
  );
}

/** Renders nothing for a user of a proxy or a token, whom Tocsin cannot sign out. */
export function SignOutButton(): ReactElement | null {
  const t = useT();
  const textOf = useErrorText();
  if (pageDefaults.access?.user?.canSignOut !== true) return null;
  const baseUrl = absoluteUrl('.');
  const signOut = (): void =>
    void postJson('-/logout', { baseUrl } satisfies SignOutRequest).then(
      // Not a reload, because the page's URL may have a password.
      () => window.location.replace(baseUrl),
      (error: unknown) => showToast('bad', textOf(error as Error)),
    );
  return (
    <button type="button" className="button" onClick={signOut}>
      {t('access.signOut')}
    </button>
  );
}
