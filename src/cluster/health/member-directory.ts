import type { Clock } from '../../base/clock.ts';
import { HOUR_MS } from '../../base/duration.ts';
import type { MemberIdentity } from '../../contract/cluster-health.ts';
import { formatEndpoint } from '../../base/endpoint.ts';
import { sameEndpoint } from '../../go/memberlist/swim/validation.ts';
import { type ClusterMember, isTocsin } from '../membership.ts';
import { causeOf, type Failure, withAttempt } from './failure.ts';
import type { MemberInfo } from './member-info.ts';

/** Limits on the departed members. Documented in docs/internals/limits.md. */
const RETENTION_MS = 6 * HOUR_MS;
const MAX_DEPARTED = 100;

/** All times are monotonic. */
interface Entry {
  member: ClusterMember;
  info?: MemberInfo | undefined;
  state: 'member' | 'left' | 'failed';
  changedAtMs: number;
  readonly firstJoinedAtMs: number;
  /** Whether it first joined after this replica's startup. */
  readonly isNewcomer: boolean;
  /** When it last joined or responded to a probe. */
  lastContactMs: number;
  probeFailure?: Failure | undefined;
  /** The name of the member that has replaced it. */
  successor?: string | undefined;
}

export type KnownMember = Readonly<Entry>;

/** The current and recently departed members, for display and to recognize a rollout. Reconnects do not depend on it. */
export class MemberDirectory {
  readonly #clock: Clock;
  readonly #isStarting: () => boolean;
  /** By member name. */
  readonly #entries = new Map<string, Entry>();

  constructor(clock: Clock, isStarting: () => boolean) {
    this.#clock = clock;
    this.#isStarting = isStarting;
  }

  /** Whether no other member is or was known. */
  get isAlone(): boolean {
    return this.#entries.size <= 1;
  }

  /** Includes this replica. */
  get current(): readonly KnownMember[] {
    return this.#all().filter(({ state }) => state === 'member');
  }

  /** Latest departure first. */
  get departed(): readonly KnownMember[] {
    const oldestMs = this.#clock.monotonic() - RETENTION_MS;
    return this.#all().filter((each) => each.state !== 'member' && each.changedAtMs > oldestMs);
  }

  identityOf({ member, info }: KnownMember): MemberIdentity {
    return {
      name: member.name,
      displayName: this.displayNameOf(member.name) ?? member.name,
      address: formatEndpoint(member.endpoint),
      program: isTocsin(member) ? 'tocsin' : 'alertmanager',
      ...(info && { hostname: info.hostname, version: info.version }),
    };
  }

  /** The name by which people know a member. Undefined unless the member has reported it. */
  displayNameOf(name: string): string | undefined {
    const { member, info } = this.#entries.get(name) ?? {};
    if (member === undefined || info === undefined) return undefined;
    if (info.peerName !== '') return info.peerName;
    const { port } = member.endpoint;
    const isHostShared = [...this.#entries.values()].some(
      (other) => other.info?.hostname === info.hostname && other.member.endpoint.port !== port,
    );
    return isHostShared ? `${info.hostname}:${port}` : info.hostname;
  }

  joined(member: ClusterMember): void {
    const nowMs = this.#clock.monotonic();
    const known = this.#entries.get(member.name);
    const joined = { member, state: 'member', changedAtMs: nowMs } as const;
    if (known !== undefined) {
      // The probe failure stays: a member that advertises a wrong address keeps failing and rejoining.
      const info = isTocsin(member) ? known.info : undefined;
      this.#entries.set(member.name, {
        ...known,
        ...joined,
        info,
        lastContactMs: nowMs,
        successor: undefined,
      });
      return;
    }
    const unreplaced = this.#all().filter(({ successor }) => successor === undefined);
    const predecessor =
      unreplaced.find((each) => sameEndpoint(each.member.endpoint, member.endpoint)) ??
      unreplaced.find(({ state }) => state !== 'member');
    if (predecessor !== undefined) predecessor.successor = member.name;
    const isNewcomer = !this.#isStarting();
    // The members that a starting replica learns of can include its own crashed predecessor.
    const lastContactMs = isNewcomer ? nowMs : -Infinity;
    this.#entries.set(member.name, {
      ...joined,
      firstJoinedAtMs: nowMs,
      isNewcomer,
      lastContactMs,
    });
  }

  updated(member: ClusterMember): void {
    const entry = this.#entries.get(member.name);
    if (entry !== undefined) entry.member = member;
  }

  left(name: string, isAnnounced: boolean): void {
    const entry = this.#entries.get(name);
    if (entry === undefined) return;
    entry.state = isAnnounced ? 'left' : 'failed';
    entry.changedAtMs = this.#clock.monotonic();
    if (isAnnounced) entry.probeFailure = undefined;
    else entry.successor ??= this.#earlySuccessorOf(entry);
    const kept = new Set([...this.current, ...this.departed.slice(0, MAX_DEPARTED)]);
    for (const [key, each] of this.#entries) if (!kept.has(each)) this.#entries.delete(key);
  }

  /** Records the result of a probe, which has succeeded if there is no `error`. */
  probed(name: string, error?: unknown): void {
    const entry = this.#entries.get(name);
    if (entry === undefined) return;
    const nowMs = this.#clock.monotonic();
    entry.probeFailure =
      error === undefined ? undefined : withAttempt(entry.probeFailure, error, nowMs);
    if (error !== undefined && causeOf(error) !== 'udp') return;
    entry.lastContactMs = nowMs;
    // A member and its predecessor at the same address can be learned in either order.
    if (entry.state === 'member') entry.successor = undefined;
  }

  setInfo(name: string, info: MemberInfo | undefined): void {
    const entry = this.#entries.get(name);
    if (entry !== undefined) entry.info = info;
  }

  /** Finds a replacement that joined before the failure was detected. One member makes up for one failure. */
  #earlySuccessorOf({ lastContactMs }: KnownMember): string | undefined {
    const failed = this.departed.filter(({ state }) => state === 'failed');
    return this.current.find(
      ({ member, firstJoinedAtMs }) =>
        firstJoinedAtMs > lastContactMs &&
        !failed.some(({ successor }) => successor === member.name),
    )?.member.name;
  }

  /** Latest change first. */
  #all(): readonly Entry[] {
    return [...this.#entries.values()].sort((a, b) => b.changedAtMs - a.changedAtMs);
  }
}
