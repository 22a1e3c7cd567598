import type { ReactElement } from 'react';
import type { Labels } from '../../contract/common.ts';
import type { ReviewResponse } from '../../contract/review.ts';
import { hrefOf } from '../base/hash-route.ts';
import { formatMatcher, type Matcher } from '../base/matchers.ts';
import { useT } from '../i18n/i18n.tsx';
import { FiringState } from '../notifications/firing-state.tsx';
import { notificationsHref } from '../notifications/notifications-url.ts';
import { usePastAlerts } from '../queries/history.ts';
import { LabelChip } from '../ui/labels.tsx';
import { Failure, Loading } from '../ui/states.tsx';
import { DayAndTime } from '../ui/time.tsx';
import { UnavailablePeers } from '../ui/unavailable-peers.tsx';
import type { ReviewView } from './review-url.ts';

const MAX_FIRINGS = 50;

interface FiringsProps {
  /** The labels of the row. */
  readonly labels: Labels;
  readonly review: ReviewResponse;
  readonly view: ReviewView;
}

/** The firing and resolved alerts behind a row, each linked to its timeline. */
export function Firings({ labels, review: { from, to }, view }: FiringsProps): ReactElement {
  const t = useT();
  const matchers = [
    ...view.matchers,
    ...Object.entries(labels).map(([name, value]): Matcher => ({ name, operator: '=', value })),
  ];
  const query = { from, to, filter: matchers.map(formatMatcher), limit: MAX_FIRINGS };
  const { data, error, refetch } = usePastAlerts(query);
  if (data === undefined)
    return error === null ? <Loading /> : <Failure error={error} onRetry={() => void refetch()} />;
  const { alerts, next, unavailablePeers } = data;
  const span = { fromMs: Date.parse(from), toMs: Date.parse(to) };
  const isDistinct = ([name, value]: readonly [string, string]): boolean =>
    !Object.hasOwn(labels, name) &&
    (alerts.some((other) => other.labels[name] !== value) ||
      alerts.every(({ fingerprint }) => fingerprint === alerts[0]?.fingerprint));
  return (
    <>
      <UnavailablePeers peers={unavailablePeers} />
      <ul className="review-firings">
        {alerts.map((alert) => (
          <li key={`${alert.fingerprint} ${alert.startsAt}`}>
            <a href={hrefOf(`/alerts/${alert.fingerprint}`, { at: alert.startsAt })}>
              <DayAndTime at={alert.startsAt} />
            </a>
            <FiringState of={alert} />
            {Object.entries(alert.labels)
              .filter(isDistinct)
              .map(([name, value]) => (
                <LabelChip key={name} name={name} value={value} />
              ))}
          </li>
        ))}
      </ul>
      {next !== undefined && (
        <span className="soft">{t('review.latest', { n: alerts.length })} </span>
      )}
      <a
        href={notificationsHref({
          ...span,
          matchers,
          receiver: view.receiver,
          person: view.person,
        })}
      >
        {t('review.showNotifications')}
      </a>
    </>
  );
}
