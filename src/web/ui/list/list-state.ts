import type { VirtualItem } from '@tanstack/react-virtual';
import { parseHash } from '../../base/hash-route.ts';

/** The scroll and expansion state of a list. */
export interface ListState {
  scrollTop: number;
  /** Measured heights of the rows rendered so far. */
  sizes: VirtualItem[];
  /** Keys of the expanded groups and alerts. */
  opened: ReadonlySet<string>;
}

/** The URL and the `history.state` of a visit to a list. */
interface Visit {
  readonly href: string;
  readonly historyState: unknown;
}

/** List state per browser history entry, so that Back returns to the same rows. */
class ListStateStore {
  readonly #byEntry = new Map<string, ListState>();
  readonly #lastVisits = new Map<string, Visit>();

  current(): ListState {
    const id = entryId(this.#byEntry.size);
    let state = this.#byEntry.get(id);
    if (state === undefined)
      this.#byEntry.set(id, (state = { scrollTop: 0, sizes: [], opened: new Set() }));
    return state;
  }

  /** Like `current`, and notes the list as the one that its page showed last. */
  visit(): ListState {
    const state = this.current();
    const href = window.location.hash || '#/';
    const [page = 'alerts'] = parseHash(href).segments;
    this.#lastVisits.set(page, { href, historyState: window.history.state });
    return state;
  }

  lastVisit(page: string): Visit | undefined {
    return this.#lastVisits.get(page);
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
