import { expect, it } from '@jest/globals';
import { Secret } from '../../base/secret.ts';
import { accountOf, destinationsOf, templateFile } from './destination.ts';
import { DEFAULT_HTTP_CONFIG } from '../../go/http-client/config/schema.ts';
import { aNotification } from '../testing/notifications.ts';
import { plainTemplating } from '../testing/templating.ts';

const keyOf = (kind: string, parts: readonly (Secret | string | undefined)[]): string =>
  destinationsOf(kind, { parts, readBy: 'people' }, plainTemplating)(aNotification()).key;

it('integrations with the same identifying parts share a destination', () => {
  const url = new Secret('https://hooks.example/a');
  expect(keyOf('slack', [url, '#a'])).toBe(keyOf('slack', [new Secret(url.reveal()), '#a']));
  const others = [
    keyOf('slack', [url, '#b']),
    keyOf('discord', [url, '#a']),
    keyOf('slack', [url]),
  ];
  expect(new Set([keyOf('slack', [url, '#a']), ...others]).size).toBe(4);
});

it('recipients under one rate limit share a destination', () => {
  const of = (user: string) => {
    const destination = { parts: ['token'], readers: [user], readBy: 'people' } as const;
    return destinationsOf('pushover', destination, plainTemplating)(aNotification());
  };
  const [a, b] = [of('{{ template "a" . }}'), of('{{ template "b" . }}')];
  expect(a.key).toBe(b.key);
  expect([a.readers, b.readers]).toEqual(['["a (firing)"]', '["b (firing)"]']);
});

it('renders a templated destination for each notification', () => {
  const keys = ['{{ template "a" . }}', '{{ template "b" . }}'].map((room) => keyOf('x', [room]));
  expect(keys).toEqual(['["x","a (firing)"]', '["x","b (firing)"]']);
});

it('renders a template in a file, and follows changes to the file', async () => {
  let content = '{{ template "a" . }}\n';
  const parts = [templateFile('url', () => Promise.resolve(content))];
  const destinationOf = destinationsOf('x', { parts, readBy: 'machines' }, plainTemplating);
  await Promise.resolve();
  content = 'b';
  expect(destinationOf(aNotification()).key).toBe('["x","a (firing)"]');
  await Promise.resolve();
  expect(destinationOf(aNotification()).key).toBe('["x","b"]');
});

it('distinguishes accounts by their credentials', () => {
  const account = (token: string): string =>
    accountOf({
      ...DEFAULT_HTTP_CONFIG,
      authorization: { type: 'Bearer', credentials: new Secret(token) },
    });
  expect(account('a')).toBe(account('a'));
  expect(account('a')).not.toBe(account('b'));
});
