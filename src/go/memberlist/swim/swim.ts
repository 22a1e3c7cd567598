import type { Endpoint } from '../../../base/endpoint.ts';
import type { Random } from '../../../base/random.ts';
import type { PacketMessage, PushPullMember } from '../wire/messages.ts';
import { Awareness } from './awareness.ts';
import { Broadcasts } from './broadcasts.ts';
import { Effects, type SwimEffect, type SwimInput } from './effects.ts';
import { Gossiper } from './gossiper.ts';
import { type Handoff, Inbox } from './inbox.ts';
import type { Member } from './member.ts';
import { MemberTable } from './member-table.ts';
import { SwimMembership } from './membership.ts';
import type { SwimOptions } from './options.ts';
import { Prober } from './prober.ts';
import { incompatibility, PushPullSchedule } from './push-pull.ts';
import { Relays } from './relays.ts';
import { Sequence } from './sequence.ts';

/**
 * Messages handled per tick: few enough to interleave pings, but enough for a busy process with few ticks, which
 * would otherwise send notifications that a peer has already logged.
 */
const MESSAGES_PER_TICK = 1024;
/** Members send one ping per packet. The limit prevents traffic amplification. */
const MAX_PINGS_PER_PACKET = 2;

/**
 * SWIM with the Lifeguard extensions, compatible with hashicorp/memberlist, as a state machine. `step` takes an input
 * and returns effects. It has no clock or I/O: the caller sends a `tick` when `due` is reached.
 */
export class Swim {
  readonly #effects = new Effects();
  readonly #members: MemberTable;
  readonly #awareness: Awareness;
  readonly #broadcasts: Broadcasts;
  readonly #membership: SwimMembership;
  readonly #prober: Prober;
  readonly #relays: Relays;
  readonly #gossiper: Gossiper;
  readonly #pushPull: PushPullSchedule;
  readonly #inbox: Inbox;
  readonly #name: string;
  #due = Infinity;
  #overflowing = false;

  constructor(options: SwimOptions, random: Random) {
    const effects = this.#effects;
    const members = new MemberTable(options.maxMembers, random);
    const awareness = new Awareness(options.awarenessMaxMultiplier);
    const broadcasts = new Broadcasts(options, members);
    const membership = new SwimMembership({ options, members, broadcasts, awareness, effects });
    const sequence = new Sequence();
    const shared = {
      options,
      members,
      membership,
      broadcasts,
      awareness,
      sequence,
      effects,
      random,
    };
    this.#name = options.name;
    this.#members = members;
    this.#awareness = awareness;
    this.#broadcasts = broadcasts;
    this.#membership = membership;
    this.#prober = new Prober(shared);
    this.#relays = new Relays(shared);
    this.#gossiper = new Gossiper(shared);
    this.#pushPull = new PushPullSchedule(shared);
    this.#inbox = new Inbox(options.handoffQueueDepth);
  }

  /** Time of the next tick, on the clock passed to `step`. A past time means immediately. */
  get due(): number {
    return this.#due;
  }

  get healthScore(): number {
    return this.#awareness.score;
  }

  /** Number of queued user messages. */
  get queued(): number {
    return this.#broadcasts.queuedByUser;
  }

  /** Drops the most-transmitted user messages until at most `max` are left. */
  prune(max: number): void {
    this.#broadcasts.pruneUser(max);
  }

  /** Alive and suspect members, unordered. */
  members(): readonly Member[] {
    return this.#members.present();
  }

  get hasPeers(): boolean {
    return this.members().some(({ name }) => name !== this.#name);
  }

  /** Member list for a push/pull, including dead and left members. */
  state(): readonly PushPullMember[] {
    return [...this.#members.all()].map(
      ({ name, endpoint, meta, incarnation, state, versions }) => ({
        name,
        endpoint,
        meta,
        incarnation,
        state,
        versions,
      }),
    );
  }

  /** Returns why a remote member list must not be merged, or undefined if it may be. */
  incompatibility(remote: readonly PushPullMember[]): string | undefined {
    return incompatibility(remote, this.#members.all());
  }

  /** `now` is in milliseconds and must never decrease. */
  step(input: SwimInput, now: number): readonly SwimEffect[] {
    this.#handle(input, now);
    this.#due = this.#inbox.empty
      ? Math.min(
          this.#membership.due,
          this.#relays.due,
          this.#prober.due,
          this.#pushPull.due,
          this.#gossiper.due(now),
        )
      : now;
    return this.#effects.take();
  }

  #handle(input: SwimInput, now: number): void {
    switch (input.kind) {
      case 'start':
        this.#start(now);
        break;
      case 'tick':
        this.#tick(now, input.lateSince);
        break;
      case 'packet':
        this.#receive(input.messages, input.from, now);
        break;
      case 'state':
        this.#merge(input.members, now);
        break;
      case 'stream ack':
        this.#prober.streamAck(input.seqNo);
        break;
      case 'broadcast':
        this.#broadcast(input.data, input.receivedFrom);
        break;
      case 'leave':
        this.#membership.leave(now);
        break;
    }
  }

  #start(now: number): void {
    this.#membership.start(now);
    this.#prober.start(now);
    this.#gossiper.start(now);
    this.#pushPull.start(now);
  }

  #tick(now: number, lateSince = now): void {
    for (let handled = 0; handled < MESSAGES_PER_TICK; handled += 1) {
      const message = this.#inbox.pop();
      if (message === undefined) break;
      this.#handleMessage(message, now);
    }
    if (this.#inbox.empty) this.#overflowing = false;
    this.#membership.expire(now, lateSince);
    this.#relays.expire(now);
    this.#prober.tick(now);
    this.#pushPull.tick(now);
    this.#gossiper.tick(now);
  }

  #handleMessage(message: Handoff, now: number): void {
    switch (message.kind) {
      case 'alive':
        this.#membership.alive(message, now);
        break;
      case 'suspect':
        this.#membership.suspect(message, now);
        break;
      case 'dead':
        this.#membership.dead(message, now);
        break;
      case 'user':
        this.#broadcasts.markKnown(message.data, message.from);
        this.#effects.push({ kind: 'deliver', data: message.data, from: message.from });
        break;
    }
  }

  /** Handles pings and acks immediately, and queues everything else. */
  #receive(messages: readonly PacketMessage[], from: Endpoint, now: number): void {
    let pings = 0;
    for (const message of messages) {
      switch (message.kind) {
        case 'ping':
          if (++pings <= MAX_PINGS_PER_PACKET) this.#relays.acknowledge(message, from);
          break;
        case 'indirect ping':
          if (++pings <= MAX_PINGS_PER_PACKET) this.#relays.relay(message, from, now);
          break;
        case 'ack':
          if (!this.#prober.ack(message.seqNo, now)) this.#relays.ack(message.seqNo);
          break;
        case 'nack':
          this.#prober.nack(message.seqNo);
          break;
        case 'alive':
        case 'suspect':
        case 'dead':
          if (!this.#inbox.push(message)) this.#overflow();
          break;
        case 'user':
          if (!this.#inbox.push({ ...message, from })) this.#overflow();
      }
    }
  }

  /** Logs once, until the inbox has drained. */
  #overflow(): void {
    if (this.#overflowing) return;
    this.#overflowing = true;
    this.#effects.log('warn', 'gossip receive queue full; dropping messages');
  }

  #merge(remote: readonly PushPullMember[], now: number): void {
    for (const { name: node, incarnation, state, endpoint, meta, versions } of remote) {
      switch (state) {
        case 'alive':
          this.#membership.alive(
            { kind: 'alive', incarnation, node, endpoint, meta, versions },
            now,
          );
          break;
        case 'left':
          this.#membership.dead({ kind: 'dead', incarnation, node, from: node }, now);
          break;
        case 'suspect':
        case 'dead':
          // A remote `dead` state only raises a suspicion, so that the member can refute it.
          this.#membership.suspect({ kind: 'suspect', incarnation, node, from: this.#name }, now);
          break;
      }
    }
  }

  #broadcast(data: Uint8Array, receivedFrom: Endpoint | undefined): void {
    if (this.#broadcasts.addUserMessage(data, receivedFrom)) return;
    this.#effects.log('error', 'broadcast too large for a packet; dropping it', {
      bytes: data.length,
    });
  }
}
