import { useMemo, useRef } from 'react';
import type { ReactElement } from 'react';
import { goTo, type HashRoute } from '../base/hash-route.ts';
import type { Query } from '../base/http.ts';
import { formatMatcher } from '../base/matchers.ts';
import { useNow } from '../base/now.ts';
import { useT } from '../i18n/i18n.tsx';
import { ALL_ALERTS } from '../queries/alerts.ts';
import { useFirings, useFlushes } from '../queries/history.ts';
import { useShortcuts } from '../shell/shortcuts.ts';
import { MatcherInput } from '../ui/matcher-input.tsx';
import { Time } from '../ui/time.tsx';
import { FiringRow } from './firing-row.tsx';
import { fold, listedAt } from './fold.ts';
import { HistoryList } from './history-list.tsx';
import { NotificationRow } from './notification-row.tsx';
import {
  toIsoString,
  notificationsHref,
  NOTIFICATION_OUTCOMES,
  readNotificationsView,
  showsFirings,
  type NotificationsView,
} from './notifications-url.ts';
import { Tools } from './tools.tsx';
import './notifications.css';

/** The notification history, newest first. */
export function NotificationsPage({ route }: { readonly route: HashRoute }): ReactElement {
  const t = useT();
  const search = route.params.toString();
  const view = useMemo(() => readNotificationsView(new URLSearchParams(search)), [search]);
  const change = (changes: Partial<NotificationsView>): void =>
    goTo(notificationsHref({ ...view, ...changes }));
  const inputRef = useRef<HTMLInputElement>(null);
  useShortcuts({ '/': () => inputRef.current?.focus() });
  return (
    <div className="alerts-page">
      <h1 className="sr-only">{t('nav.notifications')}</h1>
      <div className="alerts-top">
        <MatcherInput
          label={t('notifications.filter')}
          placeholder={t('alerts.placeholder')}
          matchers={view.matchers}
          texts={view.texts}
          selection={ALL_ALERTS}
          inputRef={inputRef}
          onChange={(matchers, texts) => change({ matchers, texts })}
        />
        <Tools view={view} onChange={change} />
      </div>
      {showsFirings(view) ? <FiringList view={view} /> : <NotificationList view={view} />}
    </div>
  );
}

const PAGE = 100;

/** Converts a view to API query parameters. Flushes with nothing to send are excluded. */
function queryOf(view: NotificationsView): Query {
  const { fromMs, toMs, matchers, texts, receiver, person, group, outcomes } = view;
  return {
    from: toIsoString(fromMs),
    to: toIsoString(toMs),
    receiver,
    person,
    group,
    outcome: outcomes.length === 0 ? NOTIFICATION_OUTCOMES : outcomes,
    limit: PAGE,
    filter: matchers.map(formatMatcher),
    text: texts,
  };
}

function NotificationList({ view }: { readonly view: NotificationsView }): ReactElement {
  const t = useT();
  const isPastRange = useNow() > (view.toMs ?? Infinity);
  const response = useFlushes(queryOf(view), isPastRange);
  const pages = response.data?.pages ?? [];
  const oldest = pages[0]?.kept.oldestAt;
  const rows = fold(pages.flatMap((page) => page.flushes)).map((each) => ({
    // Key by the first time, which stays the same when a failure repeats.
    key: `${each.flush.groupId} ${each.flush.replica ?? ''} ${each.since}`,
    at: listedAt(each.flush),
    element: <NotificationRow of={each} />,
  }));
  return (
    <HistoryList response={response} rows={rows} emptyTitle={t('notifications.none')}>
      {oldest !== undefined && (
        <p className="soft notifications-end">
          {t('notifications.begins')} <Time at={oldest} />
        </p>
      )}
    </HistoryList>
  );
}

function FiringList({ view }: { readonly view: NotificationsView }): ReactElement {
  const t = useT();
  const { from, to, filter, person } = queryOf(view);
  const response = useFirings({ from, to, filter, person });
  const rows = (response.data?.pages ?? [])
    .flatMap((page) => page.firings)
    .map((each) => ({
      key: `${each.fingerprint} ${each.startsAt}`,
      at: each.startsAt,
      element: <FiringRow of={each} />,
    }));
  return <HistoryList response={response} rows={rows} emptyTitle={t('firings.none')} />;
}
