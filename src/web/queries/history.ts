import {
  type InfiniteData,
  type UseInfiniteQueryResult,
  type UseQueryResult,
  useInfiniteQuery,
  useQuery,
} from '@tanstack/react-query';
import type { FiringsResponse } from '../../contract/firings.ts';
import type { HistoryResponse, PastAlertsResponse } from '../../contract/history.ts';
import type { ReviewResponse } from '../../contract/review.ts';
import { getJson, type Query } from '../base/http.ts';
import { usePreferences } from '../base/preferences.ts';
import { EXT } from './client.ts';

const FIRINGS_REFRESH_MS = 30_000;

/** Pages of `GET /history`, newest first. */
export function useFlushes(
  query: Query,
  isPastRange: boolean,
): UseInfiniteQueryResult<InfiniteData<HistoryResponse>> {
  return useInfiniteQuery({
    // A range that has ended uses another key, so new flushes do not invalidate it.
    queryKey: [isPastRange ? 'past' : 'history', 'pages', query],
    initialPageParam: undefined as number | undefined,
    queryFn: ({ pageParam, signal }) =>
      getJson<HistoryResponse>(`${EXT}/history`, { ...query, before: pageParam }, signal),
    getNextPageParam: ({ next }) => next,
  });
}

/** Pages of `GET /history/firings`. New flushes do not invalidate it, because each row costs a timeline query. */
export function useFirings(query: Query): UseInfiniteQueryResult<InfiniteData<FiringsResponse>> {
  const isPaused = usePreferences().refreshSeconds === 0;
  return useInfiniteQuery({
    queryKey: ['past', 'firings', query],
    initialPageParam: undefined as string | undefined,
    queryFn: ({ pageParam, signal }) =>
      getJson<FiringsResponse>(`${EXT}/history/firings`, { ...query, before: pageParam }, signal),
    getNextPageParam: ({ next }) => next,
    staleTime: 0,
    refetchInterval: isPaused ? false : FIRINGS_REFRESH_MS,
  });
}

/** `GET /history/review`. New flushes do not invalidate it, because each request scans the history. */
export function useReview(query: Query): UseQueryResult<ReviewResponse> {
  return useQuery({
    queryKey: ['past', 'review', query],
    queryFn: ({ signal }) => getJson<ReviewResponse>(`${EXT}/history/review`, query, signal),
    refetchOnWindowFocus: false,
  });
}

/** Firing periods from `GET /history/alerts`, latest start first. */
export function usePastAlerts(query: Query): UseQueryResult<PastAlertsResponse> {
  return useQuery({
    queryKey: ['history', 'alerts', query],
    queryFn: ({ signal }) => getJson<PastAlertsResponse>(`${EXT}/history/alerts`, query, signal),
  });
}
