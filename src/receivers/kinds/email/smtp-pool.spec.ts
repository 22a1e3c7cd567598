import { describe, expect, it } from '@jest/globals';
import { stub } from '../../../base/testing/stub.ts';
import { VirtualClock } from '../../../base/time/virtual-clock.ts';
import { SmtpPool } from './smtp-pool.ts';
import type { SmtpSession } from './smtp-session.ts';

const { signal } = new AbortController();
const CONNECT_MS = 30;

/** Sends ten emails every 100 ms for four seconds. A delay ends when the server has the email. */
async function storm(acceptMs: number): Promise<{ connections: number; delaysMs: number[] }> {
  const clock = new VirtualClock(0);
  const pool = new SmtpPool(clock, 'mail.test');
  const sleep = (ms: number): Promise<void> => new Promise((resolve) => clock.after(ms, resolve));
  const mailsBySession = new Map<SmtpSession, number>();
  const delaysMs: number[] = [];
  const connect = async (): Promise<SmtpSession> => {
    await sleep(CONNECT_MS);
    const session: SmtpSession = stub<SmtpSession>({
      isReusable: true,
      isReady: () => Promise.resolve(true),
      quit: () => Promise.resolve(),
      get mails() {
        return mailsBySession.get(session) ?? 0;
      },
    });
    return session;
  };
  const send = async (): Promise<void> => {
    const startMs = clock.monotonic();
    const release = await pool.semaphore.acquire('team', signal);
    const session = (await pool.takeIdle('', signal)) ?? (await pool.open(connect));
    mailsBySession.set(session, session.mails + 1);
    delaysMs.push(clock.monotonic() - startMs);
    await sleep(acceptMs);
    pool.put(session, '');
    release('accepted');
  };
  for (let batch = 0; batch < 40; batch++) {
    for (let i = 0; i < 10; i++) void send();
    await clock.advance(100);
  }
  await clock.advance(1000);
  return { connections: mailsBySession.size, delaysMs };
}

it('SmtpPool keeps no idle connection while a server with one process has others waiting', async () => {
  const clock = new VirtualClock(0);
  const pool = new SmtpPool(clock, 'mail.test');
  let lastClose: Promise<unknown> = Promise.resolve();
  const connect = async (): Promise<SmtpSession> => {
    const { promise, resolve } = Promise.withResolvers<undefined>();
    const previousClose = lastClose;
    lastClose = promise;
    await previousClose;
    return stub<SmtpSession>({ isReusable: true, mails: 1, quit: async () => resolve(undefined) });
  };
  let sent = 0;
  for (let i = 0; i < 20; i++) {
    void pool.open(connect).then((session) => {
      sent++;
      pool.put(session, '');
    });
  }
  await clock.advance(300);
  expect(sent).toBe(20);
});

describe('SmtpPool at 100 emails a second', () => {
  it.each([60, 105, 150])(
    'reuses connections if the server accepts an email in %d ms',
    async (acceptMs) => {
      const { connections, delaysMs } = await storm(acceptMs);
      expect(delaysMs).toHaveLength(400);
      // Ten emails per connection make 40 the minimum.
      expect(connections).toBeLessThanOrEqual(60);
      expect(Math.max(...delaysMs)).toBeLessThanOrEqual(300);
    },
  );
});
