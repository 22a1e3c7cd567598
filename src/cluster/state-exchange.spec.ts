import { beforeEach, describe, expect, it } from '@jest/globals';
import { Registry } from '@prometheus-io/client';
import { CodedError } from '../base/errors.ts';
import { ManualClock } from '../base/testing/manual-clock.ts';
import { MemoryLogger } from '../base/testing/memory-logger.ts';
import { finish } from '../base/time-slices.ts';
import { UNUSABLE_RECORD } from '../state/records/wire/protobuf.ts';
import { readStream, writeStream } from '../state/records/wire/stream.ts';
import { ClusterMetrics } from './cluster.metrics.ts';
import { decodeFullState, decodePart, encodeFullState, encodePart } from './part.ts';
import { RecordState } from './record-state.ts';
import { StateChannel } from './state-channel.ts';
import { StateExchange } from './state-exchange.ts';
import { FakeMembership, member } from './testing/fake-membership.ts';

/** A text record. `!` is malformed, `?` is invalid, and one that starts with `-` is unsafe for peers. */
interface Note {
  readonly text: string;
}

const encode = ({ text }: Note): Uint8Array => Buffer.from(text);
function decode(bytes: Uint8Array): Note {
  const text = Buffer.from(bytes).toString();
  decoded.push(text);
  if (text === '!') throw new CodedError('bad', 'no note');
  if (text === '?') throw new CodedError(UNUSABLE_RECORD, 'a strange note');
  return { text };
}
const stream = (...texts: string[]): Uint8Array =>
  writeStream(texts.map((text) => Buffer.from(text)));
const textsIn = (data: Uint8Array): string[] =>
  Array.from(readStream(data), ({ message }) => Buffer.from(message).toString());

let notes: Set<string>;
let decoded: string[];
let relayed: number;
let membership: FakeMembership;
let registry: Registry;
let logger: MemoryLogger;
let exchange: StateExchange;
beforeEach(() => {
  notes = new Set();
  decoded = [];
  relayed = 0;
  membership = new FakeMembership(member('a'));
  registry = new Registry();
  logger = new MemoryLogger();
  const metrics = new ClusterMetrics(registry, 'a');
  exchange = new StateExchange(metrics, logger);
  const state = new RecordState<Note>({
    key: 'k',
    records: () => Array.from(notes, (text) => ({ text })),
    merge: ({ text }) => {
      const size = notes.size;
      return notes.add(text).size > size;
    },
    encode,
    decode,
    mayGossip: ({ text }) => !text.startsWith('-'),
    relayed: (count) => (relayed += count),
    logger,
  });
  const channel = new StateChannel({
    key: 'k',
    self: 'a',
    membership,
    metrics: metrics.channel('k'),
    clock: new ManualClock(),
    logger,
  });
  exchange.add(state, channel);
});

const update = (data: Uint8Array, key = 'k'): void =>
  exchange.receiveUpdate(encodePart({ key, data }));
const passedOn = (): string[][] =>
  membership.broadcasts.map((part) => textsIn(decodePart(part).data));

describe('a received broadcast', () => {
  it('is merged, and relayed once if it is new', () => {
    update(stream('x', 'y'));
    update(stream('y', 'x', 'z'));
    update(stream('z'));
    expect([...notes]).toEqual(['x', 'y', 'z']);
    expect(passedOn()).toEqual([['x', 'y'], ['z']]);
    expect(relayed).toBe(3);
  });

  it('is not decoded again when gossip repeats it', () => {
    update(stream('x'));
    update(stream('x', 'y'));
    update(stream('y'));
    expect(decoded).toEqual(['x', 'y']);
  });

  it('is not relayed to its sender', () => {
    const from = { host: '10.0.0.9', port: 9094 };
    exchange.receiveUpdate(encodePart({ key: 'k', data: stream('x') }), from);
    update(stream('y'));
    expect(membership.receivedFrom).toEqual([from, undefined]);
  });

  it('is relayed only up to 700 bytes', async () => {
    const long = 'l'.repeat(698);
    update(stream(long));
    // With its overhead the part exceeds 700 bytes, so it is sent on a stream, as at its origin.
    membership.addMember(member('b'));
    update(stream('m'.repeat(698)));
    await new Promise((resolve) => setImmediate(resolve));
    expect(membership.broadcasts).toEqual([]);
    expect(membership.reliable.map(({ to, data }) => [to, textsIn(decodePart(data).data)])).toEqual(
      [['b', ['m'.repeat(698)]]],
    );
    update(stream('n'.repeat(699)));
    await new Promise((resolve) => setImmediate(resolve));
    expect(notes.has('n'.repeat(699))).toBe(true);
    expect(membership.reliable).toHaveLength(1);
  });

  it('is dropped entirely if it is truncated', () => {
    update(stream('x', '!', 'y'));
    update(stream('x').subarray(0, 1));
    exchange.receiveUpdate(Buffer.from([0xff]));
    expect([...notes]).toEqual([]);
    expect(logger.lines.map(({ level }) => level)).toEqual(['warn', 'warn', 'warn']);
  });

  it('loses only its invalid record', () => {
    update(stream('x', '?', 'y'));
    expect([...notes]).toEqual(['x', 'y']);
    expect(passedOn()).toEqual([['x', 'y']]);
  });

  it('is neither relayed nor included in the full state if it is unsafe for peers', () => {
    update(stream('x', '-y'));
    update(stream('-z'));
    expect([...notes]).toEqual(['x', '-y', '-z']);
    expect(passedOn()).toEqual([['x']]);
    const [part] = decodeFullState(finish(exchange.fullState()));
    expect(part && textsIn(part.data)).toEqual(['x']);
  });

  it('is ignored if its key is unknown', () => {
    update(stream('x'), 'other');
    finish(
      exchange.receiveFullState(
        encodeFullState([
          { key: 'other', data: Buffer.from('!') },
          { key: 'k', data: stream('x') },
        ]),
      ),
    );
    expect([...notes]).toEqual(['x']);
    expect(logger.lines).toEqual([]);
  });
});

describe('a full state', () => {
  it('has a part for each key, even an empty one', () => {
    expect(Buffer.from(finish(exchange.fullState())).toString('hex')).toBe('0a030a016b');
    notes.add('x').add('y');
    expect(decodeFullState(finish(exchange.fullState())).map(({ data }) => textsIn(data))).toEqual([
      ['x', 'y'],
    ]);
  });

  it('is merged part by part, skipping malformed parts', () => {
    finish(
      exchange.receiveFullState(
        encodeFullState([
          { key: 'k', data: Buffer.from([9]) },
          { key: 'k', data: stream('x') },
        ]),
      ),
    );
    finish(exchange.receiveFullState(Buffer.from([0xff, 0xff])));
    expect([...notes]).toEqual(['x']);
  });

  it('is decoded only where it differs from the local state', () => {
    notes.add('x').add('z');
    finish(exchange.receiveFullState(encodeFullState([{ key: 'k', data: stream('x', 'y', 'z') }])));
    expect([decoded, passedOn()]).toEqual([['y'], [['y']]]);
  });

  it('is compared by content if checksums collide', () => {
    // These have the same CRC-32, also with a length prefix.
    notes.add('uejgtcuo');
    finish(exchange.receiveFullState(encodeFullState([{ key: 'k', data: stream('iiwucoup') }])));
    expect([...notes]).toEqual(['uejgtcuo', 'iiwucoup']);
  });

  it('is decoded, merged and encoded in short steps', () => {
    const texts = Array.from({ length: 1000 }, (_, i) => `${i}`);
    const work = (): number => decoded.length + notes.size;
    let [done, longest] = [0, 0];
    const steps = exchange.receiveFullState(
      encodeFullState([{ key: 'k', data: stream(...texts) }]),
    );
    while (steps.next().done !== true) [done, longest] = [work(), Math.max(longest, work() - done)];
    expect([done, longest]).toEqual([2000, 16]);
    expect([...exchange.fullState()].length).toBeGreaterThan(1000 / 16);
  });

  it("omits the oldest records beyond memberlist's size limit", () => {
    for (let i = 0; i < 21; i++) notes.add(`${i}`.padEnd(1024 * 1024, '.'));
    const state = finish(exchange.fullState());
    expect(state.length).toBeLessThan(20 * 1024 * 1024);
    const [part] = decodeFullState(state);
    const kept = part ? textsIn(part.data).map((text) => Number.parseInt(text, 10)) : [];
    expect(kept).toEqual(Array.from({ length: 19 }, (_, i) => i + 2));
    expect(logger.lines).toMatchObject([{ level: 'warn', fields: { key: 'k', records: 2 } }]);
  });

  it('is counted in the metrics, like broadcasts', async () => {
    finish(exchange.fullState());
    finish(exchange.receiveFullState(Buffer.alloc(0)));
    update(stream('x'));
    const text = await registry.metrics();
    for (const line of [
      'messages_sent_total{msg_type="full_state"} 1',
      'messages_sent_size_total{msg_type="full_state"} 5',
      'messages_received_total{msg_type="full_state"} 1',
      'messages_received_total{msg_type="update"} 1',
      'messages_received_size_total{msg_type="update"} 7',
    ]) {
      expect(text).toContain(`alertmanager_cluster_${line}\n`);
    }
  });
});
