import { useSyncExternalStore } from 'react';
import type { Item } from './items.ts';

/** Row heights in pixels without text wrapping. Keep in sync with alerts.css. */
const HEIGHTS = {
  wide: {
    section: 34,
    group: 59,
    columns: 75,
    alert: 33,
    'pending alert': 33,
    'pending group': 59,
  },
  narrow: {
    section: 34,
    group: 103,
    columns: 82,
    alert: 60,
    'pending alert': 60,
    'pending group': 103,
  },
} as const satisfies Record<string, Record<Item['kind'], number>>;

/** The gap below a section. */
const GAP = 12;

export function estimatedHeight(item: Item, narrow: boolean): number {
  return HEIGHTS[narrow ? 'narrow' : 'wide'][item.kind] + (item.last ? GAP : 0);
}

const NARROW = '(max-width: 720px)';

/** Whether the viewport is phone-sized. */
export function useNarrow(): boolean {
  return useSyncExternalStore(
    (changed) => {
      const query = window.matchMedia(NARROW);
      query.addEventListener('change', changed);
      return () => query.removeEventListener('change', changed);
    },
    () => window.matchMedia(NARROW).matches,
  );
}
