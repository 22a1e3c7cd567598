import { expect, it } from '@jest/globals';
import { anyCharacter, fc } from '../../src/base/testing/properties.ts';
import { createMatcherParser } from '../../src/labels/matchers/matcher-parser.ts';
import { formatMatcher, type Matcher, parseMatchers } from '../../src/web/base/matchers.ts';

// The page has a reader of its own: it says where a text is wrong, in the user's language, and loads no RE2.
const server = createMatcherParser('fallback');
const byServer = (text: string): Matcher[] =>
  server.parseMatchers(text, 'api').map(({ name, operator, value }) => ({ name, operator, value }));

it('the server reads a matcher that the page writes as the page means it', async () => {
  const text = fc.string({ unit: anyCharacter, minLength: 1 }).map((each) => each.toWellFormed());
  const name = fc.oneof(fc.constant('job'), text);
  await fc.assert(
    fc.property(name, fc.constantFrom('=', '!='), text, (label, operator, value) => {
      const matcher = { name: label, operator, value };
      expect(byServer(formatMatcher(matcher))).toEqual([matcher]);
    }),
  );
});

it.each([
  '{job="api", severity!=info,}',
  '"服务"="支付"',
  String.raw`path="C:\temp\\x\n\"\u00e9"`,
  String.raw`instance=~"10\.0\.\d+\.\d+:9100"`,
  String.raw`pod=~"api\-[\w-.]+\:80"`,
  'job=~"(?i)API|web-.*"',
  'job=~"[[:alpha:]]+"',
  'job=~"(?P<name>api)"',
  'path=~"/users/{id}"',
])('the page reads %s as the server does', (text) => {
  expect(parseMatchers(text)).toEqual({ kind: 'ok', matchers: byServer(text) });
});

it.each(['job', 'job="api', 'job=~"(api"', 'job=~"[a"', 'job=~"*"'])(
  'the page refuses %s as the server does',
  (text) => {
    expect(() => byServer(text)).toThrow();
    expect(parseMatchers(text).kind).toBe('wrong');
  },
);
