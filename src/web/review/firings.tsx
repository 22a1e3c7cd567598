import type { ReactElement } from 'react';
import type { Labels } from '../../contract/common.ts';
import type { ReviewResponse } from '../../contract/review.ts';
import { hrefOf } from '../base/hash-route.ts';
import { matchersOf } from '../base/matchers.ts';
import { useT } from '../i18n/i18n.tsx';
import { FiringState } from '../notifications/firing-state.tsx';
import { notificationsHref } from '../notifications/notifications-url.ts';
import { useReview } from '../queries/history.ts';
import { LabelChip } from '../ui/labels.tsx';
import { Failure, Loading } from '../ui/states.tsx';
import { DayAndTime } from '../ui/time.tsx';
import { UnavailablePeers } from '../ui/unavailable-peers.tsx';
import { reviewParams, type ReviewView } from './review-url.ts';

const MAX_FIRINGS = 50;

interface FiringsProps {
  /** The labels of the row. */
  readonly labels: Labels;
  readonly review: ReviewResponse;
  readonly view: ReviewView;
}

/** The firings that a row counts, each linked to its timeline. */
export function Firings({ labels, review: { from, to }, view }: FiringsProps): ReactElement {
  const t = useT();
  const span = { fromMs: Date.parse(from), toMs: Date.parse(to) };
  const ofRow = { ...view, ...span, matchers: [...view.matchers, ...matchersOf(labels)] };
  const { data, error, refetch } = useReview({ ...reviewParams(ofRow), firings: MAX_FIRINGS });
  if (data === undefined)
    return error === null ? <Loading /> : <Failure error={error} onRetry={() => void refetch()} />;
  const { firings: alerts = [], total, unavailablePeers } = data;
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
      {total.firings > alerts.length && (
        <span className="soft">{t('review.latest', { n: alerts.length, of: total.firings })} </span>
      )}
      <a href={notificationsHref(ofRow)}>{t('review.showNotifications')}</a>
    </>
  );
}
