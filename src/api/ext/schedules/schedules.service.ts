import { Injectable } from '@nestjs/common';
import { pageLabels } from '../../../alerts/sources/manual-page.ts';
import { Clock } from '../../../base/clock.ts';
import { DAY_MS } from '../../../base/duration.ts';
import { CodedError } from '../../../base/errors.ts';
import { TimeSlices } from '../../../base/time-slices.ts';
import { parseTimestamp } from '../../../base/timestamp.ts';
import { ShiftNotices } from '../../../on-call/messages/notices/shift-notices.ts';
import type { Override } from '../../../on-call/schedules/override-kind.ts';
import {
  INVALID_OVERRIDE,
  type OverrideChange,
  type OverrideDraft,
  Overrides,
  type SwappedShift,
} from '../../../on-call/schedules/overrides.ts';
import type { Schedule } from '../../../on-call/schedules/schedule.ts';
import { ActiveRoster } from '../../../generation/active-roster.ts';
import type { Caller } from '../../access/caller.ts';
import { Audit } from '../../audit/audit.ts';
import type { AuditedState } from '../../../contract/audit.ts';
import type {
  FeedsResponse,
  OverridePreview,
  OverrideRequest,
  OverrideView,
  ScheduleView,
  ShiftView,
  SwapRequest,
} from '../../../contract/schedules.ts';
import { ApiError } from '../../http/api-error.ts';
import { invalid } from '../common/errors.ts';
import { scheduleChecks, withChecks } from './check-views.ts';
import { dutyChanges } from './duty-changes.ts';
import { FeedLinks } from './feed-links.ts';
import { overrideView, periodView, scheduleState, shiftViews } from './schedule-views.ts';

const DEFAULT_PERIOD_MS = 28 * DAY_MS;
const MAX_PERIOD_DAYS = 92;

/** Validates, authorizes and audits the requests for on-call schedules. */
@Injectable()
export class SchedulesService {
  constructor(
    private readonly roster: ActiveRoster,
    private readonly overrides: Overrides,
    private readonly feedLinks: FeedLinks,
    private readonly notices: ShiftNotices,
    private readonly audit: Audit,
    private readonly clock: Clock,
    private readonly slices: TimeSlices,
  ) {}

  async list(atMs: number | undefined, caller: Caller): Promise<readonly ScheduleView[]> {
    const roster = this.roster.current;
    const views: ScheduleView[] = [];
    for (const [name, schedule] of roster.schedules)
      views.push({
        ...(await this.slices.run(scheduleState(roster, schedule, atMs ?? this.clock.now()))),
        overrides: this.overrides
          .pending(name)
          .map((each) => overrideView(each, schedule, this.clock.now())),
        ...scheduleChecks(this.notices.checks(schedule)),
        ...(schedule.config.pageLabels && { pageLabels: pageLabels(schedule.config.pageLabels) }),
        canOverride: caller.mayOverride(schedule.config.matchers),
      });
    return views;
  }

  async shifts(
    name: string,
    startsAtMs = this.clock.now(),
    toMs?: number,
  ): Promise<readonly ShiftView[]> {
    const schedule = this.#schedule(name);
    const endsAtMs = toMs ?? startsAtMs + DEFAULT_PERIOD_MS;
    const maxEndMs = startsAtMs + MAX_PERIOD_DAYS * DAY_MS;
    if (endsAtMs <= startsAtMs || endsAtMs > maxEndMs)
      throw invalid('to', `expected a time after from, by at most ${MAX_PERIOD_DAYS} days`);
    const views = await this.slices.run(
      shiftViews(this.roster.current, schedule, { startsAtMs, endsAtMs }, toMs ?? maxEndMs),
    );
    return withChecks(views, this.notices.checks(schedule));
  }

  feeds(name: string): FeedsResponse['feeds'] {
    return this.feedLinks.list(this.#schedule(name));
  }

  async previewOverride(
    name: string,
    id: string,
    request: OverrideRequest,
    caller: Caller,
  ): Promise<OverridePreview> {
    const roster = this.roster.current;
    const schedule = this.#schedule(name);
    const draft = overrideDraft(id, request, caller);
    const { after, before = after } = await this.overrides
      .preview(schedule, draft)
      .catch(throwApiError);
    // An edit also affects the period that the override no longer covers.
    const startsAtMs = Math.max(this.clock.now(), Math.min(before.startsAtMs, after.startsAtMs));
    const endsAtMs = Math.max(before.endsAtMs, after.endsAtMs);
    const period = {
      startsAtMs,
      endsAtMs: Math.min(endsAtMs, startsAtMs + MAX_PERIOD_DAYS * DAY_MS),
    };
    const proposed = [...this.overrides.of(name).filter((each) => each.id !== id), after];
    const preview = await this.slices.run(
      dutyChanges(roster.coverage(schedule, period), roster.coverage(schedule, period, proposed)),
    );
    return { ...preview, ...(period.endsAtMs < endsAtMs && { truncated: true }) };
  }

  async putOverride(
    name: string,
    id: string,
    request: OverrideRequest,
    caller: Caller,
  ): Promise<OverrideView> {
    const schedule = this.#schedule(name);
    caller.checkOverride(name, schedule.config.matchers);
    const draft = overrideDraft(id, request, caller);
    const change = await this.overrides.put(schedule, draft).catch(throwApiError);
    await this.#audit(change, caller, request.createdBy ?? '');
    return overrideView(change.after, schedule, this.clock.now());
  }

  async putSwap(
    name: string,
    id: string,
    request: SwapRequest,
    caller: Caller,
  ): Promise<readonly OverrideView[]> {
    const schedule = this.#schedule(name);
    caller.checkOverride(name, schedule.config.matchers);
    const draft = {
      id,
      first: parseShift(request.first, 'first.'),
      second: parseShift(request.second, 'second.'),
      ...authorFields(request, caller),
    };
    const changes = await this.overrides.swap(schedule, draft).catch(throwApiError);
    for (const change of changes) await this.#audit(change, caller, request.createdBy ?? '');
    return changes.map(({ after }) => overrideView(after, schedule, this.clock.now()));
  }

  async deleteOverride(name: string, id: string, caller: Caller): Promise<void> {
    caller.checkOverride(name, this.#schedule(name).config.matchers);
    const deleted = await this.overrides.delete(name, id).catch(throwApiError);
    if (deleted === undefined)
      throw ApiError.withCode(
        404,
        `schedule ${JSON.stringify(name)} has no current or future override ${JSON.stringify(id)}`,
      );
    const before = auditedState(deleted);
    await this.audit.record(caller, { action: 'override deleted', target: name, before });
  }

  async #audit(
    { before, after }: OverrideChange,
    caller: Caller,
    claimedUser: string,
  ): Promise<void> {
    if (after === before) return;
    await this.audit.record(caller, {
      action: before === undefined ? 'override created' : 'override changed',
      target: after.schedule,
      claimedUser,
      after: auditedState(after),
      ...(before && { before: auditedState(before) }),
    });
  }

  #schedule(name: string): Schedule {
    const schedule = this.roster.current.schedules.get(name);
    if (schedule !== undefined) return schedule;
    throw ApiError.withCode(404, `schedule ${JSON.stringify(name)} not found`);
  }
}

function overrideDraft(id: string, request: OverrideRequest, caller: Caller): OverrideDraft {
  return {
    id,
    ...parseShift(request),
    ...authorFields(request, caller),
    ...(typeof request.replaces === 'string' && { replaces: request.replaces }),
  };
}

function parseShift({ member, startsAt, endsAt }: SwapRequest['first'], path = ''): SwappedShift {
  return {
    member,
    startsAtMs: typeof startsAt === 'string' ? parseTime(`${path}startsAt`, startsAt) : undefined,
    endsAtMs: parseTime(`${path}endsAt`, endsAt),
  };
}

function authorFields(
  { createdBy, comment }: OverrideRequest | SwapRequest,
  caller: Caller,
): Pick<Override, 'createdBy' | 'comment'> {
  return { createdBy: caller.author(createdBy ?? ''), comment: comment ?? '' };
}

/** Requires an offset, because the result must not depend on the replica's time zone. */
function parseTime(field: string, text: string): number {
  const ms = /:\d\d(\.\d+)? ?(Z|[+-]\d\d:?\d\d)$/i.test(text) ? parseTimestamp(text) : undefined;
  if (ms !== undefined) return ms;
  throw invalid(
    field,
    'expected an existing date in RFC 3339 with an offset, such as 2027-03-31T09:00:00Z',
  );
}

function throwApiError(error: unknown): never {
  if (error instanceof CodedError && error.code === INVALID_OVERRIDE)
    throw ApiError.withCode(400, error.message);
  throw error;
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
