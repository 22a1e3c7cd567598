import { Injectable } from '@nestjs/common';
import { type Alert, firingSinceOf, isResolvedAt } from '../../../alerts/alert.ts';
import { firingOf, hadBegunBy } from '../../../alerts/firing/firing.ts';
import { Clock } from '../../../base/clock.ts';
import { CodedError } from '../../../base/errors.ts';
import type { EscalationPreview } from '../../../contract/incident-actions.ts';
import { MutedRoutes, mutesOf } from '../../../explain/alert-states.ts';
import { isInEffect } from '../../../on-call/acknowledgements/acknowledgement.ts';
import { AcknowledgementsService } from '../../../on-call/acknowledgements/acknowledgements.service.ts';
import { Acknowledgements } from '../../../on-call/acknowledgements/acknowledgements.ts';
import { ActiveGroups } from '../../../generation/active-groups.ts';
import {
  type AlertStep,
  EscalationRequests,
} from '../../../on-call/escalation/escalation-requests.ts';
import type { Route } from '../../../routing/tree/route.ts';
import type { Caller } from '../../access/caller.ts';
import { acknowledgementState, Audit } from '../../audit/audit.ts';
import { digestOf, recipientsOf } from './previews.ts';

interface Plan {
  readonly steps: readonly AlertStep[];
  /** The alerts of the steps, and all others whose acknowledgement would end. */
  readonly affected: readonly Alert[];
  readonly digest: string;
  readonly preview: EscalationPreview;
}

export interface Confirmation {
  /** The ID of the preview that the user saw. */
  readonly preview: string;
  readonly by: string;
  /** Throws unless the client may act on all of the alerts. */
  readonly authorize: (affected: readonly Alert[]) => void;
}

/** "Escalate now". The ID of a preview is its time and a digest of its effect, so any replica can verify it. */
@Injectable()
export class EscalationsService {
  constructor(
    private readonly requests: EscalationRequests,
    private readonly acknowledgements: Acknowledgements,
    private readonly coverage: AcknowledgementsService,
    private readonly groups: ActiveGroups,
    private readonly audit: Audit,
    private readonly clock: Clock,
  ) {}

  preview(alerts: readonly Alert[]): EscalationPreview {
    return this.#plan(alerts).preview;
  }

  /** A retry has no effect. @throws CodedError `conflict` */
  async escalate(
    alerts: readonly Alert[],
    { preview, by, authorize }: Confirmation,
    caller: Caller,
  ): Promise<void> {
    const seen = parsePreviewId(alerts, preview);
    const plan = this.#plan(seen.alerts);
    authorize(plan.affected);
    if (plan.steps.length === 0 || plan.digest !== seen.digest) {
      if (this.wasApplied(alerts, preview)) return;
      throw new CodedError(
        'conflict',
        this.#nextSteps(alerts, this.clock.now()).length === 0
          ? 'nothing to escalate: the alerts have resolved, are muted or have no next step'
          : 'not escalated: the alerts or their next step changed after the preview; review it and try again',
      );
    }
    // Saved first: an acknowledgement that ends without the request would only restart at the first step.
    await this.requests.save(plan.steps, { digest: plan.digest, by });
    await Promise.all([
      ...plan.preview.acknowledgements.map(({ id }) => this.#withdraw(id, by, caller)),
      this.#record(plan.steps, by, caller),
    ]);
  }

  /** Whether the preview was confirmed on any replica, and the acknowledgements that it listed have ended. */
  wasApplied(alerts: readonly Alert[], preview: string): boolean {
    const seen = parsePreviewId(alerts, preview);
    const routes = this.#escalationRoutes;
    const requests = seen.alerts
      .flatMap((alert) => routes.flatMap((route) => this.requests.find({ alert, route }) ?? []))
      .filter(({ digest }) => digest === seen.digest);
    const listed = requests
      .flatMap((each) => each.acknowledgements)
      .flatMap((id) => this.acknowledgements.get(id) ?? []);
    return requests.length > 0 && !listed.some((each) => isInEffect(each, this.clock.now()));
  }

  get #escalationRoutes(): readonly Route[] {
    return this.groups.current.routes.all.filter(({ isEscalation }) => isEscalation);
  }

  #plan(selected: readonly Alert[]): Plan {
    const nowMs = this.clock.now();
    const steps = this.#nextSteps(selected, nowMs);
    const alerts = [...new Set(steps.map(({ alert }) => alert))];
    const labelSets = new Set(alerts.map(({ labels }) => labels));
    const all = [...new Set(alerts.flatMap((alert) => this.requests.acknowledgementsOf(alert)))];
    const active = all.filter((each) => isInEffect(each, nowMs));
    const covered = active.length === 0 ? undefined : this.coverage.coveredAlerts();
    const othersOf = (id: string): readonly Alert[] =>
      covered?.get(id)?.filter(({ labels }) => !labelSets.has(labels)) ?? [];
    const recipients = recipientsOf(
      steps.map(({ route }) => route),
      this.groups.current,
      nowMs,
    );
    const requested = this.#escalationRoutes.filter((route) =>
      alerts.some((alert) => this.requests.isDue({ alert, route })),
    );
    // Ended acknowledgements distinguish a restarted escalation from its previous run.
    const digest = digestOf([
      ...steps.map(({ alert, route }) => [alert.labels.fingerprint, route.options.receiver]),
      ...all.map(({ id, by }) => [id, by]),
      ...recipients,
    ]);
    const preview = {
      id: `${Math.ceil(Math.max(nowMs, ...alerts.map(firingSinceOf)))}-${digest}`,
      alerts: alerts.map(({ labels }) => labels.fingerprint),
      recipients,
      requested: recipientsOf(requested, this.groups.current, nowMs),
      acknowledgements: active.map(({ id, by }) => ({ id, by, otherAlerts: othersOf(id).length })),
    };
    return {
      steps,
      affected: [...alerts, ...active.flatMap(({ id }) => othersOf(id))],
      digest,
      preview,
    };
  }

  /** At most one step for each route of an alert. */
  #nextSteps(alerts: readonly Alert[], nowMs: number): readonly AlertStep[] {
    const groups = this.groups.current;
    const mutedRoutes = new MutedRoutes(groups.routes, nowMs);
    const isActive = (route: Route): boolean => mutedRoutes.of(route) === undefined;
    return alerts
      .filter((alert) => !isResolvedAt(alert, nowMs))
      .filter(({ labels }) => mutesOf(labels, groups.routes, mutedRoutes, nowMs).length === 0)
      .flatMap((alert) =>
        groups.of(alert.labels).flatMap(({ group }) => {
          if (group.route.isEscalation || !isActive(group.route)) return [];
          const route = groups.escalation?.nextStep(group, alert);
          return route === undefined ? [] : { alert, route };
        }),
      );
  }

  async #withdraw(id: string, by: string, caller: Caller): Promise<void> {
    const ended = await this.acknowledgements.withdraw(id, this.clock.now());
    if (ended === undefined) return;
    const before = acknowledgementState(ended);
    await this.audit.record(caller, {
      action: 'acknowledgement withdrawn',
      target: id,
      claimedUser: by,
      before,
    });
  }

  /** One entry per alert, which its timeline reads. */
  async #record(steps: readonly AlertStep[], by: string, caller: Caller): Promise<void> {
    const writes = Array.from(
      Map.groupBy(steps, ({ alert }) => alert.labels),
      ([labels, own]) => {
        const recipients = recipientsOf(
          own.map(({ route }) => route),
          this.groups.current,
          this.clock.now(),
        );
        return this.audit.record(caller, {
          action: 'alert escalated',
          target: labels.fingerprint,
          claimedUser: by,
          after: { labels: labels.toRecord(), by, recipients },
        });
      },
    );
    await Promise.all(writes);
  }
}

/** Omits the alerts that have fired again since the preview. */
function parsePreviewId(
  alerts: readonly Alert[],
  id: string,
): { readonly alerts: readonly Alert[]; readonly digest: string } {
  const [, atMs = 0, digest = ''] = /^(\d+)-(\w+)$/.exec(id) ?? [];
  return { alerts: alerts.filter((alert) => hadBegunBy(firingOf(alert), Number(atMs))), digest };
}
