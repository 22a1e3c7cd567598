import { expect, it } from '@jest/globals';
import { expandMatcherArgs } from './matcher-args.ts';

it.each<[args: string[], expanded: string[]]>([
  [[], []],
  [
    ['Disk Full', 'a=b c'],
    ['alertname="Disk Full"', 'a=b c'],
  ],
  [['{a="b, c", d=~"x{2}",e!=f}'], ['a="b, c"', 'd=~"x{2}"', 'e!="f"']],
  [
    ['A', ' {a=b} ', 'c=d'],
    ['alertname="A"', 'a="b"', 'c=d'],
  ],
  [['{"a b"="说 \\"好\\""}'], ['"a b"="说 \\"好\\""']],
])('expands %j', (args, expanded) => {
  expect(expandMatcherArgs(args)).toEqual(expanded);
});

it.each([
  [['{}'], 'expected at least one matcher'],
  [['A', '{ }'], 'invalid matchers "{ }"'],
  [['{a=b,', 'c=d}'], 'expected a closing brace; quote the whole list'],
  [['{a}'], 'invalid matchers "{a}": bad matcher format'],
  [['{a=~"("}'], 'missing closing )'],
])('rejects %j', (args, problem) => {
  expect(() => expandMatcherArgs(args)).toThrow(problem);
});
