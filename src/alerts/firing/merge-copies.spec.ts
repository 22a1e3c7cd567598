import { describe, expect, it } from '@jest/globals';
import { mergeAfterEnd, mergeFiringCopies, mergeResolvedFiring } from './merge-copies.ts';
import { senderTimesOf } from './sender-times.ts';
import { ended, fires, ongoing } from './testing/messages.ts';

describe('mergeFiringCopies', () => {
  const [first, second, afterEnd] = [
    fires(10, 50),
    fires(40, 50),
    fires(40, 50, { firing: ongoing(40, 30) }),
  ];

  it.each([
    ['takes the earlier start from the older copy', second, first, ongoing(10)],
    ['takes the earlier start from the newer copy', first, second, ongoing(10)],
    ['drops the start of an older copy whose firing has ended', afterEnd, first, ongoing(40, 30)],
    ['drops the start of a newer copy whose firing has ended', first, afterEnd, ongoing(40, 30)],
  ])('%s', (_, newer, older, firing) => {
    const merged = mergeFiringCopies(newer, older);
    expect(merged).toMatchObject({ startsAtMs: firing.sinceMs, firing });
    expect(senderTimesOf(merged).startsAtMs).toBe(40_000);
  });
});

describe('mergeAfterEnd', () => {
  it.each([
    ["ignores an expiry of the peer's copy", fires(10, 50), ended(10), ongoing(10)],
    ['keeps a firing that began after the end', fires(40, 50), ended(10, 30), ongoing(40, 30)],
    [
      'begins the next firing of a resent alert at the end',
      fires(10, 50),
      ended(10, 30),
      ongoing(30.001, 30),
    ],
    [
      'begins that of any other at its last message',
      fires(10, 50, { endsAtMs: 1e9 }),
      ended(10, 30),
      ongoing(50, 30),
    ],
  ])('%s', (_, alert, end, firing) => {
    expect(mergeAfterEnd(alert, end)).toMatchObject({ firing });
  });

  it('makes the next firing supersede the copy that missed the end', () => {
    expect(mergeAfterEnd(fires(10, 50), ended(10, 30)).version).toBe(50_001);
  });
});

describe("mergeResolvedFiring, for a firing that began here after a peer's had ended", () => {
  const senderTimes = { startsAtMs: 10_000, resolvedAtMs: 20_000, resentUntilMs: 250_000 };
  const end = { status: 'resolved', firing: ended(10, 20), senderTimes, endsAtMs: 20_000 } as const;
  const resend = { status: 'firing', senderTimes: { startsAtMs: 10_000 } } as const;

  it.each([
    ['the same resolution', {}, end.firing],
    ['a resend from before the resolution', { ...resend, endsAtMs: 250_000 }, end.firing],
    [
      'a later resolution',
      { senderTimes: { ...senderTimes, resolvedAtMs: 70_000 } },
      ongoing(60, 20),
    ],
    ['a later resend', { ...resend, endsAtMs: 300_000 }, ongoing(60, 20)],
    ['no times from its sender', { senderTimes: {} }, ongoing(60, 20)],
  ])('with %s', (_, ours, expected) => {
    expect(mergeResolvedFiring({ ...end, firing: ongoing(60), ...ours }, end)).toMatchObject({
      ...expected,
    });
  });

  it('keeps the original record if the peer that read the firing late reports first', () => {
    const late = { ...end, firing: ongoing(60) };
    expect(mergeResolvedFiring(end, late)).toBe(end.firing);
  });
});
