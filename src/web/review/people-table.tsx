import type { ReactElement } from 'react';
import type { ReviewResponse } from '../../contract/review.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { Table } from '../ui/table.tsx';
import { DailyChart } from './daily-chart.tsx';
import { NotificationCells } from './notification-cells.tsx';
import { reviewHref, type ReviewView } from './review-url.ts';

const COLUMNS = ['notifications', 'escalations', 'offHours', 'daily.notifications'] as const;

export function PeopleTable({
  review: { people, days },
  view,
}: {
  readonly review: ReviewResponse;
  readonly view: ReviewView;
}): ReactElement | null {
  const t = useT();
  if (people === undefined) return null;
  return (
    <Table
      className="table review-table review-people"
      aria-label={t('review.people')}
      columns={['alerts.person', ...COLUMNS.map((column) => `review.${column}` as const)]}
    >
      {people.map(({ person, ...row }) => (
        <tr key={person}>
          <th scope="row">
            <a href={reviewHref({ ...view, person })}>{visibleText(person)}</a>
          </th>
          <NotificationCells of={row} />
          <td>
            <DailyChart
              title={t('review.daily.notifications')}
              days={days}
              counts={row.dailyNotifications}
            />
          </td>
        </tr>
      ))}
    </Table>
  );
}
