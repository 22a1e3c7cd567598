import type { Duplex } from 'node:stream';
import type { Clock } from '../../../base/clock.ts';
import { type Endpoint, formatEndpoint } from '../../../base/endpoint.ts';
import { CodedError, messageOf } from '../../../base/errors.ts';
import { labelHeader } from '../wire/label.ts';
import type { StreamMessage } from '../wire/messages.ts';
import { StreamDecoder } from '../wire/stream-decoder.ts';
import { IdleStreams } from './idle-streams.ts';
import { StreamCodec } from './stream-codec.ts';
import { transportError } from './transport-error.ts';

export interface StreamRequest {
  readonly to: Endpoint;
  readonly message: StreamMessage;
  readonly timeoutMs: number;
}

export interface RequesterOptions {
  readonly label: string;
  readonly compress: boolean;
}

/** Sends requests to other members: on a new stream each, except for peer link batches, which reuse streams. */
export class StreamRequester {
  readonly #options: RequesterOptions;
  readonly #clock: Clock;
  readonly #codec: StreamCodec;
  readonly #idle: IdleStreams;
  /** Abort callbacks of the streams in use. */
  readonly #active = new Set<(error: CodedError) => void>();
  #isClosed = false;

  constructor(options: RequesterOptions, clock: Clock) {
    this.#options = options;
    this.#clock = clock;
    this.#codec = new StreamCodec(options, clock);
    this.#idle = new IdleStreams(clock);
  }

  /** `dial` opens a stream, and `writePreamble` precedes its first message. Rejects only with a CodedError. */
  request(
    { to, message, timeoutMs }: StreamRequest,
    dial: () => Duplex,
    writePreamble?: (socket: Duplex) => Promise<void>,
  ): Promise<StreamMessage | undefined> {
    return new Promise((resolve, reject) => {
      const address = formatEndpoint(to);
      const subject = `${message.kind} to ${address}`;
      const isReusable =
        message.kind === 'user' &&
        message.expectsResponse === true &&
        message.needsNewStream !== true;
      let socket: Duplex | undefined;
      // Also runs after the promise has resolved: a stream without a response stays open until the peer has read it.
      const fail = (error: CodedError): void => {
        reject(error);
        release();
        socket?.destroy();
      };
      const timer = this.#clock.after(timeoutMs, () =>
        fail(transportError('gossip-timeout', `${subject}: timed out after ${timeoutMs} ms`)),
      );
      const release = (): void => {
        timer.cancel();
        this.#active.delete(fail);
      };
      this.#active.add(fail);
      try {
        if (this.#isClosed) throw closedError(subject);
        const idle = isReusable ? this.#idle.take(address) : undefined;
        // The permanent listener keeps an error between two requests from ending the process.
        const stream = idle ?? dial().on('error', () => undefined);
        socket = stream;
        const exchange = { socket, subject, message, codec: this.#codec, fail };
        readResponse(exchange, (response) => {
          resolve(response);
          release();
          if (isReusable) this.#idle.add(address, stream);
          else stream.destroy();
        });
        const preamble = idle === undefined ? writePreamble : undefined;
        void writeRequest(exchange, {
          label: this.#options.label,
          preamble,
          onSent: () => resolve(undefined),
        });
      } catch (error) {
        fail(toCodedError(subject, error));
      }
    });
  }

  close(): void {
    this.#isClosed = true;
    this.#idle.close();
    for (const fail of [...this.#active]) fail(closedError('stream'));
  }
}

interface Exchange {
  readonly socket: Duplex;
  /** Prefix of error messages. */
  readonly subject: string;
  readonly message: StreamMessage;
  readonly codec: StreamCodec;
  readonly fail: (error: CodedError) => void;
}

/** The valid kinds of response; empty if the message has no response. */
function responseKinds(message: StreamMessage): readonly StreamMessage['kind'][] {
  switch (message.kind) {
    case 'push/pull':
      return ['push/pull', 'error'];
    case 'ping':
      return ['ack'];
    case 'user':
      return message.expectsResponse === true ? ['user'] : [];
    case 'ack':
    case 'error':
      return [];
  }
}

function readResponse(
  { socket, subject, message, codec, fail }: Exchange,
  onResponse: (response: StreamMessage) => void,
): void {
  const kinds = responseKinds(message);
  const decoder = new StreamDecoder();
  const onError = (error: unknown): void => fail(toCodedError(subject, error));
  const onEnd = (): void =>
    fail(transportError('gossip-broken-off', `${subject}: connection closed without a response`));
  const onDecoded = (response: StreamMessage): void => {
    const detail = response.kind === 'error' ? response.error : response.kind;
    if (kinds.includes(response.kind)) onResponse(response);
    else fail(transportError('gossip-broken-off', `${subject}: unexpected response: ${detail}`));
  };
  const onData = (chunk: Uint8Array): void => {
    if (kinds.length === 0) return;
    try {
      const response = codec.decode(decoder, chunk);
      if (response === undefined) return;
      // The peer closes the stream while its response is decompressed.
      socket.off('data', onData).off('error', onError).off('end', onEnd).off('close', onEnd);
      response.then(onDecoded, onError);
    } catch (error) {
      onError(error);
    }
  };
  socket.on('data', onData).on('error', onError).on('end', onEnd).on('close', onEnd);
}

interface WriteOptions {
  readonly label: string;
  readonly preamble: ((socket: Duplex) => Promise<void>) | undefined;
  /** Called only for a message without a response, once it is flushed. */
  readonly onSent: () => void;
}

async function writeRequest(
  { socket, subject, message, codec, fail }: Exchange,
  { label, preamble, onSent }: WriteOptions,
): Promise<void> {
  try {
    await preamble?.(socket);
    const body = await codec.encode(message);
    const bytes = label === '' ? body : Buffer.concat([labelHeader(label), body]);
    if (responseKinds(message).length === 0) socket.end(bytes, onSent);
    else socket.write(bytes);
  } catch (error) {
    fail(toCodedError(subject, error));
  }
}

function toCodedError(subject: string, error: unknown): CodedError {
  if (error instanceof CodedError) return error;
  return transportError('gossip-unreachable', `${subject}: ${messageOf(error)}`, { cause: error });
}

function closedError(subject: string): CodedError {
  return transportError('gossip-closed', `${subject}: this member is shutting down`);
}
