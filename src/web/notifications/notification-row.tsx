import { useState } from 'react';
import type { ReactElement } from 'react';
import type { FlushAlert, FlushView } from '../../api/contract/history.ts';
import { severityOf } from '../../api/contract/severity.ts';
import { alertHref, alertsWithHref } from '../alerts/alerts-url.ts';
import { distinguishingLabels } from '../alerts/brief.tsx';
import { GroupHead } from '../alerts/group-head.tsx';
import { useClick } from '../alerts/use-click.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { useFiringCounts } from '../ui/group-texts.ts';
import { ClockTime, TimeOfDay, useClockText } from '../ui/time.tsx';
import type { Happening } from './fold.ts';
import { notificationsHref } from './notifications-url.ts';
import { Results } from './results.tsx';

/** When somebody was notified or not, of what, and what became of it. Open it names each alert. */
export function NotificationRow({ of: happening }: { readonly of: Happening }): ReactElement {
  const t = useT();
  const clock = useClockText();
  const [isOpen, setOpen] = useState(false);
  const of = happening.flush;
  const { alerts, groupLabels, firing, resolved } = of;
  const [first] = alerts;
  const group = { labels: groupLabels, shared: sharedOf(alerts) };
  const all = firing + resolved;
  const isOver = firing === 0 ? ' alert-quiet' : '';
  return (
    <article className={`alert alert-${severityOf(first?.labels ?? {})}${isOver}`}>
      <div className="notification" {...useClick(() => setOpen(!isOpen))}>
        <When of={happening} />
        <span className="alert-text">
          <GroupHead
            group={group}
            alerts={all}
            isOpen={isOpen}
            apart={`${visibleText(of.receiver)}, ${clock(of.at)}`}
          >
            {firing === 0 && <span className="badge badge-good">{t('panel.isOver')}</span>}
          </GroupHead>
          <span className="alert-summary">
            {visibleText(first?.summary ?? '')}{' '}
            {saidBy(alerts).size > 1 && (
              <span className="soft">{t('alerts.others', { n: all - 1 })}</span>
            )}
          </span>
        </span>
        <Results of={of} />
      </div>
      {isOpen && <Details of={of} />}
    </article>
  );
}

/** When it was, and how often the same happened before. */
function When({ of: { flush, times, since } }: { readonly of: Happening }): ReactElement {
  const t = useT();
  return (
    <span className="notification-time">
      <TimeOfDay at={flush.repeatedAt ?? flush.at} />
      {times > 1 && (
        <span className="soft">
          {t('notifications.times', { n: times })} <ClockTime at={since} />
        </span>
      )}
    </span>
  );
}

/** The alerts that it was about, and where to read on. */
function Details({ of }: { readonly of: FlushView }): ReactElement {
  const t = useT();
  const counts = useFiringCounts();
  const { alerts, groupId, groupLabels, firing, resolved } = of;
  const telling = distinguishingLabels(alerts);
  const nameOf = ({ labels }: FlushAlert): string => {
    const values = telling.map((name) => labels[name] ?? '').filter((value) => value !== '');
    return values.join(' · ') || (labels['alertname'] ?? t('alerts.noName'));
  };
  const more = firing + resolved - alerts.length;
  const differ = saidBy(alerts).size > 1;
  return (
    <div className="notification-details">
      {firing > 0 && resolved > 0 && <p className="soft">{counts(of)}</p>}
      <ul>
        {alerts.map((alert) => (
          <li key={alert.fingerprint}>
            <a href={alertHref(alert)}>{visibleText(nameOf(alert))}</a>{' '}
            {alert.status === 'resolved' && firing > 0 && (
              <span className="badge badge-good">{t('panel.isOver')}</span>
            )}{' '}
            {differ && <span className="soft">{visibleText(alert.summary ?? '')}</span>}
          </li>
        ))}
        {more > 0 && <li className="soft">{t('alerts.others', { n: more })}</li>}
      </ul>
      <div className="actions">
        <a className="button button-small" href={notificationsHref({ group: groupId })}>
          {t('notifications.ofGroup')}
        </a>
        <a className="button button-small" href={alertsWithHref(groupLabels)}>
          {t('notifications.groupNow')}
        </a>
      </div>
    </div>
  );
}

/** The different things that alerts say. */
function saidBy(alerts: readonly FlushAlert[]): ReadonlySet<string | undefined> {
  return new Set(alerts.map(({ summary }) => summary));
}

/** Labels that all alerts have alike. */
function sharedOf([first, ...others]: readonly FlushAlert[]): FlushAlert['labels'] {
  const labels = Object.entries(first?.labels ?? {});
  return Object.fromEntries(
    labels.filter(([name, value]) => others.every((one) => one.labels[name] === value)),
  );
}
