import { beforeEach, describe, expect, it } from '@jest/globals';
import type { PacketMessage } from '../wire/messages.ts';
import { aliveMember, at, SwimHarness, listed } from './testing/harness.ts';

let harness: SwimHarness;

/** A harness with unresponsive members `m1` to `m<count>` and no gossip. */
function quiet(count: number): SwimHarness {
  const created = new SwimHarness({ gossipIntervalMs: 0, pushPullIntervalMs: 0 });
  created.addMembers(count);
  created.advance(0);
  for (let n = 1; n <= count; n += 1) created.silent.add(`m${n}`);
  return created;
}

function ack(seqNo: number): PacketMessage {
  return { kind: 'ack', seqNo, payload: new Uint8Array() };
}

/** Sequence number of the latest ping. */
function lastPing(): number {
  const message = harness.sent('ping').at(-1)?.message;
  return message?.kind === 'ping' ? message.seqNo : -1;
}

describe('a probe', () => {
  beforeEach(() => {
    harness = quiet(1);
  });

  it('starts after a random delay, with a ping that has a reply address', () => {
    harness.advance(499);
    expect(harness.sent('ping')).toEqual([]);
    harness.advance(1);
    const source = { host: '10.0.0.0', port: 9094, node: 'm0' };
    const message = { kind: 'ping', seqNo: 1, node: 'm1', source };
    expect(harness.sent('ping')).toEqual([{ at: 500, to: '10.0.0.1', message }]);
  });

  it('runs once per interval', () => {
    harness.silent.clear();
    harness.advance(3600);
    expect(harness.sent('ping').map(({ at: time }) => time)).toEqual([500, 1500, 2500, 3500]);
  });

  it('reports the round-trip time of a timely ack', () => {
    harness.advance(500);
    harness.advance(30);
    harness.receive(ack(1));
    expect(harness.effects('pinged')).toMatchObject([{ member: { name: 'm1' }, roundTripMs: 30 }]);
  });

  it('ignores an ack with another sequence number', () => {
    harness.advance(500);
    harness.receive(ack(2));
    expect(harness.effects('pinged')).toEqual([]);
  });

  it('falls back to a stream ping after half a second', () => {
    harness.advance(999);
    expect(harness.effects('stream ping')).toEqual([]);
    harness.advance(1);
    expect(harness.effects('stream ping')).toMatchObject([
      { to: at(1), ping: { seqNo: 1, node: 'm1' }, timeoutMs: 500 },
    ]);
  });

  it('fails after the interval, and the member is suspected', () => {
    harness.advance(1499);
    expect(harness.known('m1')?.state).toBe('alive');
    harness.advance(1);
    expect(harness.known('m1')?.state).toBe('suspect');
    expect(harness.swim.healthScore).toBe(1);
  });

  it('succeeds on a late ack', () => {
    harness.advance(1499);
    harness.receive(ack(1));
    harness.advance(1);
    expect(harness.known('m1')?.state).toBe('alive');
    expect(harness.effects('pinged')).toEqual([]);
  });

  it('succeeds on a stream ack', () => {
    harness.advance(1100);
    harness.step({ kind: 'stream ack', seqNo: 1 });
    harness.advance(400);
    expect(harness.known('m1')?.state).toBe('alive');
    expect(harness.swim.healthScore).toBe(0);
    expect(harness.effects('log')).toContainEqual(expect.objectContaining({ level: 'warn' }));
  });

  it('ignores the ack of an earlier probe', () => {
    harness.advance(1500);
    harness.step({ kind: 'stream ack', seqNo: 1 });
    harness.receive(ack(1));
    expect(harness.known('m1')?.state).toBe('suspect');
  });

  it('takes longer at a bad health score, and improves the score on success', () => {
    harness.receive({ kind: 'suspect', incarnation: 1, node: 'm0', from: 'm1' });
    harness.advance(500);
    harness.advance(1999);
    expect(harness.known('m1')?.state).toBe('alive');
    harness.receive(ack(1));
    expect(harness.swim.healthScore).toBe(0);
  });

  it('includes the suspicion for a suspect, so that it can refute immediately', () => {
    harness.advance(1499);
    harness.take();
    harness.advance(1);
    const [first] = harness.effects('send');
    expect(first?.crc).toBe(true);
    expect(harness.sent().map(({ message }) => message)).toMatchObject([
      { kind: 'ping', node: 'm1' },
      { kind: 'suspect', node: 'm1', incarnation: 1, from: 'm0' },
    ]);
  });

  it('skips dead and left members', () => {
    harness.receive({ kind: 'dead', incarnation: 1, node: 'm1', from: 'm9' });
    harness.advance(10_000);
    expect(harness.sent('ping')).toEqual([]);
  });

  it('gives indirect pings their full time after a process pause', () => {
    harness.advance(500);
    harness.now = 5000;
    harness.step({ kind: 'tick' });
    expect(harness.known('m1')?.state).toBe('alive');
    harness.advance(499);
    harness.receive(ack(1));
    harness.advance(100);
    expect(harness.known('m1')?.state).toBe('alive');
  });
});

describe('indirect pings', () => {
  it('go to three alive members, with the same sequence number', () => {
    harness = quiet(6);
    harness.receive({ kind: 'suspect', incarnation: 1, node: 'm6', from: 'm9' });
    harness.advance(1000);
    const requests = harness.sent('indirect ping');
    const target = harness.sent('ping')[0];
    expect(requests).toHaveLength(3);
    expect(new Set(requests.map(({ to }) => to)).size).toBe(3);
    for (const { to, message } of requests) {
      expect(['10.0.0.0', '10.0.0.6', target?.to]).not.toContain(to);
      expect(message).toMatchObject({ seqNo: 1, nack: true, target: { host: target?.to } });
    }
  });

  it.each([
    ['all nacks came: it is not us', 3, 0],
    ['one is missing', 2, 1],
    ['none came: it is us', 0, 3],
  ])('count nacks: %s', (_, nacks, score) => {
    harness = quiet(4);
    harness.advance(1000);
    for (let i = 0; i < nacks; i += 1) harness.receive({ kind: 'nack', seqNo: 1 });
    harness.advance(500);
    expect(harness.swim.healthScore).toBe(score);
  });

  it('request no nacks from old protocol versions', () => {
    harness = quiet(0);
    const old = [1, 3, 2, 0, 0, 0];
    harness.step({ kind: 'state', members: [listed(1), listed(2, { versions: old })] });
    harness.silent.add('m1').add('m2');
    harness.advance(1000);
    const [first] = harness.sent('ping');
    const [indirect] = harness.sent('indirect ping');
    expect(indirect?.message).toMatchObject({ nack: first?.to === '10.0.0.2' });
  });

  it('make the probe succeed when acknowledged', () => {
    harness = quiet(2);
    harness.advance(1200);
    harness.receive(ack(lastPing()));
    harness.advance(300);
    expect(harness.swim.state().every(({ state }) => state === 'alive')).toBe(true);
  });
});

describe('a member of protocol', () => {
  it.each([
    [2, false],
    [3, true],
  ])('%d is pinged by stream: %s', (version, expected) => {
    harness = quiet(0);
    harness.receive(aliveMember(1, { versions: [1, version, 2, 0, 0, 0] }));
    harness.silent.add('m1');
    harness.advance(1000);
    expect(harness.effects('stream ping')).toHaveLength(expected ? 1 : 0);
  });

  it.each([
    [4, false],
    [5, true],
  ])('%d gets checksums: %s', (version, expected) => {
    harness = quiet(0);
    harness.receive(aliveMember(1, { versions: [1, version, 2, 0, 0, 0] }));
    harness.silent.add('m1');
    harness.advance(1499);
    harness.take();
    harness.advance(1);
    expect(harness.effects('send')).toMatchObject([{ crc: expected }]);
  });
});

describe('probe order', () => {
  it('probes every member once per round', () => {
    harness = quiet(5);
    harness.silent.clear();
    harness.advance(5000);
    const first = harness.sent('ping').map(({ to }) => to);
    expect(new Set(first).size).toBe(5);
    harness.take();
    harness.advance(5000);
    expect(new Set(harness.sent('ping').map(({ to }) => to)).size).toBe(5);
  });

  it.each([
    ['dead', 'm9'],
    ['left', 'm1'],
  ])('reaps %s members after 30 seconds, at the end of a round', (_, from) => {
    harness = quiet(2);
    harness.silent.clear();
    harness.receive({ kind: 'dead', incarnation: 1, node: 'm1', from });
    harness.advance(30_000);
    expect(harness.swim.state()).toHaveLength(3);
    harness.advance(2000);
    expect(harness.swim.state().map(({ name }) => name)).toEqual(['m0', 'm2']);
  });

  it('never reaps this member, even after it has left', () => {
    harness = quiet(1);
    harness.step({ kind: 'leave' });
    harness.silent.clear();
    harness.advance(60_000);
    expect(harness.known('m0')?.state).toBe('left');
  });
});
