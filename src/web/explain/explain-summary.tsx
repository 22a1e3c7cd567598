import type { ReactElement } from 'react';
import type { ExplainResponse } from '../../contract/explain.ts';
import { recipientKey } from '../../contract/recipient-names.ts';
import { Delivery } from '../timeline/delivery.tsx';
import './explain.css';

/** One sentence per receiver, from the timeline or else from the forecast. */
export function ExplainSummary({
  timeline,
  forecast = [],
}: Pick<ExplainResponse, 'timeline' | 'forecast'>): ReactElement {
  return (
    <ul className="in-short">
      {(timeline?.receivers ?? forecast).map((delivery) => (
        <li key={recipientKey(delivery)}>
          <Delivery of={delivery} isFiring={timeline?.firing ?? false} isForecast={!timeline} />
        </li>
      ))}
    </ul>
  );
}
