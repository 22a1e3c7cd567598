import { type Clock, nextTurn, sleep } from '../../base/clock.ts';
import { messageOf, stackOf } from '../../base/errors.ts';
import { heapShareBytes } from '../../base/memory/heap-shares.ts';
import type { Logger } from '../../base/logger.ts';
import { QueueLimit } from '../../base/memory/queue-limit.ts';
import type { Steps, TimeSlices } from '../../base/time-slices.ts';
import type { EventData, RecordedEvent } from './event.ts';
import { eventJson } from './event-json.ts';
import type { EventRecorderMetrics } from './event-recorder.metrics.ts';
import type { EncodedEvent, EventOutput } from './output.ts';
import type { OutputProblems } from './output-problems.ts';
import type { EventRecorderConfig } from './schema.ts';

/** Fits the events of the largest alert POST. Queued events mostly reference data that is in memory anyway. */
const MAX_QUEUE_LENGTH = 100_000;
/** An event that has waited long may be the only holder of its alert. */
const EVENT_BYTES = 1000;
const BATCH_SIZE = 256;
/** Time for outputs to drain after a reload, and at shutdown. */
const RELOAD_GRACE_MS = 30_000;
const STOP_GRACE_MS = 5000;

/** Dependencies of {@link EventRecorder}. */
export interface EventRecorderDeps {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly slices: TimeSlices;
  readonly metrics: EventRecorderMetrics;
  readonly problems: OutputProblems;
  /** Host name. */
  readonly instance: string;
  /** The position of this replica. */
  readonly clusterPosition: () => number;
  /** Returns one opener per configured output. Each may throw. */
  readonly outputs: (config: EventRecorderConfig) => readonly (() => EventOutput)[];
}

/**
 * Writes events to the `event_recorder` outputs asynchronously. When the queue is full, events are dropped and counted.
 */
export class EventRecorder {
  readonly #deps: EventRecorderDeps;
  /** Undefined until the first configuration is applied; earlier events stay queued. */
  #outputs: readonly EventOutput[] | undefined;
  /** The queue grows only while a file or the standard output is blocked. */
  readonly #limit: QueueLimit;
  #queue: RecordedEvent[] = [];
  #writing: Promise<void> | undefined;

  constructor(deps: EventRecorderDeps) {
    this.#deps = deps;
    this.#limit = new QueueLimit(deps.clock, heapShareBytes('eventRecorder'), Infinity);
  }

  /** Whether events are recorded. */
  get isOn(): boolean {
    return this.#outputs === undefined || this.#outputs.length > 0;
  }

  get queueLength(): number {
    return this.#queue.length;
  }

  /** Queues an event. */
  record(data: EventData, atMs = this.#deps.clock.now()): void {
    if (!this.isOn) return;
    if (this.#queue.length >= MAX_QUEUE_LENGTH) {
      this.#deps.metrics.dropped(data.kind);
      return;
    }
    this.#queue.push({ atMs, clusterPosition: this.#deps.clusterPosition(), data });
    const targetBytes = this.#limit.targetBytes(this.#queue.length * EVENT_BYTES);
    if (targetBytes !== undefined)
      for (const dropped of this.#queue.splice(0, this.#queue.length - targetBytes / EVENT_BYTES))
        this.#deps.metrics.dropped(dropped.data.kind);
    this.#write();
  }

  /** Switches to the outputs of a configuration. If one cannot be opened, the previous outputs stay active. */
  apply(config: EventRecorderConfig | undefined): void {
    const opened: EventOutput[] = [];
    let hasFailed = false;
    for (const open of config === undefined ? [] : this.#deps.outputs(config)) {
      try {
        opened.push(open());
      } catch (error) {
        hasFailed = true;
        this.#deps.logger.error('Failed to create event recorder output', { err: error });
      }
    }
    const previous = this.#outputs ?? [];
    const keepsPrevious = hasFailed && previous.length > 0;
    if (!keepsPrevious) this.#outputs = opened;
    void this.#close(keepsPrevious ? opened : previous, RELOAD_GRACE_MS);
    this.#write();
  }

  /** Drains the queue, for a few seconds at most, and closes the outputs. */
  async stop(): Promise<void> {
    const deadline = new AbortController();
    const done = (async () => {
      while (this.#writing !== undefined) await this.#writing;
      const outputs = this.#outputs ?? [];
      this.#outputs = [];
      await this.#close(outputs, STOP_GRACE_MS);
    })().finally(() => deadline.abort());
    await Promise.race([done, sleep(this.#deps.clock, 2 * STOP_GRACE_MS, deadline.signal)]);
  }

  #write(): void {
    if (this.#writing !== undefined || this.#outputs === undefined) return;
    if (this.#queue.length === 0) return;
    this.#writing = this.#writeAll().finally(() => {
      this.#writing = undefined;
      this.#write();
    });
  }

  async #writeAll(): Promise<void> {
    // Defers encoding, so that the caller of `record` does not pay for it.
    await nextTurn(this.#deps.clock);
    while (this.#queue.length > 0) {
      const events = await this.#deps.slices.run(this.#encode(this.#queue.splice(0, BATCH_SIZE)));
      await Promise.all((this.#outputs ?? []).map((output) => this.#send(output, events)));
    }
  }

  *#encode(events: readonly RecordedEvent[]): Steps<readonly EncodedEvent[]> {
    const encoded: EncodedEvent[] = [];
    for (const event of events) {
      const { kind } = event.data;
      try {
        encoded.push({ kind, json: yield* eventJson(event, this.#deps.instance) });
      } catch (error) {
        this.#deps.metrics.serializeFailed(kind);
        this.#deps.problems.note(kind, messageOf(error), stackOf(error));
      }
      yield;
    }
    return encoded;
  }

  async #send(output: EventOutput, events: readonly EncodedEvent[]): Promise<void> {
    const { metrics, problems } = this.#deps;
    const { name, isLines } = output;
    try {
      await output.send(events);
    } catch (error) {
      for (const { kind } of events) metrics.failed(kind, name);
      problems.note(name, messageOf(error), stackOf(error));
      return;
    }
    for (const { kind, json } of events)
      metrics.recorded(kind, name, Buffer.byteLength(json) + Number(isLines));
  }

  async #close(outputs: readonly EventOutput[], graceMs: number): Promise<void> {
    const deadline = new AbortController();
    const timer = this.#deps.clock.after(graceMs, () => deadline.abort());
    await Promise.allSettled(outputs.map((output) => output.close(deadline.signal)));
    timer.cancel();
  }
}
