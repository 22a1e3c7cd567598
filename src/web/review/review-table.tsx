import { useState } from 'react';
import type { ReactElement } from 'react';
import type { ReviewSort } from '../../contract/review-options.ts';
import type { ReviewResponse, ReviewRow } from '../../contract/review.ts';
import { visibleText } from '../base/safe-link.ts';
import { formatDuration } from '../base/time.ts';
import { useCount, useLanguage, useT } from '../i18n/i18n.tsx';
import { Icon } from '../ui/icons.tsx';
import { DailyChart } from './daily-chart.tsx';
import { Firings } from './firings.tsx';
import { NotificationCells } from './notification-cells.tsx';
import type { ReviewProps } from './review-tools.tsx';
import type { ReviewView } from './review-url.ts';

const COLUMNS: readonly ReviewSort[] = [
  'firings',
  'notifications',
  'escalations',
  'offHours',
  'timeToAcknowledge',
];

interface RowProps {
  readonly row: ReviewRow;
  readonly review: ReviewResponse;
  readonly view: ReviewView;
}

export function ReviewTable({
  review,
  view,
  onChange,
}: ReviewProps & Pick<RowProps, 'review'>): ReactElement {
  const t = useT();
  return (
    <table className="table review-table">
      <thead>
        <tr>
          <th scope="col">{visibleText(view.countBy)}</th>
          {COLUMNS.map((sort) => (
            <th key={sort} scope="col" aria-sort={view.sort === sort ? 'descending' : undefined}>
              <button type="button" onClick={() => onChange({ sort })}>
                {t(`review.${sort}`)}
                {view.sort === sort && <Icon name="down" size={12} />}
              </button>
            </th>
          ))}
          <th scope="col">{t(`review.daily.${chartedOf(view)}`)}</th>
        </tr>
      </thead>
      <tbody>
        <tr className="review-total">
          <th scope="row">{t('review.total')}</th>
          <Counts row={review.total} review={review} view={view} />
        </tr>
        {review.rows.map((row) => (
          <AlertRow key={JSON.stringify(row.labels)} row={row} review={review} view={view} />
        ))}
      </tbody>
    </table>
  );
}

function AlertRow({ row, review, view }: RowProps): ReactElement {
  const t = useT();
  const [isOpen, setOpen] = useState(false);
  const name = Object.values(row.labels)
    .filter((value) => value !== '')
    .join(', ');
  return (
    <>
      <tr className="review-row">
        <th scope="row">
          <button type="button" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
            <Icon name={isOpen ? 'down' : 'right'} size={13} />
            {name === '' ? <span className="soft">{t('review.noLabel')}</span> : visibleText(name)}
          </button>
          {row.flapping && (
            <small>
              {t('review.flapping', {
                n: row.flapping.flaps,
                duration: `${row.flapping.keepFiringMs / 60_000}m`,
              })}
            </small>
          )}
        </th>
        <Counts row={row} review={review} view={view} />
      </tr>
      {isOpen && (
        <tr className="review-details">
          <td colSpan={COLUMNS.length + 2}>
            <Firings labels={row.labels} review={review} view={view} />
          </td>
        </tr>
      )}
    </>
  );
}

function Counts({ row, review, view }: RowProps): ReactElement {
  const t = useT();
  const count = useCount();
  const language = useLanguage();
  const { acknowledged, firings, medianTimeToAcknowledgeMs: medianMs } = row;
  const charted = chartedOf(view);
  return (
    <>
      <td>{count(firings)}</td>
      <NotificationCells of={row} />
      <td>
        {medianMs === undefined ? '–' : formatDuration(medianMs, language)}
        {acknowledged > 0 && (
          <small>{t('review.acknowledged', { n: acknowledged, of: firings })}</small>
        )}
      </td>
      <td>
        <DailyChart
          title={t(`review.daily.${charted}`)}
          days={review.days}
          counts={charted === 'firings' ? row.dailyFirings : row.dailyNotifications}
        />
      </td>
    </>
  );
}

function chartedOf({ sort }: ReviewView): 'firings' | 'notifications' {
  return sort === 'firings' ? sort : 'notifications';
}
