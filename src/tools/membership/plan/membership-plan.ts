// Computes the rotations of a schedule after a person joins or leaves it.
import { MINUTE_MS } from '../../../base/duration.ts';
import { CodedError } from '../../../base/errors.ts';
import { localTimeOf, timestampOf } from '../../../go/zones/local-time.ts';
import type { Location } from '../../../go/zones/location.ts';
import { periodOf } from '../../../on-call/schedules/rotation.ts';
import type { Schedule } from '../../../on-call/schedules/schedule.ts';
import type { RotationConfig } from '../../../on-call/schedules/schema.ts';
import {
  areParallel,
  haveSameMembers,
  orderMembers,
  type OrderRequest,
  queueAtEnd,
} from './member-order.ts';
import { chainsOf, type ListedRotation, RotationChain } from './rotation-chain.ts';

export interface MembershipChange {
  readonly kind: 'join' | 'leave';
  readonly person: string;
  /** For a join, the member who leaves and whose turns the person gets. */
  readonly replaces?: string | undefined;
  /** Each rotation changes at its first handover at or after this time, which must be in the future. */
  readonly fromMs: number;
  /** The names of the chains to change. Empty selects those that the change applies to. */
  readonly chainNames: readonly string[];
}

export interface ChainChange {
  readonly before: RotationChain;
  readonly after: RotationChain;
  /** The first handover with the new members. */
  readonly startsAtMs: number;
}

export interface MembershipPlan {
  /** The new `rotations`. A successor is directly below its predecessor, so that it has the same precedence. */
  readonly rotations: readonly ListedRotation[];
  /** Empty if no rotation has to change. */
  readonly changes: readonly ChainChange[];
  /** The current and future chains that a join leaves without the person, except those that `chainNames` excludes. */
  readonly skipped: readonly RotationChain[];
  /** Set if the rotations could not be kept staggered without giving someone two turns in a row. */
  readonly overlap: Overlap | undefined;
}

/** A time at which one person has the turns of two chains. */
export interface Overlap {
  readonly member: string;
  readonly memberCount: number;
  readonly atMs: number;
  readonly chainNames: readonly string[];
}

/** `otherSchedules` are only read, to keep a secondary schedule staggered. @throws CodedError that says what to do */
export function planMembership(
  schedule: Schedule,
  change: MembershipChange,
  otherSchedules: readonly Schedule[],
): MembershipPlan {
  const chains = chainsOf(schedule);
  const selected = selectChains(chains, change);
  const foreignChains = otherSchedules.flatMap(chainsOf);
  const plan = changeChains(chains, selected, change, foreignChains);
  if (
    addsTurn(change) &&
    plan.changes.length === 0 &&
    !selected.some((each) => lastOf(each)?.members.includes(change.person))
  )
    throw rejection(
      'no rotation has a handover after that time; add a rotation, or remove its end',
    );
  // Each chain adapts to those before it. With two members, the last one can have no choice.
  if (plan.overlap?.memberCount !== 2) return plan;
  const reversed = changeChains(chains, selected.toReversed(), change, foreignChains);
  return reversed.overlap === undefined ? reversed : plan;
}

function addsTurn({ kind, replaces }: MembershipChange): boolean {
  return kind === 'join' && replaces === undefined;
}

function changeChains(
  all: readonly RotationChain[],
  selected: readonly RotationChain[],
  change: MembershipChange,
  foreignChains: readonly RotationChain[],
): MembershipPlan {
  const changed = new Map<RotationChain, ChainChange>();
  const current = (chain: RotationChain): RotationChain => changed.get(chain)?.after ?? chain;
  for (const [position, before] of selected.entries()) {
    const { schedule } = before;
    const pending = selected.slice(position);
    const otherChains = [
      ...all.filter((each) => !pending.includes(each)).map(current),
      ...foreignChains,
    ];
    const after = new RotationChain(
      schedule,
      change.replaces === undefined
        ? changeChain(before, change, otherChains)
        : replaceMember(before, change.replaces, change),
    );
    const first = after.rotations.find(
      ({ config, isNew }, i) => isNew || config.members !== before.rotations[i]?.config.members,
    );
    if (first === undefined) continue;
    checkNotHidden(before, all);
    changed.set(before, {
      before,
      after,
      startsAtMs: periodOf(first.config, schedule.zone).startsAtMs,
    });
  }
  const rotations = all
    .flatMap((chain) => current(chain).rotations)
    .sort((a, b) => a.index - b.index);
  const changes = all.flatMap((chain) => changed.get(chain) ?? []);
  const skipped = requestedChains(all, change).filter(
    (chain) =>
      addsTurn(change) &&
      !current(chain).rotations.some(
        ({ config }) =>
          config.members.includes(change.person) &&
          periodOf(config, chain.schedule.zone).endsAtMs > change.fromMs,
      ),
  );
  return { rotations, changes, skipped, overlap: findOverlap(changes) };
}

/** Compares the first turn of each new or changed rotation, if it has the same members and shift length as the other chain. */
function findOverlap(changes: readonly ChainChange[]): Overlap | undefined {
  for (const own of changes.filter(({ after }) => after.hasTimeIntervals))
    for (const other of changes.filter(({ after }) => after.name !== own.after.name))
      for (const { config } of own.after.rotations) {
        const turn = own.after.turnAt(periodOf(config, own.after.schedule.zone).startsAtMs);
        const atMs =
          turn && turn.startsAtMs >= own.startsAtMs ? own.after.firstActiveMs(turn) : undefined;
        if (turn === undefined || atMs === undefined || config.members.length === 1) continue;
        const parallel = other.after.turnAt(atMs);
        const wasShared = own.before.turnAt(atMs)?.member === other.before.turnAt(atMs)?.member;
        if (parallel?.member === turn.member && areParallel(parallel.config, config) && !wasShared)
          return {
            member: turn.member,
            memberCount: config.members.length,
            atMs,
            chainNames: [other.after.name, own.after.name],
          };
      }
  return undefined;
}

/** The chains that have not ended by `fromMs`, and match `chainNames`. */
function requestedChains(
  all: readonly RotationChain[],
  { fromMs, chainNames }: MembershipChange,
): readonly RotationChain[] {
  const running = all.filter(({ period }) => period.endsAtMs > fromMs);
  const names = [...new Set(running.map(({ name }) => name))];
  const unknown = chainNames.find((name) => !names.includes(name));
  if (unknown !== undefined)
    throw rejection(
      `invalid --rotation ${JSON.stringify(unknown)}: expected one of ${names.join(', ')}`,
    );
  return running.filter(({ name }) => chainNames.length === 0 || chainNames.includes(name));
}

function selectChains(
  all: readonly RotationChain[],
  change: MembershipChange,
): readonly RotationChain[] {
  const { person, chainNames } = change;
  const named = requestedChains(all, change);
  if (!addsTurn(change)) return named;
  // A temporary rotation, as for a holiday, gets no new member.
  const lasting = named.filter(
    ({ name, period }) =>
      !named.some((each) => each.name === name && each.period.endsAtMs > period.endsAtMs),
  );
  // Neither does one without handovers, unless there is no other.
  const rotating = lasting.filter((chain) => lastOf(chain)?.everyMs !== undefined);
  const chains = rotating.length > 0 ? rotating : lasting;
  if (chainNames.length > 0)
    return lasting.filter(
      (chain) => chains.includes(chain) || !chains.some(({ name }) => name === chain.name),
    );
  const teamOf = (chain: RotationChain): readonly string[] =>
    lastOf(chain)?.members.filter((member) => member !== person) ?? [];
  if (
    chains.every((a) =>
      chains.every((b) => a.name === b.name || haveSameMembers(teamOf(a), teamOf(b))),
    )
  )
    return chains;
  const choices = chains.map(
    (chain) => `\n  --rotation=${chain.name} (${lastOf(chain)?.members.join(', ')})`,
  );
  throw rejection(
    `the rotations have different members; specify one or more to join:${choices.join('')}`,
  );
}

function lastOf({ rotations }: RotationChain): RotationConfig | undefined {
  return rotations.at(-1)?.config;
}

/** An unchanged `members` list keeps its identity. */
function changeChain(
  chain: RotationChain,
  { kind, person, fromMs }: MembershipChange,
  otherChains: readonly RotationChain[],
): readonly ListedRotation[] {
  const result: ListedRotation[] = [];
  let predecessor: OrderRequest['predecessor'];
  for (const listed of chain.rotations) {
    const { config, index } = listed;
    const handoverLocalMs = firstHandover(config, fromMs, chain.schedule.zone);
    const isAffected = config.members.includes(person) === (kind === 'leave');
    if (isAffected && (handoverLocalMs !== undefined || config.endLocalMs === undefined))
      checkChangeable(listed, kind, person);
    let upcoming = handoverLocalMs === config.startLocalMs ? listed : undefined;
    if (isAffected && handoverLocalMs !== undefined && upcoming === undefined) {
      const ended = { ...config, endLocalMs: handoverLocalMs };
      const successor = { ...config, startLocalMs: handoverLocalMs, members: queueAtEnd(ended) };
      result.push({ ...listed, config: ended });
      predecessor = { before: ended, after: ended };
      upcoming = { config: successor, index, isNew: true };
    }
    let changed = listed;
    if (upcoming !== undefined && (isAffected || predecessor?.before !== predecessor?.after)) {
      const rotation = upcoming.config;
      const members = orderMembers({ kind, person, chain, otherChains, rotation, predecessor });
      changed = { ...upcoming, config: { ...rotation, members } };
    }
    result.push(changed);
    predecessor = { before: config, after: changed.config };
  }
  return result;
}

/** Changes only the name, so that every other turn stays where it is. */
function replaceMember(
  { rotations, schedule: { zone } }: RotationChain,
  leaver: string,
  { person, fromMs }: MembershipChange,
): readonly ListedRotation[] {
  const replaced = (members: readonly string[]): readonly string[] =>
    members.map((member) => (member === leaver ? person : member));
  return rotations.flatMap((listed) => {
    const { config, index } = listed;
    // A permanent rotation without handovers would otherwise keep the leaver forever.
    const nextMinuteLocalMs = Math.ceil(localTimeOf(fromMs, zone) / MINUTE_MS) * MINUTE_MS;
    const handoverLocalMs =
      firstHandover(config, fromMs, zone) ??
      (config.endLocalMs === undefined ? nextMinuteLocalMs : undefined);
    if (handoverLocalMs === undefined || !config.members.includes(leaver)) return listed;
    if (config.members.includes(person))
      throw rejection(
        `${JSON.stringify(person)} is already a member of rotations[${index}]; choose a newcomer, or remove ${JSON.stringify(leaver)} with leave`,
      );
    if (handoverLocalMs === config.startLocalMs)
      return { ...listed, config: { ...config, members: replaced(config.members) } };
    const ended = { ...config, endLocalMs: handoverLocalMs };
    const members = replaced(queueAtEnd(ended));
    return [
      { ...listed, config: ended },
      { config: { ...config, startLocalMs: handoverLocalMs, members }, index, isNew: true },
    ];
  });
}

/** The local time of the first turn that starts at or after `fromMs`. Undefined if the rotation has none. */
function firstHandover(config: RotationConfig, fromMs: number, zone: Location): number | undefined {
  const { startLocalMs, endLocalMs = Infinity, everyMs } = config;
  if (timestampOf(startLocalMs, zone) >= fromMs) return startLocalMs;
  if (everyMs === undefined) return undefined;
  // Compares timestamps, because daylight saving time skips and repeats local times.
  const count = Math.floor((localTimeOf(fromMs, zone) - startLocalMs) / everyMs);
  let localMs = startLocalMs + count * everyMs;
  while (timestampOf(localMs, zone) < fromMs) localMs += everyMs;
  return localMs < endLocalMs ? localMs : undefined;
}

function checkChangeable(
  { config, index }: ListedRotation,
  kind: MembershipChange['kind'],
  person: string,
): void {
  if (kind === 'join' && config.everyMs === undefined)
    throw rejection(
      `rotations[${index}] has no handovers; add a shift length to it, such as "every: 1w"`,
    );
  if (kind === 'join' || config.members.some((member) => member !== person)) return;
  // A join skips temporary rotations, and those without handovers.
  const isJoinable = config.everyMs !== undefined && config.endLocalMs === undefined;
  const advice = isJoinable
    ? 'let another person join it first'
    : 'replace the name in its members';
  throw rejection(
    `${JSON.stringify(person)} is the last member of rotations[${index}]; ${advice}, or end or delete that rotation`,
  );
}

/** A successor without an `end` on its predecessor is in another chain, so the turns at its start could not be continued. */
function checkNotHidden(chain: RotationChain, all: readonly RotationChain[]): void {
  const endless = all
    .filter(({ name, period }) => name === chain.name && period.endsAtMs === Infinity)
    .flatMap(({ rotations }) => rotations.slice(-1))
    .sort((a, b) => a.index - b.index);
  const [hidden, later] = endless;
  // A rotation with one member takes its backup from the rotations before it.
  if (hidden === undefined || later === undefined || later.config.members.length === 1) return;
  throw rejection(
    `rotations[${hidden.index}] has no end, but rotations[${later.index}] replaces it; set its end to the start of that rotation, or delete it`,
  );
}

function rejection(message: string): CodedError {
  return new CodedError('invalid_membership_change', message);
}
