import {
  type UseMutationResult,
  type UseQueryResult,
  useMutation,
  useQuery,
  useQueryClient,
} from '@tanstack/react-query';
import type {
  FeedsResponse,
  OverridePreview,
  OverrideRequest,
  SchedulesResponse,
  ShiftsResponse,
  SwapRequest,
} from '../../contract/schedules.ts';
import { getJson, postJson, putJson, sendDelete } from '../base/http.ts';
import { EXT } from './client.ts';
import { useRefreshInterval } from './server.ts';

const LONG_PERIOD_MS = 90 * 86_400_000;

const pathOf = (schedule: string): string => `${EXT}/schedules/${encodeURIComponent(schedule)}`;

/** Polled, because handovers and overrides do not show in `GET /changes`. */
export function useSchedules(): UseQueryResult<SchedulesResponse> {
  return useQuery({
    queryKey: ['schedules'],
    refetchInterval: useRefreshInterval(),
    queryFn: ({ signal }) => getJson<SchedulesResponse>(`${EXT}/schedules`, {}, signal),
  });
}

/** From now, for at least four weeks, or for 90 days if `isLong`. */
export function useShifts(schedule: string, isLong: boolean): UseQueryResult<ShiftsResponse> {
  return useQuery({
    queryKey: ['schedules', schedule, isLong],
    refetchInterval: useRefreshInterval(),
    // The swap form keeps the first result, so it must not be a cached one from before a change.
    gcTime: 0,
    queryFn: ({ signal }) => {
      const to = isLong ? new Date(Date.now() + LONG_PERIOD_MS).toISOString() : undefined;
      return getJson<ShiftsResponse>(`${pathOf(schedule)}/shifts`, { to }, signal);
    },
  });
}

export function useFeeds(schedule: string): UseQueryResult<FeedsResponse> {
  return useQuery({
    queryKey: ['feeds', schedule],
    gcTime: 0,
    queryFn: ({ signal }) => getJson<FeedsResponse>(`${pathOf(schedule)}/feeds`, {}, signal),
  });
}

export function useOverridePreview(
  schedule: string,
  id: string,
  requests: readonly OverrideRequest[],
): UseQueryResult<OverridePreview> {
  const path = `${pathOf(schedule)}/overrides/${encodeURIComponent(id)}/preview`;
  return useQuery({
    queryKey: ['override-preview', path, requests],
    gcTime: 0,
    queryFn: async ({ signal }): Promise<OverridePreview> => {
      const previews = await Promise.all(
        requests.map((request) => postJson<OverridePreview>(path, request, signal)),
      );
      return {
        changes: previews.flatMap(({ changes }) => changes),
        ...(previews.some(({ truncated }) => truncated) && { truncated: true }),
      };
    },
  });
}

/** Creates or replaces the override, or deletes it if there is no request. */
export function useChangeOverride(
  schedule: string,
  id: string,
): UseMutationResult<void, Error, OverrideRequest | undefined> {
  return useChange(`${pathOf(schedule)}/overrides/${encodeURIComponent(id)}`);
}

export function useSwap(schedule: string, id: string): UseMutationResult<void, Error, SwapRequest> {
  return useChange(`${pathOf(schedule)}/swaps/${encodeURIComponent(id)}`);
}

function useChange<Body extends object | undefined>(
  path: string,
): UseMutationResult<void, Error, Body> {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body) => (body === undefined ? sendDelete(path) : putJson(path, body)),
    // Not awaited: the refetch may unmount the caller, whose callbacks would then never run.
    onSettled: () => {
      void client.invalidateQueries({ queryKey: ['schedules'] });
    },
  });
}
