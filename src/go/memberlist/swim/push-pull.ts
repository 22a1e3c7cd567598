import type { Random } from '../../../base/random.ts';
import type { PushPullMember } from '../wire/messages.ts';
import type { Effects } from './effects.ts';
import type { Member } from './member.ts';
import type { MemberTable } from './member-table.ts';
import type { SwimOptions } from './options.ts';
import { stagger } from './schedule.ts';

/** The interval grows in clusters larger than this. */
const SCALE_FROM = 32;

/** Delay until the next push/pull in a cluster of `n` members. */
export function pushPullDelayMs(intervalMs: number, n: number): number {
  if (n <= SCALE_FROM) return intervalMs;
  return intervalMs * (Math.ceil(Math.log2(n) - Math.log2(SCALE_FROM)) + 1);
}

export interface PushPullDeps {
  readonly options: SwimOptions;
  readonly members: MemberTable;
  readonly effects: Effects;
  readonly random: Random;
}

/** Periodically requests a push/pull with a random member. */
export class PushPullSchedule {
  readonly #deps: PushPullDeps;
  #nextAt = Infinity;

  constructor(deps: PushPullDeps) {
    this.#deps = deps;
  }

  get due(): number {
    return this.#nextAt;
  }

  start(now: number): void {
    const { pushPullIntervalMs } = this.#deps.options;
    if (pushPullIntervalMs > 0) this.#nextAt = now + stagger(pushPullIntervalMs, this.#deps.random);
  }

  tick(now: number): void {
    if (now < this.#nextAt) return;
    const { options, members, effects } = this.#deps;
    this.#nextAt = now + pushPullDelayMs(options.pushPullIntervalMs, members.size);
    const [member] = members.pick(
      1,
      ({ name, state }) => name !== options.name && state === 'alive',
    );
    if (member !== undefined) effects.push({ kind: 'push/pull', member });
  }
}

/** A local or remote member whose versions are checked. */
interface VersionedMember {
  readonly name: string;
  readonly state: string;
  readonly versions: readonly number[];
}

/**
 * Returns why two member lists cannot be merged: a member, dead or alive, uses a version that some alive member does
 * not support. Undefined if they are compatible.
 */
export function incompatibility(
  remote: readonly PushPullMember[],
  local: Iterable<Member>,
): string | undefined {
  const members: VersionedMember[] = [...remote, ...local];
  return (
    versionMismatch(members, 'protocol', 0) ?? versionMismatch(members, 'delegate protocol', 3)
  );
}

/** `at`: index of the minimum, maximum and current version in `versions`. */
function versionMismatch(
  members: readonly VersionedMember[],
  subject: string,
  at: number,
): string | undefined {
  let min = 0;
  let max = 255;
  for (const { state, versions } of members) {
    // A member that announces no versions sets no bounds.
    if (state !== 'alive' || versions.length < 5) continue;
    min = Math.max(min, versions[at] ?? 0);
    max = Math.min(max, versions[at + 1] ?? 0);
  }
  for (const { name, versions } of members) {
    const current = versions.length < 6 ? 0 : (versions[at + 2] ?? 0);
    if (current < min || current > max)
      return `${subject} version ${current} of member ${JSON.stringify(name)} is not within ${min} and ${max}`;
  }
  return undefined;
}
