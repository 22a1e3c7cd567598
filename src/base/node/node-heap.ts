import { totalmem } from 'node:os';
import { getHeapSpaceStatistics, getHeapStatistics, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import type { Heap } from '../memory/heap.ts';
import { memoryLimitBytes, nodeOptions } from './runtime.ts';

const MIB = 1024 * 1024;

/**
 * The limit of V8's old generation. V8 reports only its sum with the young generation, which can be 96 MiB more. By
 * default it is half of the memory. V8 allows more in a container below 512 MiB, but the kernel would not.
 */
export function oldGenerationLimitBytes(
  options: string,
  memoryBytes: number,
  reportedBytes: number,
): number {
  const lastValueOf = (pattern: RegExp): number =>
    Number([...options.matchAll(pattern)].at(-1)?.[1]);
  const percentage = lastValueOf(/--max[-_]old[-_]space[-_]size[-_]percentage[= ]([\d.]+)/g);
  const sizeMib = lastValueOf(/--max[-_]old[-_]space[-_]size=(\d+)/g);
  const candidates = [(memoryBytes * percentage) / 100, sizeMib * MIB];
  return Math.min(reportedBytes, candidates.find((bytes) => bytes > 0) ?? memoryBytes / 2);
}

export class NodeHeap implements Heap {
  readonly limitBytes = oldGenerationLimitBytes(
    nodeOptions(),
    Math.min(memoryLimitBytes() ?? Infinity, totalmem()),
    getHeapStatistics().heap_size_limit,
  );
  #gc: (() => void) | undefined;

  /** Includes the young generation: during a restore or a storm, one collection can promote all of it. */
  usedBytes(): number {
    return getHeapSpaceStatistics().reduce((bytes, space) => bytes + space.space_used_size, 0);
  }

  collectGarbage(): void {
    this.#gc ??= exposeGc();
    this.#gc();
  }
}

/** The flag applies only to contexts that are created while it is set. */
function exposeGc(): () => void {
  setFlagsFromString('--expose-gc');
  const gc = runInNewContext('gc') as () => void;
  // V8 rejects a code cache that was written with other flags.
  setFlagsFromString('--no-expose-gc');
  return gc;
}
