import {
  type InfiniteData,
  type UseInfiniteQueryResult,
  type UseQueryResult,
  useInfiniteQuery,
  useQuery,
} from '@tanstack/react-query';
import type { AuditEntry } from '../../contract/audit.ts';
import type { PlannedSilencesResponse } from '../../contract/planned-silences.ts';
import type {
  ExpirePreview,
  ExpireResponse,
  PreviewResponse,
  PreviewRequest,
  SaveSilenceRequest,
  SilenceDetail,
  SilencesResponse,
  SilenceSort,
  SilenceState,
  SilenceView,
} from '../../contract/silences.ts';
import { ApiError, getJson, postJson, type Query } from '../base/http.ts';
import type { AlertSelection } from './alerts.ts';
import { EXT } from './client.ts';

export interface SilenceListing {
  readonly state: SilenceState;
  readonly search: string | undefined;
  /** Matchers, as text, that a silence must have. */
  readonly filter: readonly string[];
  readonly sort: SilenceSort | undefined;
}

const SILENCES_PER_PAGE = 100;

export function useSilencePages(
  listing: SilenceListing,
): UseInfiniteQueryResult<InfiniteData<SilencesResponse>> {
  return useInfiniteQuery({
    queryKey: ['silences', listing],
    initialPageParam: 0,
    queryFn: ({ pageParam: offset, signal }) =>
      fetchSilences({ ...listing, collapse: 'related', offset, limit: SILENCES_PER_PAGE }, signal),
    getNextPageParam: ({ counts, offset }) =>
      offset + SILENCES_PER_PAGE < counts[listing.state] ? offset + SILENCES_PER_PAGE : undefined,
  });
}

export function fetchSilences(query: Query, signal?: AbortSignal): Promise<SilencesResponse> {
  return getJson<SilencesResponse>(`${EXT}/silences`, query, signal);
}

/**
 * Planned silences, from the extensions file or the API. Their occurrences also change with time.
 */
export function usePlannedSilences(enabled = true): UseQueryResult<PlannedSilencesResponse> {
  return useQuery({
    queryKey: ['planned'],
    enabled,
    staleTime: 60_000,
    queryFn: ({ signal }) =>
      getJson<PlannedSilencesResponse>(`${EXT}/silences/planned`, {}, signal),
  });
}

/** The data is null if the silence does not exist. */
export function useSilence(id: string): UseQueryResult<SilenceView | null> {
  return useQuery({
    queryKey: ['silences', 'one', id],
    enabled: id !== '',
    queryFn: ({ signal }) => fetchSilence(id, signal),
    // Another silence must not appear, least of all in a form.
    placeholderData: () => undefined,
  });
}

/** Null if the silence does not exist. */
export async function fetchSilence(id: string, signal?: AbortSignal): Promise<SilenceView | null> {
  const { page } = await fetchSilences({ search: id, limit: 10 }, signal);
  return page.find((silence) => silence.id === id) ?? null;
}

/** The audit log of a silence, newest first. */
export function useSilenceAudit(id: string): UseQueryResult<readonly AuditEntry[]> {
  return useQuery({
    queryKey: ['silences', 'audit', id],
    queryFn: async ({ signal }) =>
      (await getJson<SilenceDetail>(`${EXT}/silences/${encodeURIComponent(id)}`, {}, signal)).audit,
  });
}

/**
 * The alerts that these matchers would silence now; disabled without matchers. With `list`, the
 * response also counts the alerts outside that list.
 */
export function usePreview(
  wanted: Omit<PreviewRequest, 'seen'>,
  list?: AlertSelection,
): UseQueryResult<PreviewResponse> {
  const seen = list && {
    filter: list.filters,
    receiver: list.receiver,
    person: list.person,
    state: list.states,
    ...(list.acknowledged === undefined
      ? {}
      : { acknowledged: list.acknowledged ? ('true' as const) : ('false' as const) }),
    text: list.texts,
  };
  const request: PreviewRequest = { ...wanted, ...(seen === undefined ? {} : { seen }) };
  return useQuery({
    queryKey: ['alerts', 'preview', request],
    enabled: wanted.matchers.length > 0,
    queryFn: ({ signal }) => fetchPreview(request, signal),
  });
}

export function fetchPreview(
  request: PreviewRequest,
  signal?: AbortSignal,
): Promise<PreviewResponse> {
  return postJson<PreviewResponse>(`${EXT}/silences/preview`, request, signal);
}

export function saveSilence(request: SaveSilenceRequest): Promise<SilenceView> {
  return postJson<SilenceView>(`${EXT}/silences`, request);
}

export function useExpirePreview(ids: readonly string[]): UseQueryResult<ExpirePreview> {
  return useQuery({
    queryKey: ['alerts', 'expire preview', ids],
    queryFn: ({ signal }) =>
      postJson<ExpirePreview>(`${EXT}/silences/expire/preview`, { ids }, signal),
    gcTime: 0,
    placeholderData: () => undefined,
  });
}

/** @throws ApiError that names the silences that could not be expired */
export async function expireSilences(ids: readonly string[]): Promise<void> {
  const { silences } = await postJson<ExpireResponse>(`${EXT}/silences/expire`, { ids });
  const errors = silences
    .filter(({ outcome }) => outcome !== 'expired')
    .map(({ id, outcome, message = outcome }) => `${id}: ${message}`);
  if (errors.length > 0) throw new ApiError(400, errors.join('; '));
}
