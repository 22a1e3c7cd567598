import type { ReactElement } from 'react';
import type { ExplainedRoute, ExplainResponse } from '../../contract/explain.ts';
import { recipientKey, recipientName } from '../../contract/recipient-names.ts';
import type { ReceiverDelivery } from '../../contract/timeline.ts';
import { FollowUps } from '../alerts/follow-up.tsx';
import { GroupStatusView } from '../alerts/group-status.tsx';
import { visibleText } from '../base/safe-link.ts';
import { formatDuration } from '../base/time.ts';
import { useLanguage, useT } from '../i18n/i18n.tsx';
import { deliveryStyle, shownState } from '../timeline/delivery.tsx';
import { MutedBy } from '../timeline/muted-by.tsx';
import { Icon } from '../ui/icons.tsx';
import { LabelChip } from '../ui/labels.tsx';
import { Flushes } from './flushes.tsx';

interface RouteProps {
  readonly route: ExplainedRoute;
  readonly response: ExplainResponse;
}

/** A matching route: its delivery state, grouping and next flush. */
export function ExplainedRouteView({ route, response }: RouteProps): ReactElement {
  const t = useT();
  const { timeline, forecast } = response;
  const delivery = (forecast ?? timeline?.receivers)?.find(
    (each) => recipientKey(each) === recipientKey(route),
  );
  return (
    <article className="card explained">
      <div className="explained-head">
        {delivery && <Verdict of={delivery} isForecast={forecast !== undefined} />}
        <h3>{visibleText(recipientName(route))}</h3>
      </div>
      {route.muted && <MutedBy of={route.muted} isStandalone />}
      <Grouping route={route} />
      {route.group !== undefined && (
        <div className="group-status">
          <GroupStatusView group={route.group} />
          <FollowUps of={[route.group]} />
        </div>
      )}
      {route.group === undefined && <p className="soft">{t('explain.noGroup')}</p>}
      {timeline === undefined && route.flushes.length > 0 && (
        <Flushes of={route.flushes} title={t('explain.flushes')} />
      )}
    </article>
  );
}

function Verdict({
  of,
  isForecast,
}: {
  readonly of: ReceiverDelivery;
  readonly isForecast: boolean;
}): ReactElement {
  const t = useT();
  const [tone, icon] = deliveryStyle(of);
  const state = isForecast && of.state === 'pending' ? 'would' : shownState(of);
  return (
    <span className={`badge verdict badge-${tone === 'bad' ? 'critical' : tone}`}>
      <Icon name={icon} size={16} />
      {t(`deliveryState.${state === 'muted' && of.muted ? of.muted.by : state}`)}
    </span>
  );
}

function Grouping({ route }: { readonly route: ExplainedRoute }): ReactElement {
  const t = useT();
  const language = useLanguage();
  const labels = Object.entries(route.groupLabels);
  const format = (ms: number): string => formatDuration(ms, language);
  return (
    <p>
      {labels.length === 0 ? t('explain.oneGroup') : t('explain.grouped')}{' '}
      <span className="chips chips-inline">
        {labels.map(([name, value]) => (
          <LabelChip key={name} name={name} value={value} />
        ))}
      </span>{' '}
      <span className="soft">
        {t('explain.timings', {
          wait: format(route.groupWaitMs),
          interval: format(route.groupIntervalMs),
          repeat: format(route.repeatIntervalMs),
        })}
      </span>
    </p>
  );
}
