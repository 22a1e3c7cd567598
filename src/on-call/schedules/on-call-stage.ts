import type { Alert } from '../../alerts/alert.ts';
import { type Clock, type Timer, wallTimeOf } from '../../base/clock.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import { Pairs } from '../../labels/pairs.ts';
import type { Flush, FlushPreview, FlushReport } from '../../notify/flush.ts';
import type { NotificationPipeline } from '../../notify/notification-pipeline.ts';
import type { NotifiedFiring } from '../../notify/log-reader.ts';
import type { Integration } from '../../notify/notifier.ts';
import { deferred } from '../../notify/obligations.ts';
import { flushFor, planFlush, type Recipient, resolutionFlush } from './flush-plan.ts';
import { inheritUndelivered } from './inherit-undelivered.ts';
import { type OwnerDeps, ownerResolutions, owing } from './owner-resolutions.ts';
import type { Roster } from './roster.ts';
import type { ShiftTracker } from './shift-tracker.ts';

/** After a handover, how long a request to the previous member may delay the group's next flush. */
const HANDOVER_GRACE_MS = 5000;

interface OnCallStageDeps extends OwnerDeps {
  readonly roster: Roster;
  readonly tracker: ShiftTracker;
  readonly pipeline: NotificationPipeline;
  readonly restartedAtMs: (alert: Alert) => number;
  readonly clock: Clock;
}

/** Decides which members of an on-call receiver a flush is for, and what they have received. */
export class OnCallStage {
  readonly roster: Roster;
  readonly #deps: OnCallStageDeps;

  constructor(deps: OnCallStageDeps) {
    this.roster = deps.roster;
    this.#deps = deps;
  }

  /** Whether the receiver is notified again when an acknowledgement ends. Others wait for repeat_interval. */
  restartsPaging(receiver: string, isEscalation: boolean): boolean {
    const hasRules = (this.#deps.rules.get(receiver) ?? []).length > 0;
    return isEscalation || hasRules || this.roster.receivers.has(receiver);
  }

  /** Addresses a flush to the member who is on call now. A configured `on_call` route label takes precedence. */
  assign(due: Flush): Flush {
    if (!this.restartsPaging(due.route.receiver, due.paging?.step?.cause !== undefined)) return due;
    const flush = { paging: { restartedAtMs: this.#deps.restartedAtMs }, ...due };
    const shift = this.roster.shiftAt(flush.route.receiver, this.#deps.clock.now());
    if (shift === undefined) return flush;
    const { member, startsAtMs: sinceMs } = shift;
    const routeLabels =
      member === undefined
        ? flush.routeLabels
        : Pairs.of({ on_call: member, ...flush.routeLabels.toRecord() });
    const timeZone = this.roster.receivers.get(flush.route.receiver)?.schedule.zone.name;
    const integrations = this.#deps.integrations.get(flush.route.receiver) ?? [];
    return {
      ...inheritUndelivered(flush, integrations, member, this.#deps.pipeline.log),
      routeLabels,
      paging: { ...flush.paging, shift: { member, sinceMs }, timeZone },
    };
  }

  /**
   * Runs the pipeline once for the current member, and once for each previous member or owner who is due a resolution. Gives
   * up at a handover, so that the group can flush to the new member. `flush` must come from `assign`. Never rejects.
   */
  async splitByMember(flush: Flush): Promise<FlushReport> {
    const { tracker, directory, clock } = this.#deps;
    const { receiver } = flush.route;
    const handedOver = new AbortController();
    const abandoned = Promise.withResolvers<FlushReport>();
    let grace: Timer | undefined;
    const unsubscribe = tracker.onHandover(
      directory.steps.get(receiver)?.id ?? receiver,
      (member) => {
        if (member === flush.paging?.shift?.member) return;
        handedOver.abort();
        const report = { nowMs: flush.nowMs, success: false, muted: [], integrations: [] };
        grace ??= clock.after(HANDOVER_GRACE_MS, () => abandoned.resolve(report));
      },
    );
    try {
      const notified = this.#flushEachMember({ ...flush, handedOver: handedOver.signal });
      return await Promise.race([notified, abandoned.promise]);
    } finally {
      unsubscribe();
      grace?.cancel();
    }
  }

  /** See `NotificationPipeline.preview`. */
  preview(unassigned: Flush, dedupAtMs: number): FlushPreview {
    const { pipeline } = this.#deps;
    const flush = this.assign(unassigned);
    const current = pipeline.preview(flush, dedupAtMs);
    if (flush.paging?.shift === undefined) return current;
    const { resolutions } = planFlush(flush, pipeline.log);
    const previous = resolutions.flatMap((each) => pipeline.preview(each, dedupAtMs).integrations);
    return { ...current, integrations: [...current.integrations, ...previous] };
  }

  /** See `Listing.isWithheld`. */
  isWithheld(unassigned: Flush): boolean {
    const { integrations } = this.#deps.pipeline.preview(this.assign(unassigned), unassigned.nowMs);
    return integrations.some(({ isWithheld }) => isWithheld);
  }

  /** The integrations that a receiver notifies of firing alerts now. */
  activeIntegrations(receiver: string): readonly Integration[] {
    return this.#integrationsOf(receiver, this.#memberOf(receiver));
  }

  /** Whether the receiver is a part of `to: everyone` that pages nobody now. */
  skipsMember(receiver: string): boolean {
    const isPart = this.roster.receivers.get(receiver)?.config.member !== undefined;
    return isPart && this.#memberOf(receiver) === undefined;
  }

  /** When the receiver's member last changed, or -Infinity. */
  handoverAtMs(receiver: string): number {
    const { tracker, directory, clock } = this.#deps;
    const shift = this.roster.shiftAt(receiver, clock.now());
    const trackedMs = tracker.handoverAtMs(directory.steps.get(receiver)?.id ?? receiver);
    // At the moment of a handover, the tracker may not have been updated yet.
    return Math.max(wallTimeOf(trackedMs, clock), shift?.startsAtMs ?? -Infinity);
  }

  /** When the current shift began, if nobody was on call before it. Otherwise -Infinity. */
  gapEndedAtMs(receiver: string): number {
    const shift = this.roster.shiftAt(receiver, this.#deps.clock.now());
    return shift?.followsGap === true ? shift.startsAtMs : -Infinity;
  }

  /** Like `LogReader.notifiedFiring`, but covers only the active integrations. An escalation step without a recipient is undelivered. */
  delivered(receiver: string, groupKey: string): NotifiedFiring {
    const { pipeline, directory } = this.#deps;
    const step = directory.steps.get(receiver);
    if (step === undefined || this.#hasRecipient(receiver))
      return pipeline.log.notifiedFiring(receiver, groupKey, { member: this.#memberOf(receiver) });
    const own = pipeline.log.notifiedFiring(step.team, groupKey, { member: undefined });
    // The fallback would repeat what the first step has sent to the team's own integrations.
    if (step.isLast && !this.#hasRecipient(step.team)) return own;
    return {
      ...own,
      integrations: 1,
      entries: [],
      hasFailed: true,
      queuedUntilMs: () => -Infinity,
    };
  }

  #hasRecipient(step: string): boolean {
    return this.activeIntegrations(step).some(({ stepId }) => stepId !== undefined);
  }

  async #flushEachMember(flush: Flush): Promise<FlushReport> {
    const { pipeline, integrations } = this.#deps;
    const { receiver } = flush.route;
    let { alerts } = flush;
    const alertsNow = (): Flush['alerts'] => (alerts = flush.alertsNow?.() ?? alerts);
    const plan = planFlush({ ...flush, alertsNow }, pipeline.log);
    const flushes = this.#withOwners(flush, plan.resolutions);
    const idle = new Set(integrations.get(receiver)?.map(({ member }) => member));
    for (const { paging } of flushes) idle.delete(paging?.shift?.member);
    for (const member of idle) pipeline.skip(flushFor(flush, member), plan.waiting.has(member));

    const reports = await Promise.all(flushes.map((each) => pipeline.handle(each)));
    // A resolution was not sent if one of the member's alerts has fired again.
    const { waiting } = planFlush({ ...flush, alerts }, pipeline.log);
    const owed = [...plan.waiting, ...waiting].flatMap(([member, resolved]) =>
      this.#integrationsOf(receiver, member).some((each) => each.sendResolved) ? resolved : [],
    );
    return mergeReports(flush, reports, owed);
  }

  /** The current member's flush comes first. An integration takes part in only one. */
  #withOwners(current: Flush, previous: readonly Flush[]): readonly Flush[] {
    const { log } = this.#deps.pipeline;
    const flushes = new Map(
      [current, ...previous].map((each) => [each.paging?.shift?.member, each]),
    );
    for (const [member, alerts] of ownerResolutions(current, log, this.#deps)) {
      const flush = flushes.get(member) ?? resolutionFlush(flushFor(current, member), alerts, log);
      flushes.set(
        member,
        owing(flush, alerts, this.#integrationsOf(current.route.receiver, member)),
      );
    }
    return [...flushes.values()];
  }

  #memberOf(receiver: string): Recipient {
    return this.roster.shiftAt(receiver, this.#deps.clock.now())?.member;
  }

  #integrationsOf(receiver: string, member: Recipient): readonly Integration[] {
    return (this.#deps.integrations.get(receiver) ?? []).filter((each) => each.member === member);
  }
}

/** The first report is the current member's, which covers all alerts of the group. */
function mergeReports(
  { nowMs }: Flush,
  reports: readonly FlushReport[],
  waiting: readonly LabelSet[],
): FlushReport {
  const obligations = [...reports.flatMap((each) => each.obligations ?? []), ...deferred(waiting)];
  return {
    nowMs,
    success: reports.every(({ success }) => success),
    muted: reports[0]?.muted ?? [],
    integrations: reports.flatMap(({ integrations }) => integrations),
    ...(obligations.length > 0 && { obligations }),
  };
}
