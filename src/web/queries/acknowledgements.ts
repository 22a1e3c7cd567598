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
import { settleEach } from '../base/settle-each.ts';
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

export type AcknowledgeVariables = Pick<
  AcknowledgeRequest,
  'alerts' | 'startedBy' | 'by' | 'comment' | 'forMs' | 'includeNew'
>;

/** Creates one acknowledgement per request. The mutation never fails: each result may be an error. */
export function useAcknowledge(): UseMutationResult<
  readonly (AcknowledgementView | Error)[],
  never,
  readonly AcknowledgeVariables[]
> {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (requests: readonly AcknowledgeVariables[]) =>
      settleEach(requests, (request) =>
        postJson<AcknowledgementView>(`${EXT}/acknowledgements`, { ...request, via: 'page' }),
      ),
    // Awaited only after a success: an unreachable server would delay the error by more timeouts.
    onSuccess: async (results) => {
      const refetched = client.invalidateQueries();
      if (!results.some((result) => result instanceof Error)) await refetched;
    },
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

/** Withdraws an acknowledgement, or only the alert with the given fingerprint. */
export function useUnacknowledge(id: string): UseMutationResult<void, Error, string | undefined> {
  const client = useQueryClient();
  const path = `${EXT}/acknowledgements/${encodeURIComponent(id)}`;
  return useMutation({
    mutationFn: async (fingerprint: string | undefined) => {
      await sendDelete(fingerprint === undefined ? path : `${path}/alerts/${fingerprint}`);
    },
    // Not awaited: the refetch may unmount the caller, whose callbacks would then never run.
    onSettled: () => {
      void client.invalidateQueries();
    },
  });
}
