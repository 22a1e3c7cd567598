import {
  type UseMutationResult,
  type UseQueryResult,
  useMutation,
  useQuery,
  useQueryClient,
} from '@tanstack/react-query';
import type {
  AcknowledgementsResponse,
  AcknowledgementView,
  AcknowledgeRequest,
  UpdateAcknowledgementRequest,
} from '../../contract/acknowledgements.ts';
import { getJson, postJson, sendDelete } from '../base/http.ts';
import { EXT } from './client.ts';

/** Oldest first. */
export function useAcknowledgements(
  state: AcknowledgementView['state'],
): UseQueryResult<AcknowledgementsResponse> {
  return useQuery({
    queryKey: ['acknowledgements', state],
    queryFn: ({ signal }) =>
      getJson<AcknowledgementsResponse>(`${EXT}/acknowledgements`, { state }, signal),
  });
}

type AcknowledgeVariables = Pick<
  AcknowledgeRequest,
  'alerts' | 'startedBy' | 'by' | 'comment' | 'forMs' | 'includeNew'
>;

export function useAcknowledge(): UseMutationResult<
  AcknowledgementView,
  Error,
  AcknowledgeVariables
> {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (request: AcknowledgeVariables) =>
      postJson<AcknowledgementView>(`${EXT}/acknowledgements`, { ...request, via: 'page' }),
    onSuccess: () => client.invalidateQueries(),
  });
}

export function useUpdateAcknowledgement(
  id: string,
): UseMutationResult<AcknowledgementView, Error, UpdateAcknowledgementRequest> {
  const client = useQueryClient();
  const path = `${EXT}/acknowledgements/${encodeURIComponent(id)}/updates`;
  return useMutation({
    mutationFn: (request: UpdateAcknowledgementRequest) =>
      postJson<AcknowledgementView>(path, { ...request, via: 'page' }),
    onSuccess: () => client.invalidateQueries(),
  });
}

/** Deletes acknowledgements by ID. */
export function useUnacknowledge(): UseMutationResult<void, Error, readonly string[]> {
  const client = useQueryClient();
  return useMutation({
    mutationFn: async (ids: readonly string[]) => {
      for (const id of ids) await sendDelete(`${EXT}/acknowledgements/${encodeURIComponent(id)}`);
    },
    // Not awaited: the refetch may unmount the caller, whose callbacks would then never run.
    onSettled: () => {
      void client.invalidateQueries();
    },
  });
}
