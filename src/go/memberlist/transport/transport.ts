import type { StreamMessage } from '../wire/messages.ts';
import type { Endpoint } from '../../../base/endpoint.ts';

/** Callbacks for incoming traffic. Neither may throw. */
export interface TransportHandler {
  /** A raw packet, including its label and wrappers. */
  packet(bytes: Uint8Array, from: Endpoint): void;
  /**
   * Handles a request on an incoming stream and returns the response, if any. The stream is then closed, unless the
   * response is a user message.
   */
  request(message: StreamMessage, from: Endpoint): Promise<StreamMessage | undefined>;
}

/**
 * Packets and streams between members. Packets may be lost, duplicated or reordered. A network error rejects a
 * request or is reported to the observer; it never ends the process.
 */
export interface Transport {
  /** Listen address, with the actual port if 0 was requested. */
  readonly bound: Endpoint;
  /** Starts delivering incoming traffic. */
  start(handler: TransportHandler): void;
  /** Sends a raw packet, best effort. */
  send(to: Endpoint, bytes: Uint8Array): void;
  /**
   * Writes the message on a stream and reads the response: `push/pull` or `error` for `push/pull`, `ack` for `ping`,
   * and `user` for a `user` message with `expectsResponse`. Otherwise resolves to undefined once the message is
   * written. Rejects with a CodedError on failure or after `timeoutMs`.
   */
  request(
    to: Endpoint,
    message: StreamMessage,
    timeoutMs: number,
  ): Promise<StreamMessage | undefined>;
  /** Stops receiving and closes the sockets. */
  close(): Promise<void>;
}
