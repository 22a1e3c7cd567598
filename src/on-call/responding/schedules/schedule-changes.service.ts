import { Injectable } from '@nestjs/common';
import { type Steps, TimeSlices } from '../../../base/time-slices.ts';
import { parseTimestamp } from '../../../base/time/timestamp.ts';
import type { AuditedState } from '../../../contract/audit.ts';
import type {
  AbsenceRequest,
  AbsenceResponse,
  OverridePreview,
  OverrideRequest,
  OverrideResponse,
  OverrideView,
  SwapRequest,
  SwapResponse,
} from '../../../contract/schedules.ts';
import { ActiveRoster } from '../../../on-call/readers/active-roster.ts';
import { type ChangePlan, ChangePlanner } from '../../../on-call/schedules/change-planner.ts';
import type { OverrideDraft, OverrideEdit } from '../../../on-call/schedules/override-edits.ts';
import type { Override } from '../../../on-call/schedules/override-kind.ts';
import { Overrides, type OverrideSnapshot } from '../../../on-call/schedules/overrides.ts';
import { planAbsence } from '../../../on-call/schedules/plan-absence.ts';
import {
  planCancellation,
  planDeletion,
  wasDeleted,
} from '../../../on-call/schedules/plan-deletion.ts';
import { planOverride } from '../../../on-call/schedules/plan-override.ts';
import { planSwap } from '../../../on-call/schedules/plan-swap.ts';
import { swapIds } from '../../../on-call/schedules/swaps.ts';
import { Audit } from '../../../audit/audit.ts';
import { effectView, overrideView, periodView } from './schedule-views.ts';
import { scheduleNamed } from './schedules.service.ts';
import type { Actor } from '../actor.ts';
import { CodedError, RejectedChange } from '../../../base/errors.ts';

/** The client of a change. A preview stores nothing, and needs no permission. */
interface ChangeOptions {
  readonly caller: Actor;
  readonly isPreview?: boolean;
}

/** Validates, authorizes and audits the changes to overrides. */
@Injectable()
export class ScheduleChangesService {
  constructor(
    private readonly roster: ActiveRoster,
    private readonly overrides: Overrides,
    private readonly audit: Audit,
    private readonly slices: TimeSlices,
  ) {}

  async override(
    name: string,
    id: string,
    request: OverrideRequest,
    options: ChangeOptions,
  ): Promise<OverrideResponse> {
    const schedule = scheduleNamed(this.roster.current, name);
    this.#authorize(name, options);
    const draft = {
      id,
      member: request.member,
      ...parsePeriod(request),
      ...authorFields(request, options),
      ...(typeof request.replaces === 'string' && { replaces: request.replaces }),
    };
    const plan = await this.#run((each) => planOverride(each, schedule, draft), options, request);
    const [view] = this.#savedViews(plan);
    if (view === undefined) throw new Error('plan of an override has no edit');
    return { ...view, ...effectView(plan) };
  }

  async swap(
    name: string,
    id: string,
    request: SwapRequest,
    options: ChangeOptions,
  ): Promise<SwapResponse> {
    const schedule = scheduleNamed(this.roster.current, name);
    this.#authorize(name, options);
    const draft = {
      id,
      first: { member: request.first.member, ...parsePeriod(request.first, 'first.') },
      second: { member: request.second.member, ...parsePeriod(request.second, 'second.') },
      ...authorFields(request, options),
    };
    const plan = await this.#run((each) => planSwap(each, schedule, draft), options, request);
    return { overrides: this.#savedViews(plan), ...effectView(plan) };
  }

  async absence(
    id: string,
    request: AbsenceRequest,
    options: ChangeOptions,
  ): Promise<AbsenceResponse> {
    const draft = {
      id,
      person: request.person,
      coveredBy: request.coveredBy ?? [],
      ...parsePeriod(request),
      ...authorFields(request, options),
    };
    const plan = await this.#run((each) => planAbsence(each, draft), options, request);
    return { overrides: this.#savedViews(plan), ...effectView(plan) };
  }

  async cancel(name: string, id: string, options: ChangeOptions): Promise<OverridePreview> {
    return effectView(await this.#remove(planCancellation, name, id, options));
  }

  async delete(name: string, id: string, caller: Actor): Promise<void> {
    await this.#remove(planDeletion, name, id, { caller });
  }

  async #remove(
    planOf: typeof planDeletion,
    name: string,
    id: string,
    options: ChangeOptions,
  ): Promise<ChangePlan> {
    // The overrides of a renamed schedule can still be deleted.
    if (this.overrides.of(name).length === 0) scheduleNamed(this.roster.current, name);
    this.#authorize(name, options);
    const plan = await this.#run((each) => planOf(each, name, id), options, {});
    const planner = new ChangePlanner(this.roster.current, this.overrides.snapshot());
    if (plan.edits.length > 0 || wasDeleted(planner, name, id)) return plan;
    throw new RejectedChange(
      'not_found',
      `schedule ${JSON.stringify(name)} has no current or future override ${JSON.stringify(id)}`,
      { type: 'ended' },
    );
  }

  async #run(
    steps: (planner: ChangePlanner) => Steps<ChangePlan>,
    options: ChangeOptions,
    { createdBy }: Pick<OverrideRequest, 'createdBy'>,
  ): Promise<ChangePlan> {
    const planOf = async (snapshot: OverrideSnapshot): Promise<ChangePlan> => {
      const planner = new ChangePlanner(this.roster.current, snapshot);
      const plan = await this.slices.run(steps(planner));
      for (const { after } of plan.edits) this.#authorize(after.schedule, options);
      return plan;
    };
    if (options.isPreview === true) return planOf(this.overrides.snapshot());
    const plan = await this.overrides.apply(planOf);
    for (const edit of plan.edits) await this.#audit(edit, options.caller, createdBy ?? '');
    return plan;
  }

  /** A schedule that no longer exists requires an unscoped responder. */
  #authorize(name: string, { caller, isPreview = false }: ChangeOptions): void {
    if (!isPreview)
      caller.checkOverride(name, this.roster.current.schedules.get(name)?.config.matchers ?? []);
  }

  #savedViews({ edits }: ChangePlan): readonly OverrideView[] {
    const saved = edits.map(({ after }) => after).filter(({ isDeleted }) => !isDeleted);
    const swaps = swapIds(saved);
    return saved.map((each) => overrideView(each, { swap: swaps.get(each) }));
  }

  async #audit({ before, after }: OverrideEdit, caller: Actor, claimedUser: string): Promise<void> {
    if (after === before) return;
    const entry = { target: after.schedule, ...(before && { before: auditedState(before) }) };
    if (after.isDeleted) await this.audit.record(caller, { action: 'override deleted', ...entry });
    else
      await this.audit.record(caller, {
        action: before === undefined ? 'override created' : 'override changed',
        claimedUser,
        after: auditedState(after),
        ...entry,
      });
  }
}

function parsePeriod(
  { startsAt, endsAt }: Pick<OverrideRequest, 'startsAt' | 'endsAt'>,
  path = '',
): Pick<OverrideDraft, 'startsAtMs' | 'endsAtMs'> {
  return {
    startsAtMs: typeof startsAt === 'string' ? parseTime(`${path}startsAt`, startsAt) : undefined,
    endsAtMs: parseTime(`${path}endsAt`, endsAt),
  };
}

function authorFields(
  { createdBy, comment }: Pick<OverrideRequest, 'createdBy' | 'comment'>,
  { caller }: ChangeOptions,
): Pick<Override, 'createdBy' | 'comment'> {
  return { createdBy: caller.author(createdBy ?? ''), comment: comment ?? '' };
}

/** Requires an offset, because the result must not depend on the replica's time zone. */
function parseTime(field: string, text: string): number {
  const ms = /:\d\d(\.\d+)? ?(Z|[+-]\d\d:?\d\d)$/i.test(text) ? parseTimestamp(text) : undefined;
  if (ms !== undefined) return ms;
  throw new CodedError(
    'invalid',
    `invalid ${field}: expected an existing date in RFC 3339 with an offset, such as 2027-03-31T09:00:00Z`,
  );
}

function auditedState(override: Override): AuditedState {
  const { id, member, replaces, createdBy, comment } = override;
  return {
    override: id,
    member,
    ...(replaces !== undefined && { replaces }),
    ...periodView(override),
    createdBy,
    comment,
  };
}
