import { useCallback, useMemo, useRef, useState } from 'react';
import type { ReactElement, RefObject } from 'react';
import type { AlertsResponse } from '../../contract/alerts.ts';
import { goTo, type HashRoute } from '../base/hash-route.ts';
import { ApiError } from '../base/http.ts';
import { sameMatcher, type Matcher } from '../base/matchers.ts';
import { usePageTitle } from '../base/page-title.ts';
import { usePreferences } from '../base/preferences.ts';
import { type AlertListing, useFirstAlerts } from '../queries/alerts.ts';
import { useT } from '../i18n/i18n.tsx';
import { useShortcuts } from '../shell/shortcuts.ts';
import { MatcherInput } from '../ui/matcher-input.tsx';
import { Failure, Loading } from '../ui/states.tsx';
import { AlertList } from './alert-list.tsx';
import { alertsHref, readAlertsView, type AlertsView } from './alerts-url.ts';
import { Facets } from './facets.tsx';
import { currentLine } from './list-hooks.ts';
import { NoAlerts } from './no-alerts.tsx';
import { SelectionContext, useSelection } from './selection.ts';
import { SelectionBar } from './selection-bar.tsx';
import { Toolbar } from './toolbar.tsx';
import { useItems, type VisiblePages } from './use-items.ts';
import { useListing } from './use-listing.ts';
import { useOpened } from './use-opened.ts';
import { ListContext } from './view-context.ts';
import { SaveView, ViewTabs } from './view-tabs.tsx';
import './alerts.css';

/** The list of firing alerts, filtered and grouped according to the URL. */
export function AlertsPage({ route }: { readonly route: HashRoute }): ReactElement {
  const t = useT();
  const search = route.params.toString();
  const view = useMemo(() => readAlertsView(new URLSearchParams(search)), [search]);
  const description = describeView(view);
  usePageTitle(description === '' ? undefined : `${t('nav.alerts')}: ${description}`);
  const listing = useListing(view);
  const first = useFirstAlerts(listing);
  const inputRef = useRef<HTMLInputElement>(null);
  const { facets } = usePreferences();
  const change = useCallback(
    (changes: Partial<AlertsView>) =>
      goTo(alertsHref({ ...view, unreadable: undefined, ...changes })),
    [view],
  );
  const filter = useCallback(
    (matcher: Matcher) => {
      if (view.matchers.some((known) => sameMatcher(known, matcher))) return;
      change({ matchers: [...view.matchers, matcher] });
    },
    [view, change],
  );
  useShortcuts({ '/': () => inputRef.current?.focus() });
  const rejected = first.error instanceof ApiError && first.error.status === 400;
  const context = useListContext(view, listing, first.data);
  return (
    <ListContext value={context}>
      <div className="alerts-page">
        <h1 className="sr-only">{t('nav.alerts')}</h1>
        <div className="alerts-top">
          <ViewTabs view={view} />
          <MatcherInput
            label={t('alerts.filter')}
            matchers={view.matchers}
            texts={view.texts}
            onTexts={(texts) => change({ texts })}
            selection={listing}
            inputRef={inputRef}
            placeholder={t('alerts.placeholder')}
            problem={problemOf(view, rejected ? first.error : null, t('alerts.unreadable'))}
            onChange={(matchers) => change({ matchers })}
          />
          <Toolbar
            view={view}
            counts={first.data?.counts}
            shown={first.data?.alerts}
            selection={listing}
            onChange={change}
          >
            <SaveView key={description} view={view} proposed={description} />
          </Toolbar>
        </div>
        <div className="alerts-body">
          {facets && <Facets selection={listing} onFilter={filter} />}
          <Listed listing={listing} view={view} first={first} onChange={change} onFilter={filter} />
        </div>
      </div>
    </ListContext>
  );
}

function useListContext(
  view: AlertsView,
  listing: AlertListing,
  response: AlertsResponse | undefined,
): ListContext {
  // With a single group, show its location labels instead of hiding them as common.
  const common = response?.groups === 1 ? undefined : response?.common;
  return useMemo(() => ({ view, listing, common: common ?? {} }), [view, listing, common]);
}

/** A short description of the view's filters. */
function describeView({ receiver, person, matchers, texts }: AlertsView): string {
  const values = matchers.map(({ name, operator, value }) =>
    operator === '=' ? value : `${name}${operator}${value}`,
  );
  return [...[receiver, person].filter((name) => name !== undefined), ...values, ...texts].join(
    ', ',
  );
}

function problemOf(view: AlertsView, rejected: Error | null, text: string): string | undefined {
  if (view.unreadable !== undefined) return `${text} ${view.unreadable}`;
  return rejected?.message;
}

interface ListedProps {
  readonly listing: AlertListing;
  readonly view: AlertsView;
  readonly first: ReturnType<typeof useFirstAlerts>;
  readonly onChange: (changes: Partial<AlertsView>) => void;
  readonly onFilter: (matcher: Matcher) => void;
}

function Listed(props: ListedProps): ReactElement {
  const { listing, view, first, onChange } = props;
  const scrollRef = useRef<HTMLDivElement>(null);
  useLineShortcuts(scrollRef);
  // Keep showing the previous list while a new filter loads.
  const [shown, setShown] = useState(listing);
  if (first.data !== undefined && !first.isPlaceholderData && shown !== listing) setShown(listing);
  if (first.data === undefined)
    return first.error === null ? (
      <Loading />
    ) : (
      <Failure error={first.error} onRetry={() => void first.refetch()} />
    );
  if (first.data.groups === 0)
    return <NoAlerts response={first.data} view={view} onChange={onChange} />;
  return <LoadedList {...props} listing={shown} response={first.data} scrollRef={scrollRef} />;
}

const FIRST_PAGE_ONLY: VisiblePages = { pages: [0], groupPages: [] };

function LoadedList({
  listing,
  response,
  scrollRef,
  onFilter,
}: ListedProps & {
  readonly response: AlertsResponse;
  readonly scrollRef: RefObject<HTMLDivElement | null>;
}): ReactElement {
  const [visiblePages, setVisiblePages] = useState(FIRST_PAGE_ONLY);
  const name = JSON.stringify(listing);
  const only = response.groups === 1 ? response.page[0]?.id : undefined;
  const { opened, userActions, actions } = useOpened(name, only, onFilter);
  const items = useItems(listing, response, { visiblePages, opened });
  const selection = useSelection(name, response, items);
  return (
    <SelectionContext value={selection}>
      <div className="alert-column">
        <SelectionBar selection={selection} response={response} />
        <AlertList
          name={name}
          userActions={userActions}
          items={items}
          opened={opened}
          actions={actions}
          scrollRef={scrollRef}
          onVisiblePages={setVisiblePages}
        />
      </div>
    </SelectionContext>
  );
}

/** The s, e, x and a keys trigger the controls of the focused or hovered row. For a, a selection takes precedence. */
function useLineShortcuts(scrollRef: RefObject<HTMLDivElement | null>): void {
  const control = (selector: string): HTMLElement | null | undefined =>
    currentLine(scrollRef.current)?.querySelector<HTMLElement>(selector);
  const follow = (selector: string, otherwise: string): void => {
    goTo(control(selector)?.getAttribute('href') ?? otherwise);
  };
  useShortcuts({
    s: () => follow('[data-silence]', '#/silences/new'),
    e: () => follow('[data-explain]', '#/explain'),
    x: () => control('[data-select]')?.click(),
    a: () =>
      (
        document.querySelector<HTMLElement>('[data-acknowledge-selection]') ??
        control('[data-acknowledge]')
      )?.click(),
  });
}
