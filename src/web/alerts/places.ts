import type { VirtualItem } from '@tanstack/react-virtual';

/** Where somebody is in a list. */
export interface ListPlace {
  /** Pixels. */
  scrollTop: number;
  /** How high the lines were that have been in sight. */
  sizes: VirtualItem[];
  /** Keys of the groups and alerts that are open. */
  opened: ReadonlySet<string>;
}

/** Where somebody was in each list, by entry of the browser's history: Back leads to the same lines. */
class Places {
  readonly #byEntry = new Map<string, ListPlace>();

  /** Of the entry that is shown. */
  current(): ListPlace {
    const id = entryId(this.#byEntry.size);
    let place = this.#byEntry.get(id);
    if (place === undefined)
      this.#byEntry.set(id, (place = { scrollTop: 0, sizes: [], opened: new Set() }));
    return place;
  }
}

/** An entry has no name of its own: it gets one. */
function entryId(count: number): string {
  const state: unknown = window.history.state;
  if (typeof state === 'object' && state !== null && 'place' in state) return String(state.place);
  const place = `${performance.timeOrigin} ${count}`;
  window.history.replaceState({ place }, '');
  return place;
}

/** The places of this tab, until it is loaded anew. */
export const places = new Places();
