import { describe, expect, it } from '@jest/globals';
import { compareNotifications } from './compare.ts';

/** Parses `receiver alert[,alert] [time]`. */
function parse(text: string) {
  const [receiver = '', alerts = '', at] = text.split(' ');
  return { receiver, firing: alerts.split(','), resolved: [], atMs: at ? Number(at) : undefined };
}

describe('compareNotifications', () => {
  it.each<[string, string[], string[], string[]]>([
    ['ignores the order of receivers', ['y a', 'x a'], ['x a 1', 'y a 2'], []],
    ['ignores the order of alerts', ['x b,a'], ['x a,b 1'], []],
    ['ignores the order at the same time', ['x b', 'x a', 'x c'], ['x a 1', 'x b 1', 'x c 2'], []],
    ['checks the order within a receiver', ['x b', 'x a'], ['x a 1', 'x b 2'], ['out of order 1']],
    ['requires the exact time', ['x a 2'], ['x a 1'], ['unexpected 1', 'missing 2']],
    ['counts repeats', ['x a'], ['x a 1', 'x a 2'], ['unexpected 2']],
    ['uses a notification only once', ['x a', 'x a'], ['x a 1'], ['missing undefined']],
    ['continues after a difference', ['x a 1', 'x b 2', 'x c'], ['x a 1', 'x c 3'], ['missing 2']],
  ])('%s', (_title, expected, actual, differences) => {
    const sent = actual.map(parse).map((each) => ({ ...each, atMs: each.atMs ?? 0 }));
    const found = compareNotifications(expected.map(parse), sent);
    expect(found.map(({ kind, notification }) => `${kind} ${notification.atMs}`)).toEqual(
      differences,
    );
  });
});
