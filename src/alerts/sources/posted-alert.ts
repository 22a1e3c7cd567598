import { formatRfc3339Nano } from '../../base/time/time-format.ts';
import { alertTimes } from './alert-times.ts';
import type { IncomingAlert } from './source.ts';

/** An alert in the format of POST /api/v2/alerts, without the timestamps and annotations that the server adds. */
export function postedAlert(
  alert: IncomingAlert,
  nowMs: number,
): Readonly<Record<string, unknown>> {
  const { labels, annotations, status, startsAt, generatorUrl } = alert;
  const { start, end } = alertTimes(alert, nowMs);
  return {
    labels,
    annotations,
    startsAt: startsAt === undefined ? undefined : formatRfc3339Nano(start.ms, start.detail),
    endsAt: status === 'resolved' ? formatRfc3339Nano(end.ms, end.detail) : undefined,
    generatorURL: generatorUrl === '' ? undefined : generatorUrl,
  };
}
