import { type Alert, displayedStartOf } from '../../../alerts/alert.ts';
import { toTimestamp } from '../../../base/time-format.ts';
import { updateView } from '../../../explain/acknowledgement-views.ts';
import type { Acknowledgement } from '../../../on-call/acknowledgements/acknowledgement.ts';
import type { AcknowledgementView } from '../../../contract/acknowledgements.ts';
import { subjectFields } from '../../../explain/views.ts';

const MAX_LISTED_ALERTS = 20;

export function acknowledgementView(
  { id, by, via, comment, atMs, untilMs, endedAtMs, alerts, original, updates }: Acknowledgement,
  covered: ReadonlyMap<string, readonly Alert[]>,
): AcknowledgementView {
  const firing = covered.get(id) ?? [];
  return {
    id,
    state: firing.length > 0 ? 'active' : 'ended',
    by,
    ...(original && updates && { createdBy: original.by, updates: updates.map(updateView) }),
    via,
    comment,
    at: toTimestamp(atMs),
    ...(untilMs === undefined ? {} : { until: toTimestamp(untilMs) }),
    ...(endedAtMs === undefined ? {} : { withdrawnAt: toTimestamp(endedAtMs) }),
    alerts: alerts.length,
    firing: firing.length,
    page: firing.slice(0, MAX_LISTED_ALERTS).map((alert) => ({
      fingerprint: alert.labels.fingerprint,
      labels: alert.labels.toRecord(),
      ...subjectFields(alert),
      startsAt: toTimestamp(displayedStartOf(alert)),
    })),
  };
}
