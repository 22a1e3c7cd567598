import { expect, it } from '@jest/globals';
import { isPlainText, quoteTerm, wordsOf } from './search-text.ts';

it('splits input without matcher syntax into search terms', () => {
  expect(['crit', 'Transit Süd', '上海'].map(isPlainText)).toEqual([true, true, true]);
  expect(['', ' ', 'severity=', 'a!=b', '{a'].map(isPlainText)).toEqual(Array(5).fill(false));
  expect(wordsOf('payment  "Transit Süd" ip-10')).toEqual(['payment', 'Transit Süd', 'ip-10']);
  expect(wordsOf('“Transit Süd” ip-10')).toEqual(['Transit Süd', 'ip-10']);
  expect(wordsOf('"half')).toEqual(['half']);
});

it('reads matcher syntax in quotes and URLs as text', () => {
  const texts = ['"error=53300"', '“a=b” db', 'https://grafana/d?var=1', quoteTerm('a={b}')];
  const matchers = ['"a"="b"', 'url=https://grafana/', 'url="https://grafana/d?var=1"', 'a="b'];
  expect([...texts, ...matchers].filter(isPlainText)).toEqual(texts);
});
