import { type Integration, type Notifier, withNotify } from '../notify/notifier.ts';
import { inSpan, type Tracer } from '../telemetry/tracing/tracer.ts';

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
