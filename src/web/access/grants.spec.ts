import { describe, expect, it } from '@jest/globals';
import { formatMatcher, type Matcher, parseMatchers } from '../base/matchers.ts';
import { coversAlert, mayCoverGroup, withGrant } from './grants.ts';

function parse(text: string): readonly Matcher[] {
  const parsed = parseMatchers(text);
  return parsed.kind === 'ok' ? parsed.matchers : [];
}

const SCOPES = [parse('team=~"db.*", env!="prod"'), parse('team="web"')];

describe('mayCoverGroup', () => {
  it.each<[Record<string, string>, string[], boolean]>([
    [{ team: 'web' }, ['pod'], true],
    [{ team: 'ops' }, ['env'], false],
    [{}, ['pod'], false],
    [{}, ['team'], true],
  ])('shared %j, differing %j: %s', (shared, differing, expected) => {
    expect(mayCoverGroup(SCOPES, { labels: {}, shared, differing })).toBe(expected);
  });
});

describe('coversAlert', () => {
  it.each<[Record<string, string>, boolean]>([
    [{ team: 'db-eu' }, true],
    [{ team: 'db-eu', env: 'prod' }, false],
    [{ team: 'web', env: 'prod' }, true],
    [{ alertname: 'Down' }, false],
  ])('%j: %s', (labels, expected) => {
    expect(coversAlert(SCOPES, labels)).toBe(expected);
  });

  it.each([
    ['team=~"db.*"', 'db\r'],
    ['team=~"\\\\S+"', '数据\u3000库'],
  ])('does not reject a value that RE2 matches with %s', (matcher, team) => {
    expect(coversAlert([parse(matcher)], { team })).toBe(true);
  });

  it('leaves a pattern that JavaScript cannot evaluate to the server', () => {
    expect(coversAlert([parse('team=~"[[:alpha:]]+"')], { team: 'db' })).toBe(true);
  });
});

describe('withGrant', () => {
  it.each([
    ['alertname="A"', undefined, 'alertname="A" team=~"db.*" env!="prod"'],
    ['alertname="A"', { team: 'web' }, 'alertname="A" team="web"'],
    ['env="prod"', undefined, 'env="prod" team="web"'],
    ['team="db"', undefined, 'team="db" env!="prod"'],
    ['team="web"', undefined, 'team="web"'],
    ['team="ops"', undefined, 'team="ops"'],
  ])('completes %s for the alert %j', (matchers, labels, expected) => {
    expect(withGrant(SCOPES, parse(matchers), labels).map(formatMatcher).join(' ')).toBe(expected);
  });
});
