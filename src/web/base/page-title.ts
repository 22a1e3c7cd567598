import { useEffect, useSyncExternalStore } from 'react';
import { Store } from './store.ts';

const title = new Store<string | undefined>(undefined);

/** Sets the title for the tab, bookmarks and history. Undefined uses the page's default title. */
export function usePageTitle(text: string | undefined): void {
  useEffect(() => {
    title.set(text);
    return () => title.set(undefined);
  }, [text]);
}

export function useNamedTitle(): string | undefined {
  return useSyncExternalStore(title.subscribe, title.current);
}
