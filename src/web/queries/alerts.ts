import {
  type QueryClient,
  type UseQueryOptions,
  type UseQueryResult,
  useQueries,
  useQuery,
} from '@tanstack/react-query';
import type { AlertState, AlertView } from '../../contract/alert-view.ts';
import type {
  AlertDetail,
  AlertGroup,
  AlertsResponse,
  GroupAlertsResponse,
  LabelsResponse,
  LabelValuesResponse,
} from '../../contract/alerts.ts';
import type { HistoryResponse, PastAlertsResponse } from '../../contract/history.ts';
import type { Timeline } from '../../contract/timeline.ts';
import { ApiError, getJson, type Query } from '../base/http.ts';
import { formatMatcher, type Matcher } from '../base/matchers.ts';
import { EXT, reader } from './client.ts';

/** An alert filter, as API query parameters. */
export interface AlertSelection {
  /** Matchers as text. */
  readonly filters: readonly string[];
  /** An anchored pattern; undefined: any. */
  readonly receiver: string | undefined;
  readonly person?: string | undefined;
  readonly states: readonly AlertState[];
  /** Undefined matches both. */
  readonly acknowledged: boolean | undefined;
  /** Search terms; all must occur. */
  readonly texts: readonly string[];
}

export const ALL_ALERTS: AlertSelection = {
  filters: [],
  receiver: undefined,
  states: [],
  acknowledged: undefined,
  texts: [],
};

/** A filter with grouping and sort order. */
export interface AlertListing extends AlertSelection {
  /** Undefined uses the notification groups. */
  readonly groupBy: readonly string[] | undefined;
  /** Undefined sorts by labels. */
  readonly sort: 'severity' | 'newest' | undefined;
}

/** Each group comes with its first alert. */
export const GROUPS_PER_PAGE = 40;
const ALERTS_WITH_GROUP = 1;
/** Page size within an expanded group. */
export const ALERTS_PER_PAGE = 100;

function selectionQuery(selection: AlertSelection): Query {
  const { filters, receiver, person, states, acknowledged, texts } = selection;
  return { filter: filters, receiver, person, state: states, acknowledged, text: texts };
}

/** Uses the same parameters as the list, so that the server selects the alerts only once. */
function labelsQuery(selection: AlertSelection | AlertListing): Query {
  return 'groupBy' in selection
    ? listingQuery(selection)
    : { ...selectionQuery(selection), group_by: [''] };
}

function listingQuery(listing: AlertListing): Query {
  const { groupBy, sort } = listing;
  return {
    ...selectionQuery(listing),
    sort,
    group_by: groupBy === undefined ? undefined : groupBy.length === 0 ? [''] : groupBy,
  };
}

/** The first page of groups, with the totals. */
export function useFirstAlerts(listing: AlertListing): UseQueryResult<AlertsResponse> {
  return useQuery(pageOf(listing, 0));
}

/** Prefetches the first page of groups. Never rejects. */
export async function prefetchFirstAlerts(
  client: QueryClient,
  listing: AlertListing,
): Promise<void> {
  // The list refetches and reports the error.
  await client.query(pageOf(listing, 0)).catch(() => undefined);
}

/** The numbers of unsuppressed critical alerts and of acknowledged alerts; also updated in background tabs. */
export function useHeaderCounts(): { readonly critical: number; readonly acknowledged: number } {
  // Same parameters as the default list, so that the server selects the alerts only once.
  const defaults = {
    state: ['active'],
    sort: 'severity',
    group_by: ['alertname', 'cluster', 'team', 'severity'],
  };
  const { data } = useQuery({
    queryKey: ['alerts', 'critical'],
    queryFn: reader<AlertsResponse>('alerts', { ...defaults, limit: 0 }),
  });
  return { critical: data?.severities.critical ?? 0, acknowledged: data?.counts.acknowledged ?? 0 };
}

/** Alert counts of a list, in total and by severity. */
export function useAlertTotals(listing: AlertListing): UseQueryResult<AlertsResponse> {
  return useQuery({
    queryKey: ['alerts', 'totals', listing],
    queryFn: reader<AlertsResponse>('alerts', { ...listingQuery(listing), limit: 0 }),
  });
}

export function pageKey(listing: AlertListing, page: number): readonly unknown[] {
  return ['alerts', listing, page];
}

export function groupPageKey(listing: AlertListing, page: GroupPage): readonly unknown[] {
  return ['alerts', 'group', listing, page.id, page.page];
}

export function useAlertPages(
  listing: AlertListing,
  pages: readonly number[],
): readonly UseQueryResult<AlertsResponse>[] {
  return useQueries({ queries: pages.map((page) => pageOf(listing, page)) });
}

function pageOf(listing: AlertListing, page: number): UseQueryOptions<AlertsResponse> {
  const range = {
    limit: GROUPS_PER_PAGE,
    offset: page * GROUPS_PER_PAGE,
    alerts: ALERTS_WITH_GROUP,
  };
  return {
    queryKey: pageKey(listing, page),
    queryFn: reader<AlertsResponse>('alerts', { ...listingQuery(listing), ...range }),
  };
}

/** The API's maximum page size. */
export const MAX_PAGE_SIZE = 500;

/** The first `MAX_PAGE_SIZE` rows of a list. @throws ApiError */
export async function fetchGroups(listing: AlertListing): Promise<readonly AlertGroup[]> {
  const query = { ...listingQuery(listing), limit: MAX_PAGE_SIZE, alerts: ALERTS_WITH_GROUP };
  return (await getJson<AlertsResponse>(`${EXT}/alerts`, query)).page;
}

/** Whether a firing alert or one in the history matches. False if that is unknown. */
export async function hasEverMatched(matchers: readonly Matcher[]): Promise<boolean> {
  const query = { filter: matchers.map(formatMatcher), limit: 1 };
  try {
    if ((await getJson<AlertsResponse>(`${EXT}/alerts`, query)).alerts > 0) return true;
    return (await getJson<PastAlertsResponse>(`${EXT}/history/alerts`, query)).alerts.length > 0;
  } catch {
    return false;
  }
}

/** A page of the alerts of one group. */
export interface GroupPage {
  readonly id: string;
  readonly page: number;
}

export function useGroupPages(
  listing: AlertListing,
  pages: readonly GroupPage[],
): readonly UseQueryResult<GroupAlertsResponse>[] {
  return useQueries({
    queries: pages.map(({ id, page }) => ({
      queryKey: groupPageKey(listing, { id, page }),
      queryFn: reader<GroupAlertsResponse>('alerts/group', {
        ...listingQuery(listing),
        id,
        limit: ALERTS_PER_PAGE,
        offset: page * ALERTS_PER_PAGE,
      }),
    })),
  });
}

/** All alerts of a group, most severe and newest first. @throws ApiError */
export async function alertsIn(listing: AlertListing, id: string): Promise<readonly AlertView[]> {
  const query = { ...listingQuery({ ...listing, sort: 'severity' }), id, limit: MAX_PAGE_SIZE };
  // Pages are fetched one after another, so an alert can be on two of them.
  const found = new Map<string, AlertView>();
  for (let offset = 0; ; offset += MAX_PAGE_SIZE) {
    const { counts, page } = await getJson<GroupAlertsResponse>(`${EXT}/alerts/group`, {
      ...query,
      offset,
    });
    for (const alert of page) found.set(alert.fingerprint, alert);
    if (page.length === 0 || offset + page.length >= counts.total) return [...found.values()];
  }
}

/** A time range, optionally limited to one cluster. */
export interface RelatedAlertsQuery {
  readonly from: string;
  readonly to: string;
  readonly cluster: string | undefined;
}

/** Firing alerts that started in the range. */
export function useAlertsAround({
  from,
  to,
  cluster,
}: RelatedAlertsQuery): UseQueryResult<AlertsResponse> {
  return useQuery({
    queryKey: ['alerts', 'around', from, to, cluster],
    queryFn: reader<AlertsResponse>('alerts', {
      started_after: from,
      started_before: to,
      filter: inCluster(cluster),
      group_by: ['alertname', 'cluster'],
      alerts: ALERTS_WITH_GROUP,
    }),
  });
}

export function inCluster(cluster: string | undefined): readonly string[] {
  return cluster === undefined
    ? []
    : [formatMatcher({ name: 'cluster', operator: '=', value: cluster })];
}

/** The timeline of the latest firing, or of the one that started at `at`. */
export function useTimeline(fingerprint: string, at?: string): UseQueryResult<Timeline> {
  return useQuery({
    // Under `alert`, because the same changes invalidate it.
    queryKey: ['alert', fingerprint, 'timeline', at],
    queryFn: reader<Timeline>(`alerts/${encodeURIComponent(fingerprint)}/timeline`, { at }),
    // Another alert's timeline must not appear while this one loads.
    placeholderData: (previous) => (previous?.fingerprint === fingerprint ? previous : undefined),
  });
}

/** The latest flushes that included an alert. Disabled for an empty fingerprint. */
export function useAlertHistory(fingerprint: string): UseQueryResult<HistoryResponse> {
  return useQuery({
    enabled: fingerprint !== '',
    queryKey: ['history', fingerprint],
    queryFn: reader<HistoryResponse>('history', { fingerprint, limit: 10 }),
  });
}

/** The details of an alert, or null if it is unknown; `past` includes resolved alerts. Disabled for an empty fingerprint. */
export function useAlert(fingerprint: string, past = false): UseQueryResult<AlertDetail | null> {
  return useQuery({
    enabled: fingerprint !== '',
    queryKey: ['alert', fingerprint, past],
    queryFn: ({ signal }) =>
      getJson<AlertDetail>(`${EXT}/alerts/${fingerprint}`, past ? { past } : {}, signal).catch(
        nullIfNotFound,
      ),
    placeholderData: (previous) => (previous?.fingerprint === fingerprint ? previous : undefined),
  });
}

function nullIfNotFound(error: unknown): null {
  if (error instanceof ApiError && error.status === 404) return null;
  throw error;
}

/** Label names with their most frequent values. */
export function useLabels(
  selection: AlertSelection,
  options: { search?: string; limit: number; top: number; enabled?: boolean },
): UseQueryResult<LabelsResponse> {
  const { search, limit, top, enabled = true } = options;
  return useQuery({
    enabled,
    queryKey: ['labels', selection, search, limit, top],
    queryFn: reader<LabelsResponse>('labels', { ...labelsQuery(selection), search, limit, top }),
  });
}

/** The values of one label or, without `name`, values of any label that contain `search`. */
export function useLabelValues(
  selection: AlertSelection,
  options: { name?: string; search?: string; limit: number; enabled?: boolean },
): UseQueryResult<LabelValuesResponse> {
  const { name, search, limit, enabled = true } = options;
  return useQuery({
    enabled,
    queryKey: ['labels', 'values', selection, name, search, limit],
    // Never show another label's values as placeholder data.
    placeholderData: (before, query) => (query?.queryKey[3] === name ? before : undefined),
    queryFn: reader<LabelValuesResponse>('labels/values', {
      ...labelsQuery(selection),
      name,
      search,
      limit,
    }),
  });
}
