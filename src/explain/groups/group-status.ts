import { isShown } from '../../alerts/alert.ts';
import { toTimestamp } from '../../base/time/time-format.ts';
import { forEachInSteps, type Steps } from '../../base/time-slices.ts';
import type { DeliveryProblem } from '../../routing/dispatch/delivery-problems.ts';
import type { LiveGroup } from '../../routing/dispatch/live-group.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import type { Acknowledgements } from '../../on-call/acknowledgements/acknowledgements.ts';
import type {
  DedupReason,
  OngoingFailure,
  FlushPreview,
  IntegrationPreview,
} from '../../notify/flush.ts';
import { sentAtMs } from '../../notify/log/log-entry.ts';
import { type GroupReader, idOf } from '../../on-call/readers/group-reader.ts';
import type { StepSummary } from '../../on-call/readers/recipient-reader.ts';
import type { GroupStatus, IntegrationStatus } from '../../contract/groups.ts';
import { countByAcknowledgement, reasonView } from '../acknowledgement-views.ts';
import { countStates, type ListedAlert, type MutedRoutes, mutesOf } from '../alert-states.ts';
import { attemptField, outcomeView } from '../views.ts';
import { personView, recipientAt } from '../recipient-views.ts';
import { escalationFields } from './escalation-views.ts';

/** The state that a view of groups is evaluated against. */
export interface GroupSource {
  readonly groups: GroupReader;
  readonly acknowledgements: Pick<Acknowledgements, 'of'>;
  readonly nowMs: number;
}

/** With `only`, lists the pending escalations of that alert instead of the whole group's. */
export function* groupStatus(
  liveGroup: LiveGroup,
  source: GroupSource,
  mutedRoutes: MutedRoutes,
  only?: LabelSet,
): Steps<GroupStatus> {
  const { groups, acknowledgements, nowMs } = source;
  const { group, nextFlushAtMs, flushingSinceMs } = liveGroup;
  const { route, labels, key } = group;
  const { receiver, groupWaitMs, groupIntervalMs, repeatIntervalMs } = route.options;
  const alerts: ListedAlert[] = [];
  yield* forEachInSteps([...group.alerts()], (alert) => {
    if (!isShown(alert, nowMs)) return;
    const muted = mutesOf(alert.labels, groups.routes, mutedRoutes, nowMs);
    alerts.push({ alert, muted, acknowledged: acknowledgements.of(alert, nowMs) });
  });
  // Each dry run reads the whole group without a pause.
  const preview = groups.preview(liveGroup, nowMs);
  yield;
  const escalation = yield* escalationFields(group, groups, only);
  yield;
  const step = groups.recipients.stepOf(receiver);
  const muted = mutedRoutes.of(route);
  const unconfirmed = groups.evidence(route, key).filter(({ isUnconfirmed }) => isUnconfirmed);
  const problems = groups.problems(liveGroup, nowMs);
  const repeats = repeatLimits(liveGroup, preview, source);
  const acknowledged = countByAcknowledgement(alerts.map((each) => each.acknowledged));
  return {
    id: idOf(liveGroup),
    groupKey: key,
    labels: labels.toRecord(),
    ...recipientAt(groups.recipients, receiver, nowMs),
    routeId: route.id,
    groupWaitMs,
    groupIntervalMs,
    repeatIntervalMs,
    counts: countStates(alerts),
    nextFlushAt: toTimestamp(nextFlushAtMs),
    ...(flushingSinceMs === undefined ? {} : { flushingSince: toTimestamp(flushingSinceMs) }),
    ...(muted === undefined ? {} : { muted }),
    integrations: preview.integrations.map((each) => ({
      ...integrationStatus({ ...each, step }, preview, liveGroup, repeats),
      ...(unconfirmed.some(({ integration }) => integration === each.integration) && {
        unconfirmed: true,
      }),
      ...attemptField(groups.slowAttempt(each.integration, key)),
      ...undeliveredField(problems.find(({ integration }) => integration === each.integration)),
    })),
    ...(acknowledged.length === 0 ? {} : { acknowledged }),
    ...escalation,
  };
}

function undeliveredField(
  problem: DeliveryProblem | undefined,
): Pick<IntegrationStatus, 'undelivered'> {
  return problem === undefined ? {} : { undelivered: problem.undelivered.length };
}

/** How acknowledgements move a group's next repeat. */
interface RepeatLimits {
  /** When the first acknowledgement expires. Infinity if none does; 0 if an alert has none. */
  readonly pausedUntilMs: number;
  /** When an expiry restarts paging at this receiver, or Infinity. */
  readonly restartAtMs: number;
  /** Whether only an escalation can notify the receiver again. */
  readonly awaitsEscalation: boolean;
}

function repeatLimits(
  { group }: LiveGroup,
  { alerts }: FlushPreview,
  { groups, acknowledgements, nowMs }: GroupSource,
): RepeatLimits {
  const { route } = group;
  const awaitsTurn = groups.awaitsTurn(group);
  let expiryMs = Infinity;
  let isAcknowledged = true;
  let awaitsEscalation = true;
  for (const { alert, status } of alerts) {
    if (status === 'resolved') continue;
    const acknowledgement = acknowledgements.of(alert, nowMs);
    expiryMs = Math.min(expiryMs, acknowledgement?.untilMs ?? Infinity);
    if (acknowledgement !== undefined) continue;
    isAcknowledged = false;
    awaitsEscalation &&= awaitsTurn?.(alert) === true;
  }
  return {
    pausedUntilMs: isAcknowledged ? expiryMs : 0,
    restartAtMs: !route.isEscalation && groups.restartsPaging(route) ? expiryMs : Infinity,
    awaitsEscalation: awaitsEscalation && (route.isEscalation || !isAcknowledged),
  };
}

function integrationStatus(
  {
    integration,
    reason,
    last,
    failing,
    pausedUntilMs: destinationPausedUntilMs,
    step,
  }: IntegrationPreview & { readonly step: StepSummary | undefined },
  { alerts }: FlushPreview,
  { group, nextFlushAtMs, flushingSinceMs }: LiveGroup,
  { pausedUntilMs, restartAtMs, awaitsEscalation }: RepeatLimits,
): IntegrationStatus {
  const { name, index, sendResolved } = integration;
  const report = group.lastReport;
  const outcome = report?.integrations.find(
    (each) => each.integration === name && each.index === index,
  );
  const { repeatIntervalMs, groupIntervalMs } = group.route.options;
  // A change that the next flush reports restarts the interval.
  const reportsChange = reason === 'new alerts added' || reason === 'some alerts resolved';
  const sinceMs =
    reportsChange && flushingSinceMs === undefined ? nextFlushAtMs : last && sentAtMs(last);
  const dueMs = Math.max((sinceMs ?? Infinity) + repeatIntervalMs + 1, pausedUntilMs);
  const repeatAtMs = Math.min(firstFlushAtMs(dueMs, nextFlushAtMs, groupIntervalMs), restartAtMs);
  const isPaused =
    reason === 'none' &&
    dueMs === pausedUntilMs &&
    alerts.some(({ status }) => status === 'firing');
  return {
    integration: name,
    index,
    ...personView(integration, step),
    sendResolved,
    ...(last === undefined
      ? {}
      : {
          lastTold: {
            at: toTimestamp(sentAtMs(last)),
            firing: last.firing.length,
            resolved: last.resolved.length,
          },
        }),
    ...(outcome === undefined || report === undefined
      ? {}
      : { lastOutcome: { ...outcomeView(outcome, step), at: toTimestamp(report.nowMs) } }),
    ...(failing === undefined ? {} : { failing: failingView(failing) }),
    ...(destinationPausedUntilMs === undefined
      ? {}
      : { pausedUntil: toTimestamp(destinationPausedUntilMs) }),
    ...(dueMs === Infinity || awaitsEscalation ? {} : { nextRepeatAt: toTimestamp(repeatAtMs) }),
    ...(alerts.length === 0 ? {} : nextOf(isPaused ? 'acknowledged' : reason)),
  };
}

function nextOf(reason: DedupReason): Pick<IntegrationStatus, 'next' | 'acknowledged'> {
  const { reason: next, ...acknowledged } = reasonView(reason);
  return { next, ...acknowledged };
}

function failingView({
  sinceMs,
  attempts,
  message,
}: OngoingFailure): IntegrationStatus['failing'] & object {
  return { since: toTimestamp(sinceMs), attempts, message };
}

/** The first flush at or after `dueMs`. */
function firstFlushAtMs(dueMs: number, nextFlushAtMs: number, groupIntervalMs: number): number {
  if (nextFlushAtMs >= dueMs) return nextFlushAtMs;
  return nextFlushAtMs + Math.ceil((dueMs - nextFlushAtMs) / groupIntervalMs) * groupIntervalMs;
}
