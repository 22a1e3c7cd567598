import { useCallback, useState } from 'react';
import type { ReactElement } from 'react';
import type { AlertsResponse } from '../../contract/alerts.ts';
import type { Matcher } from '../base/matchers.ts';
import { useT } from '../i18n/i18n.tsx';
import type { AlertListing } from '../queries/alerts.ts';
import { VirtualList } from '../ui/list/virtual-list.tsx';
import { estimatedHeight, useNarrow } from './heights.ts';
import { ItemView } from './item-view.tsx';
import type { Item } from './items.ts';
import { SelectedGroups, SelectionContext, useGroupSelection } from './selected-groups.tsx';
import { useItems, type VisiblePages, visiblePagesOf } from './use-items.ts';
import { useOpened } from './use-opened.ts';

const FIRST_PAGE_ONLY: VisiblePages = { pages: [0], groupPages: [] };

const keyOf = ({ key }: Item): string => key;

function classOf(item: Item): string {
  const names = [`line-${item.kind.replace(' ', '-')}`];
  if (item.last) names.push('line-last');
  if (item.kind === 'alert' && item.endsGroup) names.push('line-group-end');
  return names.join(' ');
}

/** The rows of up to 20,000 alerts, and the actions on the selected ones. */
export function AlertList({
  listing,
  response,
  isStale,
  onFilter,
}: {
  readonly listing: AlertListing;
  readonly response: AlertsResponse;
  readonly isStale: boolean;
  readonly onFilter: (matcher: Matcher) => void;
}): ReactElement {
  const t = useT();
  const narrow = useNarrow();
  const [visiblePages, setVisiblePages] = useState(FIRST_PAGE_ONLY);
  const onRange = useCallback((rows: readonly Item[], first: number, last: number) => {
    const pages = visiblePagesOf(rows, first, last);
    setVisiblePages((before) =>
      JSON.stringify(before) === JSON.stringify(pages) ? before : pages,
    );
  }, []);
  const name = JSON.stringify(listing);
  const only = response.groups === 1 ? response.page[0]?.id : undefined;
  const { opened, actions } = useOpened(name, only, onFilter);
  const { items, loadedPages } = useItems(listing, response, { visiblePages, opened });
  const selection = useGroupSelection(name, response, items);
  return (
    <SelectionContext value={selection}>
      <div className="list-column">
        {!isStale && <SelectedGroups selection={selection} response={response} />}
        <VirtualList
          className="alert-scroll"
          label={t('alerts.list')}
          rows={items}
          keyOf={keyOf}
          name={name}
          revision={`${opened.size} ${loadedPages}`}
          isMonitored
          isStale={isStale}
          estimateHeight={(item) => estimatedHeight(item, narrow)}
          classOf={classOf}
          isHeading={({ kind }) => kind === 'section' || kind === 'columns'}
          onRange={onRange}
        >
          {(item) => <ItemView item={item} opened={opened.has(item.key)} actions={actions} />}
        </VirtualList>
      </div>
    </SelectionContext>
  );
}
