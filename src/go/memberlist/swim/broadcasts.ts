import { MESSAGE_TYPE } from '../wire/message-types.ts';
import { encodeMessage } from '../wire/write-message.ts';
import type { Alive, Dead, PacketMessage, Suspect } from '../wire/messages.ts';
import type { Endpoint } from '../../../base/endpoint.ts';
import { BroadcastQueue, retransmitLimit } from './broadcast-queue.ts';
import type { MemberRecord, MemberTable } from './member-table.ts';
import type { SwimOptions } from './options.ts';

/** Type byte and part count of a compound message. */
const COMPOUND_HEADER = 2;
/** Length prefix of each part of a compound message. */
const PART_OVERHEAD = 2;
/** Type byte of a user message. */
const USER_OVERHEAD = 1;

/** The two gossip queues. Membership updates take precedence over user messages. */
export class Broadcasts {
  readonly #options: SwimOptions;
  readonly #members: MemberTable;
  readonly #updates: BroadcastQueue;
  readonly #user: BroadcastQueue;

  constructor(options: SwimOptions, members: MemberTable) {
    this.#options = options;
    this.#members = members;
    // One entry per member is normal. The limit keeps made-up names from accumulating.
    this.#updates = new BroadcastQueue(2 * options.maxMembers);
    this.#user = new BroadcastQueue(options.maxUserBroadcasts);
  }

  get length(): number {
    return this.#updates.length + this.#user.length;
  }

  get empty(): boolean {
    return this.length === 0;
  }

  /** Whether the queued messages need more than one packet. */
  get fillsPackets(): boolean {
    const updates = this.#updates.bytes + PART_OVERHEAD * this.#updates.length;
    const user = this.#user.bytes + (PART_OVERHEAD + USER_OVERHEAD) * this.#user.length;
    return updates + user > this.packetCapacity;
  }

  /** Number of queued user messages. */
  get queuedByUser(): number {
    return this.#user.length;
  }

  /** Queues a membership update, replacing an older one with the same name. */
  addUpdate(name: string, message: Alive | Suspect | Dead, finished?: () => void): void {
    this.#updates.add({
      bytes: encodeMessage(message),
      name,
      ...(finished === undefined ? {} : { finished }),
    });
  }

  /** Queues a user message for every member except `receivedFrom`. Returns false if it cannot fit in a packet. */
  addUserMessage(data: Uint8Array, receivedFrom?: Endpoint): boolean {
    if (data.length + PART_OVERHEAD + USER_OVERHEAD > this.packetCapacity) return false;
    const known = receivedFrom && addressOf(receivedFrom);
    this.#user.add({ bytes: data, name: undefined, receivedFrom: known });
    return true;
  }

  /** Records that a member already has this user message. */
  markKnown(data: Uint8Array, from: Endpoint): void {
    this.#user.markKnown(data, addressOf(from));
  }

  pruneUser(max: number): void {
    this.#user.prune(max);
  }

  /** Payload bytes available in a gossip packet. */
  get packetCapacity(): number {
    const { label, packetSize } = this.#options;
    const labelOverhead = label === '' ? 0 : 2 + Buffer.byteLength(label);
    return packetSize - COMPOUND_HEADER - labelOverhead;
  }

  /** The encoded message, plus as much gossip as fits in the same packet. */
  piggyback(message: PacketMessage, to: Endpoint): readonly Uint8Array[] {
    const bytes = encodeMessage(message);
    return this.empty ? [bytes] : [bytes, ...this.take(this.packetCapacity - bytes.length, to)];
  }

  /**
   * Membership updates only: a member considered dead may need to refute one, but user messages would be wasted on
   * it. Alive messages are omitted unless it may be running, because they would introduce this cluster to another
   * installation that has taken over the address.
   */
  takeForDeadMember({ mayBeRunning }: MemberRecord): Uint8Array[] {
    const updates = this.#takeUpdates(this.packetCapacity);
    return mayBeRunning === true
      ? updates
      : updates.filter(([type]) => type !== MESSAGE_TYPE.alive);
  }

  /** Encodes as many messages as fit, and counts them as transmitted. */
  take(maxBytes: number, to: Endpoint): Uint8Array[] {
    const { userRetransmitMultiplier, gossipNodes } = this.#options;
    const taken = this.#takeUpdates(maxBytes);
    const left = taken.reduce((rest, bytes) => rest - bytes.length - PART_OVERHEAD, maxBytes);
    const overhead = PART_OVERHEAD + USER_OVERHEAD;
    if (left <= overhead || this.#user.length === 0) return taken;
    const present = this.#members.present().length;
    const userLimit = retransmitLimit(userRetransmitMultiplier ?? gossipNodes, present);
    const receiver = { address: addressOf(to), others: present - 1 };
    for (const data of this.#user.take(overhead, left, userLimit, receiver))
      taken.push(encodeMessage({ kind: 'user', data }));
    return taken;
  }

  #takeUpdates(maxBytes: number): Uint8Array[] {
    const limit = retransmitLimit(this.#options.retransmitMultiplier, this.#members.size);
    return this.#updates.take(PART_OVERHEAD, maxBytes, limit);
  }
}

function addressOf({ host, port }: Endpoint): string {
  return `${host} ${port}`;
}
