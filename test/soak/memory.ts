import { existsSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { residentBytes } from '../bench/proc.ts';
import { eventually } from '../support/eventually.ts';
import type { Server } from '../support/servers.ts';
import { ALERTS_PER_MINUTE } from './churn.ts';

const MIB = 1024 * 1024;
/** Covers the life of a group, `--data.retention` and the maintenance interval. */
const WARM_UP_MINUTES = 12;
/** One cycle of receiver outages, so that both windows see the same conditions. */
const WINDOW_MINUTES = 4;
export const MIN_MINUTES = WARM_UP_MINUTES + 2 * WINDOW_MINUTES;

/** No flag shortens the retention of resolved alerts' tombstones, so they accumulate until then. */
const TOMBSTONES_UNTIL_MINUTE = 64;
const TOMBSTONE_BYTES = 210;
const TOLERANCE_BYTES = { heap: 1 * MIB, anonymous: 10 * MIB };

/**
 * Only the heap after a full garbage collection shows whether objects leak. V8's code and trusted spaces are omitted: they
 * hold machine code and bytecode, which still grow after the warm-up, as more functions are compiled.
 */
const HEAP_PROBE = `
import { renameSync, writeFileSync } from 'node:fs';
import { getHeapSpaceStatistics } from 'node:v8';
process.on('SIGUSR2', () => {
  gc();
  const spaces = getHeapSpaceStatistics().filter((space) => !/code|trusted/.test(space.space_name));
  writeFileSync('heap.tmp', String(spaces.reduce((sum, space) => sum + space.space_used_size, 0)));
  renameSync('heap.tmp', 'heap');
});`;
const PROBE_TIMEOUT_MS = 30_000;

/** The `NODE_OPTIONS` that `MemoryMeter` requires. */
export const PROBE_OPTIONS = `--expose-gc --import=data:text/javascript,${encodeURIComponent(HEAP_PROBE)}`;

/** Bytes used by one replica: the main thread's live heap without code, and the mean anonymous resident memory. */
export type Memory = Readonly<Record<keyof typeof TOLERANCE_BYTES, number>>;

export class MemoryMeter {
  readonly #server: Server;
  readonly #residentBytes: number[] = [];

  constructor(server: Server) {
    this.#server = server;
  }

  /** Call it every second. V8's memory reducer lowers single readings by up to 25 MiB, which would fake or hide growth. */
  readResident(): void {
    this.#residentBytes.push(residentBytes(this.#server.program.pid, 'RssAnon'));
  }

  /** Covers the readings since the previous sample. */
  async sample(): Promise<Memory> {
    const anonymous = mean(this.#residentBytes.splice(0));
    return { heap: await liveHeapBytes(this.#server), anonymous };
  }
}

function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}

async function liveHeapBytes({ program, configFile }: Server): Promise<number> {
  const file = join(dirname(configFile), 'heap');
  rmSync(file, { force: true });
  program.signal('SIGUSR2');
  await eventually(() => existsSync(file), 'the heap probe', PROBE_TIMEOUT_MS);
  return Number(readFileSync(file, 'utf8'));
}

export interface Growth {
  readonly kind: keyof Memory;
  readonly bytes: number;
  readonly limitBytes: number;
}

/** Compares the first window after the warm-up with the last. `samples` has one entry per minute. */
export function growthAfterWarmUp(samples: readonly Memory[]): Growth[] {
  const first = samples.slice(WARM_UP_MINUTES, WARM_UP_MINUTES + WINDOW_MINUTES);
  const last = samples.slice(-WINDOW_MINUTES);
  const minutes =
    Math.min(samples.length - WINDOW_MINUTES, TOMBSTONES_UNTIL_MINUTE) - WARM_UP_MINUTES;
  const tombstoneBytes = minutes * ALERTS_PER_MINUTE * TOMBSTONE_BYTES;
  return (['heap', 'anonymous'] as const).map((kind) => {
    const level = (window: readonly Memory[]): number => {
      const values = window.map((sample) => sample[kind]);
      return kind === 'heap' ? Math.min(...values) : mean(values);
    };
    return {
      kind,
      bytes: level(last) - level(first),
      limitBytes: TOLERANCE_BYTES[kind] + tombstoneBytes,
    };
  });
}

export function mebibytes(bytes: number): string {
  return (bytes / MIB).toFixed(1);
}
