import { describe, expect, it } from '@jest/globals';
import { fc } from '../base/testing/properties.ts';
import { SendingOrder } from './sending-order.ts';
import { member, foreignPeer } from './testing/fake-membership.ts';

const ours = (names: readonly string[]): ReturnType<typeof member>[] =>
  names.map((name) => member(name));

/** Position of `self` for a group, among Tocsins with these names. */
function positionOf(self: string, names: readonly string[], groupKey: string): number {
  const order = new SendingOrder(self);
  order.update(ours(names));
  return order.positionFor(groupKey);
}

const name = fc.oneof(
  fc.string({ minLength: 1 }),
  fc.constantFrom('a:9094', '__proto__', 'ü', '1'),
);
const names = fc.uniqueArray(name, { minLength: 2, maxLength: 7 });

describe('with Tocsin members only', () => {
  it('gives each member a distinct position for every group', async () => {
    await fc.assert(
      fc.property(names, fc.string(), (all, groupKey) => {
        const positions = all.map((each) => positionOf(each, all, groupKey));
        expect(positions.sort()).toEqual(all.map((_, i) => i));
      }),
      { numRuns: 15 },
    );
  });

  it('orders two members independently of the other members', async () => {
    await fc.assert(
      fc.property(names, fc.string(), fc.nat(), (all, groupKey, without) => {
        const fewer = all.filter((_, i) => i !== without % all.length);
        const byPosition = (known: readonly string[]): string[] =>
          [...known].sort(
            (a, b) => positionOf(a, known, groupKey) - positionOf(b, known, groupKey),
          );
        expect(byPosition(fewer)).toEqual(byPosition(all).filter((each) => fewer.includes(each)));
      }),
      { numRuns: 10 },
    );
  });

  it('rebuilds the ring when a member joins', () => {
    const keys = Array.from({ length: 10 }, (_, i) => `{${i}}`);
    const order = new SendingOrder('a');
    for (const known of [
      ['a', 'b'],
      ['a', 'b', 'c'],
    ]) {
      order.update(ours(known));
      expect(keys.map((key) => order.positionFor(key))).toEqual(
        keys.map((key) => positionOf('a', known, key)),
      );
    }
  });

  it('moves up for the group that it last ordered when an earlier member leaves', () => {
    const all = ['a', 'b', 'c'];
    const [first = '', second = '', last = ''] = all.toSorted(
      (a, b) => positionOf(a, all, '{g}') - positionOf(b, all, '{g}'),
    );
    const order = new SendingOrder(last);
    order.update(ours([first, second, last]));
    expect(order.positionFor('{g}')).toBe(2);
    order.update(ours([second, last]));
    expect(order.positionFor('{g}')).toBe(1);
  });

  it('distributes groups regardless of the order of the member list', () => {
    const order = new SendingOrder('b');
    order.update(ours(['c', 'a', 'b']));
    const other = new SendingOrder('b');
    other.update(ours(['a', 'b', 'c']));
    let first = 0;
    for (let i = 0; i < 3000; i++) {
      const groupKey = `{}:{instance="${i}"}`;
      expect(other.positionFor(groupKey)).toBe(order.positionFor(groupKey));
      if (order.positionFor(groupKey) === 0) first++;
    }
    expect(first / 3000).toBeGreaterThan(0.25);
    expect(first / 3000).toBeLessThan(0.42);
  });
});

describe('with an Alertmanager member', () => {
  it('orders by name for every group', () => {
    const order = new SendingOrder('b');
    order.update([foreignPeer('c'), member('b'), foreignPeer('a')]);
    expect(['{x}', '{y}', '{z}'].map((group) => order.positionFor(group))).toEqual([1, 1, 1]);
  });

  it('excludes Alertmanager for Tocsin-only groups', () => {
    const among = (self: string, key: string): number => {
      const order = new SendingOrder(self);
      order.update([foreignPeer('a'), member('b'), member('c')]);
      expect([order.followsForeign(key), order.followsForeign('{}')]).toEqual([false, true]);
      return order.positionFor(key);
    };
    const keys = Array.from({ length: 20 }, (_, i) => `> phone {}:{a="${i}"}`);
    for (const key of keys) expect([among('b', key), among('c', key)].sort()).toEqual([0, 1]);
    expect(new Set(keys.map((key) => among('b', key))).size).toBe(2);
  });

  it('compares names bytewise', () => {
    const order = new SendingOrder('\uffff');
    order.update([member('\uffff'), foreignPeer('\u{10000}')]);
    expect(order.position).toBe(0);
  });

  it('switches the order immediately, and back when Alertmanager leaves', () => {
    const order = new SendingOrder('b');
    const modes: boolean[] = [];
    order.onChange(() => modes.push(order.byGroup));
    order.update([member('b'), member('c')]);
    order.update([member('b'), member('c'), foreignPeer('a')]);
    order.update([foreignPeer('a'), member('c'), member('b')]);
    order.update([member('b'), member('c')]);
    expect(modes).toEqual([true, false, true]);
  });
});

it('ranks a replica last after it has left', () => {
  const order = new SendingOrder('b');
  order.update([member('a'), foreignPeer('c')]);
  expect(order.position).toBe(2);
  order.update([member('a'), member('c')]);
  expect(order.positionFor('g')).toBe(2);
});
