import { queryOptions, useQuery, useQueryClient } from '@tanstack/react-query';
import { createContext, useContext, useEffect, useMemo, useRef } from 'react';
import type { ReactElement, ReactNode } from 'react';
import type { ChangesResponse } from '../../contract/status.ts';
import { ApiError, getJson } from '../base/http.ts';
import { serverNow, useNow, withClockSync } from '../base/now.ts';
import { usePreferences } from '../base/preferences.ts';
import { EXT } from './client.ts';

/** The state of the connection to the server. */
export interface Connection {
  /** `live`: a recent poll succeeded; `late`: a response is overdue. */
  readonly kind: 'connecting' | 'live' | 'late' | 'paused' | 'lost';
  /** The server's time of the last response; 0 if there was none. */
  readonly lastResponseAtMs: number;
  readonly problem?: string;
  /** The HTTP status of the failed poll; 0 if no response arrived. */
  readonly status?: number;
}

const ConnectionContext = createContext<Connection>({ kind: 'connecting', lastResponseAtMs: 0 });

/** Grace period after the refresh interval before a response is overdue. */
const LATE_MS = 5000;

/** Data that changes with time alone is refetched at least this often. */
const FULL_REFRESH_MS = 30_000;
/** Poll interval while the server is unreachable. */
const RETRY_MS = 3000;

/** The query keys to invalidate for each counter of `GET /changes`. */
const AFFECTED_QUERIES = {
  alerts: [
    'alerts',
    'alert',
    'labels',
    'explain',
    'routes',
    'silences',
    'status',
    'acknowledgements',
  ],
  silences: ['alerts', 'alert', 'labels', 'silences', 'planned', 'explain', 'status'],
  flushes: ['alerts', 'alert', 'explain', 'history', 'health'],
  acknowledgements: ['alerts', 'alert', 'acknowledgements', 'explain'],
  config: [
    'me',
    'routes',
    'planned',
    'status',
    'alerts',
    'alert',
    'explain',
    'labels',
    'silences',
    'acknowledgements',
  ],
} as const satisfies Partial<Record<keyof ChangesResponse, readonly string[]>>;

const CHANGES_QUERY = queryOptions({
  queryKey: ['changes'],
  queryFn: ({ signal }) =>
    withClockSync(() => getJson<ChangesResponse>(`${EXT}/changes`, {}, signal)),
  retry: false,
});

/** Polls for changes, invalidates the affected queries and provides the connection state. */
export function LiveProvider({ children }: { readonly children: ReactNode }): ReactElement {
  const { refreshSeconds } = usePreferences();
  const paused = refreshSeconds === 0;
  const changes = useQuery({
    ...CHANGES_QUERY,
    // Keeps the critical alert count in the tab title current in background tabs.
    refetchIntervalInBackground: true,
    refetchInterval: ({ state }) =>
      state.status === 'error' ? RETRY_MS : paused ? false : refreshSeconds * 1000,
  });
  useInvalidation(changes.data, paused);
  useReloadInvalidation(changes.data, paused);
  const { isError, error, data, isSuccess } = changes;
  const lastResponseAtMs = data === undefined ? 0 : Date.parse(data.now);
  useRetryOnReconnect(lastResponseAtMs);
  const connection = useMemo<Connection>(() => {
    const status = error instanceof ApiError ? error.status : 0;
    if (isError) return { kind: 'lost', lastResponseAtMs, problem: error.message, status };
    if (!isSuccess) return { kind: 'connecting', lastResponseAtMs: 0 };
    return { kind: paused ? 'paused' : 'live', lastResponseAtMs };
  }, [isError, error, isSuccess, lastResponseAtMs, paused]);
  return <ConnectionContext value={connection}>{children}</ConnectionContext>;
}

/**
 * The connection state. It also checks the age of the last response, because a suspended machine or
 * a throttled tab sends no requests that could fail.
 */
export function useConnection(): Connection {
  const connection = useContext(ConnectionContext);
  const { refreshSeconds } = usePreferences();
  const silentMs = useNow() - connection.lastResponseAtMs;
  const isLate = connection.kind === 'live' && silentMs > refreshSeconds * 1000 + LATE_MS;
  return isLate ? { ...connection, kind: 'late' } : connection;
}

/** Undefined while the storage is healthy. */
export function useUnsavedChanges(): ChangesResponse['unsaved'] {
  return useQuery({ ...CHANGES_QUERY, enabled: false }).data?.unsaved;
}

/** Identifies the server process that responded last. It differs after a restart, and between replicas. */
export function useServerProcess(): string | undefined {
  return useQuery({ ...CHANGES_QUERY, enabled: false }).data?.process;
}

/** Refetches queries that failed with a network error once the server responds again. */
function useRetryOnReconnect(lastResponseAtMs: number): void {
  const client = useQueryClient();
  useEffect(() => {
    if (lastResponseAtMs === 0) return;
    void client.refetchQueries({
      type: 'active',
      predicate: ({ state: { error } }) => error instanceof ApiError && error.status === 0,
    });
  }, [client, lastResponseAtMs]);
}

function useInvalidation(changes: ChangesResponse | undefined, paused: boolean): void {
  const client = useQueryClient();
  const before = useRef<ChangesResponse>(undefined);
  const fullAtMs = useRef(0);
  useEffect(() => {
    if (changes === undefined) return;
    const last = before.current;
    before.current = changes;
    const nowMs = serverNow();
    const isFullRefresh =
      last?.process !== changes.process || nowMs - fullAtMs.current >= FULL_REFRESH_MS;
    if (isFullRefresh) fullAtMs.current = nowMs;
    // The first response arrives together with the initial data.
    if (last === undefined || paused) return;
    const affected = new Set<string>();
    for (const [number, keys] of Object.entries(AFFECTED_QUERIES)) {
      const name = number as keyof typeof AFFECTED_QUERIES;
      if (isFullRefresh || last[name] !== changes[name]) for (const key of keys) affected.add(key);
    }
    for (const key of affected) void client.invalidateQueries({ queryKey: [key] });
  }, [changes, client, paused]);
}

/** Remembers the counter of each replica, because consecutive polls reach different ones behind a load balancer. */
function useReloadInvalidation(changes: ChangesResponse | undefined, paused: boolean): void {
  const client = useQueryClient();
  const loadsByProcess = useRef(new Map<string, number>());
  useEffect(() => {
    const loads = loadsByProcess.current;
    if (changes === undefined || paused || loads.get(changes.process) === changes.config) return;
    // The first response arrives together with the initial data.
    if (loads.size > 0) void client.invalidateQueries({ queryKey: ['configuration'] });
    loads.set(changes.process, changes.config);
  }, [changes, client, paused]);
}
