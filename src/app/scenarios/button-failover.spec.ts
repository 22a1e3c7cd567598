import { describe, expect, it } from '@jest/globals';
import { TestCluster } from '../testing/test-cluster.ts';
import { MINUTE_MS } from '../../base/duration.ts';
import { stub } from '../../base/testing/stub.ts';
import { TRANSPORTS } from '../../cluster/link/testing/test-network.ts';
import type { HttpSender } from '../../go/http-client/http-sender.ts';
import { MemoryDisk } from '../../state/testing/memory-store.ts';
import { ButtonConnections } from '../../on-call/responding/buttons/button-connections.ts';

const FILES = {
  main: '{ route: { receiver: ops }, receivers: [{ name: ops }] }',
  extensions:
    'acknowledge: { link_key_file: link.key, ntfy: { url: http://ntfy, topic: answers } }',
};

/** How ntfy responds to the subscriptions of one replica. A number is an HTTP status. */
type Path = 'open' | 'unreachable' | number;

/** The replicas `a`, `b` and `c`, each with its own path to ntfy. */
async function startLab(transport: (typeof TRANSPORTS)[number]) {
  const cluster = new TestCluster(transport, FILES);
  const paths = new Map<string, Path>();
  const disconnects = new Map<string, () => void>();
  const senderOf = (name: string): HttpSender => ({
    send: ({ signal, streamBody }) =>
      new Promise((resolve, reject) => {
        const path = paths.get(name) ?? 'open';
        if (path === 'unreachable') throw new Error('connection refused');
        if (path !== 'open') {
          resolve({ status: path, headers: {}, body: '' });
          return;
        }
        const write = streamBody?.({});
        const keepAlive = (event: string): void => {
          write?.(Buffer.from(`{"event":"${event}"}\n`));
          timer = cluster.network.clock.after(45_000, () => keepAlive('keepalive'));
        };
        let timer = cluster.network.clock.after(0, () => keepAlive('open'));
        const disconnect = (): void => {
          timer.cancel();
          reject(new Error('connection reset'));
        };
        disconnects.set(name, disconnect);
        signal.addEventListener('abort', disconnect);
      }),
    redact: (text) => text,
    close: () => Promise.resolve(),
  });
  const { parts } = await cluster.start('a', { httpSender: senderOf('a') });
  for (const name of ['b', 'c']) await cluster.start(name, { httpSender: senderOf(name) });
  await cluster.advance(MINUTE_MS);

  return {
    setPaths(changed: Readonly<Record<string, Path>>): void {
      for (const [name, path] of Object.entries(changed)) {
        paths.set(name, path);
        disconnects.get(name)?.();
      }
    },
    /** The replicas that listen or try to, such as `a down, b connected`. */
    async listenersAfter(ms: number): Promise<string> {
      await cluster.advance(ms);
      const status = parts.app.get(ButtonConnections).status();
      await cluster.advance(1000);
      return (await status)
        .map(({ replica = '', connected }) => `${replica} ${connected ? 'connected' : 'down'}`)
        .join(', ');
    },
  };
}

describe.each(TRANSPORTS)('a listener for button presses with %s', (transport) => {
  it('is replaced while it cannot connect, but not in a short outage', async () => {
    const lab = await startLab(transport);
    lab.setPaths({ a: 'unreachable' });
    expect(await lab.listenersAfter(25_000)).toBe('a down');
    expect(await lab.listenersAfter(15_000)).toBe('a down, b connected');
    expect(await lab.listenersAfter(5 * MINUTE_MS)).toBe('a down, b connected');
    lab.setPaths({ a: 'open' });
    expect(await lab.listenersAfter(MINUTE_MS)).toBe('a connected');
  });

  it('is replaced by the third replica if the second cannot connect either', async () => {
    const lab = await startLab(transport);
    lab.setPaths({ a: 'unreachable', b: 502 });
    expect(await lab.listenersAfter(70_000)).toBe('a down, b down, c connected');
  });
});

describe('a listener that the service rejects', () => {
  it.each([401, 403, 409, 429])('is not replaced after status %i', async (status) => {
    const lab = await startLab('gossip');
    lab.setPaths({ a: status });
    expect(await lab.listenersAfter(5 * MINUTE_MS)).toBe('a down');
  });

  it('is the only one to retry a wrong token after an outage', async () => {
    const lab = await startLab('gossip');
    lab.setPaths({ a: 'unreachable', b: 'unreachable', c: 'unreachable' });
    expect(await lab.listenersAfter(2 * MINUTE_MS)).toBe('a down, b down, c down');
    lab.setPaths({ a: 401, b: 401, c: 401 });
    expect(await lab.listenersAfter(MINUTE_MS)).toBe('a down');
  });
});

it('a server that waits for the data directory listens only once it has received an alert', async () => {
  const cluster = new TestCluster('gossip', FILES);
  const disk = new MemoryDisk();
  disk.isInUse = true;
  let subscriptions = 0;
  const httpSender = stub<HttpSender>({
    send: () => new Promise(() => subscriptions++),
  });
  const waiting = await cluster.start('a', { disk, httpSender });
  await cluster.advance(MINUTE_MS);
  expect(subscriptions).toBe(0);
  waiting.post({ labels: { alertname: 'DiskFull' } });
  await cluster.advance(2000);
  expect(subscriptions).toBe(1);
});
