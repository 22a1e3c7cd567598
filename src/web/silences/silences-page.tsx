import { useCallback, useMemo, useRef } from 'react';
import type { ReactElement } from 'react';
import { ActionLink } from '../access/action.tsx';
import { usePermissions } from '../access/use-permissions.ts';
import type { SilenceView } from '../../contract/silences.ts';
import { goTo, type HashRoute } from '../base/hash-route.ts';
import { ALL_ALERTS, MAX_PAGE_SIZE } from '../queries/alerts.ts';
import { fetchSilences, type SilenceListing, useSilencePages } from '../queries/silences.ts';
import { useCount, useT } from '../i18n/i18n.tsx';
import { useShortcuts } from '../shell/shortcuts.ts';
import { Icon } from '../ui/icons.tsx';
import { SelectionBar, useSelection } from '../ui/list/selection.tsx';
import { VirtualList } from '../ui/list/virtual-list.tsx';
import { MatcherInput } from '../ui/matcher-input.tsx';
import { Empty, Failure, Loading } from '../ui/states.tsx';
import { ToolbarSelect } from '../ui/toolbar-select.tsx';
import { ExpireButton } from './expire.tsx';
import { SilenceRow } from './silence-row.tsx';
import { SilencesTabs } from './silences-tabs.tsx';
import {
  listingOf,
  ORDERS,
  readSilencesView,
  silencesHref,
  type SilencesView,
  TABS,
} from './silences-url.ts';
import './silences.css';

const ROW_HEIGHT = 84;

/** Lists silences by state, filtered and sorted according to the URL. */
export function SilencesPage({ route }: { readonly route: HashRoute }): ReactElement {
  const t = useT();
  const count = useCount();
  const view = readSilencesView(route.params);
  const listing = listingOf(view);
  const response = useSilencePages(listing);
  const counts = response.data?.pages[0]?.counts;
  const inputRef = useRef<HTMLInputElement>(null);
  const change = (changes: Partial<SilencesView>): void =>
    goTo(silencesHref({ ...view, ...changes }));
  useShortcuts({ '/': () => inputRef.current?.focus(), s: () => goTo('#/silences/new') });
  return (
    <div className="silences-page">
      <SilencesTabs here="silences">
        <ActionLink className="button button-primary" href="#/silences/new">
          <Icon name="plus" size={14} />
          {t('silences.new')}
        </ActionLink>
      </SilencesTabs>
      <div className="silences-tools">
        <MatcherInput
          label={t('silences.search')}
          placeholder={t('silences.search')}
          matchers={view.matchers}
          texts={view.texts}
          selection={ALL_ALERTS}
          inputRef={inputRef}
          problem={view.unreadable && `${t('alerts.unreadable')} ${view.unreadable}`}
          onChange={(matchers, texts) => change({ matchers, texts })}
        />
        <div className="states" role="group" aria-label={t('silences.states')}>
          {TABS.map((state) => (
            <button
              key={state}
              type="button"
              className="state-toggle"
              aria-pressed={state === view.state}
              onClick={() => change({ state })}
            >
              {t(`silence.${state}`)}
              <span className="count">{counts === undefined ? '·' : count(counts[state])}</span>
            </button>
          ))}
        </div>
        <ToolbarSelect
          label={t('order.title')}
          options={[
            { value: '', text: t(`silences.order.${view.state}`) },
            ...ORDERS.map((order) => ({ value: order, text: t(`order.${order}`) })),
          ]}
          value={view.sort ?? ''}
          onChange={(value) => change({ sort: ORDERS.find((one) => one === value) })}
        />
      </div>
      <Listed listing={listing} response={response} />
    </div>
  );
}

function Listed({
  listing,
  response,
}: {
  readonly listing: SilenceListing;
  readonly response: ReturnType<typeof useSilencePages>;
}): ReactElement {
  const t = useT();
  const { denial } = usePermissions();
  const { data, error, isPlaceholderData, hasNextPage, refetch, fetchNextPage } = response;
  // Pages are fetched one after another, so a silence can be on two of them.
  const byId = useMemo(
    () => new Map(data?.pages.flatMap(({ page }) => page.map((one) => [one.id, one]))),
    [data],
  );
  const name = JSON.stringify([listing, isPlaceholderData]);
  const refresh = useCallback(
    (one: SilenceView) => byId.get(one.id) ?? (hasNextPage ? one : undefined),
    [byId, hasNextPage],
  );
  const selection = useSelection(name, refresh);
  if (data === undefined || (isPlaceholderData && byId.size === 0))
    return error === null ? <Loading /> : <Failure error={error} onRetry={() => void refetch()} />;
  const { state, search, filter } = listing;
  const isFiltered = search !== undefined || filter.length > 0;
  if (byId.size === 0)
    return (
      <Empty icon="bell" title={t(isFiltered ? 'silences.notFound' : `silences.none.${state}`)} />
    );
  const total = data.pages[0]?.counts[state] ?? 0;
  const loadAll = async (): Promise<readonly SilenceView[]> => {
    if (isPlaceholderData) return [];
    const all = hasNextPage
      ? (await fetchSilences({ ...listing, collapse: 'related', limit: MAX_PAGE_SIZE })).page
      : [...byId.values()];
    return all
      .slice(0, MAX_PAGE_SIZE)
      .filter((one) => one.state !== 'expired' && denial({ silences: [one] }) === undefined);
  };
  return (
    <div className="list-column">
      <SelectionBar
        selection={selection}
        summary={t('silences.selected', { n: selection.rows.size })}
        total={total}
        limit={MAX_PAGE_SIZE}
        loadAll={loadAll}
      >
        <ExpireButton silences={[...selection.rows.values()]} onDone={() => selection.keep([])} />
      </SelectionBar>
      <VirtualList
        label={t('nav.silences')}
        rows={[...byId.values()]}
        keyOf={({ id }) => id}
        name={name}
        isStale={isPlaceholderData}
        revision={data.pages.length}
        estimateHeight={() => ROW_HEIGHT}
        footer={
          hasNextPage && (
            <button type="button" className="more-button" onClick={() => void fetchNextPage()}>
              {t('silences.more', { n: total - byId.size })}
            </button>
          )
        }
      >
        {(silence) => <SilenceRow silence={silence} selection={selection} />}
      </VirtualList>
    </div>
  );
}
