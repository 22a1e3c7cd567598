import { useCallback, useMemo, useRef, useState } from 'react';
import type { ReactElement } from 'react';
import type { AlertsResponse } from '../../contract/alerts.ts';
import { goTo, type HashRoute } from '../base/hash-route.ts';
import { ApiError } from '../base/http.ts';
import { sameMatcher, type Matcher } from '../base/matchers.ts';
import { usePageTitle } from '../base/page-title.ts';
import { usePreferences } from '../base/preferences.ts';
import { type AlertListing, useFirstAlerts } from '../queries/alerts.ts';
import { useT } from '../i18n/i18n.tsx';
import { useShortcuts } from '../shell/shortcuts.ts';
import { rowControl } from '../ui/list/virtual-list.tsx';
import { MatcherInput } from '../ui/matcher-input.tsx';
import { NotLoaded } from '../ui/states.tsx';
import { WarningBox } from '../ui/warning-box.tsx';
import { AlertList } from './alert-list.tsx';
import { alertsHref, readAlertsView, type AlertsView } from './alerts-url.ts';
import { Facets } from './facets.tsx';
import { HeldAlerts, NoAlerts } from './no-alerts.tsx';
import { Toolbar } from './toolbar.tsx';
import { useListing } from './use-listing.ts';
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
  const current = first.isPlaceholderData ? undefined : first.data;
  return (
    <ListContext value={context}>
      <div className="alerts-page">
        <h1 className="sr-only">{t('nav.alerts')}</h1>
        <div className="alerts-top alerts-top-split">
          <ViewTabs view={view} />
          <MatcherInput
            label={t('alerts.filter')}
            matchers={view.matchers}
            texts={view.texts}
            selection={listing}
            inputRef={inputRef}
            placeholder={t('alerts.placeholder')}
            problem={problemOf(view, rejected ? first.error : null, t('alerts.unreadable'))}
            onChange={(matchers, texts) => change({ matchers, texts })}
          />
          <Toolbar
            view={view}
            counts={first.data?.counts}
            isStale={first.isPlaceholderData}
            shown={current?.alerts}
            selection={listing}
            onChange={change}
          >
            <SaveView key={description} view={view} proposed={description} />
          </Toolbar>
        </div>
        <HeldAlerts of={first.data?.heldAlerts} />
        {current?.reassignedOutside?.map(({ team, receiver, alerts: n }) => (
          <WarningBox key={receiver} role="status">
            <a className="text-link" href={alertsHref({ ...view, matchers: [], receiver })}>
              {t('reassign.outside', { n, team })}
            </a>
          </WarningBox>
        ))}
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
  const { listing, view, first, onChange, onFilter } = props;
  useRowShortcuts();
  // The previous list stays visible while a new filter loads, but offers no actions.
  const isStale = first.isPlaceholderData;
  const [shown, setShown] = useState(listing);
  if (first.data !== undefined && !isStale && shown !== listing) setShown(listing);
  if (first.data === undefined || (isStale && first.data.groups === 0))
    return <NotLoaded of={first} />;
  if (first.data.groups === 0)
    return <NoAlerts response={first.data} view={view} onChange={onChange} />;
  return <AlertList listing={shown} response={first.data} isStale={isStale} onFilter={onFilter} />;
}

/** The s, e and a keys trigger the controls of the focused or hovered row. For s and a, a selection takes precedence. */
function useRowShortcuts(): void {
  const control = (name: string): HTMLElement | null | undefined =>
    document.querySelector<HTMLElement>(`[data-${name}-selection]`) ?? rowControl(`[data-${name}]`);
  const follow = (name: string, otherwise: string): void => {
    const found = control(name);
    // Clicking a denied link shows the reason. Other links need `goTo`, which navigates before the next key.
    if (found?.matches('button, [aria-disabled]') === true) found.click();
    else goTo(found?.getAttribute('href') ?? otherwise);
  };
  useShortcuts({
    s: () => follow('silence', '#/silences/new'),
    e: () => follow('explain', '#/explain'),
    a: () => control('acknowledge')?.click(),
  });
}
