import type { Clock } from '../../base/clock.ts';
import { heapShareBytes, textBytes } from '../../base/memory/heap-shares.ts';
import { QueueLimit } from '../../base/memory/queue-limit.ts';

export interface WaitingEventsOptions {
  readonly clock: Clock;
  /** The number of outputs that divide the event recorder's heap share. */
  readonly outputCount?: number | undefined;
  readonly maxCount?: number;
}

/** Bounded queue of an output's unsent events. A count alone is not enough, because one event may hold thousands of alerts. */
export class WaitingEvents {
  readonly #maxCount: number;
  readonly #limit: QueueLimit;
  readonly #events: string[] = [];
  #bytes = 0;

  constructor({ clock, outputCount = 1, maxCount = Infinity }: WaitingEventsOptions) {
    this.#maxCount = maxCount;
    this.#limit = new QueueLimit(clock, heapShareBytes('eventRecorder') / outputCount);
  }

  get count(): number {
    return this.#events.length;
  }

  /** Size of a queued event in bytes; 0 past the end. */
  bytesAt(position: number): number {
    return Buffer.byteLength(this.#events[position] ?? '');
  }

  /** Returns the number of dropped events: this one beyond `maxCount`, as in Alertmanager, or the oldest beyond the share. */
  add(json: string): number {
    if (this.count >= this.#maxCount) return 1;
    this.#events.push(json);
    this.#bytes += textBytes(json);
    const targetBytes = this.#limit.targetBytes(this.#bytes) ?? Infinity;
    let count = 0;
    for (let bytes = this.#bytes; bytes > targetBytes && count < this.count - 1; count++)
      bytes -= textBytes(this.#events[count] ?? '');
    return this.take(count).length;
  }

  /** Removes and returns the oldest events. */
  take(count: number): readonly string[] {
    const taken = this.#events.splice(0, count);
    for (const json of taken) this.#bytes -= textBytes(json);
    return taken;
  }
}
