import type { Clock } from '../base/clock.ts';
import type { HistoryLimits, HistoryStore } from './history-store.ts';
import { HistoryFile, IN_MEMORY } from './sqlite/history-file.ts';

const UNLIMITED: HistoryLimits = { retentionMs: 1e12, maxBytes: 2 ** 30, maxFlushes: 1e6 };

/**
 * The SQLite history in memory and without a worker thread, for virtual time. `close` keeps the data,
 * so that the next process can use the same store.
 */
export function memoryHistory(
  clock: Pick<Clock, 'now' | 'monotonic'>,
  limits: Partial<HistoryLimits> = {},
): HistoryStore {
  const options = { path: IN_MEMORY, limits: { ...UNLIMITED, ...limits } };
  const file = new HistoryFile(options, clock, () => undefined);
  return {
    append: async (parts) => file.append({ index: 0, events: [...parts].flat() }),
    flushes: async (query) => file.flushes(query),
    alertFlushes: async (query) => file.alertFlushes(query),
    notifications: async (query) => file.notifications(query),
    firings: async (query) => file.firings(query),
    audit: async (query) => file.audit(query),
    markers: async (fromMs) => file.markers(fromMs),
    routes: async (query) => file.routes(query),
    size: async () => file.size(),
    close: () => Promise.resolve(),
  };
}
