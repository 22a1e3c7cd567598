import { useQuery, type UseQueryResult } from '@tanstack/react-query';
import type { RoutesResponse } from '../../contract/routes.ts';
import { reader } from './client.ts';

const RETRY_MS = 30_000;

/**
 * The receivers, people, time intervals and warnings. They are fetched again only after a reload. The routing tree has
 * current counts, so it needs `useRoutes`.
 */
export function useConfiguration(): UseQueryResult<Omit<RoutesResponse, 'root'>> {
  return useQuery({
    queryKey: ['configuration'],
    queryFn: reader<RoutesResponse>('routes'),
    staleTime: Infinity,
    refetchInterval: ({ state }) => (state.status === 'error' ? RETRY_MS : false),
  });
}
