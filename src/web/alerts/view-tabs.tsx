import { useState } from 'react';
import type { ReactElement } from 'react';
import { parseHash } from '../base/hash-route.ts';
import { visibleText } from '../base/safe-link.ts';
import { useAlertTotals } from '../queries/alerts.ts';
import { useCount, useT } from '../i18n/i18n.tsx';
import { ownFirst } from '../on-call/own-first.ts';
import { Icon } from '../ui/icons.tsx';
import { Popup } from '../ui/popup.tsx';
import { alertsHref, readAlertsView, DEFAULT_VIEW, type AlertsView } from './alerts-url.ts';
import { type SavedView, useSavedViews } from './saved-views.ts';
import { useListing } from './use-listing.ts';
import { useOwnViews } from './use-own-views.ts';

/** Saved views as tabs with alert counts, those of the user's teams first. Renders nothing if there are none. */
export function ViewTabs({ view }: { readonly view: AlertsView }): ReactElement | null {
  const t = useT();
  const { views, start, remove, startWith } = useSavedViews();
  if (views.length === 0) return null;
  const here = alertsHref(view);
  const current = views.find(({ href }) => href === here);
  const isStart = current !== undefined && current.name === start?.name;
  return (
    <nav className="views" aria-label={t('views.title')}>
      <Tab of={{ name: t('views.all'), href: alertsHref(DEFAULT_VIEW) }} here={here} />
      <SavedTabs views={views} here={here} />
      {current !== undefined && (
        <span className="views-tools">
          <button
            type="button"
            className="text-button"
            aria-pressed={isStart}
            onClick={() => startWith(isStart ? undefined : current)}
          >
            <Icon name={isStart ? 'check' : 'plus'} size={13} />
            {t('views.start')}
          </button>
          {current.isShared !== true && (
            <button type="button" className="text-button" onClick={() => remove(current)}>
              <Icon name="trash" size={13} />
              {t('views.remove')}
            </button>
          )}
        </span>
      )}
    </nav>
  );
}

function SavedTabs({
  views,
  here,
}: {
  readonly views: readonly SavedView[];
  readonly here: string;
}): readonly ReactElement[] {
  const own = useOwnViews();
  return ownFirst(views, ({ name }) => own.includes(name)).map((one) => (
    <Tab key={one.name} of={one} here={here} />
  ));
}

function Tab({ of, here }: { readonly of: SavedView; readonly here: string }): ReactElement {
  const t = useT();
  const count = useCount();
  const listing = useListing(readAlertsView(parseHash(of.href).params));
  const totals = useAlertTotals(listing);
  const critical = totals.data?.severities.critical ?? 0;
  return (
    <a className="view-tab" href={of.href} aria-current={of.href === here ? 'page' : undefined}>
      {visibleText(of.name)}
      {totals.data !== undefined && <span className="view-count">{count(totals.data.alerts)}</span>}
      {critical > 0 && (
        <span className="view-dot" title={t('nav.critical', { n: critical })}>
          <span className="sr-only">{t('nav.critical', { n: critical })}</span>
        </span>
      )}
    </a>
  );
}

/** Saves the current view under a name. Hidden for the default view and for saved ones. */
export function SaveView({
  view,
  proposed,
}: {
  readonly view: AlertsView;
  readonly proposed: string;
}): ReactElement | null {
  const t = useT();
  const { views, save } = useSavedViews();
  const [name, setName] = useState(proposed);
  const href = alertsHref(view);
  if (href === alertsHref(DEFAULT_VIEW) || views.some((one) => one.href === href)) return null;
  return (
    <Popup
      title={t('views.save')}
      tool={
        <>
          <Icon name="plus" size={14} />
          {t('views.save')}
        </>
      }
    >
      {(close) => (
        <form
          className="save-view"
          onSubmit={(event) => {
            event.preventDefault();
            if (name.trim() === '') return;
            save({ name: name.trim(), href });
            close();
          }}
        >
          <input
            className="input"
            aria-label={t('views.name')}
            placeholder={t('views.name')}
            value={name}
            onChange={(event) => setName(event.currentTarget.value)}
            maxLength={60}
            data-autofocus
          />
          <button type="submit" className="button button-primary">
            {t('views.save')}
          </button>
        </form>
      )}
    </Popup>
  );
}
