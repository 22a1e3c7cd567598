import type { Value } from '../values.ts';

/** Marks the first stage of a pipeline, as distinct from a previous stage that returned nil. */
export const MISSING: unique symbol = Symbol('missing');

/** The result of the previous pipeline stage (`final` in Go's executor). */
export type Final = Value | typeof MISSING;
