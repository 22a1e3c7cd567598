import { type UseQueryResult, useQuery } from '@tanstack/react-query';
import type {
  AcknowledgementsResponse,
  AcknowledgementView,
  AcknowledgeRequest,
  UpdateAcknowledgementRequest,
} from '../../contract/acknowledgements.ts';
import { getJson, postJson, sendDelete } from '../base/http.ts';
import { EXT } from './client.ts';

const PATH = `${EXT}/acknowledgements`;

/** Oldest first. */
export function useAcknowledgements(
  state: AcknowledgementView['state'],
): UseQueryResult<AcknowledgementsResponse> {
  return useQuery({
    queryKey: ['acknowledgements', state],
    queryFn: ({ signal }) => fetchAcknowledgements(state, signal),
  });
}

export function fetchAcknowledgements(
  state: AcknowledgementView['state'],
  signal?: AbortSignal,
): Promise<AcknowledgementsResponse> {
  return getJson<AcknowledgementsResponse>(PATH, { state }, signal);
}

export function acknowledge(request: AcknowledgeRequest): Promise<AcknowledgementView> {
  return postJson<AcknowledgementView>(PATH, { ...request, via: 'page' });
}

export async function updateAcknowledgement(
  id: string,
  request: UpdateAcknowledgementRequest,
): Promise<void> {
  await postJson(`${PATH}/${encodeURIComponent(id)}/updates`, { ...request, via: 'page' });
}

/** Withdraws an acknowledgement, or only the alert with the given fingerprint. */
export function withdrawAcknowledgement(id: string, fingerprint?: string): Promise<void> {
  const path = `${PATH}/${encodeURIComponent(id)}`;
  return sendDelete(fingerprint === undefined ? path : `${path}/alerts/${fingerprint}`);
}
