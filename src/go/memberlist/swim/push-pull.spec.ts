import { describe, expect, it } from '@jest/globals';
import { incompatibility, pushPullDelayMs } from './push-pull.ts';
import { SwimHarness, listed } from './testing/harness.ts';

describe('the schedule', () => {
  it.each([
    [1, 60],
    [32, 60],
    [33, 120],
    [64, 120],
    [65, 180],
    [256, 240],
  ])('with %d members, runs every %d s', (n, seconds) => {
    expect(pushPullDelayMs(60_000, n)).toBe(seconds * 1000);
  });

  it('starts within the first interval, then runs periodically', () => {
    const harness = new SwimHarness();
    harness.addMembers(2);
    harness.advance(29_999);
    expect(harness.effects('push/pull')).toEqual([]);
    harness.advance(1);
    expect(harness.effects('push/pull')).toMatchObject([{ member: { state: 'alive' } }]);
    harness.advance(59_999);
    expect(harness.effects('push/pull')).toHaveLength(1);
    harness.advance(1);
    expect(harness.effects('push/pull')).toHaveLength(2);
  });

  it('picks only alive members, and none when alone', () => {
    const harness = new SwimHarness({ probeIntervalMs: 0 });
    harness.addMembers(2);
    harness.receive({ kind: 'dead', incarnation: 1, node: 'm1', from: 'm9' });
    harness.receive({ kind: 'dead', incarnation: 1, node: 'm2', from: 'm2' });
    harness.advance(600_000);
    expect(harness.effects('push/pull')).toEqual([]);
  });
});

describe('versions', () => {
  const ours = [listed(0), listed(1)];
  it.each<[string, readonly number[], boolean]>([
    ['the usual ones', [1, 5, 2, 0, 0, 0], true],
    ['an old member', [1, 2, 2, 0, 0, 0], true],
    ['a newer one', [2, 7, 2, 0, 0, 0], true],
    ['none', [], false],
    ['a missing delegate triple', [1, 5, 2], false],
    ['one that understands only 1', [1, 1, 1, 0, 0, 0], false],
    ['one that does not understand 2', [3, 5, 3, 0, 0, 0], false],
    ['one that speaks what it does not understand', [1, 5, 6, 0, 0, 0], false],
    ['another delegate version', [1, 5, 2, 0, 0, 1], false],
    ['a least delegate version that we do not speak', [1, 5, 2, 1, 2, 1], false],
  ])('of a remote list: %s', (_, versions, compatible) => {
    expect(incompatibility([listed(7), listed(8, { versions })], ours) === undefined).toBe(
      compatible,
    );
  });

  it('one incompatible member in either list fails the merge, even if dead', () => {
    const bad = listed(8, { state: 'dead', versions: [1, 5, 9, 0, 0, 0] });
    expect(incompatibility([listed(7), bad], ours)).toMatch(/protocol version 9 of member "m8"/);
    expect(incompatibility([listed(7)], [...ours, bad])).toMatch(/m8/);
  });

  it('dead members set no bounds', () => {
    const narrow = listed(8, { state: 'dead', versions: [4, 5, 4, 0, 0, 0] });
    expect(incompatibility([listed(7), narrow], ours)).toBeUndefined();
    expect(incompatibility([listed(7), { ...narrow, state: 'alive' }], ours)).toMatch(/m7/);
  });
});
