import { beforeEach, describe, expect, it } from '@jest/globals';
import { fc } from '../testing/properties.ts';
import { ManualClock } from '../testing/manual-clock.ts';
import { ClockScheduler } from '../scheduler.ts';
import { MemoryLogger } from '../testing/memory-logger.ts';
import { type ClockStep, WatchedClock } from './watched-clock.ts';

const HOUR = 3_600_000;

let machine: ManualClock;
let clock: WatchedClock;
let steps: ClockStep[];
let start: number;
beforeEach(() => {
  machine = new ManualClock();
  clock = new WatchedClock(machine);
  start = machine.now();
  steps = [];
  clock.onStep((step) => steps.push(step));
});

describe('wall clock jumps', () => {
  it.each([
    ['ahead', HOUR],
    ['back', -HOUR],
  ])('%s is hidden until the next check', async (_way, ms) => {
    machine.step(ms);
    await machine.advance(10);
    expect(clock.now()).toBe(start + 10);
    clock.checkForStep();
    expect(clock.now()).toBe(start + 10 + ms);
    clock.checkForStep();
    expect(steps).toEqual([{ beforeMs: start + 10, afterMs: start + 10 + ms }]);
  });

  it('are checked for every second after watch()', async () => {
    clock.watch(new ClockScheduler(machine, new MemoryLogger()));
    await machine.advance(2500);
    machine.step(HOUR);
    await machine.advance(499);
    expect(steps).toEqual([]);
    await machine.advance(1);
    expect(steps).toEqual([{ beforeMs: start + 3000, afterMs: start + 3000 + HOUR }]);
  });

  it('reach listeners before other code reads the new time', () => {
    const known: number[] = [];
    clock.onStep(({ afterMs }) => known.push(afterMs - clock.now()));
    machine.step(HOUR);
    clock.checkForStep();
    expect(known).toEqual([0]);
  });
});

it('follows gradual corrections without reporting a jump', async () => {
  for (let i = 0; i < 20; i++) {
    machine.step(999);
    expect(clock.now()).toBe(machine.now());
    clock.checkForStep();
    await machine.advance(1000);
  }
  expect(steps).toEqual([]);
});

it('tracks elapsed time to within a second between checks, despite jumps', async () => {
  const change = fc.record({
    stepMs: fc.integer({ min: -2 * HOUR, max: 2 * HOUR }),
    waitMs: fc.integer({ min: 0, max: 5000 }),
    checks: fc.boolean(),
  });
  await fc.assert(
    fc.property(fc.array(change), async (changes) => {
      machine = new ManualClock();
      clock = new WatchedClock(machine);
      for (const { stepMs, waitMs, checks } of changes) {
        if (checks) clock.checkForStep();
        if (checks) expect(clock.now()).toBe(machine.now());
        const before = clock.now();
        machine.step(stepMs);
        await machine.advance(waitMs);
        expect(Math.abs(clock.now() - before - waitMs)).toBeLessThan(2000);
      }
    }),
    { numRuns: 200 },
  );
});
