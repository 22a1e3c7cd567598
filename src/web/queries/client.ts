import { QueryCache, QueryClient, keepPreviousData } from '@tanstack/react-query';
import { ApiError, getJson, type Query } from '../base/http.ts';

/** The extension API, relative to the web UI. */
export const EXT = 'api/ext/v1';

/** The `queryFn` that reads a path of the extension API. */
export function reader<T>(
  path: string,
  query?: Query,
): (context: { signal: AbortSignal }) => Promise<T> {
  return ({ signal }) => getJson<T>(`${EXT}/${path}`, query, signal);
}

/** How long a response counts as fresh. `GET /changes` can invalidate it earlier. */
const STALE_MS = 2000;

/** Retries network failures, but not error responses. */
export function createQueryClient(): QueryClient {
  return new QueryClient({
    queryCache: createQueryCache(),
    defaultOptions: {
      queries: {
        staleTime: STALE_MS,
        placeholderData: keepPreviousData,
        refetchOnWindowFocus: true,
        networkMode: 'always',
        retry: (count, error) => count < 2 && !(error instanceof ApiError && error.status >= 400),
        retryDelay: 1000,
      },
      mutations: { networkMode: 'always' },
    },
  });
}

/**
 * Keeps a displayed error until the refetch has finished. By default, a failed query without data returns to its loading
 * state at each refetch, so its page would flicker with every poll.
 */
function createQueryCache(): QueryCache {
  const errors = new WeakMap<object, Error>();
  const cache = new QueryCache({
    onError: (error, query) => {
      if (query.isActive()) errors.set(query, error);
    },
  });
  cache.subscribe((event) => {
    const { query } = event;
    if (!query.isActive() || query.state.data !== undefined) errors.delete(query);
    const error = errors.get(query);
    if (error !== undefined && event.type === 'updated' && event.action.type === 'fetch')
      query.setState({ status: 'error', error });
  });
  return cache;
}
