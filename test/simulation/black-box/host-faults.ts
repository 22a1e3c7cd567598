import type { StorageFault } from '../../../src/state/testing/storage-faults.ts';
import type { SeededRandom } from '../engine/seeded-random.ts';
import type { AlertSpec } from '../plan.ts';
import type { Fault } from '../world/faults.ts';

const SECOND = 1000;
const MINUTE = 60 * SECOND;

type StorageFaultWindow = Omit<Extract<Fault, { kind: 'database fault' }>, 'kind'>;

/** Begins at a random time, before the first startup, or at one of `downAtMs`, when a replica is down. */
export function makeStorageFault(
  random: SeededRandom,
  downAtMs: readonly number[],
): StorageFaultWindow {
  const slow = { kind: 'slow', delayMs: random.pick([0.5, 2, 5, 20]) * SECOND } as const;
  const runningMs = random.between(30 * SECOND, 5 * MINUTE);
  return {
    fault: random.pick<StorageFault>([
      { kind: 'full' },
      { kind: 'read-only' },
      { kind: 'hung' },
      slow,
    ]),
    atMs: random.pick([runningMs, runningMs, 0, random.pick([runningMs, ...downAtMs])]),
    forMs: random.between(30 * SECOND, 3 * MINUTE),
  };
}

/** One replica's clock is wrong for the whole run, as on a host without NTP. */
export function makeClockSkew(random: SeededRandom, replicas: number): Fault {
  return {
    kind: 'clock',
    replica: random.integer(0, replicas - 1),
    offsetMs: random.pick([-1, 1]) * random.pick([3, 15, 45, 120, 300]) * SECOND,
    atMs: 0,
    forMs: Infinity,
  };
}

const LAG_WINDOW = { atMs: MINUTE, forMs: 2 * MINUTE };

/** All replicas share an overloaded host. One of them gets even less time than the others. */
export function makeLag(random: SeededRandom, replicas: number): Fault[] {
  const slowest = random.integer(0, replicas - 1);
  return Array.from({ length: replicas }, (_, replica) => ({
    ...LAG_WINDOW,
    kind: 'lag',
    replica,
    pauseMs: replica === slowest ? [2000, 4000] : [300, 1500],
  }));
}

/** Alerts that fire during the lag, and resolve soon after their first flush. */
export function makeShortAlerts(random: SeededRandom): AlertSpec[] {
  return Array.from({ length: 12 }, (_, i) => {
    const fromMs = LAG_WINDOW.atMs + random.between(0, MINUTE);
    return {
      name: 'Short',
      cluster: `l${i}`,
      instance: 'i0',
      severity: 'warning',
      firing: [[fromMs, fromMs + 20 * SECOND]],
    };
  });
}
