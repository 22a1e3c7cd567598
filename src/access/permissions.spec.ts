import { expect, it } from '@jest/globals';
import { createMatcher, type Matcher } from '../labels/matchers/matcher.ts';
import { Pairs } from '../labels/pairs.ts';
import { Permissions } from './permissions.ts';

const is = (name: string, value: string): Matcher => createMatcher('=', name, value);
const SCOPES = [
  [createMatcher('=~', 'team', 'db.*'), createMatcher('!=', 'env', 'prod')],
  [is('team', 'web')],
];
const permissions = new Permissions(
  SCOPES.map((matchers) => ({ to: ['anyone'], role: 'responder', matchers })),
  ['anyone'],
);

it.each<[string, string, Record<string, string> | undefined, string]>([
  ['alertname', 'A', undefined, 'team=~"db.*" env!="prod"'],
  ['alertname', 'A', { team: 'web' }, 'team="web"'],
  ['alertname', 'A', { team: 'ops' }, ''],
  ['env', 'prod', undefined, 'team="web"'],
  ['team', 'db', undefined, 'env!="prod"'],
  ['team', 'web', undefined, ''],
  ['team', 'ops', undefined, ''],
])('a silence with %s="%s" for the alert %j is missing %j', (name, value, labels, expected) => {
  const missing = permissions.missingFrom([is(name, value)], labels && Pairs.of(labels));
  expect(missing.join(' ')).toBe(expected);
});

it('does not narrow a list of values', () => {
  expect(permissions.missingFrom([createMatcher('=~', 'team', 'web|ops')])).toEqual([]);
});

it('names the labels of an alert that contradict the grants as its owner', () => {
  expect(permissions.ownerOf(Pairs.of({ alertname: 'A', team: 'ops' }))).toBe('team="ops"');
  expect(permissions.ownerOf(Pairs.of({ alertname: 'A' }))).toBe('');
});
