import type { Limits } from '../limits.ts';
import type { Tree } from '../nodes.ts';
import type { GoFunc } from '../values.ts';

/**
 * Go's `missingkey` option: a missing map key yields no value, the element type's zero value, or an
 * error.
 */
export type MissingKey = 'default' | 'zero' | 'error';

/** The templates, functions and options of an execution. */
export interface Environment {
  readonly lookup: (name: string) => Tree | undefined;
  readonly funcs: ReadonlyMap<string, GoFunc>;
  readonly builtins: ReadonlyMap<string, GoFunc>;
  readonly missingKey: MissingKey;
  readonly limits: Limits;
}
