/** The JavaScript heap. The process crashes if its live objects exceed the limit. */
export abstract class Heap {
  abstract readonly limitBytes: number;
  /** Includes garbage. */
  abstract usedBytes(): number;
  /** Blocks the event loop, for about a millisecond per live megabyte. */
  abstract collectGarbage(): void;
}

/** For virtual time, where results must not depend on the memory use of the host process. */
export const UNLIMITED_HEAP: Heap = {
  limitBytes: Infinity,
  usedBytes: () => 0,
  collectGarbage: () => undefined,
};
