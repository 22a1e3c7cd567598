import { describe, expect, it } from '@jest/globals';
import { fc } from '../../base/testing/properties.ts';
import { LabelSet } from '../../labels/label-set.ts';
import { Pairs } from '../../labels/pairs.ts';
import { GroupIndex } from './group-index.ts';

describe('GroupIndex', () => {
  const labels = fc
    .constantFrom<Record<string, string>>(
      { name: 'a' },
      { name: 'b' },
      { name: 'a', job: 'a' },
      { name: 'a', job: 'b' },
      { name: 'b', job: 'a' },
      { name: 'b', job: 'b' },
      { job: 'c' },
      {},
    )
    .map((record) => LabelSet.of(record));
  const steps = fc.array(
    fc.record({
      act: fc.constantFrom('set', 'delete', 'delete another'),
      route: fc.nat(1),
      labels,
    }),
  );

  it('behaves like a Map keyed by route and labels', async () => {
    await fc.assert(
      fc.property(steps, (taken) => {
        const index = new GroupIndex<number>(2);
        const model = new Map<string, number>();
        for (const [number, step] of taken.entries()) {
          const key = JSON.stringify([step.route, step.labels]);
          const held = model.get(key);
          expect(index.get(step.route, step.labels)).toBe(held);
          if (step.act === 'set') {
            index.set(step.route, step.labels, number);
            model.set(key, number);
          } else if (step.act === 'delete') {
            if (held !== undefined) index.delete(step.route, step.labels, held);
            model.delete(key);
          } else index.delete(step.route, step.labels, -1);
          expect(index.size).toBe(model.size);
          expect([...index.values()].sort(byNumber)).toEqual([...model.values()].sort(byNumber));
        }
      }),
    );
  });

  it('allows deletion during iteration', () => {
    const index = new GroupIndex<Pairs>(1);
    for (const name of ['a', 'b', 'c']) {
      const added = Pairs.of({ name });
      index.set(0, added, added);
    }
    const seen: string[] = [];
    for (const each of index.values()) {
      seen.push(each.get('name'));
      index.delete(0, each, each);
    }
    expect(seen.sort()).toEqual(['a', 'b', 'c']);
    expect(index.size).toBe(0);
  });
});

function byNumber(a: number, b: number): number {
  return a - b;
}
