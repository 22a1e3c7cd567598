import { useSyncExternalStore } from 'react';
import { Store } from './store.ts';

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

const store = new Store(read());

export function usePreferences(): Preferences {
  return useSyncExternalStore(store.subscribe, store.current);
}

/** For code outside components. */
export function currentPreferences(): Preferences {
  return store.current();
}

export function changePreferences(changes: Partial<Preferences>): void {
  store.set({ ...store.current(), ...changes });
  try {
    window.localStorage.setItem(KEY, JSON.stringify(store.current()));
  } catch {
    // Without storage, as in some private windows, the setting lasts until the page is closed.
  }
}

/** All tabs save to one key, so each must know the others' changes. A page in the back/forward cache misses their events. */
export function followOtherTabs(): void {
  window.addEventListener('storage', () => store.set(read()));
  window.addEventListener('pageshow', ({ persisted }) => persisted && store.set(read()));
}
