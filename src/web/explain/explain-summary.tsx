import type { ReactElement } from 'react';
import type { ExplainResponse } from '../../contract/explain.ts';
import { recipientKey } from '../../contract/recipient-names.ts';
import type { ReceiverDelivery, TimelineMute } from '../../contract/timeline.ts';
import { useT } from '../i18n/i18n.tsx';
import { Delivery } from '../timeline/delivery.tsx';
import { MutedBy } from '../timeline/muted-by.tsx';
import './explain.css';

/** One sentence per receiver. The forecast takes precedence, because the timeline is then of a past firing. */
export function ExplainSummary({
  timeline,
  forecast,
  muted = [],
  routes = [],
}: Partial<ExplainResponse>): ReactElement {
  const t = useT();
  const isForecast = forecast !== undefined;
  // A delivery has only the mute that the pipeline applies first.
  const otherMutes = (of: ReceiverDelivery): readonly TimelineMute[] => {
    const byTime = routes.find((route) => recipientKey(route) === recipientKey(of))?.muted;
    const all = of.state === 'muted' ? [...muted, byTime ?? []].flat() : [];
    return all.filter(({ by }) => by !== of.muted?.by);
  };
  return (
    <ul className="in-short">
      {(forecast ?? timeline?.receivers)?.map((delivery) => (
        <li key={recipientKey(delivery)}>
          <Delivery of={delivery} isFiring={timeline?.firing ?? false} isForecast={isForecast} />
          {otherMutes(delivery).map((mute) => (
            <div key={mute.by} className="also-muted">
              {t('explain.also')} <MutedBy of={mute} />
            </div>
          ))}
        </li>
      ))}
    </ul>
  );
}
