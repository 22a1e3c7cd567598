import { type Integration, type Notifier, withNotify } from './notifier.ts';
import type { Flush, FlushReport } from './flush.ts';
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

/** Creates a span for each notification attempt. */
export function tracedNotifier(tracer: Tracer, { name: kind, notifier }: Integration): Notifier {
  return withNotify(notifier, function traceAttempt(notification, signal) {
    const attributes = {
      'alerting.notify.integration.name': kind,
      'alerting.alerts.count': notification.alerts.length,
    };
    const name = 'notify.Integration.Notify';
    return inSpan(tracer, { name, kind: 'client', attributes }, async (span) => {
      const result = await notifier.notify(notification, signal);
      const isRecoverable = result.kind === 'failed' && result.retry;
      span.set({ 'alerting.notify.error.recoverable': isRecoverable });
      if (result.kind === 'failed') span.fail(result.message);
      return result;
    });
  });
}
