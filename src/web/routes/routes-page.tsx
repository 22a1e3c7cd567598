import { useDebouncedValue } from '@mantine/hooks';
import { useState } from 'react';
import type { ReactElement } from 'react';
import type { RoutesResponse } from '../../contract/routes.ts';
import { integrationName } from '../../contract/recipient-names.ts';
import type { HashRoute } from '../base/hash-route.ts';
import { visibleText } from '../base/safe-link.ts';
import { explainHref } from '../alerts/alerts-url.ts';
import { ExplainSummary } from '../explain/explain-summary.tsx';
import { enteredLabels, LabelsForm } from '../explain/labels-form.tsx';
import { useExplain, useReceiversHealth, useRoutes } from '../queries/server.ts';
import { useT } from '../i18n/i18n.tsx';
import { Failing, FailingReason } from '../shell/failing-receivers.tsx';
import { NotLoaded } from '../ui/states.tsx';
import { Table } from '../ui/table.tsx';
import { ConfigWarnings } from './config-warnings.tsx';
import { EscalationSection } from './escalation-section.tsx';
import { RouteTree } from './route-tree.tsx';
import './routes.css';

const TYPING_PAUSE_MS = 300;

/** The routing tree with current alert counts, and a form to test a label set against it. */
export function RoutesPage({ route }: { readonly route: HashRoute }): ReactElement {
  const t = useT();
  const routes = useRoutes();
  const [typed, setTyped] = useState('');
  const [settled] = useDebouncedValue(typed, TYPING_PAUSE_MS);
  const labels = typed === '' || typed === settled ? enteredLabels(route, typed) : undefined;
  const { data: response, error } = useExplain(labels && { labels });
  if (routes.data === undefined) return <NotLoaded of={routes} />;
  return (
    <div className="page">
      <h1>{t('nav.routes')}</h1>
      <ConfigWarnings of={routes.data} />
      <LabelsForm title={t('routes.try')} route={route} error={error} onTyped={setTyped}>
        {response !== undefined && (
          <div aria-live="polite">
            <p>
              {t('routes.goesTo')}{' '}
              <strong>
                {response.routes.map(({ receiver }) => visibleText(receiver)).join(', ')}
              </strong>{' '}
              <a
                className="button button-small"
                href={`${explainHref(response.labels)}&exact=true`}
              >
                {t('routes.why')}
              </a>
            </p>
            <ExplainSummary {...response} />
          </div>
        )}
      </LabelsForm>
      <RouteTree root={routes.data.root} explained={response} />
      <EscalationSection of={routes.data} />
      <Receivers of={routes.data} />
    </div>
  );
}

function Receivers({ of }: { readonly of: RoutesResponse }): ReactElement {
  const t = useT();
  const health = useReceiversHealth();
  const failing = (health.data?.integrations ?? []).filter((one) => one.failingSince !== undefined);
  return (
    <section>
      <h2>{t('routes.receivers')}</h2>
      <Table columns={['routes.receiver', 'routes.integrations']}>
        {of.receivers.map(({ name, used, integrations, steps }) => (
          <tr key={name}>
            <th scope="row">{visibleText(name)}</th>
            <td>
              {!used && <span className="soft">{t('routes.unused')}</span>}
              {used && integrations.length === 0 && steps === undefined && (
                <span className="soft">{t('group.noIntegrations')}</span>
              )}
              {integrations.map(({ integration, index, sendResolved, ...recipient }) => (
                <span
                  key={`${integration}/${index}`}
                  className="badge"
                  title={sendResolved ? t('routes.resolved') : ''}
                >
                  {visibleText(integrationName({ integration, index, ...recipient }))}
                </span>
              ))}
              {failing.map((one) =>
                one.receiver !== name ? null : (
                  <div key={`${one.method ?? ''}/${one.integration}/${one.index}`} className="bad">
                    <Failing of={one} /> · <FailingReason of={one} />
                  </div>
                ),
              )}
            </td>
          </tr>
        ))}
      </Table>
    </section>
  );
}
