import { describe, expect, it } from '@jest/globals';
import { fc } from '../../../base/testing/properties.ts';
import { BroadcastQueue, retransmitLimit } from './broadcast-queue.ts';

/** A broadcast of `length` bytes, filled with `mark`. */
function bytes(length: number, mark = 0): Uint8Array {
  return new Uint8Array(length).fill(mark);
}

function marks(taken: readonly Uint8Array[]): number[] {
  return taken.map((message) => message[0] ?? -1);
}

it.each([
  [4, 0, 0],
  [4, 1, 4],
  [4, 3, 4],
  [4, 9, 4],
  [4, 10, 8],
  [4, 99, 8],
  [4, 100, 12],
  [4, 999, 12],
  [4, 1000, 16],
  [3, 3, 3],
  [3, 9, 3],
  [3, 10, 6],
  [3, 99, 6],
])(
  'with multiplier %d and %d members, transmits a broadcast %d times',
  (multiplier, n, expected) => {
    expect(retransmitLimit(multiplier, n)).toBe(expected);
  },
);

describe('transmit order', () => {
  it('prefers the longest, then the newest', () => {
    const queue = new BroadcastQueue(100);
    for (const [mark, length] of [5, 9, 5, 7].entries())
      queue.add({ bytes: bytes(length, mark), name: undefined });
    expect(marks(queue.take(0, 1000, 4))).toEqual([1, 3, 2, 0]);
  });

  it('prefers fewer transmissions, regardless of length', () => {
    const queue = new BroadcastQueue(100);
    queue.add({ bytes: bytes(9, 1), name: undefined });
    queue.take(0, 1000, 4);
    queue.add({ bytes: bytes(3, 2), name: undefined });
    expect(marks(queue.take(0, 1000, 4))).toEqual([2, 1]);
  });

  it('picks the longest that fits, including overhead', () => {
    const queue = new BroadcastQueue(100);
    for (const length of [50, 40, 30, 6, 5, 4])
      queue.add({ bytes: bytes(length, length), name: undefined });
    // Each message costs its size + 2 of the 58 bytes: the first packet fits 50 and 4, the second 40, 6 and 5.
    expect(marks(queue.take(2, 58, 4))).toEqual([50, 4]);
    expect(marks(queue.take(2, 58, 4))).toEqual([40, 6, 5]);
  });

  it('does not put an entry in one packet twice', () => {
    const queue = new BroadcastQueue(100);
    queue.add({ bytes: bytes(3, 1), name: undefined });
    expect(marks(queue.take(0, 1000, 4))).toEqual([1]);
  });
});

it('removes a broadcast at the transmit limit and calls `finished`', () => {
  const queue = new BroadcastQueue(100);
  let finished = 0;
  queue.add({ bytes: bytes(3), name: 'a', finished: () => (finished += 1) });
  expect([1, 2, 3, 4].map(() => queue.take(2, 1000, 3).length)).toEqual([1, 1, 1, 0]);
  expect(finished).toBe(1);
  expect(queue.length).toBe(0);
});

it('replaces a broadcast with the same name, and keeps unnamed ones', () => {
  const queue = new BroadcastQueue(100);
  let finished = 0;
  queue.add({ bytes: bytes(9, 1), name: 'a', finished: () => (finished += 1) });
  queue.add({ bytes: bytes(9, 2), name: undefined });
  queue.add({ bytes: bytes(9, 3), name: undefined });
  queue.take(0, 1000, 4);
  queue.add({ bytes: bytes(4, 4), name: 'a' });
  expect(finished).toBe(1);
  expect(marks(queue.take(0, 1000, 4))).toEqual([4, 3, 2]);
});

it('prunes the most-transmitted broadcasts', () => {
  const queue = new BroadcastQueue(100);
  queue.add({ bytes: bytes(9, 1), name: 'old' });
  queue.take(0, 1000, 4);
  queue.add({ bytes: bytes(5, 2), name: undefined });
  queue.add({ bytes: bytes(5, 3), name: undefined });
  queue.prune(2);
  expect(marks(queue.take(0, 1000, 4))).toEqual([3, 2]);
  queue.prune(0);
  expect(queue.length).toBe(0);
});

it('prunes automatically beyond its maximum length', () => {
  const queue = new BroadcastQueue(3);
  for (let mark = 0; mark < 10; mark += 1) queue.add({ bytes: bytes(5, mark), name: `${mark}` });
  expect(queue.length).toBe(3);
  expect(marks(queue.take(0, 1000, 4))).toEqual([9, 8, 7]);
});

describe('a broadcast that came from the receiver', () => {
  const queued = (): BroadcastQueue => {
    const queue = new BroadcastQueue(100);
    queue.add({ bytes: bytes(30, 1), name: undefined, receivedFrom: 'a' });
    queue.add({ bytes: bytes(20, 2), name: undefined });
    queue.add({ bytes: bytes(10, 3), name: undefined, receivedFrom: 'b' });
    return queue;
  };
  const transmitted = (queue: BroadcastQueue, address: string, others: number): number[] =>
    marks(queue.take(0, 1000, 2, { address, others }));

  it('is skipped without counting as a transmission', () => {
    const queue = queued();
    expect(transmitted(queue, 'a', 3)).toEqual([2, 3]);
    expect(transmitted(queue, 'b', 3)).toEqual([1, 2]);
    expect(transmitted(queue, 'c', 3)).toEqual([1, 3]);
    expect(queue.length).toBe(0);
  });

  it('can be marked later, for several members', () => {
    const queue = queued();
    queue.markKnown(bytes(20, 2), 'a');
    queue.markKnown(bytes(20, 9), 'a');
    expect(transmitted(queue, 'a', 3)).toEqual([3]);
    queue.markKnown(bytes(20, 2), 'b');
    expect(transmitted(queue, 'b', 3)).toEqual([1]);
    expect(transmitted(queue, 'c', 3)).toEqual([2, 1, 3]);
    expect(transmitted(queue, 'c', 3)).toEqual([2]);
    expect(queue.length).toBe(0);
  });

  it('is removed once every other member has sent it', () => {
    const queue = queued();
    for (const address of ['b', 'c']) queue.markKnown(bytes(30, 1), address);
    expect(transmitted(queue, 'a', 3)).toEqual([2, 3]);
    expect(transmitted(queue, 'b', 3)).toEqual([2]);
    expect(transmitted(queue, 'c', 3)).toEqual([3]);
    expect(queue.length).toBe(0);
  });

  it('is sent to all other members before any gets it twice', () => {
    const queue = new BroadcastQueue(100);
    queue.add({ bytes: bytes(10, 1), name: undefined });
    const sentTo = ['a', 'a', 'b', 'a', 'b', 'c', 'a'].filter(
      (address) => queue.take(0, 1000, 4, { address, others: 3 }).length > 0,
    );
    expect(sentTo).toEqual(['a', 'b', 'c', 'a']);
    expect(queue.length).toBe(0);
  });

  it('leaves its space to other broadcasts', () => {
    const queue = queued();
    expect(marks(queue.take(0, 30, 2, { address: 'a', others: 3 }))).toEqual([2, 3]);
  });
});

describe('any sequence of operations', () => {
  const operation = fc.oneof(
    fc.record({
      kind: fc.constant('add' as const),
      length: fc.integer({ min: 1, max: 60 }),
      name: fc.option(fc.constantFrom('a', 'b', 'c'), { nil: undefined }),
    }),
    fc.record({
      kind: fc.constant('take' as const),
      maxBytes: fc.integer({ min: -5, max: 150 }),
      overhead: fc.constantFrom(2, 3),
    }),
    fc.record({ kind: fc.constant('prune' as const), max: fc.integer({ min: 0, max: 8 }) }),
  );

  it('matches a naive sorted list and respects the size limit', async () => {
    await fc.assert(
      fc.property(fc.array(operation, { maxLength: 60 }), (operations) => {
        const queue = new BroadcastQueue(20);
        const plain = new PlainQueue();
        for (const [mark, step] of operations.entries()) {
          if (step.kind === 'add') {
            queue.add({ bytes: bytes(step.length, mark), name: step.name });
            plain.add(bytes(step.length, mark), step.name);
            plain.prune(20);
          } else if (step.kind === 'prune') {
            queue.prune(step.max);
            plain.prune(step.max);
          } else {
            const taken = queue.take(step.overhead, step.maxBytes, 3);
            expect(taken).toEqual(plain.take(step.overhead, step.maxBytes));
            const used = taken.reduce((sum, { length }) => sum + length + step.overhead, 0);
            expect(used).toBeLessThanOrEqual(Math.max(0, step.maxBytes));
          }
          expect(queue.length).toBe(plain.entries.length);
          expect(queue.bytes).toBe(plain.entries.reduce((sum, each) => sum + each.bytes.length, 0));
        }
      }),
    );
  });
});

/** Naive reference implementation: sorts on every call, with a transmit limit of 3. */
class PlainQueue {
  entries: { bytes: Uint8Array; name: string | undefined; sent: number; order: number }[] = [];
  #order = 0;

  add(message: Uint8Array, name: string | undefined): void {
    if (name !== undefined) this.entries = this.entries.filter((entry) => entry.name !== name);
    this.entries.push({ bytes: message, name, sent: 0, order: this.#order++ });
    this.#sort();
  }

  take(overhead: number, maxBytes: number): Uint8Array[] {
    const taken = new Set<(typeof this.entries)[number]>();
    let left = maxBytes;
    for (const entry of this.entries) {
      if (entry.bytes.length + overhead > left) continue;
      left -= entry.bytes.length + overhead;
      taken.add(entry);
    }
    for (const entry of taken) entry.sent += 1;
    this.entries = this.entries.filter((entry) => entry.sent < 3);
    this.#sort();
    return [...taken].map((entry) => entry.bytes);
  }

  prune(max: number): void {
    this.entries.length = Math.min(max, this.entries.length);
  }

  #sort(): void {
    this.entries.sort(
      (a, b) => a.sent - b.sent || b.bytes.length - a.bytes.length || b.order - a.order,
    );
  }
}
