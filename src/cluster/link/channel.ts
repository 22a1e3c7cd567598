/** Each priority has its own queue and connection, so `high` never waits behind `bulk`. */
export type Priority = 'high' | 'bulk';

/** Largest message, request or response: the largest record (4 MiB) plus an envelope. */
export const MAX_PAYLOAD_BYTES = 5 * 1024 * 1024;

/**
 * Handlers and settings of a channel. Peers are identified by member name. A handler that throws is logged. Received
 * `data` is a view into its batch: copy it to retain it.
 */
export interface ChannelOptions {
  /** Default: `bulk`. */
  readonly priority?: Priority;
  /** Messages still queued after this time are discarded without `onDropped`. Default: no expiry. */
  readonly ttlMs?: number;
  /** Called at most once per message, in the order of sending. `from` is always in `link.peers`. */
  readonly onMessage?: (data: Uint8Array, from: string) => void;
  /** Returns the response. An error rejects the peer's `request` with the same message. */
  readonly onRequest?: (data: Uint8Array, from: string) => Uint8Array | Promise<Uint8Array>;
  /**
   * The peer may have missed any earlier message: it is new, was unreachable, or restarted. Precedes the first message
   * from that peer.
   */
  readonly onPeerJoined?: (peer: string) => void;
  /** Messages queued for the peer were discarded, and pending requests rejected. */
  readonly onPeerLeft?: (peer: string) => void;
  /**
   * The queue to the peer overflowed and dropped messages of this channel. Called once the peer responds again and the
   * queue has capacity, so the handler can resynchronize immediately.
   */
  readonly onDropped?: (peer: string) => void;
}

/**
 * Sending side of a channel. Pass a `key` with state that is announced repeatedly: a message is skipped if the previous
 * one with that key has the same data and is still unsent, so a slow link does not accumulate repeats.
 */
export interface Channel {
  /**
   * Queues a message; does nothing if `peer` is not in `link.peers`.
   * @throws CodedError `link-too-large`
   */
  send(peer: string, data: Uint8Array, key?: string): void;
  /**
   * Queues a message for every current peer.
   * @throws CodedError `link-too-large`
   */
  broadcast(data: Uint8Array, key?: string): void;
  /**
   * Sends a request, ordered with the channel's messages. Rejects with a CodedError: `link-timeout`, `link-no-peer`,
   * `link-remote` or `link-too-large`. After the first two, the peer may or may not have handled the request.
   */
  request(peer: string, data: Uint8Array, timeoutMs: number): Promise<Uint8Array>;
}
