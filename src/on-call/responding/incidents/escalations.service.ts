import { Injectable } from '@nestjs/common';
import type { Alert } from '../../../alerts/alert.ts';
import { firingOf, hadBegunBy } from '../../../alerts/firing/firing.ts';
import { Clock } from '../../../base/clock.ts';
import { CodedError } from '../../../base/errors.ts';
import { finish, mapInSteps, TimeSlices } from '../../../base/time-slices.ts';
import type { AuditedState } from '../../../contract/audit.ts';
import type { EscalationPreview } from '../../../contract/incident-actions.ts';
import { obstacleText, type ReassignmentTarget } from '../../../contract/reassignments.ts';
import type { ReassignmentPlan } from '../../../explain/reassignments.ts';
import { isInEffect } from '../../../on-call/acknowledgements/acknowledgement.ts';
import type { LabelSet } from '../../../labels/label-set.ts';
import { Acknowledgements } from '../../../on-call/acknowledgements/acknowledgements.ts';
import { ActiveGroups } from '../../../on-call/readers/active-groups.ts';
import {
  type AlertStep,
  EscalationRequests,
} from '../../../on-call/escalation/escalation-requests.ts';
import type { Responder } from '../../../on-call/escalation/holders.ts';
import { Reassignments } from '../../../on-call/escalation/reassignments.ts';
import { targetId } from '../../../on-call/escalation/targets.ts';
import { Acknowledger } from '../../../on-call/responding/acknowledger.ts';
import { Audit, type AuditedCaller } from '../../../audit/audit.ts';
import { EscalationPlanner, type PlanRequest } from './escalation-planner.ts';
import { recipientsOf } from './previews.ts';

export interface Confirmation extends PlanRequest {
  /** The ID of the preview that the user saw. */
  readonly preview: string;
  readonly by: string;
  /** For the target of a reassignment. */
  readonly note?: string | undefined;
  /** Also accepts a preview that was requested without a name, and so may notify `by`. */
  readonly allowsAnonymousPreview?: boolean;
  /** Throws unless the client may act on all of the alerts. */
  readonly authorize: (affected: readonly Alert[]) => void;
}

/** "Escalate now". The ID of a preview is its time and a digest of its effect, so any replica can verify it. */
@Injectable()
export class EscalationsService {
  constructor(
    private readonly requests: EscalationRequests,
    private readonly reassignments: Reassignments,
    private readonly acknowledgements: Acknowledgements,
    private readonly acknowledger: Acknowledger,
    private readonly planner: EscalationPlanner,
    private readonly groups: ActiveGroups,
    private readonly audit: Audit,
    private readonly clock: Clock,
    private readonly slices: TimeSlices,
  ) {}

  get targets(): readonly ReassignmentTarget[] {
    return this.groups.current.escalation?.targets.list() ?? [];
  }

  /** @throws CodedError `not_found` for an unknown target */
  async preview(
    alerts: readonly Alert[],
    by?: string,
    to?: string,
    responder?: Responder,
  ): Promise<EscalationPreview> {
    return (await this.slices.run(this.planner.plan(alerts, { by, to, responder }))).preview;
  }

  /** A retry has no effect. @throws CodedError `conflict`, `not_found` */
  async escalate(
    alerts: readonly Alert[],
    { preview, note = '', allowsAnonymousPreview = false, authorize, ...request }: Confirmation,
    caller: AuditedCaller,
  ): Promise<void> {
    const { by, to } = request;
    const seen = parsePreviewId(alerts, preview);
    // Without a pause, so that nothing changes between the check and the request.
    let plan = finish(this.planner.plan(seen.alerts, request));
    if (!plan.digests.includes(seen.digest) && allowsAnonymousPreview)
      plan = finish(this.planner.plan(seen.alerts, { to }));
    authorize(plan.affected);
    if (plan.preview.alerts.length === 0 || !plan.digests.includes(seen.digest)) {
      if (this.wasApplied(alerts, preview)) return;
      throw new CodedError(
        'conflict',
        conflictOf(finish(this.planner.plan(alerts, request)).preview),
      );
    }
    const { reassignment } = plan;
    const details = { digest: seen.digest, by };
    // Saved first: an acknowledgement that ends without the request would only restart at the first step.
    const reassigned =
      reassignment && this.#reassign(reassignment, { ...details, note: note.trim() }, caller);
    if (plan.steps.length > 0) await this.requests.save(plan.steps, details);
    await Promise.all([
      reassigned,
      ...plan.preview.acknowledgements.map(({ id }) =>
        this.acknowledger.withdraw(id, { by }, caller),
      ),
      this.#record(plan.steps, by, caller),
    ]);
  }

  /** Whether the preview was confirmed on any replica, and the acknowledgements that it listed have ended. */
  wasApplied(alerts: readonly Alert[], preview: string): boolean {
    const seen = parsePreviewId(alerts, preview);
    const routes = this.planner.escalationRoutes(seen.alerts);
    const requests = seen.alerts
      .flatMap((alert) => [
        ...routes.flatMap((route) => this.requests.find({ alert, route }) ?? []),
        ...this.reassignments.allOf(alert),
      ])
      .filter(({ digest }) => digest === seen.digest);
    const listed = requests
      .flatMap((each) => each.acknowledgements)
      .flatMap((id) => this.acknowledgements.get(id) ?? []);
    return requests.length > 0 && !listed.some((each) => isInEffect(each, this.clock.now()));
  }

  /** Takes effect before its first `await`. */
  async #reassign(
    { alerts, routes, to }: ReassignmentPlan,
    { digest, by, note }: Record<'digest' | 'by' | 'note', string>,
    caller: AuditedCaller,
  ): Promise<void> {
    const recipients = recipientsOf(routes, this.groups.current, this.clock.now());
    const after = { by, recipients, to, ...(note !== '' && { comment: note }) };
    await Promise.all([
      this.requests.reassign(alerts, { digest, by, note, target: targetId(to) }),
      this.#audit(
        alerts.map(({ alert, isHome }) => [
          alert.labels,
          isHome ? { ...after, isGivenBack: true } : after,
        ]),
        by,
        caller,
      ),
    ]);
  }

  #record(steps: readonly AlertStep[], by: string, caller: AuditedCaller): Promise<void> {
    const [groups, nowMs] = [this.groups.current, this.clock.now()];
    const entries = Map.groupBy(steps, ({ alert }) => alert.labels)
      .entries()
      .map(([labels, own]) => {
        const routes = own.map(({ route }) => route);
        return [labels, { by, recipients: recipientsOf(routes, groups, nowMs) }] as const;
      });
    return this.#audit(entries, by, caller);
  }

  /** Writes one entry per alert, which its timeline reads. Pauses, so that thousands of them do not delay the page. */
  async #audit(
    entries: Iterable<readonly [LabelSet, AuditedState]>,
    by: string,
    caller: AuditedCaller,
  ): Promise<void> {
    const writes = await this.slices.run(
      mapInSteps(entries, ([labels, after]) =>
        this.audit.record(caller, {
          action: 'alert escalated',
          target: labels.fingerprint,
          claimedUser: by,
          after: { labels: labels.toRecord(), ...after },
        }),
      ),
    );
    await Promise.all(writes);
  }
}

function conflictOf({ alerts, to, obstacle }: EscalationPreview): string {
  if (to !== undefined)
    return obstacle === undefined
      ? 'not reassigned: the alerts or the recipients changed after the preview; review it and try again'
      : obstacleText(obstacle, to);
  return alerts.length === 0
    ? 'nothing to escalate: the alerts have resolved, are muted or have no next step that notifies somebody else'
    : 'not escalated: the alerts or their next step changed after the preview; review it and try again';
}

/** Omits the alerts that have fired again since the preview. */
function parsePreviewId(
  alerts: readonly Alert[],
  id: string,
): { readonly alerts: readonly Alert[]; readonly digest: string } {
  const [, atMs = 0, digest = ''] = /^(\d+)-(\w+)$/.exec(id) ?? [];
  return { alerts: alerts.filter((alert) => hadBegunBy(firingOf(alert), Number(atMs))), digest };
}
