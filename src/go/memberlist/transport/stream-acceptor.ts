import type { Duplex } from 'node:stream';
import type { Clock, Timer } from '../../../base/clock.ts';
import { type Endpoint, formatEndpoint } from '../../../base/endpoint.ts';
import { CodedError, messageOf } from '../../../base/errors.ts';
import type { StreamMessage } from '../wire/messages.ts';
import { StreamDecoder } from '../wire/stream-decoder.ts';
import { ByteBudget } from './byte-budget.ts';
import type { TransportObserver } from './observer.ts';
import { StreamCodec } from './stream-codec.ts';
import { transportError } from './transport-error.ts';
import type { TransportHandler } from './transport.ts';

/** memberlist's limit. Further streams are closed without a response. */
const MAX_STREAMS = 128;
/** Three times the largest stream. */
const MAX_BUFFERED_BYTES = 120 * 1024 * 1024;
/** Errors that get no response, because the client belongs to another cluster or is not a member at all. */
const SILENT_ERRORS: readonly string[] = ['gossip-label', 'gossip-unknown-kind'];

export interface AcceptorOptions {
  readonly label: string;
  readonly compress: boolean;
  /** Timeout of one request and its response. */
  readonly timeoutMs: number;
}

/**
 * Serves the streams that other members open. A stream carries one request and is then closed, as in memberlist. After
 * a peer link batch it stays open for the next request.
 */
export class StreamAcceptor {
  readonly #options: AcceptorOptions;
  readonly #deps: { readonly clock: Clock; readonly observer: TransportObserver };
  readonly #budget: ByteBudget;
  readonly #codec: StreamCodec;
  readonly #open = new Set<Duplex>();
  #handler: TransportHandler | undefined;

  constructor(
    options: AcceptorOptions,
    deps: { readonly clock: Clock; readonly observer: TransportObserver },
    maxBufferedBytes = MAX_BUFFERED_BYTES,
  ) {
    this.#options = options;
    this.#deps = deps;
    this.#budget = new ByteBudget(maxBufferedBytes);
    this.#codec = new StreamCodec(options, deps.clock);
  }

  start(handler: TransportHandler): void {
    this.#handler = handler;
  }

  /** `head`: bytes that the caller has already read from the socket. */
  accept(socket: Duplex, from: Endpoint, head?: Uint8Array): void {
    const { clock, observer } = this.#deps;
    // A socket error is followed by `close`, which reports an incomplete request.
    socket.on('error', () => undefined);
    const handler = this.#handler;
    if (handler === undefined) return void socket.destroy();
    observer.stream('inbound');
    const onError = (error: CodedError): void =>
      observer.failed('inbound', 'stream', formatEndpoint(from), error);
    if (this.#open.size >= MAX_STREAMS) {
      onError(transportError('gossip-busy', `more than ${MAX_STREAMS} concurrent streams`));
      return void socket.destroy();
    }
    this.#open.add(socket);
    socket.once('close', () => this.#open.delete(socket));
    const stream = new AcceptedStream(socket, this.#options, {
      clock,
      budget: this.#budget,
      codec: this.#codec,
      handle: (message) => handler.request(message, from),
      onError,
    });
    stream.start(head);
  }

  close(): void {
    this.#handler = undefined;
    for (const socket of this.#open) socket.destroy();
  }
}

interface StreamDeps {
  readonly clock: Clock;
  readonly budget: ByteBudget;
  readonly codec: StreamCodec;
  readonly handle: (message: StreamMessage) => Promise<StreamMessage | undefined>;
  readonly onError: (error: CodedError) => void;
}

class AcceptedStream {
  readonly #socket: Duplex;
  readonly #options: AcceptorOptions;
  readonly #deps: StreamDeps;
  #decoder: StreamDecoder;
  #timer: Timer | undefined;
  #bufferedBytes = 0;
  /**
   * `responding`: the request is complete, and further input is ignored. `idle`: between two requests. Closing is not an
   * error in either. `done`: the socket may still be flushing.
   */
  #state: 'reading' | 'responding' | 'idle' | 'done' = 'reading';

  constructor(socket: Duplex, options: AcceptorOptions, deps: StreamDeps) {
    this.#socket = socket;
    this.#options = options;
    this.#deps = deps;
    this.#decoder = new StreamDecoder({ label: options.label });
  }

  start(head: Uint8Array | undefined): void {
    const socket = this.#socket;
    this.#restartTimeout();
    socket.on('data', (chunk: Uint8Array) => this.#read(chunk));
    socket.once('end', () => {
      if (this.#state === 'responding') return;
      this.#fail(
        transportError('gossip-broken-off', 'stream ended before the message was complete'),
      );
      // A pending response is flushed first.
      if (!socket.writableEnded) socket.destroy();
    });
    socket.once('close', () => {
      this.#timer?.cancel();
      this.#fail(transportError('gossip-broken-off', 'stream closed unexpectedly'));
    });
    if (head !== undefined && head.length > 0) this.#read(head);
  }

  #restartTimeout(): void {
    this.#timer?.cancel();
    this.#timer = this.#deps.clock.after(this.#options.timeoutMs, () => {
      this.#fail(transportError('gossip-timeout', 'stream timed out'));
      this.#socket.destroy();
    });
  }

  #read(chunk: Uint8Array): void {
    if (this.#state === 'responding' || this.#state === 'done') return;
    if (this.#state === 'idle') this.#restartTimeout();
    this.#state = 'reading';
    if (!this.#deps.budget.reserve(chunk.length)) {
      this.#fail(transportError('gossip-busy', 'buffer limit for incoming streams exceeded'));
      return void this.#socket.destroy();
    }
    this.#bufferedBytes += chunk.length;
    this.#serve(chunk).catch((error: unknown) =>
      this.#reject(error instanceof CodedError ? error : internalError(error)),
    );
  }

  async #serve(chunk: Uint8Array): Promise<void> {
    const { codec, handle } = this.#deps;
    const request = codec.decode(this.#decoder, chunk);
    if (request === undefined) return;
    this.#state = 'responding';
    const response = await handle(await request);
    const bytes = response && (await codec.encode(response));
    this.#releaseBuffer();
    if (response?.kind !== 'user' || !this.#socket.readable) {
      this.#state = 'done';
      this.#socket.end(bytes);
      return;
    }
    this.#state = 'idle';
    this.#decoder = new StreamDecoder({ label: this.#options.label });
    this.#restartTimeout();
    // Receipts are tiny: a full write buffer means that the client sends requests without reading.
    if (!this.#socket.write(bytes)) this.#socket.destroy();
  }

  /** Sends the reason to the client, as memberlist does. */
  async #reject(error: CodedError): Promise<void> {
    if (this.#state === 'responding') this.#deps.onError(error);
    this.#fail(error);
    if (SILENT_ERRORS.includes(error.code)) this.#socket.destroy();
    else this.#socket.end(await this.#deps.codec.encode({ kind: 'error', error: error.message }));
  }

  #fail(error: CodedError): void {
    const wasReading = this.#state === 'reading';
    this.#state = 'done';
    this.#releaseBuffer();
    if (wasReading) this.#deps.onError(error);
  }

  #releaseBuffer(): void {
    this.#deps.budget.release(this.#bufferedBytes);
    this.#bufferedBytes = 0;
  }
}

/** The handler must not throw. If it does, only this stream is lost. */
function internalError(error: unknown): CodedError {
  return new CodedError('gossip-internal', messageOf(error), { cause: error });
}
