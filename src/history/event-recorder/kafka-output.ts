import { Backoff } from '../../base/backoff.ts';
import { type Clock, sleep } from '../../base/clock.ts';
import type { Random } from '../../base/random.ts';
import { orAborted } from '../../base/timeout.ts';
import type { EventRecorderMetrics } from './event-recorder.metrics.ts';
import type { KafkaReply } from './kafka-messages.ts';
import type { EncodedEvent, EventOutput } from './output.ts';
import type { OutputProblems } from './output-problems.ts';
import type { EventKafka } from './schema.ts';
import { WaitingEvents } from './waiting-events.ts';

/** As in Alertmanager. */
export const DEFAULT_BUFFER_SIZE = 1024;
/** Alertmanager's client buffers this many events in addition to `buffer_size`. */
const CLIENT_BUFFER_SIZE = 10_000;
/** Brokers accept 1 MB per request by default. */
const MAX_BATCH_BYTES = 512 * 1024;
const RETRY = { initialMs: 500, factor: 2, jitter: 0.5, maxMs: 5000 };

/** Sends events to a topic. */
export interface KafkaClient {
  /** Never rejects. */
  send(events: readonly string[]): Promise<KafkaReply>;
  close(): Promise<void>;
}

/** Dependencies of {@link KafkaOutput}. */
export interface KafkaDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly metrics: Pick<EventRecorderMetrics, 'outputDropped' | 'kafkaFailed'>;
  readonly problems: Pick<OutputProblems, 'note'>;
  readonly client: KafkaClient;
  /** See `WaitingEventsOptions`. */
  readonly outputCount?: number;
}

/** Sends events to Kafka in order. Retries temporary failures indefinitely, and drops events after a permanent one. */
export class KafkaOutput implements EventOutput {
  readonly name: string;
  readonly isLines = false;
  readonly #deps: KafkaDeps;
  readonly #waiting: WaitingEvents;
  readonly #aborted = new AbortController();
  #sending: Promise<void> | undefined;

  constructor({ name, brokers, topic, bufferSize }: EventKafka, deps: KafkaDeps) {
    this.name = `kafka:${name ?? `${[...brokers].sort().join(',')}/${topic}`}`;
    this.#deps = deps;
    const maxCount = CLIENT_BUFFER_SIZE + (bufferSize > 0 ? bufferSize : DEFAULT_BUFFER_SIZE);
    this.#waiting = new WaitingEvents({ ...deps, maxCount });
    deps.metrics.outputDropped(this.name, 0);
  }

  /** Queues the events and resolves immediately. */
  send(events: readonly EncodedEvent[]): Promise<void> {
    const dropped = events.reduce((sum, { json }) => sum + this.#waiting.add(json), 0);
    if (dropped > 0) this.#drop(dropped, 'queue full; dropping events');
    this.#sending ??= this.#sendAll().finally(() => (this.#sending = undefined));
    return Promise.resolve();
  }

  async close(signal: AbortSignal): Promise<void> {
    const abort = (): void => this.#aborted.abort();
    if (signal.aborted) abort();
    signal.addEventListener('abort', abort, { once: true });
    await this.#sending;
    signal.removeEventListener('abort', abort);
    await this.#deps.client.close();
  }

  async #sendAll(): Promise<void> {
    while (this.#waiting.count > 0) await this.#deliver(this.#waiting.take(this.#batchSize()));
  }

  #batchSize(): number {
    let count = 1;
    let bytes = this.#waiting.bytesAt(0);
    while (count < this.#waiting.count) {
      bytes += this.#waiting.bytesAt(count);
      if (bytes > MAX_BATCH_BYTES) break;
      count++;
    }
    return count;
  }

  async #deliver(events: readonly string[]): Promise<void> {
    const { clock, random, client, metrics, problems } = this.#deps;
    const backoff = new Backoff(RETRY, random);
    const { signal } = this.#aborted;
    while (!signal.aborted) {
      const reply = await orAborted(client.send(events), signal).catch(() => undefined);
      if (reply === undefined) break;
      if (reply.kind === 'sent') return;
      metrics.kafkaFailed(this.name, reply.failure);
      if (reply.recovery === 'split' && events.length > 1) {
        const half = Math.ceil(events.length / 2);
        await this.#deliver(events.slice(0, half));
        return this.#deliver(events.slice(half));
      }
      problems.note(this.name, reply.message, reply.stack);
      if (reply.recovery !== 'retry') break;
      await sleep(clock, backoff.nextMs(), signal);
    }
    this.#drop(events.length, 'delivery to Kafka failed; dropping events');
  }

  #drop(count: number, reason: string): void {
    this.#deps.metrics.outputDropped(this.name, count);
    this.#deps.problems.note(this.name, reason);
  }
}
