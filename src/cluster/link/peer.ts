import type { Clock } from '../../base/clock.ts';
import { CodedError } from '../../base/errors.ts';
import type { Failure } from '../health/failure.ts';
import type { ClusterMember } from '../membership.ts';
import { type EncodedFrame, UNKNOWN_SESSION } from './batch.ts';
import type { Priority } from './channel.ts';
import { type QueuedMessage, ReplicaLink } from './replica-link.ts';

const MIB = 1024 * 1024;

/** Settings of the send queue of each priority, per peer. */
export const QUEUES = {
  high: { batchDelayMs: 10, maxMessages: 50_000, maxBytes: 16 * MIB },
  bulk: { batchDelayMs: 25, maxMessages: 100_000, maxBytes: 32 * MIB },
} as const satisfies Record<Priority, object>;

export type QueuedFrame = EncodedFrame & QueuedMessage;

export interface PeerDeps {
  readonly clock: Clock;
  readonly transmit: (priority: Priority, frames: readonly EncodedFrame[]) => Promise<void>;
  /** Called for every dropped frame, immediately. */
  readonly onOverflow: (channel: string) => void;
  /** Called once per channel that lost messages, when the queue has recovered. */
  readonly onRecovered: (channel: string) => void;
}

/** Send queues and pending requests for one peer. Replaced when the peer rejoins or restarts. */
export class Peer {
  member: ClusterMember;
  session = UNKNOWN_SESSION;
  /** Set if the last attempt to send a batch failed. */
  failure: Failure | undefined;
  readonly #deps: PeerDeps;
  readonly #queues: Readonly<Record<Priority, ReplicaLink<QueuedFrame>>>;
  /** Completion callbacks by the sequence number of the request. */
  readonly #requests = new Map<number, (result: Uint8Array | CodedError) => void>();
  #isClosed = false;

  constructor(member: ClusterMember, deps: PeerDeps) {
    this.member = member;
    this.#deps = deps;
    this.#queues = { high: this.#createQueue('high'), bulk: this.#createQueue('bulk') };
  }

  get name(): string {
    return this.member.name;
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  get isIdle(): boolean {
    return this.#queues.high.length + this.#queues.bulk.length === 0;
  }

  get queuedBytes(): number {
    return this.#queues.high.bytes + this.#queues.bulk.bytes;
  }

  enqueue(priority: Priority, frame: QueuedFrame): void {
    if (!this.#isClosed) this.#queues[priority].enqueue(frame);
  }

  request(priority: Priority, frame: EncodedFrame, timeoutMs: number): Promise<Uint8Array> {
    const { clock } = this.#deps;
    return new Promise((resolve, reject) => {
      const timer = clock.after(timeoutMs, () => {
        const message = `${frame.channel} request to peer ${this.name} timed out after ${timeoutMs}ms`;
        this.complete(frame.sequence, new CodedError('link-timeout', message));
      });
      this.#requests.set(frame.sequence, (result) => {
        timer.cancel();
        if (result instanceof CodedError) reject(result);
        else resolve(result);
      });
      this.enqueue(priority, { ...frame, expiresAtMs: clock.monotonic() + timeoutMs });
    });
  }

  /** Settles a pending request. A response that arrives after the timeout is ignored. */
  complete(sequence: number, result: Uint8Array | CodedError): void {
    this.#requests.get(sequence)?.(result);
    this.#requests.delete(sequence);
  }

  /** Retries failed batches without waiting for the backoff. */
  resume(): void {
    for (const queue of Object.values(this.#queues)) queue.resume();
  }

  close(): void {
    this.#isClosed = true;
    for (const queue of Object.values(this.#queues)) queue.clear();
    for (const sequence of this.#requests.keys()) this.complete(sequence, noPeerError(this.name));
  }

  #createQueue(priority: Priority): ReplicaLink<QueuedFrame> {
    const { clock, transmit, onOverflow, onRecovered } = this.#deps;
    const overflowedChannels = new Set<string>();
    const queue: ReplicaLink<QueuedFrame> = new ReplicaLink({
      ...QUEUES[priority],
      clock,
      retry: 'backoff',
      transmit: (frames) => transmit(priority, frames),
      onOverflow: ({ kind, channel }) => {
        onOverflow(channel);
        // A dropped request or response surfaces as a timeout instead.
        if (kind === 'message') overflowedChannels.add(channel);
      },
      onAcknowledged: () => {
        if (this.#isClosed || !queue.hasCapacity) return;
        const channels = [...overflowedChannels];
        overflowedChannels.clear();
        for (const channel of channels) onRecovered(channel);
      },
    });
    return queue;
  }
}

export function noPeerError(name: string): CodedError {
  return new CodedError('link-no-peer', `peer ${name} is not connected`);
}
