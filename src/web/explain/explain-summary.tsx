import type { ReactElement } from 'react';
import type { ExplainResponse } from '../../contract/explain.ts';
import { recipientKey } from '../../contract/recipient-names.ts';
import { Delivery } from '../timeline/delivery.tsx';
import './explain.css';

/** One sentence per receiver. The forecast takes precedence, because the timeline is then of a past firing. */
export function ExplainSummary({
  timeline,
  forecast,
}: Pick<ExplainResponse, 'timeline' | 'forecast'>): ReactElement {
  const isForecast = forecast !== undefined;
  return (
    <ul className="in-short">
      {(forecast ?? timeline?.receivers)?.map((delivery) => (
        <li key={recipientKey(delivery)}>
          <Delivery of={delivery} isFiring={timeline?.firing ?? false} isForecast={isForecast} />
        </li>
      ))}
    </ul>
  );
}
