import { useSyncExternalStore } from 'react';

/** User settings, stored in this browser. */
export interface Preferences {
  readonly theme: 'auto' | 'light' | 'dark';
  readonly language: 'auto' | 'en' | 'zh';
  /** The time zone for timestamps. */
  readonly zone: 'local' | 'utc';
  /** 0 is Sunday, 1 is Monday, 6 is Saturday. */
  readonly firstDayOfWeek: 0 | 1 | 6;
  /** Default creator of silences when the server has no authenticated user. */
  readonly creator: string;
  /** Whose shifts "My shifts" shows if no member is signed in. */
  readonly onCallMember: string;
  /** 0 disables automatic refresh. */
  readonly refreshSeconds: number;
  /** Whether the alerts page shows the label sidebar. */
  readonly facets: boolean;
  /** Saved views; validate them with `validViews`. */
  readonly views: readonly unknown[];
  /** Name of the start view; empty for the server's default. */
  readonly startView: string;
}

const KEY = 'tocsin';
const DEFAULTS: Preferences = {
  views: [],
  startView: '',
  theme: 'auto',
  language: 'auto',
  zone: 'local',
  firstDayOfWeek: 1,
  creator: '',
  onCallMember: '',
  refreshSeconds: 10,
  facets: false,
};

class PreferenceStore {
  #current = read();
  readonly #listeners = new Set<() => void>();

  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  readonly current = (): Preferences => this.#current;

  change(changes: Partial<Preferences>): void {
    this.#current = { ...this.#current, ...changes };
    try {
      window.localStorage.setItem(KEY, JSON.stringify(this.#current));
    } catch {
      // Storage may be unavailable in private windows; the setting then lasts until the page is
      // closed.
    }
    for (const listener of this.#listeners) listener();
  }
}

/** Ignores values of the wrong type, which another version or program may have stored. */
function read(): Preferences {
  try {
    const stored: unknown = JSON.parse(window.localStorage.getItem(KEY) ?? '{}');
    if (typeof stored !== 'object' || stored === null) return DEFAULTS;
    const valid = Object.entries(stored).filter(
      ([name, value]) =>
        name in DEFAULTS && typeof value === typeof DEFAULTS[name as keyof Preferences],
    );
    return { ...DEFAULTS, ...(Object.fromEntries(valid) as Partial<Preferences>) };
  } catch {
    return DEFAULTS;
  }
}

const store = new PreferenceStore();

export function usePreferences(): Preferences {
  return useSyncExternalStore(store.subscribe, store.current);
}

/** For code outside components. */
export function currentPreferences(): Preferences {
  return store.current();
}

/** Saves settings and updates all subscribers. */
export function changePreferences(changes: Partial<Preferences>): void {
  store.change(changes);
}
