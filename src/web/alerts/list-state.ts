import type { VirtualItem } from '@tanstack/react-virtual';

/** The scroll and expansion state of a list. */
export interface ListState {
  scrollTop: number;
  /** Measured heights of the rows rendered so far. */
  sizes: VirtualItem[];
  /** Keys of the expanded groups and alerts. */
  opened: ReadonlySet<string>;
}

/** List state per browser history entry, so that Back returns to the same rows. */
class ListStateStore {
  readonly #byEntry = new Map<string, ListState>();

  current(): ListState {
    const id = entryId(this.#byEntry.size);
    let state = this.#byEntry.get(id);
    if (state === undefined)
      this.#byEntry.set(id, (state = { scrollTop: 0, sizes: [], opened: new Set() }));
    return state;
  }
}

/** History entries have no ID, so assign one on first use. */
function entryId(count: number): string {
  const state: unknown = window.history.state;
  if (typeof state === 'object' && state !== null && 'entryId' in state)
    return String(state.entryId);
  const id = `${performance.timeOrigin} ${count}`;
  window.history.replaceState({ entryId: id }, '');
  return id;
}

/** Kept in memory until the tab is reloaded. */
export const listStates = new ListStateStore();
