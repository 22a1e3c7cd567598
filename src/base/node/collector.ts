import { getHeapSpaceStatistics, setFlagsFromString } from 'node:v8';
import { memoryLimitBytes, nodeOptions } from './runtime.ts';

// These are flags that V8 reads at run time, so they apply however Node.js was started.

const MIB = 1024 * 1024;
/** Target maximum size of the young generation, which takes twice its size in memory. */
const MAX_YOUNG_BYTES = 8 * MIB;
/** Size to which V8 shrinks the young generation when idle. */
const MIN_YOUNG_BYTES = MIB;
/**
 * Node.js limits the old generation to half of a container's memory, but to no less than 256 MiB. Below this memory
 * limit, the kernel could therefore kill the process before V8 sees a reason to collect.
 */
const LOW_LIMIT_BYTES = 512 * MIB;
/** The young generation's share of a low memory limit. */
const YOUNG_SHARE = 1 / 128;
const CHECK_INTERVAL_MS = 500;

export interface HeapPolicy {
  /** Undefined if the user has sized the young generation. */
  readonly maxYoungBytes: number | undefined;
  /** Whether V8 keeps the old generation close to its live size, at the expense of CPU time. */
  readonly savesMemory: boolean;
}

/** Sizes the heap for a container's memory limit. `options` are those of Node.js. */
export function heapPolicy(limitBytes: number | undefined, options: string): HeapPolicy {
  const savesMemory = limitBytes !== undefined && limitBytes < LOW_LIMIT_BYTES;
  if (/--(max|min)[-_]semi[-_]space[-_]size/.test(options))
    return { maxYoungBytes: undefined, savesMemory };
  return { maxYoungBytes: savesMemory ? limitBytes * YOUNG_SHARE : MAX_YOUNG_BYTES, savesMemory };
}

function currentPolicy(): HeapPolicy {
  return heapPolicy(memoryLimitBytes(), nodeOptions());
}

/**
 * Defers full garbage collections during startup: V8 would start one at about 20 MB, costing a tenth of the startup
 * time. Under a low memory limit, saves memory instead, so that the stored alerts fit after a restart. Call
 * `enableSteadyStateGc` afterwards.
 */
export function enableStartupGc({ maxYoungBytes, savesMemory } = currentPolicy()): void {
  setFlagsFromString(savesMemory ? '--optimize-for-size' : '--no-incremental-marking');
  if (savesMemory && maxYoungBytes !== undefined)
    setFlagsFromString('--semi-space-growth-factor=1');
}

export function enableSteadyStateGc({ maxYoungBytes } = currentPolicy()): void {
  setFlagsFromString('--incremental-marking');
  if (maxYoungBytes !== undefined) capYoungGeneration(maxYoungBytes);
}

/**
 * Caps the young generation at a few megabytes instead of 64 MiB. Request garbage dies young either way, so a larger
 * space only uses more memory. V8 shrinks the space when idle and must be allowed to grow it again: with a small one,
 * ingesting resent alerts costs 50% more CPU.
 */
function capYoungGeneration(maxBytes: number): void {
  let growth: number | undefined;
  const adjustGrowth = (): void => {
    const young = getHeapSpaceStatistics().find(({ space_name: name }) => name === 'new_space');
    const bytes = (young?.space_used_size ?? 0) + (young?.space_available_size ?? 0);
    // Grow to the target in one step, because V8 resizes infrequently.
    const next = Math.max(1, Math.floor(maxBytes / Math.max(bytes, MIN_YOUNG_BYTES)));
    if (next === growth) return;
    growth = next;
    setFlagsFromString(`--semi-space-growth-factor=${growth}`);
  };
  adjustGrowth();
  setInterval(adjustGrowth, CHECK_INTERVAL_MS).unref();
}
