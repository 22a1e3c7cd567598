import { type UseQueryResult, useQuery } from '@tanstack/react-query';
import type {
  AcknowledgementPreview,
  AcknowledgementPreviewRequest,
  AcknowledgementsResponse,
  AcknowledgementView,
  AcknowledgeRequest,
  UpdateAcknowledgementRequest,
} from '../../contract/acknowledgements.ts';
import { ApiError, getJson, postJson, sendDelete, withRetry } from '../base/http.ts';
import { EXT } from './client.ts';

const PATH = `${EXT}/acknowledgements`;

/** Oldest first. */
export function useAcknowledgements(
  state: AcknowledgementView['state'],
): UseQueryResult<AcknowledgementsResponse> {
  return useQuery({
    queryKey: ['acknowledgements', state],
    queryFn: ({ signal }) => getJson<AcknowledgementsResponse>(PATH, { state }, signal),
  });
}

export function useAcknowledgementPreview(
  alerts: string[],
  by: string,
): UseQueryResult<AcknowledgementPreview> {
  return useQuery({
    queryKey: ['acknowledgements', 'preview', alerts, by],
    gcTime: 0,
    queryFn: ({ signal }) => fetchAcknowledgementPreview({ alerts, by }, signal),
  });
}

export function fetchAcknowledgementPreview(
  request: AcknowledgementPreviewRequest,
  signal?: AbortSignal,
): Promise<AcknowledgementPreview> {
  return postJson(`${PATH}/preview`, request, signal);
}

export function acknowledge(request: AcknowledgeRequest): Promise<AcknowledgementView> {
  return withRetry(() => postJson(PATH, { ...request, via: 'page' }));
}

export function updateAcknowledgement(
  id: string,
  request: UpdateAcknowledgementRequest,
): Promise<void> {
  const path = `${PATH}/${encodeURIComponent(id)}/updates`;
  return withRetry(() => postJson(path, { ...request, via: 'page' }));
}

/** Withdraws an acknowledgement, or only the alert with the given fingerprint. Succeeds if it has already ended. */
export function withdrawAcknowledgement(id: string, fingerprint?: string): Promise<void> {
  const path = `${PATH}/${encodeURIComponent(id)}${fingerprint ? `/alerts/${fingerprint}` : ''}`;
  return withRetry(() => sendDelete(path)).catch((error: unknown) => {
    if (!(error instanceof ApiError && error.status === 404)) throw error;
  });
}
