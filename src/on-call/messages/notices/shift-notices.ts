import { Injectable } from '@nestjs/common';
import { Clock } from '../../../base/clock.ts';
import { HOUR_MS } from '../../../base/duration.ts';
import type { RecordCollection } from '../../../cluster/records/record-collection.ts';
import { Records } from '../../../cluster/records/records.ts';
import { linkedGroup } from '../../acknowledgements/links.ts';
import { ActiveRoster } from '../../readers/active-roster.ts';
import { Overrides } from '../../schedules/overrides.ts';
import { contains, type Period } from '../../schedules/rotation.ts';
import type { Schedule } from '../../schedules/schedule.ts';
import {
  canceledReminders,
  leadMs,
  MAX_COVERED_MS,
  newlyDue,
  type NoticeState,
  recordOf,
} from './due.ts';
import { type MemberShift, memberShifts } from './member-shifts.ts';
import { type Confirmation, NOTICE_KIND, noticeKey, type NoticeRecord } from './notice-kind.ts';
import type { NoticeConfig } from '../../schedules/notices-schema.ts';

const CACHE_TTL_MS = HOUR_MS;

/** A notice that has become due, and whose shift is current, upcoming or canceled. */
export interface OpenNotice {
  readonly schedule: Schedule;
  readonly config: NoticeConfig;
  readonly shift: MemberShift;
  readonly record: NoticeRecord;
  /** When a check becomes overdue. Infinity for other notices. */
  readonly deadlineMs: number;
}

export interface ShiftCheck extends OpenNotice {
  readonly status: 'pending' | 'overdue' | 'confirmed';
}

interface CachedShifts extends Period {
  readonly revision: number;
  /** When this schedule was first read with this revision of the overrides. */
  readonly changedAtMs: number;
  readonly shifts: readonly MemberShift[];
  readonly recentShifts: readonly MemberShift[];
}

/** The notices that have become due on any replica, and the confirmations of checks. */
@Injectable()
export class ShiftNotices {
  readonly #records: RecordCollection<NoticeRecord>;
  readonly #shifts = new WeakMap<Schedule, CachedShifts>();
  /** Confirmations run one at a time, so that each sees the result of the previous one. */
  #lastWrite: Promise<unknown> = Promise.resolve();

  constructor(
    records: Records,
    private readonly roster: ActiveRoster,
    private readonly overrides: Overrides,
    private readonly clock: Clock,
  ) {
    this.#records = records.collection(NOTICE_KIND);
  }

  /** The schedules that have notices. */
  get schedules(): readonly Schedule[] {
    return [...this.roster.current.schedules.values()].filter(
      ({ config: { notices = [] } }) => notices.length > 0,
    );
  }

  get hasRecords(): boolean {
    return this.#records.size > 0;
  }

  recordDue(schedule: Schedule): void {
    for (const state of this.#states(schedule))
      for (const record of newlyDue(state, schedule.intervals))
        this.#records.put(record, state.nowMs);
  }

  open(schedule: Schedule): readonly OpenNotice[] {
    return this.#states(schedule).flatMap((state) => {
      const { config } = state;
      const notices = state.shifts.flatMap((shift) => {
        const record = recordOf(shift, state);
        if (record === undefined || record.isCanceled) return [];
        const deadlineMs = record.dueAtMs + (config.confirm?.withinMs ?? Infinity);
        return { schedule, config, shift, record, deadlineMs };
      });
      const cancellations = canceledReminders(state)
        .filter(({ isCanceled }) => isCanceled)
        .map((record) => ({
          schedule,
          config,
          shift: canceledShift(record),
          record,
          deadlineMs: Infinity,
        }));
      return [...notices, ...cancellations];
    });
  }

  checks(schedule: Schedule): readonly ShiftCheck[] {
    return this.open(schedule).flatMap((notice): ShiftCheck[] => {
      if (notice.config.confirm === undefined) return [];
      const unconfirmed = this.clock.now() < notice.deadlineMs ? 'pending' : 'overdue';
      return [{ ...notice, status: notice.record.confirmation ? 'confirmed' : unconfirmed }];
    });
  }

  /** The check that a link leads to, or `obsolete` if its shift has changed or ended. Undefined for a link to alerts. */
  linkedCheck(groups: ReadonlySet<string>): ShiftCheck | 'obsolete' | undefined {
    const record = [...this.#records.values()].find((each) =>
      groups.has(linkedGroup(noticeKey(each))),
    );
    if (record === undefined) return undefined;
    const schedule = this.roster.current.schedules.get(record.schedule);
    return (schedule && this.checks(schedule).find((each) => each.record === record)) ?? 'obsolete';
  }

  /** Resolves to false if the check already has a confirmation. */
  confirm({ record }: ShiftCheck, author: Omit<Confirmation, 'atMs'>): Promise<boolean> {
    const result = this.#lastWrite.then(async () => {
      if (this.#records.get(noticeKey(record))?.confirmation !== undefined) return false;
      const atMs = Math.floor(this.clock.now());
      await this.#records.save([{ ...record, confirmation: { ...author, atMs } }], atMs);
      return true;
    });
    this.#lastWrite = result.catch(() => undefined);
    return result;
  }

  #states(schedule: Schedule): readonly NoticeState[] {
    const { name, notices = [] } = schedule.config;
    if (notices.length === 0) return [];
    const nowMs = Math.floor(this.clock.now());
    const { shifts: cached, recentShifts, changedAtMs } = this.#shiftsOf(schedule, nowMs);
    const shifts = cached.filter(({ endsAtMs }) => endsAtMs > nowMs);
    const all = [...this.#records.values()].filter((record) => record.schedule === name);
    return notices.map((config) => {
      const records = all.filter(({ notice }) => notice === config.name);
      return { schedule: name, config, shifts, recentShifts, changedAtMs, records, nowMs };
    });
  }

  #shiftsOf(schedule: Schedule, nowMs: number): CachedShifts {
    const { revision } = this.overrides;
    const cached = this.#shifts.get(schedule);
    if (cached?.revision === revision && contains(cached, nowMs)) return cached;
    const { notices = [] } = schedule.config;
    const valid = { startsAtMs: nowMs, endsAtMs: nowMs + CACHE_TTL_MS };
    const endsAtMs = valid.endsAtMs + Math.max(...notices.map(leadMs));
    const shifts = memberShifts(this.roster.current, schedule, { ...valid, endsAtMs });
    const recent = { startsAtMs: nowMs - MAX_COVERED_MS, endsAtMs };
    const recentShifts = memberShifts(this.roster.current, schedule, recent);
    const changedAtMs = cached?.revision === revision ? cached.changedAtMs : nowMs;
    const result = { ...valid, revision, changedAtMs, shifts, recentShifts };
    this.#shifts.set(schedule, result);
    return result;
  }
}

function canceledShift({ member, startsAtMs, endsAtMs }: NoticeRecord): MemberShift {
  const unknown = {
    continues: false,
    isUnreachable: false,
    previous: undefined,
    breakMs: Infinity,
  };
  return { member, startsAtMs, endsAtMs, ...unknown };
}
