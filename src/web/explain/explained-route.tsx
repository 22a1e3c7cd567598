import type { ReactElement } from 'react';
import type { ExplainedRoute } from '../../contract/explain.ts';
import type { ReceiverDelivery } from '../../contract/timeline.ts';
import { recipientName } from '../../contract/recipient-names.ts';
import { FollowUps } from '../alerts/follow-up.tsx';
import { GroupStatusView } from '../alerts/group-status.tsx';
import { visibleText } from '../base/safe-link.ts';
import { formatDuration } from '../base/time.ts';
import { useLanguage, useT } from '../i18n/i18n.tsx';
import { deliveryStyle } from '../timeline/delivery.tsx';
import { Icon } from '../ui/icons.tsx';
import { LabelChip } from '../ui/labels.tsx';
import { Flushes } from './flushes.tsx';
import { MuteIds } from './steps.tsx';

/** A matching route: its delivery state, grouping and next flush. */
export function ExplainedRouteView({
  route,
  delivery,
}: {
  readonly route: ExplainedRoute;
  /** Undefined if the labels never fired. */
  readonly delivery: ReceiverDelivery | undefined;
}): ReactElement {
  const t = useT();
  const { state = 'not firing', muted } = delivery ?? {};
  const [tone, icon] =
    delivery === undefined ? (['soft', 'question'] as const) : deliveryStyle(delivery);
  return (
    <article className="card explained">
      <div className="explained-head">
        <span className={`verdict verdict-${tone}`}>
          <Icon name={icon} size={16} />
          {t(`deliveryState.${state === 'muted' && muted ? muted.by : state}`)}
        </span>
        <h3>{visibleText(recipientName(route))}</h3>
      </div>
      {route.muted !== undefined && (
        <p>
          {t(`mute.${route.muted.by}`)} <MuteIds mute={route.muted} />
        </p>
      )}
      <Grouping route={route} />
      {route.group !== undefined && (
        <div className="group-status">
          <GroupStatusView group={route.group} />
          <FollowUps of={[route.group]} />
        </div>
      )}
      {route.group === undefined && <p className="soft">{t('explain.noGroup')}</p>}
      {delivery === undefined && route.flushes.length > 0 && (
        <Flushes of={route.flushes} title={t('explain.flushes')} />
      )}
    </article>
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
