// Chooses the order of `members` for a rotation that has not started.
import { timestampOf } from '../../../go/zones/local-time.ts';
import type { RotationConfig } from '../../../on-call/schedules/schema.ts';
import { type ChainTurn, RotationChain } from './rotation-chain.ts';

/** The number of cycles that are compared with parallel rotations. Their changes can start one turn apart. */
const COMPARED_CYCLES = 2;

type Members = readonly string[];

export interface OrderRequest {
  readonly kind: 'join' | 'leave';
  readonly person: string;
  /** The chain before the change. */
  readonly chain: RotationChain;
  /** The chains of any schedule that this one adapts to. */
  readonly otherChains: readonly RotationChain[];
  /** The rotation to change, with its previous members. */
  readonly rotation: RotationConfig;
  /** The rotation that ends at its start, before and after the change. */
  readonly predecessor: Readonly<Record<'before' | 'after', RotationConfig>> | undefined;
}

/** Another chain's turn at the same time as the turn with this number. */
interface ParallelTurn extends ChainTurn {
  readonly number: number;
  /** False if one person was on call in both chains in the turn before the change. */
  readonly isStaggered: boolean;
}

/**
 * Continues the predecessor's order, with a new member last. Departs from that order only if it would give the last person on call
 * a second turn, or put one person on call in two staggered rotations.
 */
export function orderMembers(request: OrderRequest): Members {
  const { kind, person, rotation, predecessor } = request;
  const isAdded = kind === 'join' && !rotation.members.includes(person);
  const kept = kind === 'leave' ? without(rotation.members, person) : rotation.members;
  const parallel = parallelTurns(request, isAdded ? [...kept, person] : kept);
  const models = [predecessor?.after, ...parallel.map(({ config }) => config)];
  let preferred = isAdded ? withNewMember(kept, person, models) : kept;
  let previous: string | undefined;
  if (predecessor !== undefined) {
    const [before, after] = [queueAtEnd(predecessor.before), queueAtEnd(predecessor.after)];
    // A successor that was written with another order, or with a second turn, keeps it.
    const wasContinued = continued(rotation.members, before)[0] === rotation.members[0];
    // A join that cancels a leave gives the person their next turn back.
    const isRestored = preferred.at(-1) === person && after[0] === person;
    if (isRestored || (wasContinued && predecessor.before !== predecessor.after))
      preferred = continued(preferred, after);
    if (new Set(rotation.members).size === 1 || rotation.members[0] !== before.at(-1))
      previous = after.at(-1);
  }
  const colleagues = preferred.filter((member) => member !== person);
  const candidates = [
    preferred,
    ...(isAdded
      ? preferred.map((_, i) => colleagues.toSpliced(colleagues.length - i, 0, person))
      : []),
    ...preferred.map((_, i) => rotated(preferred, i)),
  ];
  const overlapsOf = (members: Members): number =>
    parallel.filter(
      (turn) => turn.isStaggered && turn.member === members[turn.number % members.length],
    ).length;
  const [best = preferred] = candidates
    .filter(([first]) => first !== previous)
    .sort((a, b) => overlapsOf(a) - overlapsOf(b));
  return best;
}

/** The members in the order of the turns that would follow `end`, so the last one was on call last. */
export function queueAtEnd({
  startLocalMs,
  endLocalMs,
  everyMs,
  members,
}: RotationConfig): Members {
  if (endLocalMs === undefined || everyMs === undefined) return members;
  return rotated(members, Math.ceil((endLocalMs - startLocalMs) / everyMs) % members.length);
}

export function areParallel(a: RotationConfig, b: RotationConfig): boolean {
  return a.everyMs === b.everyMs && haveSameMembers(a.members, b.members);
}

export function haveSameMembers(a: Members, b: Members): boolean {
  return a.every((member) => b.includes(member)) && b.every((member) => a.includes(member));
}

/** Also merges two turns of a member that only the person separated. */
function without(members: Members, person: string): Members {
  const rest = members.filter((member, i) => {
    const following = rotated(members, i + 1);
    const isMerged =
      following[0] === person && following.find((each) => each !== person) === member;
    return member !== person && !isMerged;
  });
  return rest.length > 0 ? rest : members.filter((member) => member !== person).slice(0, 1);
}

/** Puts the person after the same colleague as the first model that has both, or else last. */
function withNewMember(
  members: Members,
  person: string,
  models: readonly (RotationConfig | undefined)[],
): Members {
  const model = models.find((each) => each?.members.includes(person))?.members ?? [];
  const colleague = rotated(model, model.indexOf(person)).findLast((each) =>
    members.includes(each),
  );
  const position = colleague === undefined ? members.length : members.lastIndexOf(colleague) + 1;
  return members.toSpliced(position, 0, person);
}

/** Starts with the first member who is in the queue. */
function continued(members: Members, queue: Members): Members {
  const next = queue.find((member) => members.includes(member));
  return next === undefined ? members : rotated(members, members.indexOf(next));
}

function rotated(members: Members, count: number): Members {
  return [...members.slice(count), ...members.slice(0, count)];
}

/** The turns of other chains that have the same members and shift length, such as a night or secondary rotation. */
function parallelTurns(
  { chain, otherChains, rotation, predecessor }: OrderRequest,
  members: Members,
): readonly ParallelTurn[] {
  const startsAtMs = timestampOf(rotation.startLocalMs, chain.schedule.zone);
  const lastTurn = chain.turnAt(startsAtMs - 1);
  const lastMember = predecessor && queueAtEnd(predecessor.after).at(-1);
  const alone = new RotationChain(chain.schedule, [{ config: rotation, index: 0, isNew: true }]);
  const turns = alone.turnsFrom(
    startsAtMs,
    rotation.everyMs === undefined ? 0 : COMPARED_CYCLES * members.length,
  );
  const isParallel = (config: RotationConfig): boolean =>
    areParallel(config, { ...rotation, members });
  return otherChains
    .filter(({ rotations }) => rotations.some(({ config }) => isParallel(config)))
    .flatMap((other) => {
      // Handover times can differ, so a weekend is compared with the week that contains it.
      const timed = chain.hasTimeIntervals ? chain : other;
      const turnDuring = (turn: ChainTurn): ChainTurn | undefined =>
        other.turnAt(timed.firstActiveMs(turn) ?? turn.startsAtMs);
      const isStaggered = lastTurn === undefined || turnDuring(lastTurn)?.member !== lastMember;
      return turns.flatMap((turn, number) => {
        const found = turnDuring(turn);
        return found !== undefined && isParallel(found.config)
          ? { ...found, number, isStaggered }
          : [];
      });
    });
}
