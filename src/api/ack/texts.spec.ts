import { expect, it } from '@jest/globals';
import { languageOf, formatDuration, formatElapsed, TEXTS } from './texts.ts';

it.each([
  [undefined, 'en'],
  ['', 'en'],
  ['de-DE,de;q=0.9', 'en'],
  ['zh-TW', 'zh'],
  ['de,zh;q=0.5,en;q=0.4', 'zh'],
  ['en-GB,zh;q=0.9', 'en'],
  ['zh;q=0,fr', 'en'],
  ['zh;q=x,en;q=0.1', 'en'],
])('Accept-Language %s selects %s', (accepted, language) => {
  expect(languageOf(accepted)).toBe(language);
});

it.each([
  [0, '1 min', '1 分钟'],
  [59 * 60_000 + 40_000, '1 h', '1 小时'],
  [125 * 60_000, '2 h 5 min', '2 小时 5 分钟'],
  [12 * 3_600_000, '12 h', '12 小时'],
  [25 * 3_600_000 + 60_000, '1 d 1 h', '1 天 1 小时'],
  [24 * 3_600_000 + 60_000, '1 d', '1 天'],
])('formats %i ms as %s', (ms, en, zh) => {
  expect([formatDuration(ms, TEXTS.en), formatDuration(ms, TEXTS.zh)]).toEqual([en, zh]);
});

it('does not round the first minute up', () => {
  const texts = [2000, 60_000].map((ms) => formatElapsed(ms, TEXTS.en));
  expect(texts).toEqual(['less than 1 min', '1 min']);
});
