import { useMemo } from 'react';
import type { ReactElement } from 'react';
import type { RoutesResponse } from '../../contract/routes.ts';
import { integrationName } from '../../contract/recipient-names.ts';
import { goTo, hrefOf, type HashRoute } from '../base/hash-route.ts';
import { formatMatcher, parseMatchers, type Matcher } from '../base/matchers.ts';
import { visibleText } from '../base/safe-link.ts';
import { explainHref } from '../alerts/alerts-url.ts';
import { ALL_ALERTS } from '../queries/alerts.ts';
import { useExplain, useReceiversHealth, useRoutes } from '../queries/server.ts';
import { useT } from '../i18n/i18n.tsx';
import { Failing, FailingReason } from '../shell/failing-receivers.tsx';
import { MatcherInput } from '../ui/matcher-input.tsx';
import { Failure, Loading } from '../ui/states.tsx';
import { ConfigWarnings } from './config-warnings.tsx';
import { EscalationSection } from './escalation-section.tsx';
import { labelsOf, RouteTree } from './route-tree.tsx';
import './routes.css';

/** The routing tree with current alert counts, and a form to test a label set against it. */
export function RoutesPage({ route }: { readonly route: HashRoute }): ReactElement {
  const t = useT();
  const routes = useRoutes();
  const text = route.params.get('labels') ?? '';
  const matchers = useMemo(() => readMatchers(text), [text]);
  const labels = labelsOf(matchers);
  const explained = useExplain(Object.keys(labels).length === 0 ? undefined : { labels });
  if (routes.data === undefined)
    return routes.error === null ? (
      <Loading />
    ) : (
      <Failure error={routes.error} onRetry={() => void routes.refetch()} />
    );
  const response = Object.keys(labels).length === 0 ? undefined : explained.data;
  return (
    <div className="page">
      <h1>{t('nav.routes')}</h1>
      <ConfigWarnings of={routes.data} />
      <div className="card try-labels">
        <label className="field-label" htmlFor="try">
          {t('routes.try')}
        </label>
        <MatcherInput
          label={t('routes.tryLabel')}
          matchers={matchers}
          selection={ALL_ALERTS}
          onChange={(changed) => goTo(triedHref(changed), 'replace')}
          problem={
            matchers.some(({ operator }) => operator !== '=')
              ? t('routes.onlyEqual')
              : explained.error?.message
          }
        />
        {response !== undefined && (
          <p aria-live="polite">
            {t('routes.goesTo')}{' '}
            <strong>
              {response.routes.map(({ receiver }) => visibleText(receiver)).join(', ')}
            </strong>{' '}
            <button
              type="button"
              className="button button-small"
              onClick={() => goTo(explainHref(labels))}
            >
              {t('routes.why')}
            </button>
          </p>
        )}
      </div>
      <RouteTree root={routes.data.root} explained={response} />
      <EscalationSection of={routes.data} />
      <Receivers of={routes.data} />
    </div>
  );
}

function readMatchers(text: string): readonly Matcher[] {
  const parsed = parseMatchers(text);
  return parsed.kind === 'ok' ? parsed.matchers : [];
}

function triedHref(matchers: readonly Matcher[]): string {
  const labels = matchers.length === 0 ? undefined : matchers.map(formatMatcher).join(', ');
  return hrefOf('/routes', { labels });
}

function Receivers({ of }: { readonly of: RoutesResponse }): ReactElement {
  const t = useT();
  const health = useReceiversHealth();
  const failing = (health.data?.integrations ?? []).filter((one) => one.failingSince !== undefined);
  return (
    <section>
      <h2>{t('routes.receivers')}</h2>
      <table className="table">
        <thead>
          <tr>
            <th scope="col">{t('routes.receiver')}</th>
            <th scope="col">{t('routes.integrations')}</th>
          </tr>
        </thead>
        <tbody>
          {of.receivers.map(({ name, used, integrations }) => (
            <tr key={name}>
              <th scope="row">{visibleText(name)}</th>
              <td>
                {!used && <span className="soft">{t('routes.unused')}</span>}
                {used && integrations.length === 0 && (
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
                    <div
                      key={`${one.method ?? ''}/${one.integration}/${one.index}`}
                      className="bad"
                    >
                      <Failing of={one} /> · <FailingReason of={one} />
                    </div>
                  ),
                )}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
