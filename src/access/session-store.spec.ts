import { describe, expect, it } from '@jest/globals';
import { DAY_MS } from '../base/duration.ts';
import { ManualClock } from '../base/testing/manual-clock.ts';
import type { SessionReference } from './session-store.ts';
import { testSessionStore } from './testing/session-store.ts';

/** `order` is the position of the sign-in in time. */
function sessionOf(clock: ManualClock, user: string, order: number): SessionReference {
  return { subject: user, token: `${user} ${order}`, expiresAtMs: clock.now() + DAY_MS + order };
}

describe('revocations', () => {
  it('end one session, and expire with it', async () => {
    const clock = new ManualClock();
    const { store, size } = testSessionStore(clock);
    const [older, revoked] = [sessionOf(clock, 'ann', 0), sessionOf(clock, 'ann', 1)];
    await store.revoke(revoked);
    expect([store.isRevoked(older), store.isRevoked(revoked)]).toEqual([false, true]);
    await clock.advance(2 * DAY_MS);
    await store.revoke(sessionOf(clock, 'bob', 0));
    expect(size()).toBe(1);
  });

  it('of one user are limited, without reviving a session or ending a later one', async () => {
    const clock = new ManualClock();
    const { store, size } = testSessionStore(clock);
    const sessions = Array.from({ length: 100 }, (_, i) => sessionOf(clock, 'ann', (i * 7) % 100));
    for (const session of sessions) await store.revoke(session);
    expect(size()).toBe(21);
    expect(sessions.filter((session) => !store.isRevoked(session))).toEqual([]);
    const others = [sessionOf(clock, 'ann', 100), sessionOf(clock, 'bob', 0)];
    expect(others.filter((session) => store.isRevoked(session))).toEqual([]);
  });

  it('of all users are limited too', async () => {
    const clock = new ManualClock();
    const { store, size } = testSessionStore(clock);
    const sessions = Array.from({ length: 2050 }, (_, i) => sessionOf(clock, `user ${i}`, i));
    for (const session of sessions) await store.revoke(session);
    expect(size()).toBe(2001);
    expect(sessions.filter((session) => !store.isRevoked(session))).toEqual([]);
    expect(store.isRevoked(sessionOf(clock, 'ann', 2050))).toBe(false);
  });
});

it('generates the next key before a session could outlive the current one', async () => {
  const clock = new ManualClock();
  const { store } = testSessionStore(clock);
  const keysAfter = async (days: number): Promise<string[]> => {
    await clock.advance(days * DAY_MS);
    await store.ensureKey(7 * DAY_MS);
    return store.keys.map((key) => key.reveal());
  };
  const [first] = await keysAfter(0);
  expect(await keysAfter(29)).toEqual([first]);
  expect(await keysAfter(1)).toEqual([expect.any(String), first]);
});
