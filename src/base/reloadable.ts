import type { Steps } from './time-slices.ts';

/** Puts a prepared configuration into effect. Must not fail because of the configuration. */
export type Commit = () => void | Promise<void>;

/** Limits the memory that a reload may use. */
export interface MemoryBudget {
  /** @throws CodedError if `steps` could exhaust the heap */
  limit<T>(steps: Steps<T>): Steps<T>;
}

/**
 * A feature that takes part in configuration reloads. `Loaded` is the part of the configuration it
 * reads.
 */
export interface Reloadable<Loaded> {
  /**
   * Builds everything the new configuration needs without changing running state. If any feature
   * throws, none is committed and the previous configuration stays in effect. Startup has no `budget`.
   */
  prepare(loaded: Loaded, budget?: MemoryBudget): Commit | Promise<Commit>;
}
