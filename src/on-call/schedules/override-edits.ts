import { DAY_MS, HOUR_MS } from '../../base/duration.ts';
import { type CodedError, RejectedChange } from '../../base/errors.ts';
import { heapShareBytes, textBytes } from '../../base/memory/heap-shares.ts';
import { toTimestamp } from '../../base/time/time-format.ts';
import type { ErrorReason } from '../../contract/common.ts';
import { isPending, type Override } from './override-kind.ts';
import type { Schedule } from './schedule.ts';

export const INVALID_OVERRIDE = 'override.invalid';

const MAX_DURATION_DAYS = 90;
const MAX_ABSENCE_DAYS = 366;
const MAX_LEAD_DAYS = 366;
/** Per schedule: the current and future overrides, and all records including ended and deleted ones. */
const MAX_PENDING = 1000;
const MAX_STORED = 5000;
/** The heap space of an override without its comment. */
const OVERRIDE_BYTES = 400;

export interface OverrideDraft extends Pick<
  Override,
  'id' | 'member' | 'replaces' | 'endsAtMs' | 'createdBy' | 'comment' | 'isAbsence' | 'takesBack'
> {
  /** Undefined, or a time in the past, means now. */
  readonly startsAtMs: number | undefined;
}

/** A write of one record. */
export interface OverrideEdit {
  /** Undefined if there was no such current or future override. */
  readonly before: Override | undefined;
  /** The same object as `before` if nothing changed. */
  readonly after: Override;
  /** The elapsed part of the record that `after` overwrites, under a separate ID. */
  readonly elapsed?: Override;
}

export interface EditContext {
  readonly nowMs: number;
  /** How long an override is kept after its end. */
  readonly retentionMs: number;
}

/** Validates a draft against `all`, the stored overrides of the schedule. @throws CodedError `INVALID_OVERRIDE` */
export function putEdit(
  schedule: Schedule,
  draft: OverrideDraft,
  all: readonly Override[],
  { nowMs, retentionMs }: EditContext,
): OverrideEdit {
  const stored = all.find(({ id }) => id === draft.id);
  const before = stored !== undefined && isPending(stored, nowMs) ? stored : undefined;
  const { createdAtMs, recordedAtMs } = before ?? precedenceOf(draft, all, nowMs);
  const after = {
    ...(before?.isAbsence && { isAbsence: true as const }),
    ...draft,
    schedule: schedule.config.name,
    startsAtMs: startOf(draft, before, nowMs),
    createdAtMs,
    ...(recordedAtMs !== undefined && { recordedAtMs }),
    isDeleted: false,
    changedAtMs: Math.max(nowMs, (stored?.changedAtMs ?? 0) + 1),
    expiresAtMs: Math.max(draft.endsAtMs + retentionMs, stored?.expiresAtMs ?? 0),
  };
  checkMembers(after, schedule, nowMs);
  checkPeriod(after, nowMs);
  if (before !== undefined && hasSameContent(before, after)) return { before, after: before };
  const elapsed = stored && elapsedPart(stored, after, nowMs);
  if (before === undefined || elapsed !== undefined) checkCapacity(all, draft.id, nowMs);
  return { before, after, ...(elapsed && { elapsed }) };
}

export function deleteEdit(before: Override, nowMs: number): OverrideEdit {
  const endsAtMs = Math.max(before.startsAtMs, nowMs);
  const changedAtMs = Math.max(nowMs, before.changedAtMs + 1);
  return { before, after: { ...before, endsAtMs, isDeleted: true, changedAtMs } };
}

export function recordsOf({ before, after, elapsed }: OverrideEdit): readonly Override[] {
  if (after === before) return [];
  return elapsed === undefined ? [after] : [after, elapsed];
}

/** The overrides of a schedule as they would be after its edits. */
export function withEdits(
  all: readonly Override[],
  edits: readonly OverrideEdit[],
): readonly Override[] {
  const records = edits.flatMap(recordsOf);
  return [...all.filter(({ id }) => !records.some((each) => each.id === id)), ...records];
}

/**
 * A new override outranks all others, even those of replicas whose clocks are ahead. An absence ranks last instead, so
 * that the covers and swaps that the person has arranged still apply.
 */
function precedenceOf(
  draft: OverrideDraft,
  all: readonly Override[],
  nowMs: number,
): Pick<Override, 'createdAtMs' | 'recordedAtMs'> {
  const lastMs = Math.max(nowMs, ...all.map((each) => (each.recordedAtMs ?? each.createdAtMs) + 1));
  if (draft.isAbsence !== true) return { createdAtMs: lastMs };
  const firstMs = Math.min(nowMs, ...all.map((each) => each.createdAtMs - 1));
  return { createdAtMs: firstMs, recordedAtMs: lastMs };
}

/** Clients cannot choose an ID with `~`. */
function elapsedPart(stored: Override, after: Override, nowMs: number): Override | undefined {
  const { id, startsAtMs } = stored;
  const endsAtMs = Math.min(stored.endsAtMs, nowMs);
  if (endsAtMs <= startsAtMs || after.startsAtMs === startsAtMs) return undefined;
  return { ...stored, id: `${id}~${startsAtMs}`, endsAtMs, isDeleted: true };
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
  const fields = ['member', 'replaces', 'startsAtMs', 'endsAtMs', 'comment', 'isAbsence'] as const;
  return a.takesBack === b.takesBack && fields.every((field) => a[field] === b[field]);
}

function checkMembers(
  { member, replaces, endsAtMs, isAbsence }: Override,
  schedule: Schedule,
  nowMs: number,
): void {
  if (isAbsence === true && member === replaces && schedule.replaceableAt(nowMs).includes(member))
    return;
  const members = schedule.membersAt(nowMs);
  const name = JSON.stringify(member);
  if (!members.includes(member))
    throw invalid(`invalid member ${name}: expected one of ${members.join(', ')}`, {
      type: 'notMember',
      name: member,
    });
  const leavesAtMs = schedule.leavesAtMs(member);
  if (leavesAtMs < endsAtMs)
    throw invalid(
      `invalid endsAt: the last rotation of ${name} ends at ${toTimestamp(leavesAtMs)}; end the override by then, or add the member to substitutes`,
      { type: 'leaves', name: member, at: toTimestamp(leavesAtMs) },
    );
  const others = schedule.replaceableAt(nowMs).filter((each) => each !== member);
  if (replaces !== undefined && !others.includes(replaces))
    throw invalid(
      `invalid replaces ${JSON.stringify(replaces)}: expected another person of the schedule (${others.join(', ')})`,
      { type: replaces === member ? 'samePerson' : 'notMember', name: replaces },
    );
}

function checkPeriod({ startsAtMs, endsAtMs, replaces }: Override, nowMs: number): void {
  if (endsAtMs <= Math.max(startsAtMs, nowMs))
    throw invalid('invalid endsAt: expected a future time after startsAt', { type: 'pastEnd' });
  const maxDays = replaces === undefined ? MAX_DURATION_DAYS : MAX_ABSENCE_DAYS;
  // Calendar days last an hour longer when daylight saving time ends.
  if (endsAtMs - startsAtMs > maxDays * DAY_MS + HOUR_MS)
    throw invalid(`invalid endsAt: an override lasts at most ${maxDays} days`, {
      type: 'tooLong',
      n: maxDays,
    });
  if (startsAtMs - nowMs > MAX_LEAD_DAYS * DAY_MS)
    throw invalid(`invalid startsAt: expected at most ${MAX_LEAD_DAYS} days from now`, {
      type: 'tooFar',
      n: MAX_LEAD_DAYS,
    });
}

function checkCapacity(all: readonly Override[], id: string, nowMs: number): void {
  if (all.filter((each) => each.id !== id && isPending(each, nowMs)).length >= MAX_PENDING)
    throw invalid(`too many overrides: a schedule has at most ${MAX_PENDING}; delete one`, {
      type: 'tooMany',
    });
  if (all.length >= MAX_STORED)
    throw invalid(
      `too many overrides: a schedule stores at most ${MAX_STORED}, including ended and deleted ones; extend an existing one`,
      { type: 'tooMany' },
    );
}

/** Deleting, shortening and extending always fit. @throws CodedError `INVALID_OVERRIDE` */
export function checkHeapShare(
  stored: readonly Override[],
  written: readonly Override[],
  shareBytes = heapShareBytes('overrides'),
): void {
  const isReplaced = ({ schedule, id }: Override): boolean =>
    written.some((each) => each.schedule === schedule && each.id === id);
  const growth = bytesOf(written) - bytesOf(stored.filter(isReplaced));
  if (growth <= 0 || bytesOf(stored) + growth <= shareBytes) return;
  throw invalid(
    `too many overrides: the ${stored.length} of all schedules, including ended and deleted ones, fill their share of the heap; extend an existing one, or raise the server's memory limit`,
    { type: 'tooMany' },
  );
}

function bytesOf(overrides: readonly Override[]): number {
  return overrides.reduce((sum, { comment }) => sum + OVERRIDE_BYTES + textBytes(comment), 0);
}

/** Needs a `reason` if a form of the web UI can cause the error. */
export function invalid(message: string, reason?: ErrorReason): CodedError {
  return new RejectedChange(INVALID_OVERRIDE, message, reason);
}
