import { describe, expect, it } from '@jest/globals';
import { Registry } from '@prometheus-io/client';
import { MINUTE_MS } from '../../../base/duration.ts';
import { Secret } from '../../../base/secret.ts';
import { ManualClock } from '../../../base/testing/manual-clock.ts';
import { MemoryLogger } from '../../../base/testing/memory-logger.ts';
import { SeededRandom } from '../../../base/testing/seeded-random.ts';
import type { HttpRequest, HttpSender } from '../../../go/http-client/http-sender.ts';
import { DEFAULT_HTTP_CONFIG } from '../../../go/http-client/config/schema.ts';
import type { Press } from '../../../receivers/buttons/listener.ts';
import { NtfyListener } from '../../../receivers/kinds/ntfy/listener.ts';
import { senderDeps } from '../../../receivers/testing/senders.ts';
import { ButtonConnection } from './button-connection.ts';
import { ButtonsMetrics } from './buttons.metrics.ts';

/** Connects to an ntfy server that responds with `status`, or else keeps each subscription open. */
async function connect(status?: number) {
  const clock = new ManualClock();
  const requests: HttpRequest[] = [];
  const presses: Press[] = [];
  const sender: HttpSender = {
    send: (request) =>
      new Promise((resolve) => {
        requests.push(request);
        const respond = (): void => resolve({ status: status ?? 200, headers: {}, body: '' });
        if (status !== undefined || request.method === 'POST') respond();
        else request.signal.addEventListener('abort', respond);
      }),
    redact: (text) => text,
    close: () => Promise.resolve(),
  };
  const config = {
    http: DEFAULT_HTTP_CONFIG,
    url: new Secret('http://127.0.0.1/ntfy/'),
    topic: 'answers',
    answerUrl: '',
  };
  const connection = new ButtonConnection('ntfy', new NtfyListener(config), {
    http: { create: () => sender, deps: senderDeps({ clock, random: new SeededRandom(1) }) },
    handler: { handle: async (_service, press) => void presses.push(press) },
    metrics: new ButtonsMetrics(new Registry()),
    logger: new MemoryLogger(),
  });
  await clock.advance(0);
  /** Delivers events in chunks that split lines. */
  const stream = (...events: readonly object[]): void => {
    const bytes = Buffer.from(events.map((event) => `${JSON.stringify(event)}\n`).join(''));
    for (let at = 0; at < bytes.length; at += 7)
      requests.at(-1)?.streamBody?.({})(bytes.subarray(at, at + 7));
  };
  return { clock, requests, presses, connection, stream };
}

const REPLY = { text: '', isAnnounced: false, needsAction: false, token: undefined };
const OPEN = { event: 'open', time: 100 };
const message = (id: string, time: number, text = id): object => ({
  event: 'message',
  id,
  time,
  message: text,
});

describe('a connection to ntfy', () => {
  it('marks cached messages as replays, and skips oversized ones', async () => {
    const { stream, presses } = await connect();
    stream(OPEN, message('old', 99), message('large', 100, 'x'.repeat(5000)), message('new', 100));
    expect(presses).toMatchObject([
      { token: 'old', isReplay: true },
      { token: 'new', isReplay: false },
    ]);
  });

  it('marks the presses of an outage as replays, because a substitute may have replied', async () => {
    const { clock, stream, presses } = await connect();
    stream(OPEN);
    await clock.advance(2 * MINUTE_MS);
    stream({ ...OPEN, time: 220 }, message('missed', 150), message('new', 220));
    expect(presses).toMatchObject([{ isReplay: true }, { isReplay: false }]);
  });

  it('replaces a silent subscription, and resumes after the last message', async () => {
    const { clock, stream, requests, connection } = await connect();
    stream(OPEN, message('last', 100));
    await clock.advance(90_000);
    stream({ event: 'keepalive' });
    await clock.advance(90_000);
    expect(connection.isConnected).toBe(true);
    await clock.advance(20_000);
    expect(connection).toMatchObject({
      isConnected: false,
      lastError: { message: 'no keepalive event within 100 s' },
    });
    expect(requests.map(({ url }) => url)).toEqual([
      'http://127.0.0.1/ntfy/answers/json?since=15m',
      'http://127.0.0.1/ntfy/answers/json?since=last',
    ]);
  });

  // By default, ntfy allows an address one failed login a minute, and one request every five seconds.
  it.each([
    [401, 60],
    [502, 150],
    [200, 150],
  ])('leaves the rate limits to pages if the status is %i', async (status, maxPerHour) => {
    const { clock, requests, connection } = await connect(status);
    await clock.advance(60 * MINUTE_MS);
    expect(requests.length).toBeGreaterThan(30);
    expect(requests.length).toBeLessThan(maxPerHour);
    expect(connection.lastError).toBeDefined();
  });

  it('limits the replies to a topic, but not the confirmations', async () => {
    const { stream, presses, requests } = await connect();
    stream(OPEN, message('token', 100));
    const reply = (address: string, isAcknowledged: boolean) =>
      presses[0]?.reply({ ...REPLY, address, isAcknowledged }, new AbortController().signal);
    for (let i = 0; i < 100; i++) await reply('alice', false);
    expect(requests).toHaveLength(1 + 10);
    expect([await reply('alice', true), await reply('bob', false)]).toMatchObject([
      { kind: 'sent' },
      { kind: 'sent' },
    ]);
  });

  it('limits replies with a button separately from the others', async () => {
    const { stream, presses } = await connect();
    stream(OPEN, message('token', 100));
    const reply = (token?: string) =>
      presses[0]?.reply(
        { ...REPLY, address: 'alice', isAcknowledged: false, token },
        new AbortController().signal,
      );
    for (let i = 0; i < 10; i++) await reply();
    expect([await reply(), await reply('remaining')]).toMatchObject([undefined, { kind: 'sent' }]);
    for (let i = 1; i < 10; i++) await reply('remaining');
    expect(await reply('remaining')).toBeUndefined();
  });

  it('translates the button of a reply', async () => {
    const { stream, presses, requests } = await connect();
    stream(OPEN, message('token', 100));
    await presses[0]?.reply(
      {
        ...REPLY,
        address: 'alice',
        isAcknowledged: true,
        token: 'remaining',
        buttonLanguage: 'zh',
      },
      new AbortController().signal,
    );
    expect(requests.at(-1)?.body).toContain('"label":"确认"');
  });

  it('does not reconnect after it is stopped', async () => {
    const { clock, requests, connection } = await connect();
    await connection.stop();
    await clock.advance(10 * MINUTE_MS);
    expect(requests.map(({ signal }) => signal.aborted)).toEqual([true]);
  });
});
