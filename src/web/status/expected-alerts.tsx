import type { ReactElement } from 'react';
import type { ExpectedSource } from '../../contract/expected-alerts.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { useExpectedAlerts } from '../queries/server.ts';
import { Age, Time } from '../ui/time.tsx';
import { Table } from '../ui/table.tsx';

/** Expected (heartbeat) alerts by source, missing ones first. */
export function ExpectedAlerts(): ReactElement | null {
  const t = useT();
  const { sources = [] } = useExpectedAlerts().data ?? {};
  if (sources.length === 0) return null;
  return (
    <section className="card status-receivers">
      <h2>{t('expected.title')}</h2>
      <Table
        aria-label={t('expected.title')}
        columns={['expected.name', 'expected.from', 'expected.last']}
      >
        {sources.map((one) => (
          <tr key={JSON.stringify([one.expected, one.labels])}>
            <th scope="row">{visibleText(one.expected)}</th>
            <td>{visibleText(Object.values(one.labels).join(' · '))}</td>
            <td>
              <LastReceived of={one} />
            </td>
          </tr>
        ))}
      </Table>
    </section>
  );
}

function LastReceived({ of }: { readonly of: ExpectedSource }): ReactElement {
  const t = useT();
  const { lastHeardAt, missingSince, onlyElsewhere } = of;
  return (
    <>
      {lastHeardAt === undefined ? t('expected.never') : <Time at={lastHeardAt} />}
      {missingSince !== undefined && (
        <span className="bad">
          {' '}
          · {t('expected.missing')} <Age at={missingSince} brief />
        </span>
      )}
      {onlyElsewhere === true && <span className="bad"> · {t('expected.elsewhere')}</span>}
    </>
  );
}
