import { describe, expect, it } from '@jest/globals';
import { NO_FIRING } from './firing.ts';
import { firingAssigner, lastFiring, unseenEnd } from './new-firing.ts';
import { ended, fires, ongoing, resolves } from './testing/messages.ts';

const NOW_MS = 100_000;

describe('lastFiring', () => {
  const resolved = resolves(10, 50);

  it.each([
    ['continues while the alert fires', fires(10, 50), undefined, ongoing(10)],
    ['continues while a group has yet to report the resolution', resolved, resolved, ongoing(10)],
    ['continues if only the store has collected the alert', undefined, resolved, ongoing(10)],
    [
      'has ended once one group has reported it',
      { ...resolved, firing: ended(10, 50) },
      resolved,
      ended(10, 50),
    ],
    ['has ended if no group will report it', resolved, undefined, ended(10, 50)],
    ['is unknown for an unknown alert', undefined, undefined, undefined],
  ])('%s', (_, existing, grouped, expected) => {
    const groups = { ongoing: () => grouped, loggedResolutionMs: () => undefined };
    expect(lastFiring(resolved.labels, existing, groups, NOW_MS)).toEqual(expected);
  });
});

describe('unseenEnd', () => {
  const partitioned = { mayFollowUnseenEnd: true };
  // A second sender gave a later start.
  const existing = fires(10, 50, { senderTimes: { startsAtMs: 20_000 } });

  it.each([
    ['a later start and a logged resolution', fires(90, 100), 60_000, ended(10, 60)],
    ['a later start during a partition', fires(90, 100, partitioned), undefined, ended(10, 99.999)],
    ['only a later start', fires(90, 100), undefined, undefined],
    ['the same start', fires(10, 100, partitioned), 60_000, undefined],
    ["the second sender's start", fires(20, 100, partitioned), 60_000, undefined],
    ['no start from the sender', fires(100, 100, { timeout: true }), 60_000, undefined],
    ['a resolution', resolves(90, 100), 60_000, undefined],
  ])('with %s', (_, incoming, loggedMs, expected) => {
    const groups = { ongoing: () => undefined, loggedResolutionMs: () => loggedMs };
    expect(unseenEnd(existing, incoming, groups)).toEqual(expected);
  });
});

describe('firingAssigner', () => {
  it.each([
    ['continues a firing, whatever the start', fires(90, 100), ongoing(10), NOW_MS, ongoing(10)],
    [
      'follows an ended firing, whatever the start',
      fires(10, 100),
      ended(10, 50),
      0,
      ongoing(100, 50),
    ],
    ['begins an unknown alert now', fires(10, 100), undefined, NOW_MS, ongoing(100)],
    ['begins it at its start on an empty disk', fires(10, 100), undefined, -Infinity, ongoing(10)],
    [
      'begins it after the previous process on a kept disk',
      fires(10, 100),
      undefined,
      80_000,
      ongoing(80),
    ],
    ['leaves the end to a flush', resolves(10, 100), ongoing(10), NOW_MS, ongoing(10)],
    [
      'begins nothing for an unknown resolved alert',
      resolves(10, 100),
      undefined,
      NOW_MS,
      NO_FIRING,
    ],
  ])('%s', (_, alert, last, earliestMs, expected) => {
    expect(firingAssigner(NOW_MS, earliestMs)(alert, last)).toEqual(expected);
  });

  it('shares one record among the alerts of a request that have the same start', () => {
    const assign = firingAssigner(NOW_MS, 0);
    const [a, b, c] = [10, 10, 20].map((start) => assign(fires(start, 100), undefined));
    expect(b).toBe(a);
    expect([a, c]).toEqual([ongoing(10), ongoing(20)]);
  });

  it('begins an internal alert at its start, also after an ended firing', () => {
    const assign = firingAssigner(NOW_MS, NOW_MS, true);
    expect(assign(fires(70, 100), ended(10, 50))).toEqual(ongoing(70, 50));
  });
});
