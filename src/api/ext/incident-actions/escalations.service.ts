import { Injectable } from '@nestjs/common';
import type { Alert } from '../../../alerts/alert.ts';
import { firingOf, hadBegunBy } from '../../../alerts/firing/firing.ts';
import { Clock } from '../../../base/clock.ts';
import { CodedError } from '../../../base/errors.ts';
import { finish, TimeSlices } from '../../../base/time-slices.ts';
import type { EscalationPreview } from '../../../contract/incident-actions.ts';
import { isInEffect } from '../../../on-call/acknowledgements/acknowledgement.ts';
import { Acknowledgements } from '../../../on-call/acknowledgements/acknowledgements.ts';
import { ActiveGroups } from '../../../generation/active-groups.ts';
import {
  type AlertStep,
  EscalationRequests,
} from '../../../on-call/escalation/escalation-requests.ts';
import type { Caller } from '../../access/caller.ts';
import { acknowledgementState, Audit } from '../../audit/audit.ts';
import { EscalationPlanner } from './escalation-planner.ts';
import { recipientsOf } from './previews.ts';

export interface Confirmation {
  /** The ID of the preview that the user saw. */
  readonly preview: string;
  readonly by: string;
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
    private readonly acknowledgements: Acknowledgements,
    private readonly planner: EscalationPlanner,
    private readonly groups: ActiveGroups,
    private readonly audit: Audit,
    private readonly clock: Clock,
    private readonly slices: TimeSlices,
  ) {}

  async preview(alerts: readonly Alert[], by?: string): Promise<EscalationPreview> {
    return (await this.slices.run(this.planner.plan(alerts, by))).preview;
  }

  /** A retry has no effect. @throws CodedError `conflict` */
  async escalate(
    alerts: readonly Alert[],
    { preview, by, allowsAnonymousPreview = false, authorize }: Confirmation,
    caller: Caller,
  ): Promise<void> {
    const seen = parsePreviewId(alerts, preview);
    // Without a pause, so that nothing changes between the check and the request.
    let plan = finish(this.planner.plan(seen.alerts, by));
    if (!plan.digests.includes(seen.digest) && allowsAnonymousPreview)
      plan = finish(this.planner.plan(seen.alerts, undefined));
    authorize(plan.affected);
    if (plan.steps.length === 0 || !plan.digests.includes(seen.digest)) {
      if (this.wasApplied(alerts, preview)) return;
      throw new CodedError(
        'conflict',
        finish(this.planner.plan(alerts, by)).steps.length === 0
          ? 'nothing to escalate: the alerts have resolved, are muted or have no next step that notifies somebody else'
          : 'not escalated: the alerts or their next step changed after the preview; review it and try again',
      );
    }
    // Saved first: an acknowledgement that ends without the request would only restart at the first step.
    await this.requests.save(plan.steps, { digest: seen.digest, by });
    await Promise.all([
      ...plan.preview.acknowledgements.map(({ id }) => this.#withdraw(id, by, caller)),
      this.#record(plan.steps, by, caller),
    ]);
  }

  /** Whether the preview was confirmed on any replica, and the acknowledgements that it listed have ended. */
  wasApplied(alerts: readonly Alert[], preview: string): boolean {
    const seen = parsePreviewId(alerts, preview);
    const routes = this.planner.escalationRoutes(seen.alerts);
    const requests = seen.alerts
      .flatMap((alert) => routes.flatMap((route) => this.requests.find({ alert, route }) ?? []))
      .filter(({ digest }) => digest === seen.digest);
    const listed = requests
      .flatMap((each) => each.acknowledgements)
      .flatMap((id) => this.acknowledgements.get(id) ?? []);
    return requests.length > 0 && !listed.some((each) => isInEffect(each, this.clock.now()));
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
