import type { Flush, FlushReport } from '../notify/flush.ts';
import { inSpan, type Tracer } from '../telemetry/tracing/tracer.ts';

/** Starts a new trace for each flush. */
export function tracedFlushes(
  tracer: Tracer,
  handle: (flush: Flush) => Promise<FlushReport>,
): (flush: Flush) => Promise<FlushReport> {
  return (flush) => {
    const attributes = {
      'alerting.aggregation_group.key': flush.groupKey,
      'alerting.alerts.count': flush.alerts.length,
    };
    const name = 'dispatch.AggregationGroup.flush';
    return inSpan(tracer, { name, kind: 'internal', attributes, parent: 'none' }, async (span) => {
      const report = await handle(flush);
      if (report.integrations.some(({ kind }) => kind === 'failed'))
        span.fail('notification failed');
      return report;
    });
  };
}
