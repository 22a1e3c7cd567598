import { describe, expect, it } from '@jest/globals';
import type { SharedView } from '../../contract/page.ts';
import { isOwnView, matchesSearch, ownFirst, ownSchedules } from './own-first.ts';

const schedule = (name: string, members: string[], canOverride = false) => ({
  name,
  members,
  canOverride,
  receivers: [{ receiver: `${name}-pager` }],
  pageLabels: { team: `${name}-team`, severity: 'critical' },
});
const DB = schedule('db', ['alice', '王芳']);
const WEB = schedule('web', ['bob'], true);

it('moves the own items to the front, in their order', () => {
  expect(ownFirst([1, 2, 3, 4], (each) => each % 2 === 0)).toEqual([2, 4, 1, 3]);
});

describe('ownSchedules', () => {
  it.each([
    ['a member', 'alice', true, [DB]],
    ['a scoped responder without a schedule', undefined, true, [WEB]],
    ['an unscoped responder without a schedule', undefined, false, []],
  ])('of %s', (_, name, isScoped, expected) => {
    expect(ownSchedules([DB, WEB], name, isScoped)).toEqual(expected);
  });
});

describe('matchesSearch', () => {
  it.each([
    ['', true],
    [' DB ', true],
    ['王', true],
    ['bob', false],
  ])('%j: %s', (search, expected) => {
    expect(matchesSearch(DB, search)).toBe(expected);
  });
});

describe('isOwnView', () => {
  const equal = (name: string, value: string) =>
    ({ name, operator: '=', value, text: `${name}="${value}"` }) as const;

  it.each<[string, Partial<SharedView>, boolean]>([
    ['its receiver', { receiver: 'db-pager' }, true],
    ['its name', { matchers: [equal('owner', 'db')] }, true],
    ['the team of its pages', { matchers: [equal('team', 'db-team')] }, true],
    ['another label of its pages', { matchers: [equal('severity', 'critical')] }, false],
    ['another team', { matchers: [equal('team', 'web')] }, false],
  ])('with %s', (_, view, expected) => {
    expect(isOwnView({ name: 'View', matchers: [], ...view }, [DB])).toBe(expected);
  });
});
