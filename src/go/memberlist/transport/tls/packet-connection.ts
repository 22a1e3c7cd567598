import type { Duplex } from 'node:stream';
import { type CodedError, messageOf } from '../../../../base/errors.ts';
import { transportError } from '../transport-error.ts';

/** Limit of queued frames. Further ones are dropped, as UDP packets would be. */
const MAX_QUEUED_FRAMES = 1024;

interface QueuedFrame {
  readonly frame: Uint8Array;
  readonly bytes: number;
}

interface PacketConnectionDeps {
  readonly written: (bytes: number) => void;
  readonly lost: (error: CodedError) => void;
  readonly closed: () => void;
}

/**
 * One-way connection for packets. Each frame is written only after the previous one is flushed, so that it gets a
 * separate TLS record: Alertmanager discards anything else in the same record.
 */
export class PacketConnection {
  readonly #queue: QueuedFrame[] = [];
  readonly #deps: PacketConnectionDeps;
  #socket: Duplex | undefined;
  #isWriting = false;
  #isClosed = false;

  constructor(dial: () => Promise<Duplex>, deps: PacketConnectionDeps) {
    this.#deps = deps;
    void this.#open(dial);
  }

  /** `bytes`: payload size, for metrics. */
  send(frame: Uint8Array, bytes: number): void {
    if (this.#isClosed || this.#queue.length >= MAX_QUEUED_FRAMES) {
      this.#deps.lost(transportError('gossip-busy', 'packet queue full'));
      return;
    }
    this.#queue.push({ frame, bytes });
    this.#write();
  }

  close(error = transportError('gossip-closed', 'the connection is closed')): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#socket?.destroy();
    for (let left = this.#queue.splice(0).length; left > 0; left--) this.#deps.lost(error);
    this.#deps.closed();
  }

  async #open(dial: () => Promise<Duplex>): Promise<void> {
    try {
      const socket = await dial();
      socket.on('error', (error) => this.#fail(error));
      socket.once('end', () => this.close());
      socket.once('close', () => this.close());
      // The peer sends no data, but the socket must be read to see its end.
      socket.resume();
      this.#socket = socket;
      if (this.#isClosed) socket.destroy();
      else this.#write();
    } catch (error) {
      this.#fail(error);
    }
  }

  #fail(error: unknown): void {
    this.close(transportError('gossip-unreachable', messageOf(error), { cause: error }));
  }

  #write(): void {
    if (this.#isWriting || this.#socket === undefined) return;
    const next = this.#queue.shift();
    if (next === undefined) return;
    this.#isWriting = true;
    this.#socket.write(next.frame, (error) => {
      this.#isWriting = false;
      if (error) {
        this.#deps.lost(transportError('gossip-unreachable', messageOf(error), { cause: error }));
        return;
      }
      this.#deps.written(next.bytes);
      this.#write();
    });
  }
}
