import { type UseQueryResult, useQuery } from '@tanstack/react-query';
import type {
  EscalateRequest,
  EscalationPreview,
  PagePreview,
  PageRequest,
  PageResponse,
} from '../../contract/incident-actions.ts';
import type { TargetsResponse } from '../../contract/reassignments.ts';
import type { ResolveAlertRequest } from '../../contract/sources.ts';
import { getJson, postJson, withRetry } from '../base/http.ts';
import { EXT } from './client.ts';
import { useRefreshInterval } from './server.ts';

const pagesPath = (schedule: string): string =>
  `${EXT}/schedules/${encodeURIComponent(schedule)}/pages`;

const fetchEscalationPreview = (
  alerts: readonly string[],
  by: string,
  signal: AbortSignal,
  to?: string,
): Promise<EscalationPreview> =>
  postJson<EscalationPreview>(`${EXT}/escalations/preview`, { alerts, by, to }, signal);

/** Polled, because the next step changes with timers and handovers. */
export function useEscalationPreview(
  fingerprints: readonly string[],
  by: string,
): UseQueryResult<EscalationPreview> {
  return useQuery({
    queryKey: ['escalation preview', fingerprints, by],
    refetchInterval: useRefreshInterval(),
    queryFn: ({ signal }) => fetchEscalationPreview(fingerprints, by, signal),
  });
}

/** Loaded for each dialog and requester, and otherwise only on request, so that polling cannot change it. `to` is empty until a target is chosen. */
export function useConfirmedEscalation(
  fingerprints: readonly string[],
  by: string,
  to: string | undefined,
): UseQueryResult<EscalationPreview> {
  return useQuery({
    queryKey: ['confirmed escalation', fingerprints, by, to],
    enabled: to !== '',
    gcTime: 0,
    staleTime: 'static',
    queryFn: ({ signal }) => fetchEscalationPreview(fingerprints, by, signal, to),
  });
}

export function useReassignmentTargets(): UseQueryResult<TargetsResponse> {
  return useQuery({
    queryKey: ['reassignment targets'],
    gcTime: 0,
    queryFn: ({ signal }) => getJson<TargetsResponse>(`${EXT}/escalations/targets`, {}, signal),
  });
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

export async function escalate(request: EscalateRequest): Promise<void> {
  await withRetry(() => postJson(`${EXT}/escalations`, request));
}

export function pageTeam(schedule: string, request: PageRequest): Promise<PageResponse> {
  return postJson<PageResponse>(pagesPath(schedule), request);
}

export async function resolveAlert(
  fingerprint: string,
  request: ResolveAlertRequest,
): Promise<void> {
  await withRetry(() => postJson(`${EXT}/alerts/${fingerprint}/resolve`, request));
}
