import { Button } from '@mantine/core';
import type { ReactElement } from 'react';
import type { AlertsResponse } from '../../contract/alerts.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { notificationsHref } from '../notifications/notifications-url.ts';
import { useStatus } from '../queries/server.ts';
import { LastAlert } from '../status/last-alert.tsx';
import { Empty } from '../ui/states.tsx';
import { WarningBox } from '../ui/warning-box.tsx';
import { explainAlertHref, STATES, type AlertsView } from './alerts-url.ts';

/**
 * Empty state: nothing is firing, all alerts are in hidden states, or nothing matches the filter.
 */
export function NoAlerts({
  response,
  view,
  onChange,
}: {
  readonly response: AlertsResponse;
  readonly view: AlertsView;
  readonly onChange: (changes: Partial<AlertsView>) => void;
}): ReactElement {
  const t = useT();
  const filtered =
    view.matchers.length + view.texts.length > 0 || (view.receiver ?? view.person) !== undefined;
  const { total, acknowledged } = response.counts;
  if (total > 0) {
    const isUsual = view.states.join() === 'active' && view.acknowledged === undefined;
    const areAcknowledged = view.acknowledged === false && acknowledged === total;
    const reason = isUsual ? 'notActive' : areAcknowledged ? 'acknowledged' : 'otherStates';
    const showAll = (): void => onChange({ states: STATES, acknowledged: undefined });
    return (
      <Empty icon="bell-off" title={t(`empty.${reason}`, { n: total })}>
        <Button variant="default" size="xs" onClick={showAll}>
          {t('empty.showAll')}
        </Button>
      </Empty>
    );
  }
  if (filtered)
    return (
      <Empty icon="search" title={t('empty.filtered')}>
        {!response.heldAlerts && <span className="soft">{t('empty.filteredText')}</span>}
        <a className="button button-small button-primary" href={historyHref(view)}>
          {t('empty.history')}
        </a>
        <Button
          variant="default"
          size="xs"
          onClick={() =>
            onChange({ matchers: [], texts: [], receiver: undefined, person: undefined })
          }
        >
          {t('empty.clear')}
        </Button>
      </Empty>
    );
  return <NothingFiring />;
}

/** Has no green check mark, because a sender that is down also leaves the list empty. */
function NothingFiring(): ReactElement {
  const t = useT();
  const { data } = useStatus();
  return (
    <Empty icon="bell" title={t('empty.noAlerts')}>
      {data && (
        <div className="soft">
          {t('empty.lastAlert')}
          <LastAlert of={data} />
        </div>
      )}
    </Empty>
  );
}

export function HeldAlerts({
  of,
}: {
  readonly of: AlertsResponse['heldAlerts'];
}): ReactElement | null {
  const t = useT();
  if (of === undefined) return null;
  const { count, page } = of;
  return (
    <WarningBox role="status">
      {t('empty.held', { n: count })}
      {page.map(({ fingerprint, title }) => (
        <a key={fingerprint} className="block text-link" href={explainAlertHref(fingerprint)}>
          {visibleText(title)}
        </a>
      ))}
      {count > page.length && t('preview.more', { n: count - page.length })}
    </WarningBox>
  );
}

/** Links in notifications escape the receiver as a regular expression, but the history takes its name. */
function historyHref({ matchers, texts, receiver, person }: AlertsView): string {
  return notificationsHref({
    matchers,
    texts,
    person,
    receiver: receiver?.replaceAll(/\\(.)/g, '$1'),
  });
}
