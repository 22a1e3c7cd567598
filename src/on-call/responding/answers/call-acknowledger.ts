import { Injectable } from '@nestjs/common';
import { type Alert, isResolvedAt } from '../../../alerts/alert.ts';
import { StateCompleteness } from '../../../alerts/completeness/state-completeness.ts';
import { firingOf } from '../../../alerts/firing/firing.ts';
import { Clock } from '../../../base/clock.ts';
import { MINUTE_MS } from '../../../base/duration.ts';
import { Logger } from '../../../base/logger.ts';
import type { Acknowledgement } from '../../acknowledgements/acknowledgement.ts';
import { AcknowledgementsService } from '../../acknowledgements/acknowledgements.service.ts';
import { type AnsweredCall, AnswerLinks } from '../../acknowledgements/answer-links.ts';
import { linkedGroup } from '../../acknowledgements/links.ts';
import { IncidentAcknowledgements } from '../../messages/inclusions/incident-acknowledgements.ts';
import { holderNames } from '../../../explain/reassignments.ts';
import type { Responder } from '../../escalation/holders.ts';
import { ActiveGroups } from '../../readers/active-groups.ts';
import { Acknowledger } from '../acknowledger.ts';
import type { AuditedCaller } from '../../../audit/audit.ts';
import { LinkedAlertsLookup } from './linked-alerts.ts';
import { groupKeysOf } from './notified-groups.ts';

/** The default `group_interval`. With a longer one, a press on a resolved alert could cover a new outage. */
const MAX_FLAP_MS = 5 * MINUTE_MS;

interface PressedCall extends AnsweredCall, Pick<Acknowledgement, 'by' | 'via'> {
  /** Key 2. */
  readonly includeNew: boolean;
}

/** The firing alerts of the same groups that remain unacknowledged after a press. */
export interface RemainingAlerts {
  readonly alerts: readonly Alert[];
  /** Includes the announced alerts that this replica lacks. */
  readonly count: number;
}

interface Acknowledged {
  readonly outcome: 'acknowledged';
  readonly alerts: readonly Alert[];
  /** How many of `alerts` have recovered, in what may be a flap. */
  readonly resolvedCount: number;
  /** How many of `alerts` are no longer reported. */
  readonly expiredCount: number;
  /** False after key 2 if a route edit has replaced the incident that the call offered. */
  readonly includesNew: boolean;
}

type Handled =
  | Acknowledged
  | { readonly outcome: 'already_acknowledged'; readonly owner: string }
  /** The announced alerts still escalate, with another team or person than the one who was paged. */
  | { readonly outcome: 'reassigned'; readonly holder: string }
  /** No announced alert is firing. `expiredCount` of them have ended without a recovery. */
  | { readonly outcome: 'resolved'; readonly expiredCount: number };

export type KeyPressResult =
  | (Handled & { readonly others: RemainingAlerts })
  | { readonly outcome: 'unavailable' | 'stale' | 'failed' };

/** Acknowledges the firings that a call, or a message with a button, announced. */
@Injectable()
export class CallAcknowledger {
  constructor(
    private readonly service: AcknowledgementsService,
    private readonly incidents: IncidentAcknowledgements,
    private readonly links: AnswerLinks,
    private readonly groups: ActiveGroups,
    private readonly acknowledger: Acknowledger,
    private readonly clock: Clock,
    private readonly lookup: LinkedAlertsLookup,
    private readonly completeness: StateCompleteness,
    private readonly logger: Logger,
  ) {}

  /** Resolves after the write. */
  async acknowledge(call: PressedCall, caller: AuditedCaller): Promise<KeyPressResult> {
    const responder = { ...(await this.lookup.responderOf(call.groups)), name: call.by };
    // An alert that this replica lacks, or knows only as resolved before the call, may be firing on a peer.
    const known = this.service
      .findAlerts(call.fingerprints)
      .filter((alert) => !isResolvedAt(alert, call.asOfMs) || alert.updatedAtMs >= call.asOfMs);
    const unknown = call.fingerprints.length - known.length;
    const isFiring = (alert: Alert): boolean => !isResolvedAt(alert, this.clock.now());
    const ongoing = known.filter((alert) => isFiring(alert) || this.#mayBeFlapping(alert));
    const { open: all, acknowledged } = this.service.byAcknowledgement(ongoing);
    const held = this.groups.current.heldByOthers(all, responder);
    const open = all.filter((alert) => !held.has(alert));
    const current = open.filter((alert) => this.links.isCurrent(call, alert));
    if (current.length === 0 && unknown > 0) return { outcome: 'unavailable' };
    if (current.length === 0 && open.some(isFiring)) return { outcome: 'stale' };
    const groups = this.#byGroup(call, current);
    const includesNew =
      call.includeNew &&
      groups.every((alerts) => this.incidents.plan(alerts, { groups: call.groups }).length > 0);
    const results = await Promise.all(
      groups.map((alerts) =>
        this.#save({ ...call, includeNew: includesNew }, alerts, responder, caller),
      ),
    );
    const saved = results.flat();
    if (saved.length === 0 && current.length > 0) return { outcome: 'failed' };

    const remaining = await this.#remainingAlerts(call, open.filter(isFiring));
    const others = { alerts: remaining, count: remaining.length + unknown };
    const ended = (saved.length > 0 ? saved : known).filter((alert) => !isFiring(alert));
    const expiredCount = ended.filter((alert) => this.completeness.hasExpired(alert)).length;
    const resolvedCount = ended.length - expiredCount;
    if (saved.length > 0)
      return {
        outcome: 'acknowledged',
        alerts: saved,
        resolvedCount,
        expiredCount,
        includesNew,
        others,
      };
    const owner = acknowledged[0]?.[0].by;
    if (owner !== undefined) return { outcome: 'already_acknowledged', owner, others };
    if (!held.keys().some(isFiring)) return { outcome: 'resolved', expiredCount, others };
    return { outcome: 'reassigned', holder: holderNames(held).join(', '), others };
  }

  /** A firing lasts until a flush has seen its resolution. If the alert returns before then, it is not notified again. */
  #mayBeFlapping(alert: Alert): boolean {
    const routes = this.groups.current.routes.tree.match(alert.labels);
    return (
      !firingOf(alert).hasEnded &&
      routes.some(({ options }) => options.groupIntervalMs <= MAX_FLAP_MS)
    );
  }

  /** Each incident of a combined call gets its own acknowledgement, so that it can be escalated or withdrawn alone. */
  #byGroup(call: AnsweredCall, alerts: readonly Alert[]): readonly (readonly Alert[])[] {
    const { tree } = this.groups.current.routes;
    const groupOf = (alert: Alert): string | undefined => {
      const keys = groupKeysOf(alert, tree);
      // A route edit may have moved the alert out of the call's groups.
      return keys.find((key) => call.groups.has(linkedGroup(key))) ?? keys[0];
    };
    return [...Map.groupBy(alerts, groupOf).values()];
  }

  /** Resolves to the alerts that it has acknowledged. */
  async #save(
    call: PressedCall,
    alerts: readonly Alert[],
    responder: Responder,
    caller: AuditedCaller,
  ): Promise<readonly Alert[]> {
    const { by, via } = call;
    const includeNew = call.includeNew ? { groups: call.groups, seenAtMs: call.asOfMs } : undefined;
    const request = { alerts, by, via, comment: '', includeNew, includeResolved: true };
    try {
      await this.acknowledger.acknowledge({ ...request, responder, others: 'skip' }, caller);
      return alerts;
    } catch (error) {
      const fields = { component: 'acknowledgements', err: error };
      this.logger.error(
        'failed to acknowledge by key or button press; escalation continues',
        fields,
      );
      return [];
    }
  }

  /** The recipient's unacknowledged alerts in the call's groups, most severe first. The notification log may lack `announced`. */
  async #remainingAlerts(
    call: AnsweredCall,
    announced: readonly Alert[],
  ): Promise<readonly Alert[]> {
    const { alerts, muted, others } = await this.lookup.firing(call.groups);
    const own = alerts.filter((alert) => !others.has(alert));
    const byLabels = new Map([...own, ...announced].map((alert) => [alert.labels, alert]));
    const unmuted = [...byLabels.values()].filter(({ labels }) => !muted.has(labels));
    return this.service.byAcknowledgement(unmuted).open;
  }
}
