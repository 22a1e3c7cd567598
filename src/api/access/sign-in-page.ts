import type { SignInFailure } from '../../access/oidc/oidc-sign-in.ts';
import { htmlDocument } from '../ack/layout.ts';
import { type Markup, markup } from '../ack/markup.ts';
import type { Language } from '../ack/texts.ts';

type SignInError = SignInFailure | 'passwordRequired';

export const FAILURE_STATUS: Readonly<Record<SignInError, number>> = {
  unavailable: 503,
  expired: 400,
  rejected: 403,
  tooManyGroups: 403,
  passwordRequired: 401,
};

type Texts = Readonly<Record<SignInError | 'title' | 'withOidc' | 'withPassword', string>>;

const TEXTS: Readonly<Record<Language, Texts>> = {
  en: {
    title: 'Sign-in failed',
    withOidc: 'Try single sign-on again',
    withPassword: 'Sign in with a password',
    unavailable: 'The identity provider is unavailable. Notifications are not affected.',
    expired: 'This sign-in has expired or was started in another browser.',
    rejected: 'The identity provider did not confirm the sign-in. The server log has the details.',
    tooManyGroups:
      'Your account is in too many groups. Ask an administrator to limit the groups that the identity provider sends to Tocsin.',
    passwordRequired: 'A user name and password are required.',
  },
  zh: {
    title: '登录失败',
    withOidc: '重试单点登录',
    withPassword: '使用密码登录',
    unavailable: '身份提供方不可用。通知不受影响。',
    expired: '本次登录已过期，或是在其他浏览器中发起的。',
    rejected: '身份提供方未确认本次登录。详情见服务器日志。',
    tooManyGroups: '你的账号所属的组过多。请管理员限制身份提供方发送给 Tocsin 的组。',
    passwordRequired: '需要用户名和密码。',
  },
};

export interface SignInErrorView {
  readonly language: Language;
  readonly error: SignInError;
  /** The web UI, relative to the current request. */
  readonly root: string;
  /** The URL fragment to return to. */
  readonly next: string;
  readonly hasOidc: boolean;
  readonly hasPasswords: boolean;
}

export function passwordFormUrl(root: string, next: string): string {
  return `${root}?with=password${next}`;
}

/** Rendered on the server, so that the response has an error status and needs no script. */
export function signInErrorPage(view: SignInErrorView): string {
  const { language, error, root, next, hasOidc, hasPasswords } = view;
  const texts = TEXTS[language];
  const link = (href: string, text: string): Markup =>
    markup`<p><a href="${href}">${text}</a></p>\n`;
  const links = [
    ...(hasOidc ? [link(`${root}-/login?next=${encodeURIComponent(next)}`, texts.withOidc)] : []),
    ...(hasPasswords ? [link(passwordFormUrl(root, next), texts.withPassword)] : []),
  ];
  const content = markup`<p class="error" role="alert">${texts[error]}</p>\n${links}`;
  return htmlDocument(language, texts.title, content);
}
