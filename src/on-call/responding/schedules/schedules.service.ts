import { Injectable } from '@nestjs/common';
import { pageLabels } from '../../../alerts/sources/manual-page.ts';
import { Clock } from '../../../base/clock.ts';
import { DAY_MS, HOUR_MS } from '../../../base/duration.ts';
import { toTimestamp } from '../../../base/time/time-format.ts';
import { TimeSlices } from '../../../base/time-slices.ts';
import { ShiftNotices } from '../../../on-call/messages/notices/shift-notices.ts';
import {
  type Conflict,
  type Conflicts,
  findConflicts,
  involves,
} from '../../../on-call/schedules/conflicts.ts';
import { pendingOf } from '../../../on-call/schedules/override-kind.ts';
import { Overrides } from '../../../on-call/schedules/overrides.ts';
import type { Roster } from '../../../on-call/schedules/roster.ts';
import type { Schedule } from '../../../on-call/schedules/schedule.ts';
import { swapIds } from '../../../on-call/schedules/swaps.ts';
import { ActiveRoster } from '../../../on-call/readers/active-roster.ts';
import { Pairs } from '../../../labels/pairs.ts';
import type {
  FeedsResponse,
  OverrideView,
  SchedulesResponse,
  ScheduleView,
  ShiftsResponse,
} from '../../../contract/schedules.ts';
import { scheduleChecks, withChecks } from './check-views.ts';
import { FeedLinks } from './feed-links.ts';
import { PastDuties } from './past-duties.ts';
import {
  conflictsField,
  overrideView,
  scheduleState,
  shiftViews,
  UNTIL_HORIZON_MS,
} from './schedule-views.ts';
import type { Actor } from '../actor.ts';
import { CodedError } from '../../../base/errors.ts';

const DEFAULT_PERIOD_MS = 28 * DAY_MS;
const MAX_PERIOD_DAYS = 92;
const CONFLICT_HORIZON_MS = 90 * DAY_MS;

/** Reports who is on call. */
@Injectable()
export class SchedulesService {
  /** Every open web UI polls the list, and a search reads three months of all schedules. Concurrent requests share one. */
  readonly #conflicts = new WeakMap<Roster, { key: string; found: Promise<Conflicts> }>();

  constructor(
    private readonly roster: ActiveRoster,
    private readonly overrides: Overrides,
    private readonly feedLinks: FeedLinks,
    private readonly notices: ShiftNotices,
    private readonly clock: Clock,
    private readonly slices: TimeSlices,
    private readonly past: PastDuties,
  ) {}

  async list(caller: Actor, requestedMs?: number): Promise<SchedulesResponse> {
    const atMs = requestedMs ?? this.clock.now();
    const period = { startsAtMs: atMs, endsAtMs: atMs + UNTIL_HORIZON_MS };
    const roster = this.roster.current;
    const views: ScheduleView[] = [];
    for (const [name, schedule] of roster.schedules) {
      const past = requestedMs === undefined ? [] : await this.past.of(name, period);
      views.push({
        ...(await this.slices.run(scheduleState(roster, schedule, atMs, past))),
        overrides: this.#overrideViews(name),
        ...scheduleChecks(this.notices.checks(schedule)),
        ...(schedule.config.pageLabels && { pageLabels: pageLabels(schedule.config.pageLabels) }),
        ...(schedule.config.anyResponderCanPage === true && { anyResponderCanPage: true }),
        ...(isPageOutOfScope(schedule.config, caller) && { pageOutOfScope: {} }),
        canOverride: caller.mayOverride(schedule.config.matchers),
      });
    }
    const names = new Set(this.overrides.pending().map(({ schedule }) => schedule));
    const orphanedOverrides = [...names]
      .filter((name) => !roster.schedules.has(name))
      .flatMap((name) => this.#overrideViews(name));
    return {
      schedules: views,
      ...(orphanedOverrides.length > 0 && { orphanedOverrides }),
      ...(atMs >= this.overrides.knownSinceMs &&
        conflictsField(await this.#conflictsFrom(roster, atMs))),
    };
  }

  async shifts(name: string, fromMs?: number, toMs?: number): Promise<ShiftsResponse> {
    const roster = this.roster.current;
    const schedule = scheduleNamed(roster, name);
    const startsAtMs = fromMs ?? this.clock.now();
    const endsAtMs = toMs ?? startsAtMs + DEFAULT_PERIOD_MS;
    const maxEndMs = startsAtMs + MAX_PERIOD_DAYS * DAY_MS;
    if (endsAtMs <= startsAtMs || endsAtMs > maxEndMs)
      throw new CodedError(
        'invalid',
        `invalid to: expected a time after from, by at most ${MAX_PERIOD_DAYS} days`,
      );
    const limitMs = toMs ?? maxEndMs;
    const past =
      fromMs === undefined ? [] : await this.past.of(name, { startsAtMs, endsAtMs: limitMs + 1 });
    const views = await this.slices.run(
      shiftViews(roster, schedule, { startsAtMs, endsAtMs }, limitMs, past),
    );
    const shifts = withChecks(views, this.notices.checks(schedule));
    // The record has no conflicts, and today's configuration would misreport them.
    const upcoming = {
      startsAtMs: past.at(-1)?.endsAtMs ?? startsAtMs,
      endsAtMs: Date.parse(views.at(-1)?.endsAt ?? ''),
    };
    const { conflicts } = await this.slices.run(
      findConflicts(
        roster.escalations.filter((each) => involves(each, name)),
        upcoming,
        (each) => roster.overridesOf(each),
      ),
    );
    return { shifts, pagesBackup: roster.pagesBackup(schedule), ...conflictsField(conflicts) };
  }

  feeds(name: string): FeedsResponse['feeds'] {
    return this.feedLinks.list(scheduleNamed(this.roster.current, name));
  }

  async #conflictsFrom(roster: Roster, atMs: number): Promise<readonly Conflict[]> {
    const startsAtMs = Math.floor(atMs / HOUR_MS) * HOUR_MS;
    const key = `${this.overrides.revision} ${startsAtMs}`;
    let cached = this.#conflicts.get(roster);
    if (cached?.key !== key) {
      const period = { startsAtMs, endsAtMs: startsAtMs + HOUR_MS + CONFLICT_HORIZON_MS };
      const found = this.slices.run(
        findConflicts(roster.escalations, period, (name) => roster.overridesOf(name)),
      );
      cached = { key, found };
      this.#conflicts.set(roster, cached);
    }
    return (await cached.found).conflicts
      .filter(({ endsAtMs }) => endsAtMs > atMs)
      .map((each) => ({ ...each, startsAtMs: Math.max(each.startsAtMs, atMs) }));
  }

  #overrideViews(name: string): readonly OverrideView[] {
    const roster = this.roster.current;
    const all = roster.overridesOf(name);
    const swaps = swapIds(all);
    return pendingOf(all, this.clock.now()).map((each) => ({
      ...overrideView(each, {
        swap: swaps.get(each),
        problem: roster.problemOf(each, this.clock.now()),
      }),
      createdAt: toTimestamp(each.recordedAtMs ?? each.createdAtMs),
    }));
  }
}

/** @throws CodedError `not_found` */
export function scheduleNamed(roster: Roster, name: string): Schedule {
  const schedule = roster.schedules.get(name);
  if (schedule !== undefined) return schedule;
  throw new CodedError('not_found', `schedule ${JSON.stringify(name)} not found`);
}

function isPageOutOfScope(config: Schedule['config'], { responderScope }: Actor): boolean {
  if (config.pageLabels === undefined || config.anyResponderCanPage === true) return false;
  return responderScope?.coversAlert(Pairs.of(pageLabels(config.pageLabels))) === false;
}
