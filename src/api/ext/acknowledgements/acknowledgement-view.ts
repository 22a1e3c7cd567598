import { type Alert, displayedStartOf } from '../../../alerts/alert.ts';
import { toTimestamp } from '../../../base/time/time-format.ts';
import { updateView } from '../../../explain/acknowledgement-views.ts';
import {
  type Acknowledgement,
  openInclusions,
} from '../../../on-call/acknowledgements/acknowledgement.ts';
import { isIncluded } from '../../../on-call/acknowledgements/coverage.ts';
import { countIncluded, describeInclusions } from '../../../on-call/acknowledgements/inclusion.ts';
import type { AcknowledgementView } from '../../../contract/acknowledgements.ts';
import type { EscalationView } from '../../../on-call/escalation/escalation-view.ts';
import { reassignedView } from '../../../explain/reassignments.ts';
import { subjectFields } from '../../../explain/views.ts';
import type { ScopeMarker } from '../../access/out-of-scope.ts';

const MAX_LISTED_ALERTS = 20;

export function acknowledgementView(
  acknowledgement: Acknowledgement,
  covered: ReadonlyMap<string, readonly Alert[]>,
  escalation: EscalationView | undefined,
  nowMs: number,
  marker?: ScopeMarker,
): AcknowledgementView {
  const { id, by, via, comment, atMs, untilMs, endedAtMs, alerts, original, updates } =
    acknowledgement;
  const includesNew = describeInclusions(openInclusions(acknowledgement, nowMs));
  const firing = covered.get(id) ?? [];
  return {
    id,
    state: covered.has(id) ? 'active' : 'ended',
    by,
    ...(original && updates && { createdBy: original.by, updates: updates.map(updateView) }),
    via,
    comment,
    at: toTimestamp(atMs),
    ...(untilMs === undefined ? {} : { until: toTimestamp(untilMs) }),
    ...(endedAtMs === undefined ? {} : { withdrawnAt: toTimestamp(endedAtMs) }),
    alerts: alerts.length,
    ...(acknowledgement.titles && { titles: acknowledgement.titles }),
    ...(acknowledgement.inclusions && { included: countIncluded(acknowledgement) }),
    ...(includesNew.length > 0 && { includesNew }),
    firing: firing.length,
    page: firing.slice(0, MAX_LISTED_ALERTS).map((alert) => ({
      fingerprint: alert.labels.fingerprint,
      labels: alert.labels.toRecord(),
      ...marker?.alert(alert),
      ...subjectFields(alert),
      startsAt: toTimestamp(displayedStartOf(alert)),
      ...reassignedView([alert], escalation),
      ...(isIncluded(acknowledgement, alert) && { included: true }),
    })),
  };
}
