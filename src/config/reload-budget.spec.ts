import { setImmediate } from 'node:timers/promises';
import { describe, expect, it } from '@jest/globals';
import type { Heap } from '../base/memory/heap.ts';
import { NodeHeap } from '../base/node/node-heap.ts';
import { ManualClock } from '../base/testing/manual-clock.ts';
import { finish, type Steps, TimeSlices } from '../base/time-slices.ts';
import { ReloadBudget } from './reload-budget.ts';

const MIB = 1024 * 1024;

/** Loads `text` into a heap of 100 MiB. Each of the 64 steps allocates its share of `liveMib` and `garbageMib`. */
function reload(text: string, { usedMib = 30, liveMib = 0, garbageMib = 0 }): string {
  let [live, garbage] = [usedMib * MIB, 0];
  const heap: Heap = {
    limitBytes: 100 * MIB,
    usedBytes: () => live + garbage,
    collectGarbage: () => void (garbage = 0),
  };
  function* load(): Steps<string> {
    for (let step = 0; step < 64; step++) {
      live += (liveMib * MIB) / 64;
      garbage += (garbageMib * MIB) / 64;
      yield;
    }
    return 'loaded';
  }
  return finish(new ReloadBudget(heap, { monotonic: () => 0 }).run([text], load()));
}

describe('ReloadBudget', () => {
  it('rejects a file that cannot fit before parsing it, and names the memory', () => {
    expect(() => reload('- name: a\n'.repeat(100_000), {})).toThrow(
      /needs about \d+ MiB of heap, and 30 of 100 MiB are in use; raise the memory limit to at least \d+ MiB/,
    );
  });

  it('stops a load that outgrows its estimate', () => {
    expect(() => reload('{}', { liveMib: 100 })).toThrow('needs more than');
  });

  it('does not retain a stopped load in its error', async () => {
    let usedBytes = 0;
    const heap: Heap = {
      limitBytes: 100 * MIB,
      usedBytes: () => usedBytes,
      collectGarbage: () => undefined,
    };
    const parts: WeakRef<object>[] = [];
    function* load(): Steps<object> {
      const config = {};
      parts.push(new WeakRef(config));
      for (; usedBytes < 2 * heap.limitBytes; usedBytes += MIB) yield;
      return config;
    }
    const clock = new ManualClock();
    const budget = new ReloadBudget(heap, clock);
    const error = await new TimeSlices(clock).run(budget.run([], load())).catch((e: unknown) => e);
    // A WeakRef keeps its target alive until the current job ends.
    await setImmediate();
    new NodeHeap().collectGarbage();
    expect(parts.map((each) => each.deref())).toEqual([undefined]);
    expect(error).toMatchObject({ code: 'config-too-large' });
  });

  it('does not count garbage', () => {
    expect(reload('{}', { liveMib: 20, garbageMib: 400 })).toBe('loaded');
  });

  it('does not count comments and block scalars', () => {
    const text = `${'# a: b\n'.repeat(100_000)}text: |-\n${'  - a\n'.repeat(100_000)}`;
    expect(reload(text, {})).toBe('loaded');
  });

  it('loads a small file into a heap that is full of alerts', () => {
    const text = '- name: a\n'.repeat(1000);
    expect(reload(text, { usedMib: 88, liveMib: 2, garbageMib: 40 })).toBe('loaded');
  });
});
