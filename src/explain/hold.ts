import type { AlertStore } from '../alerts/alert-store.ts';
import type { Hold } from '../alerts/completeness/holds.ts';
import type { StateCompleteness } from '../alerts/completeness/state-completeness.ts';
import { toTimestamp } from '../base/time/time-format.ts';
import { forEachInSteps, type Steps } from '../base/time-slices.ts';
import type { ExplainResponse, HoldView } from '../contract/explain.ts';
import type { StatusResponse } from '../contract/status.ts';
import { alertTitle } from '../labels/alert-subject.ts';
import type { LabelSet } from '../labels/label-set.ts';
import type { ExplainSource } from './explain.ts';

const MAX_LISTED = 5;

/** The hold on an alert's resolution or fallback, if this server may have missed a resend or a peer's notification. */
export function* holdField(
  labels: LabelSet,
  { alert, groups, nowMs }: ExplainSource,
  completeness: StateCompleteness,
): Steps<Pick<ExplainResponse, 'hold'>> {
  if (completeness.isolation === undefined) return {};
  const resolution = alert && completeness.holdOf(alert);
  for (const route of groups.routes.of(labels)) {
    const live = groups.get(route, route.groupLabels(labels));
    // An alert leaves its groups once its resolution is sent or muted.
    if (live?.group.has(labels) !== true) continue;
    // A notification that was due anyway may have reported the resolution.
    if (
      resolution &&
      groups.preview(live, nowMs).integrations.some(({ reason }) => reason === 'held')
    )
      return { hold: holdView('resolution', resolution) };
    for (const { hold } of yield* groups.upcoming(live.group, (each) => each === labels))
      if (hold !== undefined) return { hold: holdView('fallback', hold) };
  }
  return {};
}

/** The expired alerts that may still be firing. No list of firing alerts has them. */
export function* heldAlertsField(
  store: AlertStore,
  completeness: StateCompleteness,
): Steps<Pick<StatusResponse, 'heldAlerts'>> {
  if (completeness.isolation === undefined) return {};
  const held: LabelSet[] = [];
  yield* forEachInSteps(store.values(), (alert) => {
    if (completeness.holdOf(alert) !== undefined) held.push(alert.labels);
  });
  return heldAlertsOf(held);
}

export function heldAlertsOf(held: readonly LabelSet[]): Pick<StatusResponse, 'heldAlerts'> {
  if (held.length === 0) return {};
  const page = held.slice(0, MAX_LISTED).map((labels) => ({
    fingerprint: labels.fingerprint,
    title: alertTitle(labels) || labels.fingerprint,
  }));
  return { heldAlerts: { count: held.length, page } };
}

function holdView(delays: HoldView['delays'], { limitMs }: Hold): HoldView {
  return { delays, cause: 'isolation', until: toTimestamp(limitMs) };
}
