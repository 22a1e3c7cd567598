import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeEach, describe, expect, it } from '@jest/globals';
import type { Finding, FindingKind } from '../oracle/finding.ts';
import { namedPlans } from '../stories/story-plans.ts';
import { isLostPage, KnownFailures } from './known-failures.ts';

function violations(...kinds: FindingKind[]): Finding[] {
  return kinds.map((kind) => ({ kind, atMs: 0, message: '' }));
}

describe('KnownFailures', () => {
  const directory = mkdtempSync(join(tmpdir(), 'tocsin-known-failures-'));
  const file = join(directory, 'list.json');
  beforeEach(() => writeFileSync(file, '{"a": ["late", "muted"], "b": ["late"]}'));
  afterAll(() => rmSync(directory, { recursive: true }));

  it.each([
    ['passes the listed kinds in any order', 'a', violations('muted', 'late', 'late'), undefined],
    ['passes an unlisted plan without violations', 'c', [], undefined],
    ['fails an unlisted plan', 'c', violations('late'), 'expected no violation, got late'],
    ['fails a new kind', 'b', violations('late', 'lost'), 'expected late, got late and lost'],
    ['fails a listed plan that starts to pass', 'b', [], 'expected late, got no violation'],
  ])('%s', (_title, name, found, expected) => {
    expect(new KnownFailures(file).check(name, found)).toBe(expected);
  });

  it('updates only the plans that ran', () => {
    const list = new KnownFailures(file);
    list.update('b', []);
    list.update('c', violations('lost'));
    const saved = new KnownFailures(file);
    expect(saved.names).toEqual(['a', 'c']);
    expect(saved.check('c', violations('lost'))).toBeUndefined();
  });

  it('lists only story plans that exist', () => {
    const plans = new Map(namedPlans());
    expect(new KnownFailures().names.filter((name) => !plans.has(name))).toEqual([]);
  });
});

describe('isLostPage', () => {
  it.each([
    [{ kind: 'lost', status: 'firing' }, true],
    [{ kind: 'lost step' }, true],
    [{ kind: 'swallowed page' }, true],
    [{ kind: 'lost', status: 'resolved' }, false],
    [{ kind: 'late', status: 'firing' }, false],
  ] as const)('of %j is %s', (finding, expected) => {
    expect(isLostPage({ ...finding, atMs: 0, message: '' })).toBe(expected);
  });
});
