import { skipToken, type UseQueryResult, useQuery } from '@tanstack/react-query';
import type { OnCallReport } from '../../contract/on-call-report.ts';
import type {
  AbsenceRequest,
  FeedsResponse,
  OverridePreview,
  OverrideRequest,
  SchedulesResponse,
  ShiftsResponse,
  SwapRequest,
} from '../../contract/schedules.ts';
import {
  absoluteUrl,
  getJson,
  postJson,
  putJson,
  type Query,
  queryString,
  sendDelete,
} from '../base/http.ts';
import { serverNow } from '../base/now.ts';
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

/** For the members, which only a reload changes. With hundreds of teams, polling would be expensive. */
export function useSchedulesOnce(enabled: boolean): UseQueryResult<SchedulesResponse> {
  return useQuery({
    queryKey: ['schedules'],
    enabled,
    staleTime: Infinity,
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
      const to = isLong ? new Date(serverNow() + LONG_PERIOD_MS).toISOString() : undefined;
      return getJson<ShiftsResponse>(`${pathOf(schedule)}/shifts`, { to }, signal);
    },
  });
}

/** The last 90 days. */
export function usePastShifts(schedule: string): UseQueryResult<ShiftsResponse> {
  return useQuery({
    queryKey: ['schedules', schedule, 'past'],
    refetchInterval: useRefreshInterval(),
    queryFn: ({ signal }) => {
      const nowMs = serverNow();
      const [from, to] = [nowMs - LONG_PERIOD_MS, nowMs].map((ms) => new Date(ms).toISOString());
      return getJson<ShiftsResponse>(`${pathOf(schedule)}/shifts`, { from, to }, signal);
    },
  });
}

export function useOnCallReport(query: Query): UseQueryResult<OnCallReport> {
  return useQuery({
    queryKey: ['on-call-report', query],
    gcTime: 0,
    // The hours and the CSV of the previous period must not pass for those of the chosen one.
    placeholderData: () => undefined,
    queryFn: ({ signal }) => getJson<OnCallReport>(`${EXT}/on-call-report`, query, signal),
  });
}

export function reportCsvUrl(query: Query, { from, to }: OnCallReport): string {
  const shown = { ...query, month: undefined, from, to, format: 'csv' };
  return absoluteUrl(`${EXT}/on-call-report?${queryString(shown)}`);
}

export function useFeeds(schedule: string): UseQueryResult<FeedsResponse> {
  return useQuery({
    queryKey: ['feeds', schedule],
    gcTime: 0,
    queryFn: ({ signal }) => getJson<FeedsResponse>(`${pathOf(schedule)}/feeds`, {}, signal),
  });
}

/** A cancellation takes the ID of an override, a swap or an absence. */
export type ScheduleChange = { readonly id: string } & (
  | { readonly kind: 'override'; readonly schedule: string; readonly body: OverrideRequest }
  | { readonly kind: 'swap'; readonly schedule: string; readonly body: SwapRequest }
  | { readonly kind: 'absence'; readonly schedule?: undefined; readonly body: AbsenceRequest }
  | { readonly kind: 'cancellation'; readonly schedule: string }
);

function changePath(change: ScheduleChange): string {
  const id = encodeURIComponent(change.id);
  if (change.kind === 'absence') return `${EXT}/absences/${id}`;
  const resource = { override: 'overrides', swap: 'swaps', cancellation: 'changes' }[change.kind];
  return `${pathOf(change.schedule)}/${resource}/${id}`;
}

export function useChangePreview(
  change: ScheduleChange | undefined,
  enabled: boolean,
): UseQueryResult<OverridePreview> {
  return useQuery({
    queryKey: ['change-preview', change],
    enabled,
    refetchInterval: useRefreshInterval(),
    gcTime: 0,
    queryFn: change === undefined ? skipToken : ({ signal }) => fetchChangePreview(change, signal),
  });
}

export function fetchChangePreview(
  change: ScheduleChange,
  signal?: AbortSignal,
): Promise<OverridePreview> {
  return change.kind === 'cancellation'
    ? getJson<OverridePreview>(`${changePath(change)}/cancellation`, {}, signal)
    : postJson<OverridePreview>(`${changePath(change)}/preview`, change.body, signal);
}

export function changeSchedule(
  change: ScheduleChange,
  author: Pick<OverrideRequest, 'createdBy' | 'comment'> = {},
): Promise<void> {
  return change.kind === 'cancellation'
    ? sendDelete(changePath(change))
    : putJson(changePath(change), { ...change.body, ...author });
}
