import type { ReactElement } from 'react';
import type { ButtonConnectionView, ButtonService } from '../../contract/buttons.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { Time } from '../ui/time.tsx';
import { Table } from '../ui/table.tsx';

const SERVICE_NAMES: Readonly<Record<ButtonService, string>> = {
  ntfy: 'ntfy',
  slack: 'Slack',
  telegram: 'Telegram',
};

/** The connections that receive the presses of Acknowledge buttons. */
export function ButtonConnections({
  of,
}: {
  readonly of: readonly ButtonConnectionView[];
}): ReactElement {
  const t = useT();
  return (
    <section className="card status-receivers">
      <h2>{t('buttons.title')}</h2>
      <Table
        aria-label={t('buttons.title')}
        columns={['buttons.service', 'buttons.connection', 'buttons.lastError']}
      >
        {of.map(({ service, replica, connected, lastError }) => (
          <tr key={`${service} ${replica ?? ''}`}>
            <th scope="row">{SERVICE_NAMES[service]}</th>
            <td>
              <span className={connected ? undefined : 'bad'}>
                {t(connected ? 'buttons.connected' : 'buttons.disconnected')}
              </span>{' '}
              {replica !== undefined && <span className="soft mono">{visibleText(replica)}</span>}
            </td>
            <td>
              {lastError && (
                <>
                  <Time at={lastError.at} /> · {visibleText(lastError.message)}
                </>
              )}
            </td>
          </tr>
        ))}
      </Table>
    </section>
  );
}
