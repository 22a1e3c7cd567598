import type { ReactElement } from 'react';
import { RELATED_ANNOTATION } from '../../contract/related-silences.ts';
import type { SilenceView } from '../../contract/silences.ts';
import type { HashRoute } from '../base/hash-route.ts';
import { useNow } from '../base/now.ts';
import { usePageTitle } from '../base/page-title.ts';
import { visibleText } from '../base/safe-link.ts';
import { usePreview, useSilence } from '../queries/silences.ts';
import { useT } from '../i18n/i18n.tsx';
import { Fact } from '../ui/fact.tsx';
import { LinkedText } from '../ui/linked-text.tsx';
import { BackLink } from '../ui/list/back-link.tsx';
import { Empty, Failure, Loading } from '../ui/states.tsx';
import { Age, Countdown, Time } from '../ui/time.tsx';
import { ContradictionWarning } from './contradiction-warning.tsx';
import { Preview } from './preview.tsx';
import { SilenceAudit } from './silence-audit.tsx';
import { SilenceMatchers } from './silence-matchers.tsx';
import { SilenceButtons } from './silence-row.tsx';
import './silences.css';

/** The silence detail page, which emails and dashboards link to. */
export function SilencePage({ route }: { readonly route: HashRoute }): ReactElement {
  const t = useT();
  const { data, error, refetch } = useSilence(route.segments[1] ?? '');
  if (data === undefined)
    return error === null ? <Loading /> : <Failure error={error} onRetry={() => void refetch()} />;
  if (data === null)
    return (
      <Empty icon="search" title={t('silence.unknown')}>
        <a href="#/silences">{t('silence.back')}</a>
      </Empty>
    );
  return <SilenceDetails silence={data} />;
}

function SilenceDetails({ silence }: { readonly silence: SilenceView }): ReactElement {
  const t = useT();
  usePageTitle(silence.comment === '' ? undefined : `${t('silence.title')}: ${silence.comment}`);
  const sets = [silence, ...(silence.related ?? [])].flatMap(({ matcherSets }) => matcherSets);
  const [matchers = [], ...also] = sets;
  const preview = usePreview({ matchers, also, machine: 'none', limit: 50 });
  const annotations = Object.entries(silence.annotations).filter(
    ([name]) => name !== RELATED_ANNOTATION,
  );
  return (
    <div className="page page-narrow">
      <BackLink to="silences" />
      <div className="page-head">
        <h1>
          {t('silence.title')}{' '}
          <span className={`badge badge-${silence.state}`}>{t(`silence.${silence.state}`)}</span>
        </h1>
        <SilenceButtons silence={silence} />
      </div>
      {also.length === 0 && <ContradictionWarning preview={preview} matchers={matchers} />}
      <div className="card">
        <SilenceMatchers sets={sets} />
        <dl className="facts">
          <Fact name={t('silence.comment')}>
            {silence.comment === '' ? (
              t('silence.noComment')
            ) : (
              <LinkedText text={silence.comment} />
            )}
          </Fact>
          <Fact name={t('silence.createdBy')}>{visibleText(silence.createdBy)}</Fact>
          <Fact name={t('silence.starts')}>
            <FromNow at={silence.startsAt} />
          </Fact>
          <Fact name={t('silence.ends')}>
            <FromNow at={silence.endsAt} />
          </Fact>
          <Fact name={t('silence.updated')}>
            <FromNow at={silence.updatedAt} />
          </Fact>
          {annotations.map(([name, value]) => (
            <Fact key={name} name={visibleText(name)}>
              <LinkedText text={value} />
            </Fact>
          ))}
          <Fact name="ID">
            <span className="mono">{silence.id}</span>
          </Fact>
        </dl>
      </div>
      <SilenceAudit id={silence.id} />
      <h2>{t(silence.state === 'active' ? 'silence.alerts' : 'silence.alertsWould')}</h2>
      <Preview preview={preview} matchers={matchers} />
    </div>
  );
}

/** A timestamp with its relative time. */
function FromNow({ at }: { readonly at: string }): ReactElement {
  const t = useT();
  const isPast = Date.parse(at) <= useNow();
  return (
    <>
      <Time at={at} />{' '}
      <span className="soft">
        ({isPast ? <Age at={at} /> : t('in')} {isPast ? t('ago') : <Countdown to={at} />})
      </span>
    </>
  );
}
