import type { Alive, Dead, Suspect } from '../wire/messages.ts';
import type { Endpoint } from '../../../base/endpoint.ts';
import type { Awareness } from './awareness.ts';
import type { Broadcasts } from './broadcasts.ts';
import { isValidAlive, sameBytes, sameEndpoint, sameVersions } from './validation.ts';
import type { Effects } from './effects.ts';
import type { Member } from './member.ts';
import { isGone, type MemberRecord, type MemberTable } from './member-table.ts';
import { OWN_VERSIONS, type SwimOptions } from './options.ts';
import { Suspicion, suspicionTimeouts } from './suspicion.ts';

const MAX_INCARNATION = 2 ** 32 - 1;

export interface MembershipDeps {
  readonly options: SwimOptions;
  readonly members: MemberTable;
  readonly broadcasts: Broadcasts;
  readonly awareness: Awareness;
  readonly effects: Effects;
}

/**
 * Applies alive, suspect and dead messages: accepts or ignores them, relays them, and refutes those about this
 * member.
 */
export class SwimMembership {
  readonly #options: SwimOptions;
  readonly #members: MemberTable;
  readonly #broadcasts: Broadcasts;
  readonly #awareness: Awareness;
  readonly #effects: Effects;
  readonly #suspicions = new Map<string, Suspicion>();
  /** The latest member that announced another address under the name of an alive or suspect member. */
  readonly #claimants = new Map<string, Member>();
  #incarnation = 1;
  #leaving = false;
  #hasLoggedFull = false;

  constructor(deps: MembershipDeps) {
    this.#options = deps.options;
    this.#members = deps.members;
    this.#broadcasts = deps.broadcasts;
    this.#awareness = deps.awareness;
    this.#effects = deps.effects;
  }

  /** Earliest suspicion deadline. */
  get due(): number {
    let due = Infinity;
    for (const { deadline } of this.#suspicions.values()) due = Math.min(due, deadline);
    return due;
  }

  /** Adds this member and announces it. */
  start(now: number): void {
    const { name, endpoint, meta } = this.#options;
    const self: MemberRecord = {
      name,
      endpoint,
      meta,
      versions: OWN_VERSIONS,
      incarnation: this.#incarnation,
      state: 'alive',
      changedAt: now,
    };
    this.#members.set(self);
    this.#broadcasts.addUpdate(name, aliveMessage(self));
    this.#effects.push({ kind: 'joined', member: self });
  }

  /** Announces the leave. The `leave sent` effect follows once the announcement is fully retransmitted. */
  leave(now: number): void {
    if (this.#leaving) return;
    this.#leaving = true;
    const { name } = this.#options;
    this.dead({ kind: 'dead', incarnation: this.#incarnation, node: name, from: name }, now);
  }

  alive(message: Alive, now: number): void {
    const isSelf = message.node === this.#options.name;
    if ((isSelf && this.#leaving) || !isValidAlive(message)) return;
    const alive =
      message.endpoint.port === 0
        ? { ...message, endpoint: this.#ownPort(message.endpoint) }
        : message;
    const known = this.#members.get(alive.node);
    if (known === undefined) this.#addMember(alive, now);
    else if (isSelf) this.#handleAliveAboutSelf(alive, known);
    else this.#update(alive, known, now);
  }

  suspect(message: Suspect, now: number): void {
    const known = this.#members.get(message.node);
    if (known === undefined || message.incarnation < known.incarnation) return;
    const running = this.#suspicions.get(message.node);
    if (running !== undefined) {
      if (running.confirm(message.from)) this.#broadcasts.addUpdate(message.node, message);
      return;
    }
    if (known.state !== 'alive') return;
    if (message.node === this.#options.name) {
      this.#refute(known, message.incarnation);
      this.#effects.log('warn', 'refuting a suspect message', { from: message.from });
      return;
    }
    this.#broadcasts.addUpdate(message.node, message);
    this.#members.set({
      ...known,
      incarnation: message.incarnation,
      state: 'suspect',
      changedAt: now,
    });
    const timeouts = suspicionTimeouts(this.#members.size, this.#options);
    this.#suspicions.set(message.node, new Suspicion(message.from, timeouts, now));
  }

  dead(message: Dead, now: number): void {
    const known = this.#members.get(message.node);
    if (known === undefined || message.incarnation < known.incarnation) return;
    this.#suspicions.delete(message.node);
    if (isGone(known)) return;
    if (message.node !== this.#options.name) this.#broadcasts.addUpdate(message.node, message);
    else if (this.#leaving) this.#announceLeave(message);
    else {
      this.#refute(known, message.incarnation);
      this.#effects.log('warn', 'refuting a dead message', { from: message.from });
      return;
    }
    const state = message.node === message.from ? 'left' : 'dead';
    const member = { ...known, incarnation: message.incarnation, state, changedAt: now } as const;
    this.#members.set(member);
    this.#effects.push({ kind: 'left', member });
    this.#contactClaimant(member.name);
  }

  /**
   * Declares members dead whose suspicion has timed out. The time since `lateSince` does not count, because this process
   * could neither send a suspicion nor read its refutation.
   */
  expire(now: number, lateSince: number): void {
    for (const [name, suspicion] of this.#suspicions) {
      suspicion.discount(lateSince, now);
      if (suspicion.deadline > now) continue;
      this.#suspicions.delete(name);
      const member = this.#members.get(name);
      if (member?.state !== 'suspect') continue;
      const { confirmations } = suspicion;
      this.#effects.log('info', 'suspicion timed out; marking member as failed', {
        member: name,
        confirmations,
      });
      const { incarnation } = member;
      this.dead({ kind: 'dead', incarnation, node: name, from: this.#options.name }, now);
    }
  }

  #ownPort(endpoint: Endpoint): Endpoint {
    return { host: endpoint.host, port: this.#options.bindPort };
  }

  /** Incarnations start at 1. */
  #addMember(alive: Alive, now: number): void {
    if (alive.incarnation === 0) return;
    const member = { ...memberOf(alive), changedAt: now };
    const fits = this.#members.set(member);
    if (!fits) {
      if (!this.#hasLoggedFull)
        this.#effects.log('error', 'member limit reached; ignoring new members', {
          max: this.#options.maxMembers,
        });
      this.#hasLoggedFull = true;
      return;
    }
    this.#hasLoggedFull = false;
    this.#broadcasts.addUpdate(alive.node, alive);
    this.#effects.push({ kind: 'joined', member });
  }

  #update(alive: Alive, known: MemberRecord, now: number): void {
    const moved = !sameEndpoint(known.endpoint, alive.endpoint);
    if (moved && !isGone(known)) {
      const other = memberOf(alive);
      this.#claimants.set(alive.node, other);
      this.#effects.push({ kind: 'conflict', known, other });
      return;
    }
    if (alive.incarnation <= known.incarnation && !moved) {
      // After a partition, each side considers the other dead, and must gossip its refutation to it.
      if (known.state === 'dead') this.#members.set({ ...known, mayBeRunning: true });
      return;
    }
    this.#suspicions.delete(alive.node);
    this.#broadcasts.addUpdate(alive.node, alive);
    const changedAt = known.state === 'alive' ? known.changedAt : now;
    const member = { ...memberOf(alive), changedAt };
    this.#members.set(member);
    if (isGone(known)) this.#effects.push({ kind: 'joined', member });
    else if (!sameBytes(known.meta, alive.meta)) this.#effects.push({ kind: 'updated', member });
  }

  /**
   * A member that restarts at another address is rejected until its previous process is declared dead, and does not
   * announce itself again. Its claim may also be outdated, so it gets the name only by responding to a push/pull.
   */
  #contactClaimant(name: string): void {
    const member = this.#claimants.get(name);
    this.#claimants.delete(name);
    if (member !== undefined) this.#effects.push({ kind: 'push/pull', member });
  }

  /** Other members may remember a previous process with this name. */
  #handleAliveAboutSelf(alive: Alive, self: MemberRecord): void {
    if (!sameEndpoint(self.endpoint, alive.endpoint)) {
      this.#effects.push({ kind: 'conflict', known: self, other: memberOf(alive) });
      return;
    }
    if (alive.incarnation < self.incarnation) return;
    const same = sameBytes(alive.meta, self.meta) && sameVersions(alive.versions, self.versions);
    if (alive.incarnation === self.incarnation && same) return;
    this.#refute(self, alive.incarnation);
    this.#effects.log('warn', 'refuting an alive message', {
      incarnation: alive.incarnation,
    });
  }

  /** Broadcasts an alive message with a higher incarnation than the accusation. */
  #refute(self: MemberRecord, accused: number): void {
    this.#incarnation = Math.min(MAX_INCARNATION, Math.max(this.#incarnation, accused) + 1);
    const renewed = { ...self, incarnation: this.#incarnation };
    this.#members.set(renewed);
    this.#awareness.apply(1);
    // Keyed by address, as in memberlist, which leaves the accusation itself in the queue.
    this.#broadcasts.addUpdate(self.endpoint.host, aliveMessage(renewed));
  }

  #announceLeave(message: Dead): void {
    this.#broadcasts.addUpdate(message.node, message, () =>
      this.#effects.push({ kind: 'leave sent' }),
    );
  }
}

function aliveMessage({ incarnation, name, endpoint, meta, versions }: MemberRecord): Alive {
  return { kind: 'alive', incarnation, node: name, endpoint, meta, versions };
}

function memberOf({ node, endpoint, meta, versions, incarnation }: Alive): Member {
  return { name: node, endpoint, meta, versions, incarnation, state: 'alive' };
}
