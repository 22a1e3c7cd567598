import type { Alert } from '../../alerts/alert.ts';
import type { Steps } from '../../base/time-slices.ts';
import type { Cancellation } from '../../contract/timeline.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import type { Pairs } from '../../labels/pairs.ts';
import type { FlushPreview } from '../../notify/flush.ts';
import type { FlushStep } from '../../notify/paging.ts';
import { hasNotified, type LogEvidence } from '../../notify/flush-trace.ts';
import { groupId } from '../../routing/tree/group-id.ts';
import type { AttemptInProgress } from '../../notify/attempts/send-states.ts';
import type { Integration } from '../../notify/notifier.ts';
import type {
  EscalationView,
  Forecasts,
  UpcomingEscalation,
} from '../escalation/escalation-view.ts';
import type { HeldByOthers, Responder } from '../escalation/holders.ts';
import type { AggregationGroup } from '../../routing/dispatch/aggregation-group.ts';
import {
  type DeliveryProblem,
  deliveryProblems,
} from '../../routing/dispatch/delivery-problems.ts';
import type { LiveGroup } from '../../routing/dispatch/live-group.ts';
import { RecipientReader } from './recipient-reader.ts';
import { RouteReader } from '../../generation/route-reader.ts';
import type { Route } from '../../routing/tree/route.ts';
import type { OnCallGeneration } from './on-call-generation.ts';

export function idOf({ group }: Pick<LiveGroup, 'group'>): string {
  return groupId(group.route.id, group.key);
}

/** Read-only access to the aggregation groups of one generation and to their notification state. */
export class GroupReader {
  readonly routes: RouteReader;
  readonly recipients: RecipientReader;
  readonly #generation: OnCallGeneration;

  constructor(generation: OnCallGeneration) {
    this.routes = new RouteReader(generation);
    this.recipients = new RecipientReader(generation);
    this.#generation = generation;
  }

  /** Undefined if escalation is not configured. */
  get escalation(): EscalationView | undefined {
    return this.#generation.escalator?.view;
  }

  /** See `Holders.heldByOthers`. */
  heldByOthers(alerts: readonly Alert[], responder: Responder): HeldByOthers {
    return this.escalation?.holders.heldByOthers(alerts, responder) ?? new Map();
  }

  /** The non-empty groups. */
  all(): IterableIterator<LiveGroup> {
    return this.#generation.dispatcher.liveGroups();
  }

  get(route: Route, groupLabels: Pairs): LiveGroup | undefined {
    return this.#generation.dispatcher.liveGroup(route, groupLabels);
  }

  findById(id: string): LiveGroup | undefined {
    for (const liveGroup of this.all()) if (idOf(liveGroup) === id) return liveGroup;
    return undefined;
  }

  /** The groups that contain an alert. */
  of(labels: LabelSet): readonly LiveGroup[] {
    return this.#generation.dispatcher.groupsOf(labels);
  }

  /** Predicts the next flush of a group, assuming that nothing changes until then. */
  preview(
    { group, nextFlushAtMs }: Pick<LiveGroup, 'group' | 'nextFlushAtMs'>,
    nowMs: number,
  ): FlushPreview {
    const { dispatcher, onCall } = this.#generation;
    return onCall.preview(dispatcher.flushNow(group), Math.max(nextFlushAtMs, nowMs));
  }

  /** The delivery problems of the group's due notifications, per integration. */
  problems(liveGroup: LiveGroup, nowMs: number): readonly DeliveryProblem[] {
    return deliveryProblems(liveGroup, nowMs, this.#generation);
  }

  /** See `SendStates.slowest`. */
  slowAttempt(integration: Integration, groupKey: string): AttemptInProgress | undefined {
    return this.#generation.pipeline.states.slowest(integration, groupKey);
  }

  /** Whether the member on call is not notified, because the group was acknowledged in an earlier shift. */
  isWithheld(group: AggregationGroup): boolean {
    const { dispatcher, onCall } = this.#generation;
    const { route, key } = group;
    if (!this.hasSchedule(route)) return false;
    // Avoids the preview of a whole flush.
    const current = this.integrationsOf(route);
    if (this.evidence(route, key).every(({ integration }) => current.includes(integration)))
      return false;
    return onCall.isWithheld(dispatcher.flushNow(group));
  }

  /** See `EscalationView.upcoming`. */
  *upcoming(
    group: AggregationGroup,
    isWanted: (labels: LabelSet) => boolean,
    forecasts?: Forecasts,
  ): Steps<readonly UpcomingEscalation[]> {
    return this.escalation ? yield* this.escalation.upcoming(group, isWanted, forecasts) : [];
  }

  /** See `OnCallStage.restartsPaging`. */
  restartsPaging({ options, origin }: Route): boolean {
    return this.#generation.onCall.restartsPaging(options.receiver, origin !== undefined);
  }

  /** See `FlushStep.awaitsTurn`. */
  awaitsTurn(group: AggregationGroup): FlushStep['awaitsTurn'] | undefined {
    return this.escalation?.turnTest(group);
  }

  /** The cancellation reason for the integrations that have not been notified of the alert. */
  canceledBy(route: Route, alert: Alert, nowMs: number): Cancellation | undefined {
    const isAcknowledged = this.#generation.acknowledgements.of(alert, nowMs) !== undefined;
    if (isAcknowledged && (route.origin !== undefined || this.#awaitsOnlyCalls(route, alert)))
      return 'acknowledgement';
    return this.escalation?.isSkipped(route, alert) === true ? 'escalation' : undefined;
  }

  #awaitsOnlyCalls(route: Route, alert: Alert): boolean {
    const notified = this.evidence(route, route.groupKey(route.groupLabels(alert.labels)))
      .filter((each) => hasNotified(each, alert))
      .map(({ integration }) => integration);
    const waiting = this.integrationsOf(route).filter((each) => !notified.includes(each));
    return waiting.length > 0 && waiting.every(({ isCall }) => isCall);
  }

  hasSchedule(route: Route): boolean {
    return this.#generation.onCall.roster.receivers.has(route.options.receiver);
  }

  /** The integrations that a flush would use now. With a schedule, they depend on the member on call. */
  integrationsOf(route: Route): readonly Integration[] {
    return this.#generation.onCall.activeIntegrations(route.options.receiver);
  }

  /** What the notification log records for a group, per integration. The group need not exist. */
  evidence(route: Route, groupKey: string): readonly LogEvidence[] {
    return this.#generation.pipeline.log.evidence(route.options.receiver, groupKey);
  }
}
