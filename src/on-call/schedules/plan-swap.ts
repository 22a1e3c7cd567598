import { toTimestamp } from '../../base/time/time-format.ts';
import type { Steps } from '../../base/time-slices.ts';
import type { ChangePlan, ChangePlanner } from './change-planner.ts';
import { overlappingPairs } from './duty-changes.ts';
import {
  deleteEdit,
  invalid,
  type OverrideDraft,
  type OverrideEdit,
  putEdit,
  withEdits,
} from './override-edits.ts';
import { isPending, type Override } from './override-kind.ts';
import { overlaps } from './rotation.ts';
import type { Schedule } from './schedule.ts';
import { swapIds } from './swaps.ts';

/** A period of duty that `member` gives up. */
type SwappedShift = Pick<OverrideDraft, 'member' | 'startsAtMs' | 'endsAtMs'>;

interface SwapDraft extends Pick<Override, 'id' | 'createdBy' | 'comment'> {
  readonly first: SwappedShift;
  readonly second: SwappedShift;
}

/** Stores the overrides `ID.1` and `ID.2`, or deletes the swap that this one reverses. */
export function* planSwap(
  planner: ChangePlanner,
  schedule: Schedule,
  draft: SwapDraft,
): Steps<ChangePlan> {
  const { id, first, second, ...author } = draft;
  if (first.member === second.member || overlaps(planner.period(first), planner.period(second)))
    throw invalid('invalid swap: expected shifts of two members that do not overlap');
  const { name } = schedule.config;
  const isRepeatedReversal = ({ reversedBy, member }: Override): boolean =>
    reversedBy === id && member === first.member;
  if (planner.stored(name).some(isRepeatedReversal)) return yield* planner.plan([]);
  const members = schedule.membersAt(planner.snapshot.nowMs);
  const edits: OverrideEdit[] = [];
  for (const [field, { member }] of Object.entries({ first, second }))
    if (!members.includes(member))
      throw invalid(
        `invalid ${field}.member ${JSON.stringify(member)}: expected one of ${members.join(', ')}`,
        { type: 'notMember', name: member },
      );
  for (const [n, shift, { member }] of [[1, first, second] as const, [2, second, first] as const]) {
    const half = { ...shift, ...author, id: `${id}.${n}`, member, replaces: shift.member };
    edits.push(putEdit(schedule, half, withEdits(planner.stored(name), edits), planner.snapshot));
  }
  if (edits.every(({ before, after }) => before === after)) return yield* planner.plan(edits);
  const reversal = reversalOf(planner, name, draft);
  if (reversal.length > 0 && (yield* swapProblem(planner, schedule, draft, reversal)) === undefined)
    return yield* planner.plan(reversal);
  const problem = yield* swapProblem(planner, schedule, draft, edits);
  if (problem !== undefined) throw problem;
  return yield* planner.plan(edits);
}

/** Deleting a swap instead of adding its reverse also restores the backups. */
function reversalOf(
  planner: ChangePlanner,
  schedule: string,
  { id, first, second }: SwapDraft,
): readonly OverrideEdit[] {
  const { nowMs } = planner.snapshot;
  const swaps = swapIds(planner.stored(schedule));
  const gave = (half: Override, shift: SwappedShift): boolean =>
    isPending(half, nowMs) &&
    half.member === shift.member &&
    half.endsAtMs === shift.endsAtMs &&
    planner.period(half).startsAtMs === planner.period(shift).startsAtMs;
  const halves = [...swaps.keys()].filter((half) => gave(half, first) || gave(half, second));
  const pair = [...Map.groupBy(halves, (half) => swaps.get(half)).values()].find(
    ({ length }) => length === 2,
  );
  return (pair ?? []).map((half) => ({
    before: half,
    after: { ...deleteEdit(half, nowMs).after, reversedBy: id },
  }));
}

/** Undefined if each member is on call in their period, and `edits` give all of that time to the other. */
function* swapProblem(
  planner: ChangePlanner,
  schedule: Schedule,
  { id, first, second }: SwapDraft,
  edits: readonly OverrideEdit[],
): Steps<Error | undefined> {
  const stored = planner.stored(schedule.config.name);
  const current = stored.filter((each) => each.id !== `${id}.1` && each.id !== `${id}.2`);
  const proposed = withEdits(stored, edits);
  const sides = [['first', first, second] as const, ['second', second, first] as const];
  for (const [field, shift, { member }] of sides) {
    const period = planner.period(shift);
    let isOnCall = false;
    const pairs = overlappingPairs(
      schedule.segments(period, current),
      schedule.segments(period, proposed),
    );
    for (const [before, after] of pairs) {
      yield;
      if (before.member !== shift.member) continue;
      isOnCall = true;
      if (after.member === member) continue;
      const at = toTimestamp(Math.max(before.startsAtMs, after.startsAtMs));
      return invalid(
        `invalid ${field}: ${JSON.stringify(member)} is absent or replaced at ${at}; shorten or delete that override`,
        { type: 'unavailable', name: member, at },
      );
    }
    if (!isOnCall)
      return invalid(
        `invalid ${field}: ${JSON.stringify(shift.member)} is not on call in this period`,
        { type: 'noShift', name: shift.member },
      );
  }
  return undefined;
}
