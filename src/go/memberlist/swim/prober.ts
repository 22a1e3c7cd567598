import type { Random } from '../../../base/random.ts';
import { encodeMessage } from '../wire/write-message.ts';
import type { IndirectPing, Ping } from '../wire/messages.ts';
import type { Awareness } from './awareness.ts';
import type { Broadcasts } from './broadcasts.ts';
import type { Effects } from './effects.ts';
import { isGone, type MemberRecord, type MemberTable } from './member-table.ts';
import type { SwimMembership } from './membership.ts';
import type { SwimOptions } from './options.ts';
import { nextOnGrid, stagger } from './schedule.ts';
import type { Sequence } from './sequence.ts';

/** Protocol versions that introduced stream pings, nacks and checksums. */
const STREAM_PING_VERSION = 3;
const NACK_VERSION = 4;
export const CRC_VERSION = 5;

export interface ProberDeps {
  readonly options: SwimOptions;
  readonly members: MemberTable;
  readonly membership: SwimMembership;
  readonly broadcasts: Broadcasts;
  readonly awareness: Awareness;
  readonly sequence: Sequence;
  readonly effects: Effects;
  readonly random: Random;
}

/** The probe in progress. */
interface Probe {
  readonly target: MemberRecord;
  readonly ping: Ping;
  readonly sentAt: number;
  /** When indirect pings are requested. */
  readonly timeoutAt: number;
  /** When the probe fails. */
  readonly deadline: number;
  readonly sentIndirectPings: boolean;
  readonly expectedNacks: number;
  readonly nacks: number;
  readonly streamAcked: boolean;
}

/**
 * The failure detector. Probes members in turn (directly, then indirectly and over a stream) and suspects those that
 * do not respond.
 */
export class Prober {
  readonly #deps: ProberDeps;
  #probe: Probe | undefined;
  #index = 0;
  #nextAt = Infinity;

  constructor(deps: ProberDeps) {
    this.#deps = deps;
  }

  get due(): number {
    if (this.#probe === undefined) return this.#nextAt;
    const { sentIndirectPings, timeoutAt, deadline } = this.#probe;
    return sentIndirectPings ? deadline : Math.min(timeoutAt, deadline);
  }

  start(now: number): void {
    const { probeIntervalMs } = this.#deps.options;
    if (probeIntervalMs > 0) this.#nextAt = now + stagger(probeIntervalMs, this.#deps.random);
  }

  tick(now: number): void {
    const probe = this.#probe;
    if (probe !== undefined && !probe.sentIndirectPings && now >= probe.timeoutAt)
      this.#pingIndirectly(probe, now);
    if (this.#probe !== undefined && now >= this.#probe.deadline) this.#conclude(this.#probe, now);
    if (this.#probe !== undefined || now < this.#nextAt) return;
    this.#nextAt = nextOnGrid(this.#nextAt, this.#deps.options.probeIntervalMs, now);
    const target = this.#nextTarget(now);
    if (target !== undefined) this.#begin(target, now);
  }

  /** Returns whether the ack belongs to the probe in progress. */
  ack(seqNo: number, now: number): boolean {
    const probe = this.#probe;
    if (probe?.ping.seqNo !== seqNo) return false;
    if (!probe.sentIndirectPings) {
      const member = this.#deps.members.get(probe.target.name) ?? probe.target;
      this.#deps.effects.push({ kind: 'pinged', member, roundTripMs: now - probe.sentAt });
    }
    this.#succeed();
    return true;
  }

  nack(seqNo: number): void {
    if (this.#probe?.ping.seqNo === seqNo)
      this.#probe = { ...this.#probe, nacks: this.#probe.nacks + 1 };
  }

  /** Takes effect at the deadline, because an ack may still arrive in a packet. */
  streamAck(seqNo: number): void {
    if (this.#probe?.ping.seqNo === seqNo) this.#probe = { ...this.#probe, streamAcked: true };
  }

  /** Next live member in probe order. Each wrap-around reaps long-dead members and shuffles the order. */
  #nextTarget(now: number): MemberRecord | undefined {
    const { members, options } = this.#deps;
    let checked = 0;
    while (checked < members.size) {
      const name = members.nameAt(this.#index);
      if (name === undefined) {
        members.reap((record) => this.#isReapable(record, now));
        this.#index = 0;
        continue;
      }
      this.#index += 1;
      checked += 1;
      const record = members.get(name);
      if (record !== undefined && name !== options.name && !isGone(record)) return record;
    }
    return undefined;
  }

  #isReapable(record: MemberRecord, now: number): boolean {
    const { name, gossipToTheDeadMs } = this.#deps.options;
    return isGone(record) && record.name !== name && now - record.changedAt > gossipToTheDeadMs;
  }

  #begin(target: MemberRecord, now: number): void {
    const { options, awareness, sequence, broadcasts, effects } = this.#deps;
    const { name: node, endpoint } = target;
    const source = { ...options.endpoint, node: options.name };
    const ping: Ping = { kind: 'ping', seqNo: sequence.next(), node, source };
    this.#probe = {
      target,
      ping,
      sentAt: now,
      timeoutAt: now + options.probeTimeoutMs,
      deadline: now + awareness.scale(options.probeIntervalMs),
      sentIndirectPings: false,
      expectedNacks: 0,
      nacks: 0,
      streamAcked: false,
    };
    if (target.state === 'alive') {
      const parts = broadcasts.piggyback(ping, endpoint);
      effects.push({ kind: 'send', to: endpoint, parts, crc: false });
      return;
    }
    // A suspect gets the suspicion with the ping, so that it can refute immediately.
    const { incarnation } = target;
    const accusation = encodeMessage({ kind: 'suspect', incarnation, node, from: options.name });
    const parts = [encodeMessage(ping), accusation];
    effects.push({ kind: 'send', to: endpoint, parts, crc: supportsVersion(target, CRC_VERSION) });
  }

  #pingIndirectly(probe: Probe, now: number): void {
    const { options, members, broadcasts, effects } = this.#deps;
    const { target, ping } = probe;
    effects.log('debug', 'ping timed out; trying indirect pings', { member: target.name });
    const helpers = members.pick(
      options.indirectChecks,
      ({ name, state }) => name !== options.name && name !== target.name && state === 'alive',
    );
    let expectedNacks = 0;
    for (const helper of helpers) {
      const nack = supportsVersion(helper, NACK_VERSION);
      if (nack) expectedNacks += 1;
      const message: IndirectPing = {
        ...ping,
        kind: 'indirect ping',
        target: target.endpoint,
        nack,
      };
      const parts = broadcasts.piggyback(message, helper.endpoint);
      effects.push({
        kind: 'send',
        to: helper.endpoint,
        recipient: helper.name,
        parts,
        crc: false,
      });
    }
    const deadline = this.#indirectDeadline(probe, now);
    this.#probe = { ...probe, sentIndirectPings: true, expectedNacks, deadline };
    if (options.streamPings && supportsVersion(target, STREAM_PING_VERSION)) {
      const timeoutMs = Math.max(0, deadline - now);
      effects.push({ kind: 'stream ping', to: target.endpoint, ping, timeoutMs });
    }
  }

  /** If the process was paused past the deadline, the indirect pings still get their full time. */
  #indirectDeadline({ timeoutAt, deadline }: Probe, now: number): number {
    return now < deadline ? deadline : now + Math.max(0, deadline - timeoutAt);
  }

  #conclude(probe: Probe, now: number): void {
    const { awareness, members, membership, effects, options } = this.#deps;
    const { name: node, incarnation } = probe.target;
    if (probe.streamAcked) {
      effects.log(
        'warn',
        'member is reachable over TCP but not UDP; check the network configuration',
        { member: node },
      );
      effects.push({ kind: 'stream only', member: probe.target });
      this.#succeed();
      return;
    }
    this.#probe = undefined;
    const { expectedNacks, nacks } = probe;
    awareness.apply(expectedNacks > 0 ? Math.max(0, expectedNacks - nacks) : 1);
    if (members.get(node)?.state === 'alive')
      effects.log('info', 'probe failed; suspecting member', { member: node });
    membership.suspect({ kind: 'suspect', incarnation, node, from: options.name }, now);
  }

  #succeed(): void {
    this.#probe = undefined;
    this.#deps.awareness.apply(-1);
  }
}

/** Whether the member supports this protocol version. */
export function supportsVersion(member: MemberRecord, version: number): boolean {
  return (member.versions[1] ?? 0) >= version;
}
