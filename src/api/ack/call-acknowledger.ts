import { Injectable } from '@nestjs/common';
import { type Alert, firingSinceOf, isResolvedAt } from '../../alerts/alert.ts';
import { Clock } from '../../base/clock.ts';
import { Logger } from '../../base/logger.ts';
import { TimeSlices } from '../../base/time-slices.ts';
import { ActiveConfig } from '../../config/active-config.ts';
import type { Acknowledgement } from '../../on-call/acknowledgements/acknowledgement.ts';
import { AcknowledgementsService } from '../../on-call/acknowledgements/acknowledgements.service.ts';
import { type AnsweredCall, AnswerLinks } from '../../on-call/acknowledgements/answer-links.ts';
import { linkedGroup } from '../../on-call/acknowledgements/links.ts';
import { IncidentAcknowledgements } from '../../on-call/messages/inclusions/incident-acknowledgements.ts';
import { ActiveGroups } from '../../generation/active-groups.ts';
import { acknowledgementState, Audit, type AuditedCaller } from '../audit/audit.ts';
import { linkedAlerts } from './linked-alerts.ts';

interface PressedCall extends AnsweredCall, Pick<Acknowledgement, 'by' | 'via'> {
  /** Key 2. */
  readonly includeNew: boolean;
}

/** `others` counts the firing alerts of the same groups that remain unacknowledged. */
export type KeyPressResult =
  | { readonly outcome: 'acknowledged'; readonly alerts: readonly Alert[]; readonly others: number }
  | { readonly outcome: 'already_acknowledged'; readonly owner: string; readonly others: number }
  | { readonly outcome: 'resolved'; readonly others: number }
  | { readonly outcome: 'unavailable' | 'stale' | 'failed' };

/** Acknowledges the firings that a call, or a message with a button, announced. */
@Injectable()
export class CallAcknowledger {
  constructor(
    private readonly service: AcknowledgementsService,
    private readonly incidents: IncidentAcknowledgements,
    private readonly links: AnswerLinks,
    private readonly groups: ActiveGroups,
    private readonly config: ActiveConfig,
    private readonly audit: Audit,
    private readonly clock: Clock,
    private readonly slices: TimeSlices,
    private readonly logger: Logger,
  ) {}

  /** Resolves after the write. */
  async acknowledge(call: PressedCall, caller: AuditedCaller): Promise<KeyPressResult> {
    // An alert that this replica lacks, or knows only as resolved before the call, may be firing on a peer.
    const known = this.service
      .findAlerts(call.fingerprints)
      .filter((alert) => !isResolvedAt(alert, call.asOfMs) || alert.updatedAtMs >= call.asOfMs);
    const unknown = call.fingerprints.length - known.length;
    const firing = known.filter((alert) => !isResolvedAt(alert, this.clock.now()));
    const { open, acknowledged } = this.service.byAcknowledgement(firing);
    const current = open.filter((alert) => this.links.isCurrent(call, alert));
    const others = unknown + open.length - current.length;
    if (current.length === 0 && others > 0)
      return { outcome: unknown > 0 ? 'unavailable' : 'stale' };
    const results = await Promise.all(
      this.#byGroup(call, current).map((alerts) => this.#save(call, alerts, caller)),
    );
    const saved = results.flat();
    if (saved.length === 0 && current.length > 0) return { outcome: 'failed' };

    const remaining =
      others + current.length - saved.length + (await this.#countNewer(call, known));
    if (saved.length > 0) return { outcome: 'acknowledged', alerts: saved, others: remaining };
    const owner = acknowledged[0]?.[0].by;
    if (owner === undefined) return { outcome: 'resolved', others: remaining };
    return { outcome: 'already_acknowledged', owner, others: remaining };
  }

  /** Each incident of a combined call gets its own acknowledgement, so that it can be escalated or withdrawn alone. */
  #byGroup(call: AnsweredCall, alerts: readonly Alert[]): readonly (readonly Alert[])[] {
    const { tree } = this.groups.current.routes;
    const groupOf = ({ labels }: Alert): string | undefined =>
      tree
        .match(labels)
        .map((route) => linkedGroup(route.groupKey(route.groupLabels(labels))))
        .find((group) => call.groups.has(group));
    return [...Map.groupBy(alerts, groupOf).values()];
  }

  /** Resolves to the alerts that it has acknowledged. */
  async #save(
    call: PressedCall,
    alerts: readonly Alert[],
    caller: AuditedCaller,
  ): Promise<readonly Alert[]> {
    const { by, via } = call;
    const forMs = this.config.current.acknowledgeForMs;
    const inclusionsOf = call.includeNew
      ? this.incidents.planner({ groups: call.groups, seenAtMs: call.asOfMs })
      : undefined;
    const request = { alerts, by, via, comment: '', forMs, inclusionsOf };
    try {
      const saved = await this.service.acknowledge(request);
      await this.audit.record(caller, {
        action: 'alerts acknowledged',
        target: saved.id,
        claimedUser: by,
        after: acknowledgementState(saved),
      });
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

  /** Includes alerts that began before the call, but had not escalated to it. */
  async #countNewer(call: AnsweredCall, announced: readonly Alert[]): Promise<number> {
    const sinceMs = announced.reduce((ms, each) => Math.min(ms, firingSinceOf(each)), call.asOfMs);
    const fingerprints = new Set(call.fingerprints);
    const { alerts, muted } = await this.slices.run(
      linkedAlerts(call.groups, this.groups.current, this.clock.now()),
    );
    const newer = alerts.filter(
      (alert) =>
        firingSinceOf(alert) > sinceMs &&
        !muted.has(alert.labels) &&
        !fingerprints.has(alert.labels.fingerprint),
    );
    return this.service.byAcknowledgement(newer).open.length;
  }
}
