import { beforeEach, describe, expect, it } from '@jest/globals';
import type { Endpoint } from '../../../../base/endpoint.ts';
import type { Random } from '../../../../base/random.ts';
import { ManualClock } from '../../../../base/testing/manual-clock.ts';
import type { StreamMessage } from '../../wire/messages.ts';
import { type LinkConditions, MemoryNetwork, PERFECT_LINK } from './memory-network.ts';
import type { Transport } from '../transport.ts';

/** Seeded random number generator. */
class Lcg implements Random {
  #x: number;

  constructor(seed: number) {
    this.#x = seed;
  }

  next(): number {
    this.#x = (Math.imul(this.#x, 1664525) + 1013904223) >>> 0;
    return this.#x / 2 ** 32;
  }

  bytes(count: number): Uint8Array {
    return Uint8Array.from({ length: count }, () => Math.floor(this.next() * 256));
  }
}

const A: Endpoint = { host: '10.0.0.1', port: 9094 };
const B: Endpoint = { host: '10.0.0.2', port: 9094 };
const ping: StreamMessage = { kind: 'ping', seqNo: 1, node: '', source: undefined };
const ack: StreamMessage = { kind: 'ack', seqNo: 1, payload: new Uint8Array(0) };
const coded = (code: string): unknown => expect.objectContaining({ code });

let clock: ManualClock;
let network: MemoryNetwork;
let a: Transport;
let b: Transport;
/** Packets received by B, with their times. */
let received: { readonly byte: number; readonly atMs: number }[];

beforeEach(() => {
  clock = new ManualClock();
  received = [];
  network = new MemoryNetwork({ clock, random: new Lcg(1) });
  a = network.transport(A);
  b = network.transport(B);
  listen(b);
});

function listen(transport: Transport): void {
  transport.start({
    packet: (bytes) => void received.push({ byte: bytes[0] ?? -1, atMs: clock.monotonic() }),
    request: (message) => Promise.resolve(message.kind === 'ping' ? ack : undefined),
  });
}

function conditions(faults: Partial<LinkConditions>): void {
  network.link = () => ({ ...PERFECT_LINK, ...faults });
}

function sendMany(count = 1_000): void {
  for (let i = 0; i < count; i++) a.send(B, Uint8Array.of(i % 256));
}

describe('in-memory packets', () => {
  it('arrive with the content they had when sent', async () => {
    const bytes = Uint8Array.of(7);
    a.send(B, bytes);
    bytes[0] = 8;
    expect(received).toEqual([]);
    await clock.advance(1);
    expect(received.map(({ byte }) => byte)).toEqual([7]);
  });

  it('are lost, duplicated and reordered at about the configured rates', async () => {
    conditions({ loss: 0.2, duplication: 0.1, reordering: 0.3, delayMs: [5, 5] });
    sendMany();
    await clock.advance(20);
    const { sent, lost, duplicated, reordered } = network.counts;
    expect(sent).toBe(1_000);
    expect(lost / sent).toBeCloseTo(0.2, 1);
    expect(duplicated / (sent - lost)).toBeCloseTo(0.1, 1);
    expect(received).toHaveLength(sent - lost + duplicated);
    expect(received.filter(({ atMs }) => atMs === 15)).toHaveLength(reordered);
  });

  it('have a delay within the configured range', async () => {
    conditions({ delayMs: [100, 300] });
    sendMany();
    await clock.advance(99);
    expect(received).toEqual([]);
    await clock.advance(201);
    expect(received).toHaveLength(1_000);
    expect(received.some(({ atMs }) => atMs < 120)).toBe(true);
    expect(received.some(({ atMs }) => atMs > 280)).toBe(true);
  });

  it('are dropped in the direction of a cut, including those in flight', async () => {
    conditions({ delayMs: [10, 10] });
    sendMany(1);
    await clock.advance(5);
    network.link = (from) => ({ ...PERFECT_LINK, cut: from.host === A.host });
    sendMany(1);
    const back: number[] = [];
    a.start({
      packet: (bytes) => void back.push(bytes.length),
      request: () => Promise.resolve(undefined),
    });
    b.send(A, Uint8Array.of(1, 2));
    await clock.advance(50);
    expect(received).toEqual([]);
    expect(back).toEqual([2]);
    expect(network.counts.cut).toBe(2);
  });

  it('are reproducible with the same seed', async () => {
    const run = async (seed: number): Promise<unknown> => {
      received = [];
      clock = new ManualClock();
      network = new MemoryNetwork({ clock, random: new Lcg(seed) });
      a = network.transport(A);
      listen(network.transport(B));
      conditions({ loss: 0.3, duplication: 0.3, reordering: 0.3, delayMs: [1, 50] });
      sendMany(100);
      await clock.advance(500);
      return received;
    };
    expect(await run(5)).toEqual(await run(5));
    expect(await run(5)).not.toEqual(await run(6));
  });

  it('are dropped for an unbound or closed endpoint', async () => {
    a.send({ host: '10.0.0.9', port: 1 }, Uint8Array.of(1));
    a.send(B, Uint8Array.of(1));
    await b.close();
    await clock.advance(10);
    expect(received).toEqual([]);
  });
});

describe('in-memory streams', () => {
  /** Sends a request and advances the clock until it settles. */
  async function request(message = ping, to = B): Promise<unknown> {
    const response = a.request(to, message, 1_000).catch((error: unknown) => error);
    await clock.advance(2_000);
    return response;
  }

  it('return the response, if the message kind has one', async () => {
    expect(await request()).toEqual(ack);
    expect(await request({ kind: 'user', data: Uint8Array.of(1) })).toBeUndefined();
    expect(network.counts.streams).toBe(2);
  });

  it('fail immediately on an unbound endpoint or a missing response', async () => {
    expect(await request(ping, { host: '10.0.0.9', port: 1 })).toEqual(coded('gossip-unreachable'));
    const pushPull = { kind: 'push/pull', join: true, members: [] } as const;
    expect(await request({ ...pushPull, userState: new Uint8Array(0) })).toEqual(
      coded('gossip-broken-off'),
    );
  });

  it.each([
    ['there', A.host],
    ['back', B.host],
  ])('time out where the way %s is cut', async (_name, host) => {
    network.link = (from) => ({ ...PERFECT_LINK, cut: from.host === host });
    expect(await request()).toEqual(coded('gossip-timeout'));
    expect(clock.pendingCount).toBe(0);
  });

  it('are delayed by a lossy link', async () => {
    conditions({ loss: 0.5 });
    const response = a.request(B, ping, 60_000);
    let isListening = false;
    void response.then(() => (isListening = true));
    await clock.advance(100);
    expect(isListening).toBe(false);
    await clock.advance(60_000);
    expect(await response).toEqual(ack);
    conditions({ loss: 1 });
    expect(await request()).toEqual(coded('gossip-timeout'));
  });

  it('fail when the transport closes', async () => {
    const response = a.request(B, ping, 1_000);
    await Promise.all([a.close(), expect(response).rejects.toEqual(coded('gossip-closed'))]);
    await expect(a.request(B, ping, 1_000)).rejects.toEqual(coded('gossip-closed'));
    // The endpoint is free again.
    expect(network.transport(A).bound).toBe(A);
    expect(() => network.transport(A)).toThrow(coded('gossip-busy'));
  });
});
