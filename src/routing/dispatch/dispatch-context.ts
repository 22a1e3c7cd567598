import type { Alert } from '../../alerts/alert.ts';
import type { DispatcherOptions } from './dispatcher-options.ts';
import type { GroupFlusher } from './group-flusher.ts';
import type { GroupRegistry } from './group-registry.ts';

/** The internals of a dispatcher that a restore or a reload works on. */
export interface DispatchContext {
  readonly options: DispatcherOptions;
  readonly registry: GroupRegistry;
  readonly flusher: GroupFlusher;
  /** Routes alerts into groups. */
  readonly accept: (alerts: readonly Alert[]) => void;
}
