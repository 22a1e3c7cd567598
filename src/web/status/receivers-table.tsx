import { useState } from 'react';
import type { ReactElement } from 'react';
import type { IntegrationHealthView } from '../../contract/receivers.ts';
import { integrationName } from '../../contract/recipient-names.ts';
import { usePermissions } from '../access/use-permissions.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { useReceiversHealth } from '../queries/server.ts';
import { failureReason } from '../ui/failure-reason.ts';
import { PausedUntil } from '../ui/paused-until.tsx';
import { Age, Time } from '../ui/time.tsx';
import { UnavailablePeers } from '../ui/unavailable-peers.tsx';
import { PersonSelect } from '../ui/recipient-selects.tsx';
import { TestReceiverButton } from './test-receiver.tsx';

/** Delivery status per integration, failing ones first. */
export function ReceiversTable(): ReactElement | null {
  const t = useT();
  const { integrations = [], unavailablePeers } = useReceiversHealth().data ?? {};
  const [person, setPerson] = useState<string>();
  const { me, scopes } = usePermissions();
  const isAdmin = me?.grants?.some(({ role }) => role === 'admin') ?? true;
  const isTestable = (one: IntegrationHealthView): boolean =>
    isAdmin ||
    (scopes.length > 0 &&
      one.method !== undefined &&
      one.person !== undefined &&
      one.person === me?.person);
  const mayTest = integrations.some(isTestable);
  if (integrations.length === 0) return null;
  const isFailing = (one: IntegrationHealthView): boolean => one.failingSince !== undefined;
  const sorted = integrations
    .filter((one) => person === undefined || one.person === person)
    .toSorted((a, b) => Number(isFailing(b)) - Number(isFailing(a)));
  return (
    <section className="card status-receivers">
      <h2>{t('routes.receivers')}</h2>
      <PersonSelect
        people={integrations.flatMap((each) => each.person ?? [])}
        person={person}
        onChange={setPerson}
      />
      <UnavailablePeers peers={unavailablePeers} />
      <table className="table flushes" aria-label={t('routes.receivers')}>
        <thead>
          <tr>
            <th scope="col">{t('routes.receiver')}</th>
            <th scope="col">{t('status.lastSent')}</th>
            <th scope="col">{t('status.lastError')}</th>
            {mayTest && (
              <th scope="col">
                <span className="sr-only">{t('receiverTest.button')}</span>
              </th>
            )}
          </tr>
        </thead>
        <tbody>
          {sorted.map((one) => (
            <tr key={`${one.receiver}/${one.method ?? ''}/${one.integration}/${one.index}`}>
              <th scope="row">
                {visibleText(one.receiver)}{' '}
                <span className="soft mono">
                  {visibleText(
                    one.method === undefined
                      ? `${one.integration}[${one.index}]`
                      : integrationName(one),
                  )}
                </span>
              </th>
              <td>
                {one.lastSuccessAt === undefined ? (
                  <span className="soft">{t('status.neverSent')}</span>
                ) : (
                  <Time at={one.lastSuccessAt} />
                )}
              </td>
              <td>
                <LastError of={one} />
                {one.pausedUntil !== undefined && <PausedUntil at={one.pausedUntil} />}
              </td>
              {mayTest && <td>{isTestable(one) && <TestReceiverButton of={one} />}</td>}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

function LastError({ of }: { readonly of: IntegrationHealthView }): ReactElement | null {
  const t = useT();
  const { failingSince, lastError, undelivered } = of;
  if (lastError === undefined) return null;
  const reason = visibleText(failureReason(lastError));
  if (failingSince === undefined) return <span className="soft">{reason}</span>;
  return (
    <span className="bad">
      {t('status.failingFor')} <Age at={failingSince} brief />: {reason}
      {undelivered > 0 && ` · ${t('health.undelivered', { n: undelivered })}`}
    </span>
  );
}
