import { describe, expect, it } from '@jest/globals';
import { isSignInPage } from './sign-in-page.ts';

const FROM = 'https://a.example/auth/hook?team=db';
const APP_SHELL = '<!doctype html><div id="app"></div>';
const FORM = '<html><form><input name="p" type="password"></form></html>';

function isSignIn(location: string, body: string): boolean {
  return isSignInPage({ from: FROM, to: new URL(location, FROM).href }, body);
}

describe('isSignInPage', () => {
  it.each([
    '/login',
    '/users/sign_in',
    '/wp-login.php',
    '/oauth2/start',
    '/gate?next=%2Fauth%2Fhook%3Fteam%3Ddb',
    'https://portal.example/?rd=https%3A%2F%2Fa.example%2Fauth%2Fhook',
    'https://idp.example/v1?client_id=a&redirect_uri=https%3A%2F%2Fa.example%2Fcallback',
    'https://idp.example/v1?SAMLRequest=abc',
  ])('recognizes a redirect to %s', (location) => {
    expect(isSignIn(location, APP_SHELL)).toBe(true);
  });

  it.each([
    ['a result page', '/tickets/42', '<html><title>Ticket 42</title><a href="/login">Log in</a>'],
    ['a result page with a sign-in form', '/tickets', FORM],
    ['a page next to the webhook', '/auth/done', APP_SHELL],
    ['a page that links to the root', '/done?back=/', APP_SHELL],
    ['a plain confirmation', '/login', 'ok'],
    ['Google Apps Script', 'https://b.example/macros/echo?user_content_key=a', '{"ok":true}'],
  ])('does not take %s for one', (_name, location, body) => {
    expect(isSignIn(location, body)).toBe(false);
  });
});
