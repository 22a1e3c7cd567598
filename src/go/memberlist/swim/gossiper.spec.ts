import { describe, expect, it } from '@jest/globals';
import type { Random } from '../../../base/random.ts';
import { FixedRandom } from '../../../base/testing/fixed-random.ts';
import { SeededRandom } from '../../../base/testing/seeded-random.ts';
import { encodePacket } from '../wire/packet.ts';
import type { SwimOptions } from './options.ts';
import { aliveMember, at, SwimHarness } from './testing/harness.ts';

/** A harness that only gossips, with members `m1` to `m<count>` and an empty queue. */
function gossiping(
  count: number,
  overrides: Partial<SwimOptions> = {},
  random: Random = new FixedRandom(),
): SwimHarness {
  const harness = new SwimHarness(
    { probeIntervalMs: 0, pushPullIntervalMs: 0, ...overrides },
    random,
  );
  harness.addMembers(count);
  harness.advance(60_000);
  harness.take();
  return harness;
}

function user(length: number, mark = 1): Uint8Array {
  return new Uint8Array(length).fill(mark);
}

describe('a gossip round', () => {
  it('goes to three members, each at most once, at the fixed interval', () => {
    const harness = gossiping(6);
    harness.step({ kind: 'broadcast', data: user(10) });
    harness.advance(200);
    const sent = harness.sent('user');
    expect(new Set(sent.map(({ to }) => to)).size).toBe(3);
    expect(new Set(sent.map(({ at }) => at % 200))).toEqual(new Set([100]));
  });

  it('stops when the queue is empty', () => {
    const harness = gossiping(2);
    harness.step({ kind: 'broadcast', data: user(10) });
    harness.advance(10_000);
    expect(harness.sent('user').map(({ at }) => at - 60_000)).toEqual([100, 100, 300]);
    expect(harness.swim.queued).toBe(0);
    expect(harness.swim.due).toBe(Infinity);
  });

  it('skips the member that sent the message', () => {
    const harness = gossiping(2);
    harness.step({ kind: 'broadcast', data: user(10), receivedFrom: at(2) });
    harness.advance(10_000);
    expect(harness.sent('user').map(({ to }) => to)).toEqual(new Array(3).fill('10.0.0.1'));
  });

  it('skips a member that has since sent the same message', () => {
    const harness = gossiping(2);
    harness.step({ kind: 'broadcast', data: user(10) });
    harness.step({ kind: 'packet', messages: [{ kind: 'user', data: user(10) }], from: at(2) });
    harness.advance(10_000);
    expect(harness.sent('user').map(({ to }) => to)).toEqual(new Array(3).fill('10.0.0.1'));
  });

  it('sends extra packets while there is a backlog, up to a limit', () => {
    const harness = gossiping(2, { gossipPackets: 4 });
    // Five of 250 bytes fill a packet.
    for (let i = 0; i < 100; i += 1) harness.step({ kind: 'broadcast', data: user(250, i) });
    harness.advance(200);
    const sent = harness.effects('send');
    expect(sent).toHaveLength(2 * 4);
    const transmitted = sent.flatMap(({ parts }) => parts.map((part) => part[1]));
    expect(new Set(transmitted).size).toBe(40);
  });

  it('sends a burst of 2,000 to two members within five seconds, three times each', () => {
    const harness = gossiping(2);
    for (let i = 0; i < 2000; i += 1) harness.step({ kind: 'broadcast', data: user(250, i % 256) });
    harness.advance(5000);
    expect(harness.sent('user')).toHaveLength(3 * 2000);
    expect(harness.swim.queued).toBe(0);
  });

  it('sends one packet if everything fits', () => {
    const harness = gossiping(2);
    for (let i = 0; i < 5; i += 1) harness.step({ kind: 'broadcast', data: user(250, i) });
    harness.advance(200);
    expect(harness.effects('send')).toHaveLength(2);
  });

  it.each([
    [2, 3],
    [8, 3],
    [9, 6],
  ])('with %d other members, transmits a user message %d times', (others, times) => {
    const harness = gossiping(others, {}, new SeededRandom(1));
    harness.step({ kind: 'broadcast', data: user(10) });
    harness.advance(10_000);
    expect(harness.sent('user')).toHaveLength(times);
    expect(new Set(harness.sent('user').map(({ to }) => to)).size).toBe(Math.min(others, times));
  });

  it('uses the user retransmit multiplier if it is set', () => {
    const harness = gossiping(2, { userRetransmitMultiplier: 7 });
    harness.step({ kind: 'broadcast', data: user(10) });
    harness.advance(10_000);
    expect(harness.sent('user')).toHaveLength(7);
  });

  it('sends only membership updates to dead members, for 30 seconds, and nothing to those that left', () => {
    const harness = gossiping(2);
    harness.receive({ kind: 'dead', incarnation: 1, node: 'm1', from: 'm9' });
    harness.receive({ kind: 'dead', incarnation: 1, node: 'm2', from: 'm2' });
    harness.receive(aliveMember(1));
    harness.advance(29_000);
    harness.take();
    const transmitted = (kind: 'alive' | 'user'): string[] =>
      [...new Set(harness.sent(kind).map(({ to }) => to))].sort();
    harness.receive(aliveMember(3));
    harness.step({ kind: 'broadcast', data: user(10) });
    harness.advance(900);
    expect(transmitted('alive')).toEqual(['10.0.0.1', '10.0.0.3']);
    expect(transmitted('user')).toEqual(['10.0.0.3']);
    expect(harness.sent('user')).toHaveLength(3);
    harness.advance(1000);
    harness.take();
    harness.receive(aliveMember(3, { incarnation: 2 }));
    harness.advance(1000);
    expect(transmitted('alive')).toEqual(['10.0.0.3']);
  });

  it('sends no alive messages to a dead member until it is reported as alive', () => {
    const harness = gossiping(1);
    harness.receive({ kind: 'dead', incarnation: 1, node: 'm1', from: 'm9' }, aliveMember(2));
    harness.advance(2000);
    const sentToDead = (kind: 'alive' | 'dead'): boolean =>
      harness.sent(kind).some(({ to }) => to === '10.0.0.1');
    expect([sentToDead('dead'), sentToDead('alive')]).toEqual([true, false]);
    harness.receive(aliveMember(1), aliveMember(3));
    harness.advance(2000);
    expect(sentToDead('alive')).toBe(true);
  });

  it('adds checksums for members that support them', () => {
    const harness = gossiping(1);
    harness.step({ kind: 'broadcast', data: user(10) });
    harness.advance(200);
    expect(harness.effects('send')).toMatchObject([{ crc: true }]);
  });
});

describe('a packet', () => {
  it.each([
    ['no label', '', 1400],
    ['a label', 'production', 1400 - 12],
  ])('with %s is filled to %s%d bytes at most, header and label included', (_, label, size) => {
    const harness = gossiping(1, { label });
    for (let i = 0; i < 100; i += 1) harness.step({ kind: 'broadcast', data: user(33, i) });
    harness.advance(200);
    const [send] = harness.effects('send');
    const [packet] = encodePacket(send?.parts ?? [], { label: '', compress: false, crc: false });
    // 2 for the compound, and each of 33 bytes costs 36.
    expect(packet).toHaveLength(2 + 36 * Math.floor((size - 2) / 36));
  });

  it('leaves space for the ack that gossip is piggybacked on', () => {
    const harness = gossiping(1);
    for (let i = 0; i < 300; i += 1) harness.step({ kind: 'broadcast', data: user(10, i) });
    harness.receive({ kind: 'ping', seqNo: 1, node: 'm0', source: undefined });
    const [send] = harness.effects('send');
    const ack = send?.parts[0]?.length ?? 0;
    // Each of 10 bytes costs 13; the ack costs its length.
    expect((send?.parts.length ?? 0) - 1).toBe(Math.floor((1398 - ack) / 13));
    expect(Math.floor((1398 - ack) / 13)).toBeLessThan(Math.floor(1398 / 13));
  });

  it('has membership updates before user messages', () => {
    const harness = gossiping(3);
    harness.step({ kind: 'broadcast', data: user(600) });
    harness.step({ kind: 'broadcast', data: user(700) });
    harness.receive(aliveMember(1, { incarnation: 2 }));
    harness.advance(200);
    const [first] = harness.effects('send');
    expect(first?.parts.map((part) => part[0])).toEqual([4, 8, 8]);
  });

  it('accepts a message that just fits, and rejects a larger one', () => {
    const harness = gossiping(1);
    harness.step({ kind: 'broadcast', data: user(1395) });
    harness.step({ kind: 'broadcast', data: user(1396) });
    expect(harness.effects('log')).toMatchObject([{ level: 'error', fields: { bytes: 1396 } }]);
    harness.advance(200);
    expect(harness.sent('user')).toHaveLength(1);
  });
});

it('never replaces user messages, up to the queue limit', () => {
  const harness = gossiping(1, { maxUserBroadcasts: 5 });
  for (let i = 0; i < 10; i += 1) harness.step({ kind: 'broadcast', data: user(10) });
  expect(harness.swim.queued).toBe(5);
  harness.swim.prune(2);
  expect(harness.swim.queued).toBe(2);
});

it('does not wake up while alone', () => {
  const harness = new SwimHarness({ probeIntervalMs: 0, pushPullIntervalMs: 0 });
  expect(harness.swim.due).toBe(Infinity);
});
