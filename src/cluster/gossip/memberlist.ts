import { type Endpoint, formatEndpoint } from '../../base/endpoint.ts';
import type { Clock, Timer } from '../../base/clock.ts';
import { CodedError, messageOf } from '../../base/errors.ts';
import type { Logger } from '../../base/logger.ts';
import type { Random } from '../../base/random.ts';
import { wasPaused } from '../pause-detector.ts';
import { isBatch } from '../link/batch.ts';
import type { JoinTarget } from '../membership.ts';
import type { SwimEffect, SwimInput } from '../../go/memberlist/swim/effects.ts';
import { verifyIdentity } from './identity.ts';
import { GuardedDelegate, type MemberlistDelegate } from './memberlist-delegate.ts';
import type { Member } from '../../go/memberlist/swim/member.ts';
import {
  ALERTMANAGER_DEFAULTS,
  type SwimIdentity,
  type SwimConfig,
  type SwimOptions,
} from '../../go/memberlist/swim/options.ts';
import { Swim } from '../../go/memberlist/swim/swim.ts';
import type { Transport } from '../../go/memberlist/transport/transport.ts';
import type { Ping, PushPull, StreamMessage } from '../../go/memberlist/wire/messages.ts';
import { MESSAGE_TYPE } from '../../go/memberlist/wire/message-types.ts';
import { decodePacket, encodePacket } from '../../go/memberlist/wire/packet.ts';
import {
  encodeRecipient,
  isForAnotherMember,
  RECIPIENT_BYTES,
} from '../../go/memberlist/wire/recipient.ts';

const MAX_CONCURRENT_JOINS = 8;
const EMPTY = new Uint8Array();

/** Identity, and overrides of `ALERTMANAGER_DEFAULTS`. */
export interface MemberlistOptions extends SwimIdentity, Partial<SwimConfig> {}

export interface MemberlistDeps {
  readonly transport: Transport;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly delegate: MemberlistDelegate;
}

export interface JoinResult {
  /** Number of endpoints that completed a push/pull. */
  readonly joined: number;
  /** One per failed endpoint, which the message names. */
  readonly errors: readonly Error[];
}

/** Runs the `Swim` state machine: feeds it packets and ticks, and performs its effects. */
export class Memberlist {
  readonly #options: SwimOptions;
  readonly #deps: MemberlistDeps;
  readonly #delegate: GuardedDelegate;
  readonly #swim: Swim;
  #timer: Timer | undefined;
  #timerDue = Infinity;
  #stopped = false;
  #leaving: Promise<void> | undefined;
  #onLeaveSent: (() => void) | undefined;

  constructor(options: MemberlistOptions, deps: MemberlistDeps) {
    const bindPort = deps.transport.bound.port;
    this.#options = { ...ALERTMANAGER_DEFAULTS, ...options, bindPort };
    this.#deps = deps;
    this.#delegate = new GuardedDelegate(deps.delegate, deps.logger);
    const packetSize = this.#options.packetSize - RECIPIENT_BYTES;
    this.#swim = new Swim({ ...this.#options, packetSize }, deps.random);
  }

  /** Starts as a cluster of one, until `join` succeeds or another member joins. */
  start(): void {
    this.#deps.transport.start({
      packet: (bytes, from) => this.#receive(bytes, from),
      request: (message) => this.#handleRequest(message),
    });
    this.#step({ kind: 'start' });
  }

  /** Exchanges the full state with each target; never rejects. */
  async join(targets: readonly JoinTarget[]): Promise<JoinResult> {
    const errors: Error[] = [];
    let joined = 0;
    const pending = [...targets];
    const work = async (): Promise<void> => {
      for (let to = pending.shift(); to !== undefined; to = pending.shift()) {
        try {
          await this.#exchangeState(to, true);
          joined += 1;
          this.#joinEnded(to);
        } catch (error) {
          errors.push(joinError(to, error));
          this.#joinEnded(to, error);
        }
      }
    };
    await Promise.all(Array.from({ length: MAX_CONCURRENT_JOINS }, work));
    return { joined, errors };
  }

  /** Runs a push/pull with a member. */
  fetchState({ name, endpoint }: Pick<Member, 'name' | 'endpoint'>): Promise<void> {
    return this.#exchangeState({ ...endpoint, names: [name] }, false);
  }

  /** Alive and suspect members, including this one unless it has left. Unordered. */
  members(): readonly Member[] {
    return this.#swim.members();
  }

  /** Lifeguard's awareness score: 0 is healthy. */
  get healthScore(): number {
    return this.#swim.healthScore;
  }

  /**
   * Queues a user message for gossip to every member except `receivedFrom`. A message that does not fit in a packet
   * is logged and dropped.
   */
  broadcast(data: Uint8Array, receivedFrom?: Endpoint): void {
    this.#step({ kind: 'broadcast', data, receivedFrom });
  }

  /** Number of queued user messages. */
  get queued(): number {
    return this.#swim.queued;
  }

  /** Drops the most-transmitted user messages until at most `max` are left. */
  prune(max: number): void {
    this.#swim.prune(max);
  }

  /** Sends a user message on a stream; rejects with a CodedError if it cannot be written. */
  async sendReliable(member: Member, data: Uint8Array): Promise<void> {
    const { streamTimeoutMs } = this.#options;
    await this.#deps.transport.request(member.endpoint, { kind: 'user', data }, streamTimeoutMs);
  }

  /** Sends a user message on a stream and reads the response, which only Tocsin sends. */
  async exchange(
    member: Member,
    data: Uint8Array,
    timeoutMs: number,
    { needsNewStream = false } = {},
  ): Promise<Uint8Array> {
    const request = { kind: 'user', data, expectsResponse: true, needsNewStream } as const;
    const response = await this.#deps.transport.request(member.endpoint, request, timeoutMs);
    if (response?.kind !== 'user')
      throw new CodedError('gossip-answer', 'invalid response: expected a user message');
    return response.data;
  }

  /** Announces the leave. Resolves once the announcement is fully retransmitted, or after `timeoutMs`. */
  leave(timeoutMs: number): Promise<void> {
    this.#leaving ??= this.#leave(timeoutMs);
    return this.#leaving;
  }

  /** Closes the transport without announcing a leave. */
  async stop(): Promise<void> {
    this.#stopped = true;
    this.#timer?.cancel();
    this.#onLeaveSent?.();
    await this.#deps.transport.close();
  }

  async #leave(timeoutMs: number): Promise<void> {
    if (this.#stopped) return;
    const { clock, logger } = this.#deps;
    await new Promise<void>((resolve) => {
      const timer = clock.after(timeoutMs, () => {
        logger.warn('timed out announcing the leave; some peers will detect a failure instead', {
          timeoutMs,
        });
        resolve();
      });
      this.#onLeaveSent = () => {
        timer.cancel();
        resolve();
      };
      this.#step({ kind: 'leave' });
      this.#finishLeaveIfAlone();
    });
  }

  #finishLeaveIfAlone(): void {
    if (!this.#swim.hasPeers) this.#onLeaveSent?.();
  }

  #step(input: SwimInput): void {
    if (this.#stopped) return;
    const now = this.#deps.clock.monotonic();
    for (const effect of this.#swim.step(input, now)) this.#perform(effect);
    this.#scheduleTick(now);
  }

  /** Sets the timer for the next tick. An overdue one stays, or each packet would postpone the tick of a starved process. */
  #scheduleTick(now: number): void {
    const { due } = this.#swim;
    if (due === this.#timerDue || this.#timerDue < now || this.#stopped) return;
    this.#timer?.cancel();
    this.#timerDue = due;
    if (due === Infinity) return;
    // Rounded up: a timer that fires slightly early would find nothing due and be set again.
    this.#timer = this.#deps.clock.after(Math.ceil(due - now), () => this.#onTimer(due));
  }

  #onTimer(due: number): void {
    const { clock } = this.#deps;
    if (!wasPaused(clock, due)) this.#tick();
    else this.#timer = clock.after(0, () => this.#tick(due));
  }

  #tick(lateSince?: number): void {
    this.#timerDue = Infinity;
    this.#step({ kind: 'tick', lateSince });
  }

  #receive(bytes: Uint8Array, from: Endpoint): void {
    try {
      const messages = decodePacket(bytes, { label: this.#options.label });
      if (isForAnotherMember(messages, this.#options.name)) return;
      this.#step({ kind: 'packet', messages, from });
      for (const message of messages)
        if (message.kind === 'alive') this.#aliveReceived(message.node);
    } catch (error) {
      this.#deps.logger.debug('dropping invalid packet', { from: formatEndpoint(from), error });
    }
  }

  /** Returns the response to a stream request. A push/pull is merged after the local state has been returned. */
  async #handleRequest(message: StreamMessage): Promise<StreamMessage | undefined> {
    switch (message.kind) {
      case 'ping':
        if (!this.#isNamed(message.node)) return undefined;
        return { kind: 'ack', seqNo: message.seqNo, payload: EMPTY };
      case 'push/pull': {
        const { clock, logger } = this.#deps;
        const response = await this.#localState(message.join);
        const warn = (error: unknown): void => logger.warn('failed to merge push/pull', { error });
        clock.after(0, () => void this.#merge(message, message.join).catch(warn));
        return response;
      }
      case 'user':
        return this.#handleUserMessage(message.data);
      case 'ack':
      case 'error':
        return undefined;
    }
  }

  #isNamed(name: string): boolean {
    if (name === '' || name === this.#options.name) return true;
    return this.#delegate.call((delegate) => delegate.hasAlias(name)) === true;
  }

  #handleUserMessage(data: Uint8Array): StreamMessage | undefined {
    if (!isBatch(data)) {
      this.#delegate.call((delegate) => delegate.message(data));
      return undefined;
    }
    const receipt = this.#delegate.call((delegate) => delegate.linkBatch(data));
    return receipt === undefined ? undefined : { kind: 'user', data: receipt };
  }

  async #exchangeState({ names, ...to }: JoinTarget, join: boolean): Promise<void> {
    const { transport } = this.#deps;
    const { streamTimeoutMs } = this.#options;
    if (names !== undefined)
      await verifyIdentity(transport, { to, names, timeoutMs: streamTimeoutMs });
    const response = await transport.request(to, await this.#localState(join), streamTimeoutMs);
    if (response?.kind === 'error') throw new CodedError('gossip-remote', response.error);
    if (response?.kind !== 'push/pull')
      throw new CodedError('gossip-answer', 'invalid response: expected a push/pull');
    await this.#merge(response, join);
  }

  async #localState(join: boolean): Promise<PushPull> {
    const userState =
      (await this.#delegate.callAsync((delegate) => delegate.localState(join))) ?? EMPTY;
    return { kind: 'push/pull', join, members: this.#swim.state(), userState };
  }

  async #merge({ members, userState }: PushPull, join: boolean): Promise<void> {
    if (this.#stopped) return;
    const problem = this.#swim.incompatibility(members);
    if (problem !== undefined) throw new CodedError('gossip-incompatible', problem);
    this.#step({ kind: 'state', members });
    for (const { name, state } of members) if (state === 'alive') this.#aliveReceived(name);
    if (userState.length > 0)
      await this.#delegate.callAsync((delegate) => delegate.mergeState(userState, join));
  }

  #perform(effect: SwimEffect): void {
    switch (effect.kind) {
      case 'send':
        this.#send(effect);
        break;
      case 'stream ping':
        void this.#streamPing(effect.to, effect.ping, effect.timeoutMs);
        break;
      case 'push/pull':
        void this.#pushPull(effect.member);
        break;
      case 'deliver':
        this.#delegate.call((delegate) => delegate.message(effect.data, effect.from));
        break;
      case 'joined':
        this.#delegate.call((delegate) => delegate.joined(effect.member));
        break;
      case 'updated':
        this.#delegate.call((delegate) => delegate.updated(effect.member));
        break;
      case 'left':
        this.#delegate.call((delegate) =>
          delegate.left(effect.member, effect.member.state === 'left'),
        );
        this.#finishLeaveIfAlone();
        break;
      case 'pinged':
        this.#delegate.call((delegate) => delegate.pinged(effect.member, effect.roundTripMs));
        this.#probed(effect.member.name);
        break;
      case 'stream only':
        this.#probed(
          effect.member.name,
          new CodedError('gossip-udp', 'member is reachable over TCP but not UDP'),
        );
        break;
      case 'conflict':
        this.#delegate.call((delegate) => delegate.conflict(effect.known, effect.other));
        break;
      case 'leave sent':
        this.#onLeaveSent?.();
        break;
      case 'log':
        this.#deps.logger[effect.level](effect.message, effect.fields);
        break;
    }
  }

  #send({ to, recipient, parts, crc }: Extract<SwimEffect, { kind: 'send' }>): void {
    const { label, compress } = this.#options;
    const broadcasts = parts.filter(([type]) => type === MESSAGE_TYPE.user);
    if (broadcasts.length > 0) {
      // The type byte is not part of the payload.
      const bytes = broadcasts.reduce((sum, { length }) => sum + length - 1, 0);
      this.#delegate.call((delegate) => delegate.sentBroadcasts(broadcasts.length, bytes));
    }
    const addressed = recipient === undefined ? parts : [encodeRecipient(recipient), ...parts];
    for (const packet of encodePacket(addressed, { label, compress, crc }))
      this.#deps.transport.send(to, packet);
  }

  #aliveReceived(name: string): void {
    this.#delegate.call((delegate) => delegate.aliveReceived(name));
  }

  #probed(name: string, error?: unknown): void {
    this.#delegate.call((delegate) => delegate.probed(name, error));
  }

  #joinEnded(target: Endpoint, error?: unknown): void {
    this.#delegate.call((delegate) => delegate.joinEnded(target, error));
  }

  async #streamPing(to: Endpoint, ping: Ping, timeoutMs: number): Promise<void> {
    try {
      const response = await this.#deps.transport.request(to, ping, timeoutMs);
      if (response?.kind === 'ack' && response.seqNo === ping.seqNo)
        this.#step({ kind: 'stream ack', seqNo: ping.seqNo });
    } catch (error) {
      this.#probed(ping.node, error);
      this.#deps.logger.debug('stream ping failed', {
        to: formatEndpoint(to),
        error,
      });
    }
  }

  async #pushPull({ name, endpoint }: Member): Promise<void> {
    try {
      await this.fetchState({ name, endpoint });
    } catch (error) {
      this.#deps.logger.warn('push/pull failed', {
        member: name,
        to: formatEndpoint(endpoint),
        error,
      });
    }
  }
}

function joinError(to: Endpoint, cause: unknown): Error {
  const message = `failed to join ${formatEndpoint(to)}: ${messageOf(cause)}`;
  return new CodedError('gossip-join', message, { cause });
}
