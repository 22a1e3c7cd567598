import { expect, it } from '@jest/globals';
import { loadConfig } from './load.ts';

const load = (text: string) => (): unknown => loadConfig({ text, file: 'a.yml', mode: 'fallback' });

it.each([
  ['route:\n  receiver: a\n    group_wait: 5s\n', '3:5', 2],
  ['route:\n  receiver: a\n\n   group_wait: 5s\n', '4:4', 2],
  ['receivers:\n  - name: a\n      webhook_configs:\n        - url: http://a\n', '3:7', 2],
])('an overindented key is reported on its own line: %j', (text, position, previous) => {
  const hint = `this key is indented more than the one on line ${previous}`;
  expect(load(text)).toThrow(
    new RegExp(`^a.yml:${position}: yaml: mapping values are not allowed.*${hint}`),
  );
});

it('a colon in a value is reported on its line, whatever follows', () => {
  expect(load('route:\n  receiver: a: b\n    group_wait: 5s\n')).toThrow(
    /^a.yml:2:13: (?!.*indented)/,
  );
});

it('a missing dash gets a hint', () => {
  expect(load('route: { receiver: a }\nreceivers:\n  name: a\n')).toThrow(
    'receivers: cannot unmarshal !!map into a list (start each list item on its own line with "- ")',
  );
});

it.each([
  ['{ receiver: [a, b] }', '!!seq into string (expected one value, not a list;'],
  ['{ receiver: a, group_by: [team: db] }', '!!map into string (expected text;'],
  ['[receiver: a]', '!!seq into a mapping (expected "key: value" lines,'],
])('a value of the wrong type gets a hint: %s', (route, message) => {
  expect(load(`route: ${route}\nreceivers: [{ name: a }]\n`)).toThrow(message);
});
