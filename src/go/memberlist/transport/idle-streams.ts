import type { Duplex } from 'node:stream';
import type { Clock } from '../../../base/clock.ts';

/** Well below the default `--cluster.tcp-timeout`, after which the accepting side closes the stream. */
const IDLE_TIMEOUT_MS = 2000;

/** Streams kept open between peer link batches, to avoid a TCP and TLS handshake for each batch. */
export class IdleStreams {
  readonly #clock: Clock;
  readonly #streams = new Map<Duplex, { readonly address: string; readonly detach: () => void }>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  add(address: string, socket: Duplex): void {
    const discard = (): void => {
      detach();
      socket.destroy();
    };
    const timer = this.#clock.after(IDLE_TIMEOUT_MS, discard);
    const detach = (): void => {
      timer.cancel();
      socket.off('data', discard).off('end', discard).off('close', discard);
      this.#streams.delete(socket);
    };
    socket.on('data', discard).on('end', discard).on('close', discard);
    this.#streams.set(socket, { address, detach });
  }

  /** Removes and returns an open stream to the address, if there is one. */
  take(address: string): Duplex | undefined {
    for (const [socket, stream] of this.#streams) {
      if (stream.address !== address) continue;
      stream.detach();
      return socket;
    }
    return undefined;
  }

  close(): void {
    for (const [socket, { detach }] of this.#streams) {
      detach();
      socket.destroy();
    }
  }
}
