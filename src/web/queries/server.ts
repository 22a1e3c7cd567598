import { type UseQueryResult, useQuery } from '@tanstack/react-query';
import type { ExplainResponse, ExplainRequest } from '../../contract/explain.ts';
import type { ExpectedAlertsResponse } from '../../contract/expected-alerts.ts';
import type {
  CallStatus,
  IntegrationHealthView,
  ReceiversHealthResponse,
  ReceiverTestResponse,
} from '../../contract/receivers.ts';
import type { RoutesResponse } from '../../contract/routes.ts';
import type { MeResponse, ReloadFailuresResponse, StatusResponse } from '../../contract/status.ts';
import { postJson } from '../base/http.ts';
import { usePreferences } from '../base/preferences.ts';
import { EXT, reader } from './client.ts';

/** The route tree and the receivers. */
export function useRoutes(): UseQueryResult<RoutesResponse> {
  return useQuery({
    queryKey: ['routes'],
    queryFn: reader<RoutesResponse>('routes'),
  });
}

/** Delivery health per integration. Polled, because retries do not show in `GET /changes`. */
export function useReceiversHealth(): UseQueryResult<ReceiversHealthResponse> {
  return useQuery({
    queryKey: ['health'],
    refetchInterval: useRefreshInterval(),
    queryFn: reader<ReceiversHealthResponse>('receivers/health'),
  });
}

/** Repeating an `id` returns the result of its test, and sends nothing. */
export function testReceiver(of: IntegrationHealthView, id: string): Promise<ReceiverTestResponse> {
  const { receiver, person = '', method, integration, index } = of;
  const name = encodeURIComponent(method === undefined ? receiver : person);
  const query = new URLSearchParams({ id, integration: `${integration}[${index}]` });
  if (method !== undefined) query.set('method', method);
  return postJson<ReceiverTestResponse>(`${EXT}/receivers/${name}/test?${query.toString()}`, {});
}

/** Polls for the outcome of a test call until the provider has reported it. */
export function useCallStatus(id: string): UseQueryResult<CallStatus> {
  return useQuery({
    queryKey: ['call', id],
    queryFn: reader<CallStatus>(`receivers/calls/${id}`),
    refetchInterval: ({ state }) => ((state.data?.outcome ?? 'queued') === 'queued' ? 2000 : false),
  });
}

/** Polled, because the reloads of peers do not show in `GET /changes`. */
export function useReloadFailures(): UseQueryResult<ReloadFailuresResponse> {
  return useQuery({
    queryKey: ['reload-failures'],
    refetchInterval: useRefreshInterval(),
    queryFn: reader<ReloadFailuresResponse>('reload-failures'),
  });
}

export function useRefreshInterval(): number | false {
  const { refreshSeconds } = usePreferences();
  return refreshSeconds === 0 ? false : refreshSeconds * 1000;
}

/** Expected (heartbeat) alerts and when each was last received. */
export function useExpectedAlerts(): UseQueryResult<ExpectedAlertsResponse> {
  return useQuery({
    queryKey: ['status', 'expected'],
    queryFn: reader<ExpectedAlertsResponse>('expected-alerts'),
  });
}

/** Polled, because membership changes do not show in `GET /changes`. */
export function useStatus(): UseQueryResult<StatusResponse> {
  return useQuery({
    queryKey: ['status'],
    refetchInterval: useRefreshInterval(),
    queryFn: reader<StatusResponse>('status'),
  });
}

/** The authenticated user. */
export function useMe(enabled = true): UseQueryResult<MeResponse> {
  return useQuery({
    queryKey: ['me'],
    enabled,
    staleTime: Infinity,
    queryFn: reader<MeResponse>('me'),
  });
}

/** Disabled if `request` is undefined. */
export function useExplain(request: ExplainRequest | undefined): UseQueryResult<ExplainResponse> {
  return useQuery({
    queryKey: ['explain', request],
    enabled: request !== undefined,
    // The explanation and the actions of other labels must not appear while these load.
    placeholderData: () => undefined,
    queryFn: ({ signal }) => postJson<ExplainResponse>(`${EXT}/explain`, request, signal),
  });
}
