import { describe, expect, it } from '@jest/globals';
import { withinEntityLimit } from './entities.ts';

const OMITTED_URL = 'https://tocsin.example/#/alerts?receiver=a&filter=b';

describe.each([
  {
    mode: 'HTML',
    bold: '<b>a</b> ',
    code: '<code>x.@y</code> ',
    plainCode: 'x.@\u200by ',
    link: '<a href="https://example.org">b</a> ',
    mention: '<a href="tg://user?id=42">Ann</a>',
    omitted: '<a href="https://tocsin.example/#/alerts?receiver=a&amp;filter=b">more</a>',
  },
  {
    mode: 'MarkdownV2',
    bold: '*a* ',
    code: '`x.@y` ',
    plainCode: 'x\\.@\u200by ',
    link: '[b](https://example.org) ',
    mention: '[Ann](tg://user?id=42)',
    omitted: `[more](${OMITTED_URL})`,
  },
  {
    mode: 'Markdown',
    bold: '*a* ',
    code: '`x_ @y` ',
    plainCode: 'x\\_ @\u200by ',
    link: '[b](https://example.org) ',
    mention: '[Ann](tg://user?id=42)',
    omitted: `[more](${OMITTED_URL})`,
  },
])('the entities of a message in $mode', ({ mode, bold, code, plainCode, link, ...kept }) => {
  const limited = (text: string): string => withinEntityLimit(text, mode, OMITTED_URL);
  const { mention, omitted } = kept;

  it.each([
    ['the mention is the 100th', bold.repeat(99) + mention + bold.repeat(50)],
    ['none is a mention', (bold + code + link).repeat(50)],
  ])('are unchanged if %s', (_name, text) => {
    expect(limited(text)).toBe(text);
  });

  it.each([mention, omitted, '@ann'])('lose their emphasis if %s is the 101st', (last) => {
    expect(limited((bold + code).repeat(50) + last)).toBe(`a ${code}`.repeat(50) + last);
  });

  it('lose their code next, which must not become a mention', () => {
    expect(limited((code + link).repeat(50) + mention)).toBe(
      (plainCode + link).repeat(50) + mention,
    );
  });

  it('lose only the last links', () => {
    expect(limited(link.repeat(110) + mention + omitted)).toBe(
      link.repeat(98) + 'b '.repeat(12) + mention + omitted,
    );
  });
});

it('does not count escaped characters, or anything in plain text', () => {
  const escaped = `${'\\*a\\* '.repeat(200)}@ann`;
  expect(withinEntityLimit(escaped, 'MarkdownV2', OMITTED_URL)).toBe(escaped);
  const plain = `${'*a* '.repeat(200)}@ann`;
  expect(withinEntityLimit(plain, '', OMITTED_URL)).toBe(plain);
});
