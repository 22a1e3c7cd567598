import { type Duplex, duplexPair } from 'node:stream';
import { expect, it } from '@jest/globals';
import { ManualClock } from '../../../base/testing/manual-clock.ts';
import { finish } from '../../../base/time-slices.ts';
import type { StreamMessage } from '../wire/messages.ts';
import { encodeStream } from '../wire/stream.ts';
import { StreamRequester } from './stream-request.ts';

const TO = { host: '10.0.0.1', port: 9094 };
const user: StreamMessage = { kind: 'user', data: Uint8Array.of(1, 2) };
const options = { label: '', compress: false };

it('writes nothing before the preamble is flushed', async () => {
  const [ours, theirs] = duplexPair();
  const first = Promise.withResolvers<undefined>();
  const requester = new StreamRequester(options, new ManualClock());
  const read: Buffer[] = [];
  theirs.on('data', (chunk: Buffer) => read.push(chunk));
  const response = requester.request(
    { to: TO, message: user, timeoutMs: 1_000 },
    () => ours,
    () => first.promise,
  );
  await new Promise((resolve) => setImmediate(resolve));
  expect(read).toEqual([]);
  first.resolve(undefined);
  await response;
  expect(Buffer.concat(read)).toEqual(Buffer.from(finish(encodeStream(user, options))));
});

it('destroys a stream that the peer never closes, after the timeout', async () => {
  const [ours, theirs] = duplexPair();
  const clock = new ManualClock();
  const requester = new StreamRequester(options, clock);
  const closed = new Promise((resolve) => ours.once('close', resolve));
  theirs.resume();
  await requester.request({ to: TO, message: user, timeoutMs: 1_000 }, () => ours);
  expect(ours.destroyed).toBe(false);
  await clock.advance(1_000);
  await closed;
  expect(clock.pendingCount).toBe(0);
});

it.each([
  [false, 1],
  [true, 2],
])('with needsNewStream %s, dials %i times for two requests', async (needsNewStream, expected) => {
  const requester = new StreamRequester(options, new ManualClock());
  const message = { ...user, expectsResponse: true, needsNewStream };
  let dials = 0;
  const dial = (): Duplex => {
    dials++;
    const [ours, theirs] = duplexPair();
    theirs.on('data', () => theirs.write(finish(encodeStream(user, options))));
    return ours;
  };
  await requester.request({ to: TO, message, timeoutMs: 1_000 }, dial);
  await requester.request({ to: TO, message, timeoutMs: 1_000 }, dial);
  requester.close();
  expect(dials).toBe(expected);
});
