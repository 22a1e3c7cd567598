import type { Duplex } from 'node:stream';

/** The rest is for requests in progress, incoming connections and files. */
const SHARE_OF_DESCRIPTORS = 0.25;
/** The heap space of a socket and its listeners. */
const BYTES_PER_CONNECTION = 3072;

/**
 * Limits the idle HTTP/1.1 connections of all senders, so that a finished storm holds neither every file descriptor nor the
 * heap space for alerts. Closing them after an `EMFILE` would be too late: Node drops an incoming connection without reporting one.
 */
export class IdleConnections {
  readonly #max: number;
  /** Oldest first. */
  readonly #sockets = new Set<Duplex>();

  constructor(descriptorLimit: number, heapBytes = Infinity) {
    this.#max = Math.min(descriptorLimit * SHARE_OF_DESCRIPTORS, heapBytes / BYTES_PER_CONNECTION);
  }

  /** Closes the oldest connection if there are too many. */
  add(socket: Duplex): void {
    this.#sockets.add(socket);
    for (const oldest of this.#sockets) {
      if (this.#sockets.size <= this.#max) return;
      this.#sockets.delete(oldest);
      oldest.destroy();
    }
  }

  /** Call it when a connection is reused or closed. */
  delete(socket: Duplex): void {
    this.#sockets.delete(socket);
  }
}
