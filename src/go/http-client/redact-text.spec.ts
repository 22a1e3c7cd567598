import { expect, it } from '@jest/globals';
import { redactText } from './redact-text.ts';

const eachSymbol = (escape: (code: number) => string) => (text: string) =>
  text.replace(/[^a-z\d]/giu, (character) => escape(character.codePointAt(0) ?? 0));
const json = (text: string): string => JSON.stringify(text).slice(1, -1);

const ESCAPINGS: readonly ((text: string) => string)[] = [
  (text) => text,
  json,
  (text) => json(text).replaceAll('/', '\\/'),
  (text) => text.replace(/\W/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`),
  encodeURIComponent,
  (text) => new URLSearchParams({ '': text }).toString().slice(1),
  eachSymbol((code) => `&#${code};`),
  eachSymbol((code) => `&#x${code.toString(16)};`),
  (text) => text.replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('/', '&sol;'),
];

it.each(['/hooks/k3j9?a=b&c=d', 'p+w "x"\\y', '密码😀/é', 'a%41&amp;\\nb'])(
  'redacts %j in any two nested escapings, and nothing else',
  (secret) => {
    const wrong = ESCAPINGS.flatMap((inner) =>
      ESCAPINGS.flatMap((outer) => {
        const escape = (text: string): string => outer(inner(text));
        const redacted = redactText(escape(`no/é ${secret} here`), [secret], '*');
        return redacted === `${escape('no/é ')}*${escape(' here')}` ? [] : [redacted];
      }),
    );
    expect(wrong).toEqual([]);
  },
);

it('redacts overlapping secrets whole', () => {
  expect(redactText('abcdef abc', ['abc', 'bcdef', ''], '*')).toBe('* *');
});

it('keeps malformed escapes', () => {
  const text = '%ff%8 \\u12 &#9999999; &nope; \\';
  expect(redactText(`${text} k%31`, ['k1'], '*')).toBe(`${text} *`);
});
