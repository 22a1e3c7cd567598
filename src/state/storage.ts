import type { ReplacedFile } from '../base/node/replaced-file.ts';
import type { Opening, StateStore } from './state-store.ts';

/** The replica's local disk: `--storage.path` on a server, memory in tests. */
export abstract class Storage {
  abstract readonly store: StateStore;
  /** The state at startup. */
  abstract readonly opening: Opening;
  /** Where an Alertmanager may have left `silences` and `nflog`. Undefined in memory. */
  abstract readonly directory: string | undefined;
  /** A small file next to the database. */
  abstract file(name: string): Pick<ReplacedFile, 'read' | 'write'>;
}
