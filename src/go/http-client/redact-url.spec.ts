import { expect, it } from '@jest/globals';
import { redactUrl } from './redact-url.ts';

it.each([
  [
    'the whole URL',
    'no https://h.example/hook?key=k1 here',
    'https://h.example/hook?key=k1',
    'no <redacted> here',
  ],
  [
    'its path and query',
    'Cannot POST /hook?key=k1',
    'https://h.example/hook?key=k1',
    'Cannot POST <redacted>',
  ],
  ['a value of the query', 'bad key k1', 'https://h.example/?key=k1', 'bad key <redacted>'],
  [
    'the password',
    'user u1 pw secret',
    'https://u1:secret@h.example/',
    'user <redacted> pw <redacted>',
  ],
  ['an escaped path', '"POST \\/a\\/k1"', 'https://h.example/a/k1', '"POST <redacted>"'],
  [
    'a key in the path, but no word',
    'chat.postMessage: bad key r6t4w8n2b5y1d7f3',
    'https://h.example/r6t4w8n2b5y1d7f3/chat.postMessage',
    'chat.postMessage: bad key <redacted>',
  ],
  ['a decoded password', 'bad p/w', 'https://u1:p%2Fw@h.example/', 'bad <redacted>'],
  ['basic auth', 'Basic dTE6cC93', 'https://u1:p%2Fw@h.example/', 'Basic <redacted>'],
  ['only secrets', 'not found: / here', 'https://h.example/', 'not found: / here'],
  ['an invalid URL', 'bad nonsense', 'nonsense', 'bad <redacted>'],
])('redacts %s', (_name, text, url, expected) => {
  expect(redactUrl(text, url)).toBe(expected);
});
