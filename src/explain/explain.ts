import { type Alert, displayedStartOf, isResolvedAt, ZERO_TIME_MS } from '../alerts/alert.ts';
import { toTimestamp } from '../base/time/time-format.ts';
import type { Steps } from '../base/time-slices.ts';
import { AggregationGroup } from '../routing/dispatch/aggregation-group.ts';
import type { LabelSet } from '../labels/label-set.ts';
import type { Pairs } from '../labels/pairs.ts';
import { type FlushPreview, shouldNotify } from '../notify/flush.ts';
import type { Route } from '../routing/tree/route.ts';
import { traceRoutes } from '../routing/tree/trace.ts';
import type { ExplainResponse, ExplainedRoute, Verdict } from '../contract/explain.ts';
import { MutedRoutes } from './alert-states.ts';
import { type GroupSource, groupStatus } from './groups/group-status.ts';
import { acknowledgedView } from './acknowledgement-views.ts';
import { muteView, recoveredField } from './views.ts';
import { recipientAt } from './recipient-views.ts';

export interface ExplainSource extends GroupSource {
  /** The alert with these labels, if the store holds one. */
  readonly alert: Alert | undefined;
}

/**
 * Explains whether an alert with these labels notifies, using the same routing and pipeline code as a real flush. Past
 * flushes are not included.
 */
export function* explain(labels: LabelSet, source: ExplainSource): Steps<ExplainResponse> {
  const { groups, acknowledgements, nowMs, alert } = source;
  const { tree, muters } = groups.routes;
  const muted = [
    muteView(muters.inhibition?.decide(labels, nowMs)),
    muteView(muters.silences?.decide(labels, nowMs)),
  ];
  const firing = alert !== undefined && !isResolvedAt(alert, nowMs) ? alert : undefined;
  const by = firing && acknowledgements.of(firing, nowMs);
  const acknowledged = by && { ...acknowledgedView(by, firing), alerts: 1 };
  const { steps, routes } = traceRoutes(tree, labels);
  const byTime = new MutedRoutes(groups.routes, nowMs);
  const explained: ExplainedRoute[] = [];
  const escalations = groups.routes.of(labels).filter(({ origin }) => origin !== undefined);
  for (const route of [...routes, ...escalations])
    explained.push(yield* explainRoute(route, labels, source, byTime));
  return {
    at: toTimestamp(nowMs),
    labels: labels.toRecord(),
    fingerprint: labels.fingerprint,
    fires: firing !== undefined,
    ...(firing === undefined ? {} : { startsAt: toTimestamp(displayedStartOf(firing)) }),
    ...(firing === undefined || firing.endsAtMs === ZERO_TIME_MS
      ? {}
      : { endsAt: toTimestamp(firing.endsAtMs) }),
    ...(firing && recoveredField(firing)),
    ...(acknowledged === undefined ? {} : { acknowledged }),
    muted: muted.filter((each) => each !== undefined),
    steps,
    routes: explained,
  };
}

function* explainRoute(
  route: Route,
  labels: LabelSet,
  source: ExplainSource,
  byTime: MutedRoutes,
): Steps<ExplainedRoute> {
  const { groups, nowMs, alert } = source;
  const { receiver, groupBy, groupByAll, groupWaitMs, groupIntervalMs, repeatIntervalMs } =
    route.options;
  const groupLabels = route.groupLabels(labels);
  const liveGroup = groups.get(route, groupLabels);
  const live = liveGroup !== undefined && liveGroup.group.size > 0 ? liveGroup : undefined;
  const muted = byTime.of(route);
  // The dry run reads the whole group without a pause.
  yield;
  const preview =
    live?.group.has(labels) === true
      ? groups.preview(live, nowMs)
      : previewAlone(route, groupLabels, source);
  return {
    routeId: route.id,
    ...recipientAt(groups.recipients, receiver, nowMs),
    groupBy: [...groupBy],
    groupByAll,
    groupLabels: groupLabels.toRecord(),
    groupKey: route.groupKey(groupLabels),
    groupWaitMs,
    groupIntervalMs,
    repeatIntervalMs,
    muteTimeIntervals: route.muteTimeIntervals,
    activeTimeIntervals: route.activeTimeIntervals,
    ...(muted === undefined ? {} : { muted }),
    ...(live === undefined ? {} : { group: yield* groupStatus(live, source, byTime, labels) }),
    held: live?.group.has(labels) === true,
    verdict: verdictOf(labels, alert, preview, nowMs),
    flushes: [],
  };
}

/** Predicts a flush of a group that contains only this alert. */
function previewAlone(
  route: Route,
  groupLabels: Pairs,
  { groups, nowMs, alert }: ExplainSource,
): FlushPreview | undefined {
  if (alert === undefined) return undefined;
  const group = new AggregationGroup(route, groupLabels);
  group.insert(alert);
  return groups.preview({ group, nextFlushAtMs: nowMs }, nowMs);
}

function verdictOf(
  labels: LabelSet,
  alert: Alert | undefined,
  preview: FlushPreview | undefined,
  nowMs: number,
): Verdict {
  if (alert === undefined || preview === undefined || isResolvedAt(alert, nowMs))
    return 'not firing';
  const own = preview.muted.find((each) => each.labels === labels);
  if (own?.by === 'inhibition') return 'inhibited';
  if (own !== undefined) return 'silenced';
  if (preview.muted.some((each) => each.labels === undefined)) return 'muted';
  if (preview.integrations.length === 0) return 'no receiver';
  return preview.integrations.some(({ reason }) => shouldNotify(reason)) ? 'waiting' : 'told';
}
