import type { ReactElement } from 'react';
import type { ExplainResponse } from '../../contract/explain.ts';
import { withoutListedSources } from '../../contract/listed-sources.ts';
import { AcknowledgedNow } from '../acknowledgements/acknowledge-button.tsx';
import { explainHref } from '../alerts/alerts-url.ts';
import type { HashRoute } from '../base/hash-route.ts';
import { usePageTitle } from '../base/page-title.ts';
import { useExplain, useRoutes } from '../queries/server.ts';
import { useT } from '../i18n/i18n.tsx';
import { RouteTree } from '../routes/route-tree.tsx';
import { TimelineView } from '../timeline/timeline-view.tsx';
import { EndBadge } from '../ui/expiry.tsx';
import { RecoveredBadge } from '../ui/recovered.tsx';
import { LabelChip } from '../ui/labels.tsx';
import { Empty, Loading } from '../ui/states.tsx';
import { useClockText } from '../ui/time.tsx';
import { UnavailablePeers } from '../ui/unavailable-peers.tsx';
import { Candidates } from './candidates.tsx';
import { ExplainedRouteView } from './explained-route.tsx';
import { OnHold } from './hold.tsx';
import { Inhibition } from './inhibition.tsx';
import { ExplainSummary } from './explain-summary.tsx';
import { enteredLabels, LabelsForm } from './labels-form.tsx';
import { MutedNow, Steps } from './steps.tsx';
import '../routes/routes.css';

/** Explains whether, when and why an alert or label set causes notifications. */
export function ExplainPage({ route }: { readonly route: HashRoute }): ReactElement {
  const t = useT();
  const fingerprint = route.params.get('fingerprint') ?? '';
  const labels = enteredLabels(route);
  const request = fingerprint === '' ? labels && { labels } : { fingerprint };
  const explained = useExplain(request);
  const name = (explained.data?.labels ?? labels)?.['alertname'];
  usePageTitle(name === undefined ? undefined : `${t('nav.explain')}: ${name}`);
  return (
    <div className="page">
      <h1>{t('explain.title')}</h1>
      <LabelsForm title={t('explain.ask')} route={route} error={explained.error} />
      {request === undefined ? (
        <Empty icon="question" title={t('explain.empty')}>
          <span className="soft state-text">{t('explain.emptyText')}</span>
        </Empty>
      ) : explained.data === undefined ? (
        explained.error === null && <Loading />
      ) : (
        <ExplainResult
          response={explained.data}
          entered={labels ?? {}}
          isExact={route.params.get('exact') === 'true'}
        />
      )}
    </div>
  );
}

interface ExplainedProps {
  readonly response: ExplainResponse;
  /** The labels in the input, which the result does not repeat. */
  readonly entered: ExplainResponse['labels'];
}

/**
 * Users often enter only some of an alert's labels. If no firing alert has exactly those, explains
 * the one alert that includes them, or offers a choice among several.
 */
function ExplainResult({
  response,
  entered,
  isExact,
}: ExplainedProps & { readonly isExact: boolean }): ReactElement {
  const t = useT();
  const { candidates, past } = response;
  const [first] = candidates?.page ?? [];
  const only = !isExact && candidates?.alerts === 1 ? first : undefined;
  const candidate = useExplain(only && { fingerprint: only.fingerprint });
  if (isExact || (candidates === undefined && past === undefined))
    return <Explained response={response} entered={entered} />;
  return (
    <>
      <p>
        {only !== undefined && <strong>{t('explain.substituted')} </strong>}
        <a className="text-link" href={`${explainHref(response.labels)}&exact=true`}>
          {t('explain.exact')}
        </a>
      </p>
      {only === undefined ? (
        <Candidates alerts={candidates?.page ?? past ?? []} total={candidates?.alerts} />
      ) : candidate.data ? (
        <Explained response={candidate.data} entered={entered} />
      ) : (
        <Loading />
      )}
    </>
  );
}

function Explained({ response: original, entered }: ExplainedProps): ReactElement {
  const t = useT();
  const response = withoutListedSources(original);
  const routes = useRoutes();
  const { timeline, unavailablePeers = [] } = response;
  const clock = useClockText();
  const past = response.forecast && timeline;
  const hold = response.hold && <OnHold hold={response.hold} />;
  const inhibition = response.inhibition && <Inhibition of={response.inhibition} />;
  const otherLabels = Object.entries(response.labels).filter(
    ([name, value]) => entered[name] !== value,
  );
  return (
    <>
      <UnavailablePeers
        peers={[...unavailablePeers, ...(timeline?.unavailablePeers ?? [])]}
        departed={timeline?.departedPeers}
      />
      <section className="card">
        {past && <h2>{t('explain.forecast')}</h2>}
        <ExplainSummary {...response} />
        {!past && hold}
        {!past || response.inhibition?.active ? inhibition : null}
        <MutedNow response={response} />
        {response.acknowledged !== undefined && (
          <AcknowledgedNow alert={response} by={response.acknowledged} />
        )}
        <div className="explain-head">
          {timeline?.expiry ? (
            <EndBadge isExpired />
          ) : response.recovered ? (
            <RecoveredBadge of={response.recovered} />
          ) : (
            <span className={`badge ${response.fires ? 'badge-critical' : ''}`}>
              {t(response.fires ? 'explain.fires' : 'explain.firesNot')}
            </span>
          )}
          <span className="chips">
            {otherLabels.map(([name, value]) => (
              <LabelChip key={name} name={name} value={value} />
            ))}
          </span>
        </div>
      </section>
      {past && (
        <section className="card explain-past">
          <h2>{t('explain.last', { at: clock(past.startsAt) })}</h2>
          <ExplainSummary timeline={past} />
          {hold}
          {!response.inhibition?.active && inhibition}
        </section>
      )}
      {timeline !== undefined && <TimelineView of={timeline} />}
      <h2>{t('explain.outcome', { n: response.routes.length })}</h2>
      {response.routes.map((one) => (
        <ExplainedRouteView key={one.routeId} route={one} response={response} />
      ))}
      <h2>{t('explain.path')}</h2>
      <div className="explain-path">
        <Steps response={response} />
        {routes.data !== undefined && <RouteTree root={routes.data.root} explained={response} />}
      </div>
    </>
  );
}
