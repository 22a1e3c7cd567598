import type { Clock } from '../../../base/clock.ts';
import { finish, type Steps, TimeSlices } from '../../../base/time-slices.ts';
import type { StreamMessage } from '../wire/messages.ts';
import { encodeStream } from '../wire/stream.ts';
import type { StreamDecoder } from '../wire/stream-decoder.ts';

/** Compresses and decompresses stream messages in time slices. A short message never waits behind a long one. */
export class StreamCodec {
  readonly #options: { readonly compress: boolean };
  readonly #slices: TimeSlices;
  #decompressing: Promise<unknown> = Promise.resolve();

  constructor(options: { readonly compress: boolean }, clock: Clock) {
    this.#options = options;
    this.#slices = new TimeSlices(clock);
  }

  async encode(message: StreamMessage): Promise<Uint8Array> {
    const steps = encodeStream(message, this.#options);
    // A job gets one slice per turn of the event loop, which a busy replica's link batch cannot wait for.
    if (message.kind === 'user' && message.expectsResponse === true) return finish(steps);
    const first = steps.next();
    return first.done === true ? first.value : this.#slices.run(steps);
  }

  /** Returns undefined until the message is complete. @throws CodedError, or rejects with one */
  decode(decoder: StreamDecoder, chunk: Uint8Array): Promise<StreamMessage> | undefined {
    const steps = decoder.push(chunk);
    const first = steps.next();
    if (first.done === true) return first.value && Promise.resolve(first.value);
    // One at a time, because each message can expand to 40 MiB.
    const message = this.#decompressing.then(() => this.#slices.run(steps as Steps<StreamMessage>));
    this.#decompressing = message.catch(() => undefined);
    return message;
  }
}
