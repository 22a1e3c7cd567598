import type { Random } from '../../../base/random.ts';
import type { Broadcasts } from './broadcasts.ts';
import type { Effects } from './effects.ts';
import type { MemberRecord, MemberTable } from './member-table.ts';
import type { SwimOptions } from './options.ts';
import { CRC_VERSION, supportsVersion } from './prober.ts';
import { nextOnGrid, stagger } from './schedule.ts';

export interface GossiperDeps {
  readonly options: SwimOptions;
  readonly members: MemberTable;
  readonly broadcasts: Broadcasts;
  readonly effects: Effects;
  readonly random: Random;
}

/** Sends queued broadcasts to a few random members at a fixed interval. Sleeps while the queue or cluster is empty. */
export class Gossiper {
  readonly #deps: GossiperDeps;
  #nextAt = Infinity;
  #asleep = true;

  constructor(deps: GossiperDeps) {
    this.#deps = deps;
  }

  start(now: number): void {
    const { gossipIntervalMs, gossipNodes } = this.#deps.options;
    if (gossipIntervalMs > 0 && gossipNodes > 0)
      this.#nextAt = now + stagger(gossipIntervalMs, this.#deps.random);
  }

  /** Time of the next round. Call it after every step, so that rounds missed while asleep are skipped. */
  due(now: number): number {
    if (this.#deps.broadcasts.empty || this.#deps.members.size < 2) {
      this.#asleep = true;
      return Infinity;
    }
    if (this.#asleep) {
      this.#asleep = false;
      this.#skipTo(now);
    }
    return this.#nextAt;
  }

  tick(now: number): void {
    if (this.#asleep || now < this.#nextAt) return;
    this.#skipTo(now);
    const { members, options } = this.#deps;
    const receivers = members.pick(options.gossipNodes, (member) => this.#isRecipient(member, now));
    for (let packet = 0; packet < options.gossipPackets; packet += 1) {
      const isMoreLeft = this.#sendRound(receivers);
      if (!isMoreLeft) return;
    }
  }

  /** Sends one packet to each receiver. Returns whether the last one had more pending than fit. */
  #sendRound(receivers: readonly MemberRecord[]): boolean {
    const { broadcasts, effects } = this.#deps;
    let isMoreLeft = false;
    for (const receiver of receivers) {
      if (broadcasts.empty) return false;
      const fillsPackets = broadcasts.fillsPackets;
      const parts =
        receiver.state === 'dead'
          ? broadcasts.takeForDeadMember(receiver)
          : broadcasts.take(broadcasts.packetCapacity, receiver.endpoint);
      if (parts.length === 0) continue;
      isMoreLeft = fillsPackets;
      const crc = supportsVersion(receiver, CRC_VERSION);
      effects.push({ kind: 'send', to: receiver.endpoint, recipient: receiver.name, parts, crc });
    }
    return isMoreLeft;
  }

  #skipTo(now: number): void {
    if (this.#nextAt === Infinity) return;
    this.#nextAt = nextOnGrid(this.#nextAt, this.#deps.options.gossipIntervalMs, now);
  }

  /** Includes recently dead members, so that one wrongly declared dead can refute it. */
  #isRecipient({ name, state, changedAt }: MemberRecord, now: number): boolean {
    const { options } = this.#deps;
    if (name === options.name || state === 'left') return false;
    return state !== 'dead' || now - changedAt <= options.gossipToTheDeadMs;
  }
}
