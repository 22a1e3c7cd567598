import type { ReactElement } from 'react';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { useReceiversHealth } from '../queries/server.ts';
import { Fact } from '../ui/fact.tsx';
import { Person } from './person.tsx';

/** The members whose contact methods are failing. Renders nothing if there are none. */
export function FailingMethods({
  members,
}: {
  readonly members: readonly string[];
}): ReactElement | null {
  const t = useT();
  const { integrations = [] } = useReceiversHealth().data ?? {};
  const failing = integrations.filter(({ failingSince }) => failingSince !== undefined);
  const rows = members.flatMap((name) => {
    const own = failing.filter(({ person }) => person === name);
    // Each team that uses a method reports it.
    const errors = new Map(
      own.map(({ method, integration, lastError }) => [
        method ?? integration.split('/').at(-1) ?? '',
        lastError,
      ]),
    );
    return errors.size === 0 ? [] : { name, errors };
  });
  if (rows.length === 0) return null;
  return (
    <Fact name={t('onCall.failingMethods')}>
      {rows.map(({ name, errors }) => (
        <div key={name}>
          <Person name={name} />
          {Array.from(errors, ([method, error]) => (
            <span key={method}>
              {' '}
              <a className="badge badge-critical" href="#/status" title={error}>
                {t('onCall.methodFailing', { method: visibleText(method) })}
              </a>
            </span>
          ))}
        </div>
      ))}
    </Fact>
  );
}
