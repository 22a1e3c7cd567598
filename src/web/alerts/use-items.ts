import { useQueryClient } from '@tanstack/react-query';
import { useMemo } from 'react';
import type { AlertsResponse, GroupAlertsResponse, ListSection } from '../../contract/alerts.ts';
import {
  type AlertListing,
  groupPageKey,
  GROUPS_PER_PAGE,
  type GroupPage,
  pageKey,
  useAlertPages,
  useGroupPages,
} from '../queries/alerts.ts';
import { type Item, listItems } from './items.ts';

/** The pages that are visible and therefore kept up to date. */
export interface VisiblePages {
  readonly pages: readonly number[];
  readonly groupPages: readonly GroupPage[];
}

const NO_SECTIONS: readonly ListSection[] = [];

/** Builds the rows of the list. Only visible pages are fetched; others come from the cache. */
export function useItems(
  listing: AlertListing,
  { groups: totalGroups, sections }: Pick<AlertsResponse, 'groups' | 'sections'>,
  {
    visiblePages,
    opened,
  }: { readonly visiblePages: VisiblePages; readonly opened: ReadonlySet<string> },
): { readonly items: readonly Item[]; readonly loadedPages: number } {
  const client = useQueryClient();
  const pages = useAlertPages(listing, visiblePages.pages);
  const groupPages = useGroupPages(listing, visiblePages.groupPages);
  // Changes with every response.
  const version = [...pages, ...groupPages]
    .map(({ data, dataUpdatedAt }) => (data === undefined ? 0 : dataUpdatedAt))
    .join();
  return useMemo(
    () => {
      const loaded = new Set<object>();
      const noted = <T extends object>(response: T | undefined): T | undefined => {
        if (response !== undefined) loaded.add(response);
        return response;
      };
      const items = listItems({
        totalGroups,
        sections: sections ?? NO_SECTIONS,
        pageOf: (page) => noted(client.getQueryData<AlertsResponse>(pageKey(listing, page))),
        groupPageOf: (page) =>
          noted(client.getQueryData<GroupAlertsResponse>(groupPageKey(listing, page))),
        opened,
      });
      return { items, loadedPages: loaded.size };
    },
    // oxlint-disable-next-line react/exhaustive-deps -- `version` tracks the cache contents
    [client, listing, totalGroups, sections, opened, version],
  );
}

export function visiblePagesOf(items: readonly Item[], first: number, last: number): VisiblePages {
  const pages = new Set<number>([0]);
  const groupPages = new Map<string, VisiblePages['groupPages'][number]>();
  let groups = -1;
  for (let index = 0; index <= last; index++) {
    const item = items[index];
    if (item?.kind === 'group' || item?.kind === 'pending group') groups++;
    if (item === undefined || index < first) continue;
    const inGroups = Math.floor(Math.max(0, groups) / GROUPS_PER_PAGE);
    pages.add(item.kind === 'pending group' ? item.page : inGroups);
    const page = item.kind === 'pending alert' || item.kind === 'alert' ? item.page : undefined;
    if (page !== undefined) groupPages.set(`${page.id} ${page.page}`, page);
  }
  return { pages: [...pages], groupPages: [...groupPages.values()] };
}
