import { Injectable } from '@nestjs/common';
import { Clock } from '../../base/clock.ts';
import { DAY_MS, HOUR_MS } from '../../base/duration.ts';
import { CodedError } from '../../base/errors.ts';
import { toTimestamp } from '../../base/time-format.ts';
import type { RecordCollection } from '../../cluster/records/record-collection.ts';
import { Records } from '../../cluster/records/records.ts';
import { type Override, OVERRIDE_KIND, overrideKey } from './override-kind.ts';
import { LOOKBACK_MS } from './roster.ts';
import { covers, overlaps, type Period } from './rotation.ts';
import type { Schedule } from './schedule.ts';

export const INVALID_OVERRIDE = 'override.invalid';

const MAX_DURATION_DAYS = 90;
const MAX_ABSENCE_DAYS = 366;
const MAX_LEAD_DAYS = 366;
/** Per schedule: the current and future overrides, and all records including ended and deleted ones. */
const MAX_PENDING = 1000;
const MAX_STORED = 5000;

export interface OverrideDraft extends Pick<
  Override,
  'id' | 'member' | 'replaces' | 'endsAtMs' | 'createdBy' | 'comment'
> {
  /** Undefined, or a time in the past, means now. */
  readonly startsAtMs: number | undefined;
}

/** A period of duty that `member` gives up. */
export type SwappedShift = Pick<OverrideDraft, 'member' | 'startsAtMs' | 'endsAtMs'>;

interface SwapDraft extends Pick<Override, 'id' | 'createdBy' | 'comment'> {
  readonly first: SwappedShift;
  readonly second: SwappedShift;
}

export interface OverrideChange {
  readonly before: Override | undefined;
  /** The same object as `before` if nothing changed. */
  readonly after: Override;
}

/** Stores the overrides of all schedules and shares them with the other replicas. */
@Injectable()
export class Overrides {
  readonly #records: RecordCollection<Override>;
  readonly #listeners: (() => void)[] = [];
  #revision = 0;
  /** Changes run one at a time, because each is validated against the result of the previous one. */
  #lastChange: Promise<unknown> = Promise.resolve();

  constructor(
    records: Records,
    private readonly clock: Clock,
  ) {
    this.#records = records.collection(OVERRIDE_KIND);
    this.#records.onMerge(() => this.#notify());
  }

  /** Increases with every change. */
  get revision(): number {
    return this.#revision;
  }

  /** Calls `listener` after a change on any replica. */
  onChange(listener: () => void): void {
    this.#listeners.push(listener);
  }

  /** Includes the overrides that have recently ended or been deleted. */
  of(schedule: string): readonly Override[] {
    return [...this.#records.values()].filter((each) => each.schedule === schedule);
  }

  /** The current and future overrides, by start time. Defaults to all schedules. */
  pending(schedule?: string): readonly Override[] {
    const nowMs = this.clock.now();
    return (schedule === undefined ? [...this.#records.values()] : this.of(schedule))
      .filter((each) => isPending(each, nowMs))
      .sort((a, b) => a.startsAtMs - b.startsAtMs || a.createdAtMs - b.createdAtMs);
  }

  /**
   * Creates or replaces an override. Resolves once it is on disk and in effect.
   * @throws CodedError `INVALID_OVERRIDE`, or the error of the write
   */
  put(schedule: Schedule, draft: OverrideDraft): Promise<OverrideChange> {
    return this.#enqueue(async (nowMs) => {
      const change = prepare(schedule, draft, this.of(schedule.config.name), nowMs);
      await this.#save([change], nowMs);
      return change;
    });
  }

  /** Like `put`, but stores nothing. */
  preview(schedule: Schedule, draft: OverrideDraft): Promise<OverrideChange> {
    return this.#enqueue((nowMs) => prepare(schedule, draft, this.of(schedule.config.name), nowMs));
  }

  /** Like `put`, for the overrides `ID.1` and `ID.2`. Stores both or neither. */
  swap(
    schedule: Schedule,
    { id, first, second, ...author }: SwapDraft,
  ): Promise<readonly OverrideChange[]> {
    const draftOf = (shift: SwappedShift, { member }: SwappedShift, n: number): OverrideDraft => ({
      ...shift,
      ...author,
      id: `${id}.${n}`,
      member,
      replaces: shift.member,
    });
    return this.#enqueue(async (nowMs) => {
      const periodOf = ({ startsAtMs = nowMs, endsAtMs }: SwappedShift): Period => ({
        startsAtMs,
        endsAtMs,
      });
      if (first.member === second.member || overlaps(periodOf(first), periodOf(second)))
        throw invalid('invalid swap: expected shifts of two members that do not overlap');
      const all = this.of(schedule.config.name);
      const one = prepare(schedule, draftOf(first, second, 1), all, nowMs);
      const updated = [...all.filter((each) => each.id !== one.after.id), one.after];
      const changes = [one, prepare(schedule, draftOf(second, first, 2), updated, nowMs)];
      await this.#save(changes, nowMs);
      return changes;
    });
  }

  /** Resolves to the override as it was, or to undefined if there is no such current or future override. */
  delete(schedule: string, id: string): Promise<Override | undefined> {
    return this.#enqueue(async (nowMs) => {
      const before = this.#records.get(overrideKey({ schedule, id }));
      if (before === undefined || !isPending(before, nowMs)) return undefined;
      const endsAtMs = Math.max(before.startsAtMs, nowMs);
      const changedAtMs = Math.max(nowMs, before.changedAtMs + 1);
      const after = { ...before, endsAtMs, isDeleted: true, changedAtMs };
      await this.#save([{ before, after }], nowMs);
      return before;
    });
  }

  #enqueue<T>(change: (nowMs: number) => T | Promise<T>): Promise<T> {
    const result = this.#lastChange.then(() => change(this.clock.now()));
    this.#lastChange = result.catch(() => undefined);
    return result;
  }

  async #save(changes: readonly OverrideChange[], nowMs: number): Promise<void> {
    const changed = changes.flatMap(({ before, after }) => (after === before ? [] : [after]));
    if (changed.length === 0) return;
    await this.#records.save(changed, nowMs);
    this.#notify();
  }

  #notify(): void {
    this.#revision++;
    for (const listener of this.#listeners) listener();
  }
}

/** Validates a draft against `all`, the stored overrides of the schedule. */
function prepare(
  schedule: Schedule,
  draft: OverrideDraft,
  all: readonly Override[],
  nowMs: number,
): OverrideChange {
  const stored = all.find(({ id }) => id === draft.id);
  const before = stored !== undefined && isPending(stored, nowMs) ? stored : undefined;
  const after = {
    ...draft,
    schedule: schedule.config.name,
    startsAtMs: startOf(draft, before, nowMs),
    // An edit keeps its precedence. A new override also outranks those of replicas whose clocks are ahead.
    createdAtMs: before?.createdAtMs ?? Math.max(nowMs, ...all.map((each) => each.createdAtMs + 1)),
    isDeleted: false,
    changedAtMs: Math.max(nowMs, (stored?.changedAtMs ?? 0) + 1),
    expiresAtMs: Math.max(draft.endsAtMs + LOOKBACK_MS, stored?.expiresAtMs ?? 0),
  };
  checkMembers(after, schedule, nowMs);
  checkPeriod(after, nowMs);
  if (before !== undefined && hasSameContent(before, after)) return { before, after: before };
  checkAvailability(after, all);
  if (before === undefined) checkCapacity(all, nowMs);
  return { before, after };
}

function isPending({ isDeleted, endsAtMs }: Override, nowMs: number): boolean {
  return !isDeleted && endsAtMs > nowMs;
}

/** An override never rewrites the past. Extending a current one keeps its start. */
function startOf(draft: OverrideDraft, before: Override | undefined, nowMs: number): number {
  const { startsAtMs = nowMs, member, replaces } = draft;
  if (startsAtMs > nowMs) return startsAtMs;
  return before?.member === member && before.replaces === replaces
    ? Math.min(before.startsAtMs, nowMs)
    : nowMs;
}

function hasSameContent(a: Override, b: Override): boolean {
  const fields = ['member', 'replaces', 'startsAtMs', 'endsAtMs', 'comment'] as const;
  return fields.every((field) => a[field] === b[field]);
}

function checkMembers(
  { member, replaces, endsAtMs }: Override,
  schedule: Schedule,
  nowMs: number,
): void {
  const members = schedule.membersAt(nowMs);
  const name = JSON.stringify(member);
  if (!members.includes(member))
    throw invalid(`invalid member ${name}: expected one of ${members.join(', ')}`);
  const leavesAtMs = schedule.leavesAtMs(member);
  if (leavesAtMs < endsAtMs)
    throw invalid(
      `invalid endsAt: the last rotation of ${name} ends at ${toTimestamp(leavesAtMs)}; end the override by then, or add the member to substitutes`,
    );
  const others = schedule.replaceableAt(nowMs).filter((each) => each !== member);
  if (replaces !== undefined && !others.includes(replaces))
    throw invalid(
      `invalid replaces ${JSON.stringify(replaces)}: expected another person of the schedule (${others.join(', ')})`,
    );
}

/** Rejects an override that would never put its member on call. */
function checkAvailability(override: Override, all: readonly Override[]): void {
  const { id, member } = override;
  const absence = all.find(
    (each) => each.id !== id && each.replaces === member && covers(each, override),
  );
  if (absence !== undefined)
    throw invalid(
      `invalid member ${JSON.stringify(member)}: replaced by ${JSON.stringify(absence.member)} for the whole period; shorten or delete override ${absence.id}`,
    );
}

function checkPeriod({ startsAtMs, endsAtMs, replaces }: Override, nowMs: number): void {
  if (endsAtMs <= Math.max(startsAtMs, nowMs))
    throw invalid('invalid endsAt: expected a future time after startsAt');
  const maxDays = replaces === undefined ? MAX_DURATION_DAYS : MAX_ABSENCE_DAYS;
  // Calendar days last an hour longer when daylight saving time ends.
  if (endsAtMs - startsAtMs > maxDays * DAY_MS + HOUR_MS)
    throw invalid(`invalid endsAt: an override lasts at most ${maxDays} days`);
  if (startsAtMs - nowMs > MAX_LEAD_DAYS * DAY_MS)
    throw invalid(`invalid startsAt: expected at most ${MAX_LEAD_DAYS} days from now`);
}

function checkCapacity(all: readonly Override[], nowMs: number): void {
  if (all.filter((each) => isPending(each, nowMs)).length >= MAX_PENDING)
    throw invalid(`too many overrides: a schedule has at most ${MAX_PENDING}; delete one`);
  if (all.length >= MAX_STORED)
    throw invalid(
      `too many overrides: a schedule stores at most ${MAX_STORED}, including ended and deleted ones; replace an existing one`,
    );
}

function invalid(message: string): CodedError {
  return new CodedError(INVALID_OVERRIDE, message);
}
