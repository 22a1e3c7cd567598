import { beforeEach, describe, expect, it } from '@jest/globals';
import type { Alive } from '../wire/messages.ts';
import { aliveMember, at, SwimHarness, listed } from './testing/harness.ts';

let harness: SwimHarness;

beforeEach(() => {
  harness = new SwimHarness();
  harness.take();
});

function suspect(n: number, incarnation = 1, from = 'm9') {
  return { kind: 'suspect', incarnation, node: `m${n}`, from } as const;
}

function dead(n: number, incarnation = 1, from = 'm9') {
  return { kind: 'dead', incarnation, node: `m${n}`, from } as const;
}

/** Messages that this member gossips until its queue is empty. */
function gossiped(kind: 'alive' | 'suspect' | 'dead') {
  harness.take();
  harness.advance(3000);
  return harness.sent(kind).map(({ message }) => message);
}

describe('at startup', () => {
  it('adds and announces itself as alive at incarnation 1', () => {
    const fresh = new SwimHarness();
    expect(fresh.known('m0')).toMatchObject({ state: 'alive', incarnation: 1 });
    expect(fresh.effects('joined')).toMatchObject([{ member: { name: 'm0' } }]);
    fresh.addMembers(1);
    fresh.advance(1000);
    expect(fresh.sent('alive')).toContainEqual(
      expect.objectContaining({ message: aliveMember(0) }),
    );
  });
});

describe('alive', () => {
  it.each<[string, Partial<Alive>]>([
    ['no versions', { versions: [] }],
    ['fewer than six versions', { versions: [1, 5, 2] }],
    ['a least version of 0', { versions: [0, 5, 2, 0, 0, 0] }],
    ['a greatest version of 0', { versions: [1, 0, 2, 0, 0, 0] }],
    ['a least version above the greatest', { versions: [4, 3, 3, 0, 0, 0] }],
    ['incarnation 0', { incarnation: 0 }],
    ['no name', { node: '' }],
    ['a name that fills a packet', { node: 'x'.repeat(257) }],
    ['metadata above 512 bytes', { meta: new Uint8Array(513) }],
    ['no address', { endpoint: { host: '', port: 9094 } }],
  ])('ignores a new member with %s', (_, overrides) => {
    harness.receive(aliveMember(1, overrides));
    expect(harness.swim.state()).toHaveLength(1);
    expect(harness.effects('joined')).toEqual([]);
  });

  it('adds a new member and relays the message unchanged', () => {
    const updates = aliveMember(1, { meta: new Uint8Array([7]), incarnation: 3 });
    expect(harness.receive(updates)).toMatchObject([{ kind: 'joined', member: { name: 'm1' } }]);
    expect(harness.known('m1')).toMatchObject({ state: 'alive', incarnation: 3 });
    expect(gossiped('alive')).toContainEqual(updates);
  });

  it('replaces port 0 with its own port', () => {
    const behind = new SwimHarness({ bindPort: 7777 });
    behind.receive(aliveMember(1, { endpoint: { host: '10.0.0.1', port: 0 } }));
    expect(behind.known('m1')?.endpoint).toEqual({ host: '10.0.0.1', port: 7777 });
  });

  it('ignores new members beyond the limit, and logs once', () => {
    const full = new SwimHarness({ maxMembers: 2 });
    full.receive(aliveMember(1), aliveMember(2), aliveMember(3));
    expect(full.swim.members()).toHaveLength(2);
    expect(full.effects('log')).toMatchObject([{ level: 'error' }]);
  });

  it.each([
    ['a lower incarnation', 4],
    ['the same incarnation', 5],
  ])('%s than the known one changes nothing', (_, incarnation) => {
    harness.receive(aliveMember(1, { incarnation: 5 }));
    const effects = harness.receive(aliveMember(1, { incarnation, meta: new Uint8Array([1]) }));
    expect(effects).toEqual([]);
    expect(harness.known('m1')).toEqual(listed(1, { incarnation: 5 }));
  });

  it('reports new metadata at a higher incarnation', () => {
    harness.receive(aliveMember(1));
    const updates = aliveMember(1, { incarnation: 2, meta: new Uint8Array([1]) });
    expect(harness.receive(updates)).toMatchObject([{ kind: 'updated', member: { name: 'm1' } }]);
    expect(harness.receive({ ...updates, incarnation: 3 })).toEqual([]);
    expect(harness.known('m1')?.incarnation).toBe(3);
  });

  it('ends a suspicion only with a higher incarnation', () => {
    harness.addMembers(1);
    harness.receive(suspect(1));
    harness.receive(aliveMember(1));
    expect(harness.known('m1')?.state).toBe('suspect');
    harness.receive(aliveMember(1, { incarnation: 2 }));
    expect(harness.known('m1')?.state).toBe('alive');
    harness.advance(60_000);
    expect(harness.effects('left')).toEqual([]);
  });

  it('revives a dead member', () => {
    harness.addMembers(1);
    harness.receive(dead(1));
    expect(harness.receive(aliveMember(1))).toEqual([]);
    expect(harness.receive(aliveMember(1, { incarnation: 2 }))).toMatchObject([{ kind: 'joined' }]);
  });
});

describe('a known name at another address', () => {
  const moved = aliveMember(1, { incarnation: 9, endpoint: at(77) });

  it.each([
    ['alive', () => undefined],
    ['suspect', () => harness.receive(suspect(1))],
  ])('is a conflict while the member is %s', (_, prepare) => {
    harness.addMembers(1);
    prepare();
    expect(harness.receive(moved)).toMatchObject([
      { kind: 'conflict', known: { endpoint: at(1) }, other: { endpoint: at(77) } },
    ]);
    expect(harness.known('m1')?.endpoint).toEqual(at(1));
  });

  it('is a conflict if only the port differs', () => {
    harness.addMembers(1);
    const other = aliveMember(1, { incarnation: 2, endpoint: { ...at(1), port: 9095 } });
    expect(harness.receive(other)).toMatchObject([{ kind: 'conflict' }]);
  });

  it('is accepted after the member has left, even at the same incarnation', () => {
    harness.addMembers(1);
    harness.receive(dead(1, 1, 'm1'));
    expect(harness.receive({ ...moved, incarnation: 1 })).toMatchObject([{ kind: 'joined' }]);
    expect(harness.known('m1')).toMatchObject({ state: 'alive', endpoint: at(77) });
  });

  it('is accepted once the member is dead', () => {
    harness.addMembers(1);
    harness.receive(dead(1));
    expect(harness.receive(moved)).toMatchObject([
      { kind: 'joined', member: { endpoint: at(77) } },
    ]);
  });

  it('is contacted when the member dies, but not accepted without a response', () => {
    harness.addMembers(1);
    harness.receive(moved);
    expect(harness.receive(dead(1))).toMatchObject([
      { kind: 'left' },
      { kind: 'push/pull', member: { endpoint: at(77) } },
    ]);
    expect(harness.known('m1')).toMatchObject({ state: 'dead', endpoint: at(1) });
  });

  it("is a conflict without a refutation if it is this member's name", () => {
    expect(harness.receive(aliveMember(0, { incarnation: 9, endpoint: at(77) }))).toMatchObject([
      { kind: 'conflict', known: { name: 'm0' } },
    ]);
    expect(harness.known('m0')?.incarnation).toBe(1);
  });
});

describe('messages about this member', () => {
  beforeEach(() => harness.addMembers(1));

  it('a lower incarnation, or the same with nothing changed, is ignored', () => {
    harness.receive(aliveMember(0), aliveMember(0, { incarnation: 0 }));
    expect(harness.known('m0')?.incarnation).toBe(1);
    expect(harness.swim.healthScore).toBe(0);
  });

  it.each<[string, Partial<Alive>]>([
    ['metadata', { meta: new Uint8Array([1]) }],
    ['versions', { versions: [1, 5, 3, 0, 0, 0] }],
  ])('the same incarnation with other %s is refuted', (_, overrides) => {
    harness.receive(aliveMember(0, overrides));
    expect(harness.known('m0')?.incarnation).toBe(2);
    expect(harness.swim.healthScore).toBe(1);
    expect(gossiped('alive')).toContainEqual(aliveMember(0, { incarnation: 2 }));
  });

  it.each([
    ['alive', aliveMember(0, { incarnation: 5 })],
    ['suspect', suspect(0, 5)],
    ['dead', dead(0, 5)],
    ['left', dead(0, 5, 'm0')],
  ])('%s at incarnation 5, from a previous process, is refuted with 6', (_, message) => {
    harness.receive(message);
    expect(harness.known('m0')).toMatchObject({ state: 'alive', incarnation: 6 });
    expect(harness.swim.healthScore).toBe(1);
    expect(harness.effects('left')).toEqual([]);
    expect(gossiped('alive')).toContainEqual(aliveMember(0, { incarnation: 6 }));
  });

  it('an accusation at an outdated incarnation is ignored', () => {
    harness.receive(suspect(0, 3));
    harness.receive(suspect(0, 3), dead(0, 3));
    expect(harness.known('m0')?.incarnation).toBe(4);
  });

  it('the maximum incarnation does not wrap around', () => {
    harness.receive(suspect(0, 2 ** 32 - 1));
    expect(harness.known('m0')?.incarnation).toBe(2 ** 32 - 1);
  });
});

describe('suspect', () => {
  beforeEach(() => harness.addMembers(1));

  it.each([
    ['an unknown member', suspect(7)],
    ['an incarnation that is over', suspect(2, 1)],
  ])('%s is ignored', (_, message) => {
    harness.receive(aliveMember(2, { incarnation: 2 }));
    harness.receive(message);
    expect(harness.swim.state().filter(({ state }) => state === 'suspect')).toEqual([]);
  });

  it('keeps a suspect as a member and relays the message', () => {
    harness.receive(suspect(1, 3));
    expect(harness.known('m1')).toMatchObject({ state: 'suspect', incarnation: 3 });
    expect(harness.swim.members()).toHaveLength(2);
    expect(gossiped('suspect')).toContainEqual(suspect(1, 3));
  });

  it('does not suspect a dead or left member', () => {
    harness.receive(dead(1));
    harness.receive(suspect(1, 2));
    expect(harness.known('m1')).toMatchObject({ state: 'dead', incarnation: 1 });
  });

  it('declares the suspect dead after the timeout, and gossips that', () => {
    harness.receive(suspect(1, 3));
    harness.advance(3999);
    expect(harness.effects('left')).toEqual([]);
    harness.advance(1);
    expect(harness.effects('left')).toMatchObject([{ member: { name: 'm1', state: 'dead' } }]);
    expect(gossiped('dead')).toContainEqual(dead(1, 3, 'm0'));
  });

  it('takes six times as long in a larger cluster, unless two members confirm', () => {
    harness.addMembers(4);
    harness.receive(suspect(1));
    harness.advance(11_370);
    harness.receive(suspect(1, 1, 'm9'), suspect(1, 1, 'm0'));
    harness.advance(100);
    expect(harness.known('m1')?.state).toBe('dead');
  });

  it('relays one confirmation per member, and two at most', () => {
    harness.addMembers(4);
    harness.receive(suspect(1, 1, 'm2'));
    harness.take();
    const confirmations = ['m2', 'm3', 'm3', 'm4', 'm9'].map((from) => suspect(1, 1, from));
    const passedOn = confirmations.map((message) => {
      harness.advance(500);
      harness.take();
      harness.receive(message);
      harness.advance(199);
      return harness
        .sent('suspect')
        .some(({ message }) => 'from' in message && message.from === message.from);
    });
    expect(passedOn).toEqual([false, true, false, true, false]);
  });
});

describe('dead', () => {
  beforeEach(() => harness.addMembers(2));

  it.each([
    ['an unknown member', dead(7)],
    ['an incarnation that is over', dead(1, 0)],
  ])('%s is ignored', (_, message) => {
    harness.receive(message);
    expect(harness.effects('left')).toEqual([]);
  });

  it.each([
    ['dead if somebody else says so', 'm9', 'dead'],
    ['left if it says so itself', 'm1', 'left'],
  ])('a member is %s', (_, from, state) => {
    const effects = harness.receive(dead(1, 4, from));
    expect(effects).toMatchObject([{ kind: 'left', member: { name: 'm1', state } }]);
    expect(harness.known('m1')).toMatchObject({ state, incarnation: 4 });
    expect(gossiped('dead')).toContainEqual(dead(1, 4, from));
  });

  it('is reported once', () => {
    harness.receive(dead(1));
    expect(harness.receive(dead(1, 5), dead(1, 5, 'm1'))).toEqual([]);
    expect(harness.known('m1')).toMatchObject({ state: 'dead', incarnation: 1 });
  });

  it('ends a suspicion', () => {
    harness.receive(suspect(1));
    harness.receive(dead(1));
    harness.take();
    harness.advance(60_000);
    expect(harness.effects('left')).toEqual([]);
  });
});

describe('leaving', () => {
  it('is retransmitted like any update, and then reported as sent', () => {
    harness.addMembers(2);
    harness.advance(2000);
    harness.take();
    harness.step({ kind: 'leave' });
    expect(harness.effects('left')).toMatchObject([{ member: { name: 'm0', state: 'left' } }]);
    harness.advance(200);
    expect(harness.effects('leave sent')).toEqual([]);
    harness.advance(200);
    expect(harness.effects('leave sent')).toHaveLength(1);
    expect(harness.sent('dead').map(({ message }) => message)).toEqual(
      Array.from({ length: 4 }, () => dead(0, 1, 'm0')),
    );
    expect(harness.swim.members().map(({ name }) => name)).not.toContain('m0');
  });

  it('is not undone by later messages', () => {
    harness.addMembers(2);
    harness.step({ kind: 'leave' });
    harness.receive(aliveMember(0, { incarnation: 8 }), suspect(0, 8), dead(0, 8));
    harness.step({ kind: 'leave' });
    expect(harness.known('m0')).toMatchObject({ state: 'left', incarnation: 1 });
  });

  it('still acknowledges pings, and reports the state `left` in a push/pull', () => {
    harness.addMembers(1);
    harness.step({ kind: 'leave' });
    harness.take();
    harness.receive({ kind: 'ping', seqNo: 3, node: 'm0', source: undefined });
    expect(harness.sent('ack')).toHaveLength(1);
    expect(harness.known('m0')?.state).toBe('left');
  });
});

describe('a remote member list', () => {
  const merge = (...members: Parameters<typeof listed>[]): void => {
    harness.step({ kind: 'state', members: members.map((member) => listed(...member)) });
  };

  it('applies alive and left members, and suspects its dead and suspect ones', () => {
    harness.addMembers(4);
    merge(
      [1, { incarnation: 2 }],
      [2, { state: 'left' }],
      [3, { state: 'dead' }],
      [4, { state: 'suspect' }],
      [5],
    );
    expect(harness.swim.state().map(({ name, state }) => `${name} ${state}`)).toEqual([
      'm0 alive',
      'm1 alive',
      'm2 left',
      'm3 suspect',
      'm4 suspect',
      'm5 alive',
    ]);
  });

  it('does not add unknown dead members', () => {
    merge([1, { state: 'dead' }], [2, { state: 'suspect' }], [3, { state: 'left' }]);
    expect(harness.swim.state()).toHaveLength(1);
  });

  it('attributes the resulting suspicions to this member', () => {
    harness.addMembers(1);
    merge([1, { state: 'dead', incarnation: 3 }]);
    expect(gossiped('suspect')).toContainEqual(suspect(1, 3, 'm0'));
  });

  it('triggers a refutation if it holds a previous process of this member', () => {
    merge([0, { incarnation: 4, state: 'dead' }]);
    expect(harness.known('m0')).toMatchObject({ state: 'alive', incarnation: 5 });
  });
});
