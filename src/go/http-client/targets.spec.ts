import { expect, it } from '@jest/globals';
import { Targets } from './targets.ts';

it.each([
  ['/hook/../end?x=1', '/hook/../end?x=1'],
  ['/hook/../../end#x', '/hook/../../end'],
  ['/hook/..', '/hook/..'],
  ['/hook/./%2E%2e/end', '/hook/./%2E%2e/end'],
  ['/hook/a\\b/end', '/hook/a%5Cb/end'],
  ['/../a b/ü', '/../a%20b/%C3%BC'],
  ['/a..b/...', '/a..b/...'],
  ['/?q=/../x', '/?q=/../x'],
  ['', '/'],
  ['?a', '/?a'],
  ['/a|b^c', '/a%7Cb%5Ec'],
  ['/(a)[b]', '/(a)[b]'],
  ['/(a)[b]%2F|', '/%28a%29%5Bb%5D%2F%7C'],
  ["/?a='b'|{c}", "/?a='b'|{c}"],
  ['/?a="ü b"', '/?a=%22%C3%BC%20b%22'],
  ['/?', '/?'],
])('requests the path of %j as written', (written, path) => {
  const targets = new Targets(() => undefined);
  expect(targets.of(`http://user:pass@service.example:81${written}`).path).toBe(path);
});

it.each(['/hook/a\nb', '/hook\r\nX: 1', '/hook?q=a\tb', '/hook\n', '/\x7f'])(
  'rejects a URL with the control character in %j without quoting it',
  (written) => {
    const targets = new Targets(() => undefined);
    expect(() => targets.of(`http://service.example${written}`)).toThrow(
      /^net\/url: invalid control character in URL$/,
    );
  },
);
