import { beforeEach, describe, expect, it } from '@jest/globals';
import type { IndirectPing } from '../wire/messages.ts';
import { at, SwimHarness } from './testing/harness.ts';

let harness: SwimHarness;
const source = { host: '10.0.0.5', port: 9094, node: 'm5' };

beforeEach(() => {
  harness = new SwimHarness({ probeIntervalMs: 0, gossipIntervalMs: 0, pushPullIntervalMs: 0 });
  harness.advance(1000);
  harness.take();
});

describe('a ping', () => {
  it.each([
    ['to us', 'm0', source, '10.0.0.5'],
    ['to whoever gets it', '', source, '10.0.0.5'],
    ['without a source', 'm0', undefined, '10.0.0.9'],
    ['with a source that has no port', 'm0', { ...source, port: 0 }, '10.0.0.9'],
  ])('%s is acknowledged immediately at the reply address', (_, node, from, to) => {
    harness.step({
      kind: 'packet',
      messages: [{ kind: 'ping', seqNo: 7, node, source: from }],
      from: at(9),
    });
    const message = { kind: 'ack', seqNo: 7, payload: new Uint8Array() };
    expect(harness.sent('ack')).toEqual([{ at: 1000, to, message }]);
  });

  it('for another member is ignored', () => {
    harness.receive({ kind: 'ping', seqNo: 7, node: 'm8', source });
    expect(harness.sent()).toEqual([]);
  });

  it('is acknowledged before the rest of its packet is handled', () => {
    const accusation = { kind: 'suspect', incarnation: 4, node: 'm0', from: 'm5' } as const;
    const ping = { kind: 'ping', seqNo: 7, node: 'm0', source } as const;
    harness.step({ kind: 'packet', messages: [accusation, ping], from: at(9) });
    expect(harness.sent('ack')).toHaveLength(1);
    expect(harness.known('m0')?.incarnation).toBe(1);
    harness.advance(0);
    expect(harness.known('m0')?.incarnation).toBe(5);
  });

  it('is not amplified when a packet has many', () => {
    const ping = { kind: 'ping', seqNo: 7, node: 'm0', source } as const;
    harness.receive(...Array.from({ length: 255 }, () => ping));
    expect(harness.sent('ack')).toHaveLength(2);
  });
});

describe('an indirect ping', () => {
  const request: IndirectPing = {
    kind: 'indirect ping',
    seqNo: 70,
    node: 'm3',
    target: at(3),
    nack: true,
    source,
  };

  it('uses a local sequence number, and its ack is forwarded to the requester', () => {
    harness.silent.add('m3');
    harness.receive(request);
    const ours = { host: '10.0.0.0', port: 9094, node: 'm0' };
    expect(harness.sent('ping')).toMatchObject([
      { to: '10.0.0.3', message: { seqNo: 1, node: 'm3', source: ours } },
    ]);
    harness.advance(499);
    harness.receive({ kind: 'ack', seqNo: 1, payload: new Uint8Array([1]) });
    harness.advance(1000);
    expect(harness.sent('ack')).toMatchObject([
      { at: 1499, to: '10.0.0.5', message: { seqNo: 70, payload: new Uint8Array() } },
    ]);
    expect(harness.sent('nack')).toEqual([]);
  });

  it.each([
    ['is answered when it wants to know', true, 1],
    ['is not answered else', false, 0],
  ])('times out after half a second: the requester %s', (_, nack, expected) => {
    harness.silent.add('m3');
    harness.receive({ ...request, nack });
    harness.advance(499);
    expect(harness.sent('nack')).toEqual([]);
    harness.advance(1);
    expect(harness.sent('nack')).toHaveLength(expected);
    harness.receive({ kind: 'ack', seqNo: 1, payload: new Uint8Array() });
    expect(harness.sent('ack')).toEqual([]);
  });

  it('defaults to the local port, and to the packet source for the reply', () => {
    harness.receive({ ...request, target: { ...at(3), port: 0 }, source: undefined });
    expect(harness.effects('send')).toMatchObject([{ to: at(3) }, { to: at(9) }]);
  });

  it('is skipped while the maximum number is pending', () => {
    harness.silent.add('m3');
    for (let i = 0; i < 2000; i += 1) harness.receive(request);
    expect(harness.sent('ping')).toHaveLength(1024);
    harness.advance(500);
    harness.take();
    harness.receive(request);
    expect(harness.sent('ping')).toHaveLength(1);
  });
});
