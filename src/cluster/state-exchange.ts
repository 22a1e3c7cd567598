import type { Endpoint } from '../base/endpoint.ts';
import type { Logger } from '../base/logger.ts';
import { finish, forEachInSteps, type Steps } from '../base/time-slices.ts';
import type { ClusterMetrics } from './cluster.metrics.ts';
import { decodeFullState, decodePart, encodeFullState, type Part } from './part.ts';
import type { ReplicatedState } from './record-state.ts';
import type { StateChannel } from './state-channel.ts';

/** memberlist's state limit since 0.6.0, minus room for the envelope. */
const MAX_STATE_BYTES = 20 * 1024 * 1024 - 1024;

interface Registration {
  readonly state: ReplicatedState;
  readonly channel: StateChannel;
}

/** Routes gossip messages and push/pull state by key. Unknown keys are ignored. */
export class StateExchange {
  readonly #states = new Map<string, Registration>();
  readonly #metrics: ClusterMetrics;
  readonly #logger: Logger;

  constructor(metrics: ClusterMetrics, logger: Logger) {
    this.#metrics = metrics;
    this.#logger = logger;
  }

  add(state: ReplicatedState, channel: StateChannel): void {
    this.#states.set(state.key, { state, channel });
  }

  /** Whether no oversized message is queued or in flight. */
  get idle(): boolean {
    return [...this.#states.values()].every(({ channel }) => channel.idle);
  }

  /** Handles a broadcast. `from` is undefined if it arrived on a stream. */
  receiveUpdate(bytes: Uint8Array, from?: Endpoint): void {
    this.#metrics.received('update', bytes.length);
    try {
      finish(this.#merge(decodePart(bytes), { isFullState: false, from }));
    } catch (error) {
      this.#logger.warn('ignoring invalid broadcast from peer', { err: error });
    }
  }

  /** Merges a push/pull. A malformed part does not affect the others. */
  *receiveFullState(bytes: Uint8Array): Steps<void> {
    this.#metrics.received('full_state', bytes.length);
    let parts: readonly Part[] = [];
    try {
      parts = decodeFullState(bytes);
    } catch (error) {
      this.#logger.warn('ignoring invalid state from peer', {
        err: error,
      });
    }
    for (const part of parts) {
      try {
        yield* this.#merge(part, { isFullState: true });
      } catch (error) {
        this.#logger.warn('ignoring invalid state part from peer', {
          key: part.key,
          err: error,
        });
      }
    }
  }

  /** Encodes the local state for a push/pull. */
  *fullState(): Steps<Uint8Array> {
    let remainingBytes = MAX_STATE_BYTES;
    const parts: Part[] = [];
    for (const { state } of this.#states.values()) {
      const pieces = newest(yield* state.encode(), remainingBytes);
      if (pieces.dropped > 0) {
        this.#logger.warn('state too large for push/pull; omitting the oldest records', {
          key: state.key,
          records: pieces.dropped,
        });
      }
      remainingBytes -= pieces.bytes;
      parts.push({ key: state.key, data: yield* concatenated(pieces.kept, pieces.bytes) });
    }
    const encoded = encodeFullState(parts);
    this.#metrics.sent('full_state', 1, encoded.length);
    return encoded;
  }

  /**
   * Merges a part and relays the new records, which the sender may not have delivered to every member. The relay is
   * queued once, whereas Alertmanager queues the whole message once per new record.
   */
  *#merge(
    { key, data }: Part,
    { isFullState, from }: { readonly isFullState: boolean; readonly from?: Endpoint | undefined },
  ): Steps<void> {
    const registration = this.#states.get(key);
    if (registration === undefined) return;
    const { state, channel } = registration;
    const relay = yield* state.merge(data, isFullState);
    if (relay.length === 0) return;
    channel.broadcast(Buffer.concat(relay), from);
    state.relayed(relay.length);
  }
}

function* concatenated(pieces: readonly Uint8Array[], length: number): Steps<Uint8Array> {
  const bytes = new Uint8Array(length);
  let at = 0;
  yield* forEachInSteps(pieces, (piece) => {
    bytes.set(piece, at);
    at += piece.length;
  });
  return bytes;
}

/** The longest suffix of `pieces` that fits in `maxBytes`. */
function newest(
  pieces: readonly Uint8Array[],
  maxBytes: number,
): { readonly kept: readonly Uint8Array[]; readonly dropped: number; readonly bytes: number } {
  let first = pieces.length;
  let bytes = 0;
  for (;;) {
    const next = pieces[first - 1];
    if (next === undefined || bytes + next.length > maxBytes) break;
    bytes += next.length;
    first--;
  }
  return { kept: first === 0 ? pieces : pieces.slice(first), dropped: first, bytes };
}
