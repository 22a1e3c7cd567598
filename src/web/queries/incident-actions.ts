import {
  type UseMutationResult,
  type UseQueryResult,
  useMutation,
  useQuery,
  useQueryClient,
} from '@tanstack/react-query';
import type { AlertView } from '../../contract/alert-view.ts';
import type {
  EscalateRequest,
  EscalationPreview,
  PagePreview,
  PageRequest,
  PageResponse,
} from '../../contract/incident-actions.ts';
import { getJson, postJson } from '../base/http.ts';
import { EXT } from './client.ts';
import { useRefreshInterval } from './server.ts';

const pagesPath = (schedule: string): string =>
  `${EXT}/schedules/${encodeURIComponent(schedule)}/pages`;

const fetchEscalationPreview = (
  fingerprint: string,
  by: string,
  signal?: AbortSignal,
): Promise<EscalationPreview> =>
  postJson<EscalationPreview>(`${EXT}/escalations/preview`, { alerts: [fingerprint], by }, signal);

/** Polled, because the next step changes with timers and handovers. */
export function useEscalationPreview(
  { fingerprint }: AlertView,
  by: string,
): UseQueryResult<EscalationPreview> {
  return useQuery({
    queryKey: ['escalation preview', fingerprint, by],
    refetchInterval: useRefreshInterval(),
    queryFn: ({ signal }) => fetchEscalationPreview(fingerprint, by, signal),
  });
}

/** Loads a preview for the given requester on demand, so that polling cannot change it while the user confirms it. */
export function useLoadEscalationPreview({
  fingerprint,
}: AlertView): UseMutationResult<EscalationPreview, Error, string> {
  return useMutation({ mutationFn: (by) => fetchEscalationPreview(fingerprint, by) });
}

/** Loaded for each dialog, and again only after a submission, so that the recipients do not change unnoticed. */
export function usePagePreview(schedule: string): UseQueryResult<PagePreview> {
  return useQuery({
    queryKey: ['page preview', schedule],
    gcTime: 0,
    staleTime: Infinity,
    queryFn: ({ signal }) => getJson<PagePreview>(`${pagesPath(schedule)}/preview`, {}, signal),
  });
}

export function useEscalate(): UseMutationResult<unknown, Error, EscalateRequest> {
  return useAction(`${EXT}/escalations`);
}

export function usePageTeam(schedule: string): UseMutationResult<PageResponse, Error, PageRequest> {
  return useAction(pagesPath(schedule));
}

function useAction<Result, Body>(path: string): UseMutationResult<Result, Error, Body> {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body) => postJson<Result>(path, body),
    // Not awaited: the refetch may unmount the caller, whose callbacks would then never run.
    onSettled: () => {
      void client.invalidateQueries();
    },
  });
}
