import { describe, expect, it } from '@jest/globals';
import { fc } from '../../../base/testing/properties.ts';
import { parseAddresses } from './addresses.ts';

describe('parseAddresses', () => {
  it.each<[string, readonly string[]]>([
    ['a@example.org', ['a@example.org']],
    [' a@example.org ', ['a@example.org']],
    ['a@example.org,b@example.org', ['a@example.org', 'b@example.org']],
    ['a@example.org,\n  b@example.org\n', ['a@example.org', 'b@example.org']],
    ['Team <a@example.org>', ['a@example.org']],
    ['"Team, all of it" <a@example.org>, b@example.org', ['a@example.org', 'b@example.org']],
    ['Team: a@example.org, b@example.org;', ['a@example.org', 'b@example.org']],
    ['a@example.org (the one)', ['a@example.org']],
    ['a@ example.org', ['a@example.org']],
    ['"Team\tA" <a@example.org>', ['a@example.org']],
    ['a+b@localhost', ['a+b@localhost']],
    ['a@[127.0.0.1]', ['a@[127.0.0.1]']],
    ['a@[IPv6:::1]', ['a@[IPv6:::1]']],
    ['a@größe.example', ['a@xn--gre-6ka8i.example']],
    ['jürgen@größe.example', ['jürgen@größe.example']],
    ['"a b"@x', ['"a b"@x']],
    ['"a \\"b\\" \\\\"@x', ['"a \\"b\\" \\\\"@x']],
    ['"ab"@x', ['ab@x']],
    ['(first) a@b (the (very) one, c@d), (\\)) E. F. (g) <h@i>', ['a@b', 'h@i']],
    ['a@b, c@d, ', ['a@b', 'c@d']],
    [',a@b,,c@d', ['a@b', 'c@d']],
    ['a@b; c@d', ['a@b', 'c@d']],
    ['Team: A <a@b>, c@d;, e@f, Nobody:;', ['a@b', 'c@d', 'e@f']],
    ["o'neil.x+y@b-c.d", ["o'neil.x+y@b-c.d"]],
  ])('parses %j', (list, addresses) => {
    expect(parseAddresses(list)).toEqual(addresses);
  });

  it.each([
    ['', 'no address'],
    [' ', 'no address'],
    ['Nobody:;', 'no address'],
    ['root', 'invalid address at character 1: "root"'],
    ['a@b, root', 'invalid address at character 6: "root"'],
    ['a@b, root, c@d', 'invalid address at character 6: "root, c@d"'],
    ['a@', 'invalid address at character 1: "a@"'],
    ['@b', 'invalid address at character 1: "@b"'],
    ['a b@c', 'invalid address at character 1: "a b@c"'],
    ['a@b@c', 'expected a comma at character 4: "@c"'],
    ['a@b\0c', 'expected a comma at character 4: "\\u0000c"'],
    ['a..b@c', 'invalid address at character 1: "a..b@c"'],
    ['<>', 'invalid address at character 2: ">"'],
    ['A <b>', 'invalid address at character 4: "b>"'],
    ['A <b@c', 'expected ">" at the end'],
    ['a@b (c', 'unterminated comment at character 5: "(c"'],
    ['A: b@c', 'expected ";" at the end'],
    ['a@ü%', 'invalid domain "ü%"'],
    ['"a<b"@c', 'invalid address "\\"a<b\\"@c": not allowed in SMTP'],
    ['"a\tb"@c', 'invalid address "\\"a\\tb\\"@c": not allowed in SMTP'],
    [
      'ops@x.example other <evil@x.example>',
      'expected a comma at character 15: "other <evil@x.example>"',
    ],
    ['ops@x.example <evil@x.example>', 'expected a comma at character 15: "<evil@x.example>"'],
    ['n'.repeat(100), `invalid address at character 1: "${'n'.repeat(80)}…"`],
  ])('rejects %j: %s', (list, message) => {
    expect(() => parseAddresses(list)).toThrow(
      expect.objectContaining({ code: 'bad_address', message }),
    );
  });

  it('never returns characters that could terminate an SMTP command', async () => {
    const pieces = fc.constantFrom('a', 'b@c', '@', '<', '>', ',', ';', ':', '"', '\\', '(', ')');
    const others = fc.constantFrom('\r\n', '\n', ' ', '\0', 'ü', 'RCPT TO:', '\u2028');
    await fc.assert(
      fc.property(fc.array(fc.oneof(pieces, others), { maxLength: 15 }), (parts) => {
        try {
          for (const address of parseAddresses(parts.join(''))) {
            expect(address).toMatch(/^([^\s"<>\p{Cc}]+|"[^<>\p{Cc}]+")@[^\s"<>\p{Cc}]+$/u);
          }
        } catch (error) {
          expect(error).toMatchObject({ code: 'bad_address' });
        }
      }),
    );
  });
});
