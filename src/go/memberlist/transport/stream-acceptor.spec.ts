import { type Duplex, duplexPair } from 'node:stream';
import { beforeEach, describe, expect, it } from '@jest/globals';
import { ManualClock } from '../../../base/testing/manual-clock.ts';
import { finish } from '../../../base/time-slices.ts';
import { compressed } from '../wire/compression.ts';
import { labelHeader } from '../wire/label.ts';
import type { PushPull, StreamMessage } from '../wire/messages.ts';
import { encodeStream } from '../wire/stream.ts';
import { StreamDecoder } from '../wire/stream-decoder.ts';
import { StreamAcceptor } from './stream-acceptor.ts';
import { RecordingObserver } from './testing/recording-observer.ts';

const FROM = { host: '10.0.0.1', port: 4711 };
const plain = { compress: false };
const ping: StreamMessage = { kind: 'ping', seqNo: 5, node: '', source: undefined };
const ack: StreamMessage = { kind: 'ack', seqNo: 5, payload: new Uint8Array(0) };
const pushPull: PushPull = {
  kind: 'push/pull',
  join: false,
  members: [],
  userState: new Uint8Array(3_000).fill(1),
};

let clock: ManualClock;
let observer: RecordingObserver;
let received: StreamMessage[];

beforeEach(() => {
  clock = new ManualClock();
  observer = new RecordingObserver();
  received = [];
});

function acceptor(label = '', maxBufferedBytes?: number): StreamAcceptor {
  const options = { label, compress: true, timeoutMs: 10_000 };
  const made = new StreamAcceptor(options, { clock, observer }, maxBufferedBytes);
  made.start({
    packet: () => undefined,
    request: (message) => {
      received.push(message);
      if (message.kind === 'error') throw new TypeError('a bug');
      const responses = { 'push/pull': pushPull, ping: ack, user: undefined, ack: undefined };
      return Promise.resolve(responses[message.kind]);
    },
  });
  return made;
}

function open(to: StreamAcceptor): Duplex {
  const [ours, theirs] = duplexPair();
  ours.on('error', () => undefined);
  to.accept(theirs, FROM);
  return ours;
}

/** Reads until the peer closes the stream. */
async function readResponse(stream: Duplex): Promise<StreamMessage | undefined> {
  const decoder = new StreamDecoder();
  let response: StreamMessage | undefined;
  stream.on('data', (chunk: Uint8Array) => (response ??= finish(decoder.push(chunk))));
  await new Promise<void>((resolve) => stream.once('end', resolve).once('close', resolve));
  return response;
}

describe('incoming streams', () => {
  it('get one response and are closed', async () => {
    const to = acceptor();
    const stream = open(to);
    const response = readResponse(stream);
    stream.write(finish(encodeStream(ping, plain)));
    expect(await response).toEqual(ack);
    const second = open(to);
    const state = readResponse(second);
    second.write(finish(encodeStream(pushPull, plain)));
    expect(await state).toEqual(pushPull);
    expect(received).toEqual([ping, pushPull]);
    expect(observer.failures).toEqual([]);
  });

  it('are served while a large state is decompressed, also after the client has half-closed', async () => {
    const to = acceptor();
    const userState = Uint8Array.from({ length: 200_000 }, (_, i) => (i * i) % 251);
    const large = finish(encodeStream({ ...pushPull, userState }, { compress: true }));
    const streams = [open(to), open(to), open(to)];
    const responses = Promise.all(streams.map(readResponse));
    streams[0]?.end(large);
    streams[1]?.end(large);
    streams[2]?.end(finish(encodeStream(ping, plain)));
    await clock.advance(0);
    expect(await responses).toEqual([pushPull, pushPull, ack]);
    expect(received.map(({ kind }) => kind)).toEqual(['ping', 'push/pull', 'push/pull']);
    expect(observer.failures).toEqual([]);
  });

  it('get an error response if a large state turns out to be corrupt', async () => {
    const stream = open(acceptor());
    const response = readResponse(stream);
    stream.write(
      finish(compressed(Uint8Array.from({ length: 200_000 }, (_, i) => (i * i + 10) % 251))),
    );
    await clock.advance(0);
    expect(await response).toMatchObject({ kind: 'error' });
    expect(observer.failures).toEqual(['inbound stream: gossip-malformed']);
  });

  it('are closed without a response if the message kind has none', async () => {
    const stream = open(acceptor());
    const response = readResponse(stream);
    stream.end(finish(encodeStream({ kind: 'user', data: Uint8Array.of(1) }, plain)));
    expect(await response).toBeUndefined();
    expect(received).toHaveLength(1);
  });

  it('may arrive in chunks, including the label, and get an unlabeled response', async () => {
    const stream = open(acceptor('prod'));
    const response = readResponse(stream);
    for (const byte of [...labelHeader('prod'), ...finish(encodeStream(ping, plain))])
      stream.write(Uint8Array.of(byte));
    expect(await response).toEqual(ack);
  });

  it('continue after bytes that were already read', async () => {
    const [ours, theirs] = duplexPair();
    const bytes = finish(encodeStream(ping, plain));
    const response = readResponse(ours);
    acceptor().accept(theirs, FROM, bytes.subarray(0, 5));
    ours.write(bytes.subarray(5));
    expect(await response).toEqual(ack);
  });

  it.each<[string, Uint8Array, string]>([
    ['of another label', Uint8Array.of(244, 1, 98), 'gossip-label'],
    ['of an unknown kind', Uint8Array.of(99), 'gossip-unknown-kind'],
  ])('%s are closed without a response', async (_name, bytes, code) => {
    const stream = open(acceptor(code === 'gossip-label' ? 'a' : ''));
    const response = readResponse(stream);
    stream.write(bytes);
    expect(await response).toBeUndefined();
    expect(observer.failures).toEqual([`inbound stream: ${code}`]);
    expect(received).toEqual([]);
  });

  it.each<[string, Uint8Array, string]>([
    ['encrypted', Uint8Array.of(10, 0, 0), 'gossip-malformed'],
    ['broken', Uint8Array.of(9, 1), 'gossip-malformed'],
    ['larger than allowed', Uint8Array.of(9, 0x81, 0xa1, 65, 0xdb, 255, 0, 0, 0), 'gossip-limit'],
  ])('that are %s get an error response', async (_name, bytes, code) => {
    const stream = open(acceptor());
    const response = readResponse(stream);
    stream.write(bytes);
    expect(await response).toMatchObject({ kind: 'error' });
    expect(observer.failures).toEqual([`inbound stream: ${code}`]);
  });

  it('are closed if they end early or are reset', async () => {
    const to = acceptor();
    const ending = open(to);
    const response = readResponse(ending);
    ending.end(finish(encodeStream(ping, plain)).subarray(0, 5));
    expect(await response).toBeUndefined();
    const breaking = open(to);
    breaking.destroy();
    await observer.until(() => observer.failures.length === 2);
    expect(observer.failures).toEqual(Array(2).fill('inbound stream: gossip-broken-off'));
    expect(clock.pendingCount).toBe(0);
  });

  it('are destroyed on timeout, before or after the message', async () => {
    const to = acceptor();
    const silent = open(to);
    const deaf = open(to);
    silent.resume();
    deaf.write(finish(encodeStream(pushPull, plain)));
    await clock.advance(9_999);
    expect(observer.failures).toEqual([]);
    const closed = Promise.all([silent, deaf].map((it) => new Promise((r) => it.once('close', r))));
    deaf.resume();
    await clock.advance(1);
    silent.destroy();
    deaf.destroy();
    await closed;
    expect(observer.failures).toEqual(['inbound stream: gossip-timeout']);
    expect(clock.pendingCount).toBe(0);
  });

  it('beyond 128 concurrent ones are closed immediately', async () => {
    const to = acceptor();
    const many = Array.from({ length: 128 }, () => open(to));
    const response = readResponse(open(to));
    expect(await response).toBeUndefined();
    expect(observer.failures).toEqual(['inbound stream: gossip-busy']);
    const freed = many[5];
    freed?.destroy();
    await observer.until(() => observer.failures.length === 2);
    const stream = open(to);
    const late = readResponse(stream);
    stream.write(finish(encodeStream(ping, plain)));
    expect(await late).toEqual(ack);
  });

  it('share a buffer limit, and release their bytes', async () => {
    const to = acceptor('', 10_000);
    const state = finish(encodeStream({ kind: 'user', data: new Uint8Array(8_000) }, plain));
    const first = open(to);
    first.write(state.subarray(0, 6_000));
    const second = open(to);
    const response = readResponse(second);
    second.write(state.subarray(0, 6_000));
    expect(await response).toBeUndefined();
    expect(observer.failures).toEqual(['inbound stream: gossip-busy']);
    first.end(state.subarray(6_000));
    expect(await readResponse(first)).toBeUndefined();
    const third = open(to);
    third.end(state);
    await readResponse(third);
    expect(received).toHaveLength(2);
  });

  it('survive a handler that throws', async () => {
    const stream = open(acceptor());
    const response = readResponse(stream);
    stream.write(finish(encodeStream({ kind: 'error', error: 'x' }, plain)));
    expect(await response).toEqual({ kind: 'error', error: 'a bug' });
    expect(observer.failures).toEqual(['inbound stream: gossip-internal']);
  });

  it('are rejected before start and after close', async () => {
    const to = acceptor();
    const running = open(to);
    to.close();
    expect(await readResponse(running)).toBeUndefined();
    expect(await readResponse(open(to))).toBeUndefined();
    expect(observer.streams.inbound).toBe(1);
  });
});
