import { useState } from 'react';
import type { ReactElement } from 'react';
import type { IntegrationHealthView } from '../../contract/receivers.ts';
import { integrationName } from '../../contract/recipient-names.ts';
import { usePermissions } from '../access/use-permissions.ts';
import { alertsOfReceiverHref } from '../alerts/alerts-url.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { useReceiversHealth } from '../queries/server.ts';
import { FailingReason, Recovery, undeliveredText } from '../shell/failing-receivers.tsx';
import { ListFrame } from '../ui/list/stable-list.tsx';
import { useStableRows } from '../ui/list/use-stable-rows.ts';
import { TimeNote } from '../ui/time-note.tsx';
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
  const stable = useStableRows({
    rows: integrations
      .filter((one) => person === undefined || one.person === person)
      .toSorted(
        (a, b) =>
          Number(hasProblem(b)) - Number(hasProblem(a)) || Number(isStuck(b)) - Number(isStuck(a)),
      ),
    keyOf: (one) => `${one.receiver}/${one.method ?? ''}/${one.integration}/${one.index}`,
    name: person ?? '',
  });
  if (integrations.length === 0) return null;
  return (
    <section className="card status-receivers">
      <h2>{t('routes.receivers')}</h2>
      <PersonSelect
        people={integrations.flatMap((each) => each.person ?? [])}
        person={person}
        onChange={setPerson}
      />
      <UnavailablePeers peers={unavailablePeers} />
      <ListFrame of={stable}>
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
            {stable.shown.map(({ key, row: one, isGone }) => (
              <tr key={key} data-key={key} className="list-row" inert={isGone}>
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
                  <Recovery of={one} />
                  <TimeNote text="health.pausedUntil" at={one.pausedUntil} />
                  <TimeNote text="health.attemptSince" at={one.attemptStartedAt} />
                  <TimeNote text="health.unreportedCall" at={one.unreportedCallAt} />
                  {one.unreportedCallAt && (
                    <span className="bad">{t('health.unreportedCause')}</span>
                  )}
                </td>
                {mayTest && <td>{isTestable(one) && <TestReceiverButton of={one} />}</td>}
              </tr>
            ))}
          </tbody>
        </table>
      </ListFrame>
    </section>
  );
}

function hasProblem({ failingSince, undelivered }: IntegrationHealthView): boolean {
  return failingSince !== undefined || undelivered > 0;
}

function isStuck({ attemptStartedAt, unreportedCallAt }: IntegrationHealthView): boolean {
  return (attemptStartedAt ?? unreportedCallAt) !== undefined;
}

function LastError({ of }: { readonly of: IntegrationHealthView }): ReactElement {
  const t = useT();
  const { failingSince, lastError, pausedUntil, undelivered } = of;
  const hasReason = lastError !== undefined || (hasProblem(of) && pausedUntil === undefined);
  return (
    <span className={hasProblem(of) ? 'bad' : 'soft'}>
      {failingSince !== undefined && (
        <>
          {t('status.failingFor')} <Age at={failingSince} brief />
          {hasReason && ': '}
        </>
      )}
      {of.lastErrorAt && (
        <>
          <Time at={of.lastErrorAt} />:{' '}
        </>
      )}
      {hasReason && <FailingReason of={of} />}
      {undelivered > 0 && (
        <a className="block text-link bad" href={alertsOfReceiverHref(of.receiver)}>
          {undeliveredText(of, t)}
        </a>
      )}
    </span>
  );
}
