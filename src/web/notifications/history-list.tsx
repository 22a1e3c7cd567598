import type { InfiniteData, UseInfiniteQueryResult } from '@tanstack/react-query';
import { useRef } from 'react';
import type { ReactElement, ReactNode, RefObject } from 'react';
import { groupBy } from '../../contract/group-by.ts';
import type { HistoryResponse } from '../../contract/history.ts';
import { useHash } from '../base/hash-route.ts';
import { usePreferences } from '../base/preferences.ts';
import { partsOf } from '../base/zoned.ts';
import { useT } from '../i18n/i18n.tsx';
import { useShortcuts } from '../shell/shortcuts.ts';
import { ListFrame, ListRow } from '../ui/list/stable-list.tsx';
import { useStableRows } from '../ui/list/use-stable-rows.ts';
import { Empty, Failure, Loading } from '../ui/states.tsx';
import { Day } from '../ui/time.tsx';
import { UnavailablePeers } from '../ui/unavailable-peers.tsx';

interface Row {
  readonly key: string;
  readonly at: string;
  readonly element: ReactElement;
}

interface HistoryListProps {
  readonly response: UseInfiniteQueryResult<
    InfiniteData<Pick<HistoryResponse, 'unavailablePeers' | 'departedPeers'>>
  >;
  readonly rows: readonly Row[];
  readonly emptyTitle: string;
  /** Shown after the last page. */
  readonly children?: ReactNode;
}

/** The rows of a paginated history query, under a heading for each day. */
export function HistoryList({
  response,
  rows,
  emptyTitle,
  children,
}: HistoryListProps): ReactElement {
  const t = useT();
  const { zone } = usePreferences();
  const listRef = useRef<HTMLDivElement>(null);
  useRowKeys(listRef);
  const { data, error, refetch, hasNextPage, isFetchingNextPage, fetchNextPage } = response;
  const stable = useStableRows({
    rows,
    keyOf: ({ key }) => key,
    name: `${useHash()} ${response.isPlaceholderData}`,
    revision: data?.pages.length ?? 0,
    isMonitored: true,
  });
  if (data === undefined)
    return error === null ? <Loading /> : <Failure error={error} onRetry={() => void refetch()} />;
  const days = groupBy(stable.shown, ({ row }) => partsOf(Date.parse(row.at), zone).day);
  return (
    <div className="notifications" ref={listRef}>
      <UnavailablePeers
        peers={data.pages.flatMap((page) => page.unavailablePeers ?? [])}
        departed={data.pages[0]?.departedPeers}
      />
      {rows.length === 0 && !hasNextPage && <Empty icon="search" title={emptyTitle} />}
      <ListFrame of={stable}>
        {Array.from(days, ([day, some]) => (
          <section key={day}>
            <h2 className="section">{some[0] !== undefined && <Day at={some[0].row.at} />}</h2>
            <div role="list">
              {some.map((each) => (
                <ListRow key={each.key} of={each} className="notification-item">
                  {each.row.element}
                </ListRow>
              ))}
            </div>
          </section>
        ))}
      </ListFrame>
      {hasNextPage ? (
        <button
          type="button"
          className="more-button"
          disabled={isFetchingNextPage}
          onClick={() => void fetchNextPage()}
        >
          {t(isFetchingNextPage ? 'loading' : 'notifications.older')}
        </button>
      ) : (
        children
      )}
    </div>
  );
}

/** The j and k keys move between rows. */
function useRowKeys(listRef: RefObject<HTMLDivElement | null>): void {
  const move = (step: 1 | -1): void => {
    const rows = [...(listRef.current?.querySelectorAll<HTMLElement>('[data-main]') ?? [])];
    const current = document.activeElement?.closest('.alert')?.querySelector('[data-main]');
    const at = rows.findIndex((row) => row === current);
    rows[at < 0 ? 0 : at + step]?.focus();
  };
  useShortcuts({ j: () => move(1), k: () => move(-1) });
}
