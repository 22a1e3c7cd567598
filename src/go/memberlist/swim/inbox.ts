import type { Alive, Dead, Suspect, UserMessage } from '../wire/messages.ts';
import type { Endpoint } from '../../../base/endpoint.ts';

type ReceivedUserMessage = UserMessage & { readonly from: Endpoint };

/** Messages whose handling can be deferred, unlike pings. */
export type Handoff = Alive | Suspect | Dead | ReceivedUserMessage;

/**
 * memberlist's handoff queue. Alive messages come first, and the newest first, because under overload the oldest
 * message is the least useful.
 */
export class Inbox {
  readonly #depth: number;
  readonly #alive: Alive[] = [];
  readonly #others: (Suspect | Dead | ReceivedUserMessage)[] = [];

  /** `depth` limits alive messages and all other messages separately. */
  constructor(depth: number) {
    this.#depth = depth;
  }

  get empty(): boolean {
    return this.#alive.length === 0 && this.#others.length === 0;
  }

  /** Returns false if the queue is full. */
  push(message: Handoff): boolean {
    if (message.kind === 'alive') return push(this.#alive, message, this.#depth);
    return push(this.#others, message, this.#depth);
  }

  pop(): Handoff | undefined {
    return this.#alive.pop() ?? this.#others.pop();
  }
}

function push<T>(queue: T[], message: T, depth: number): boolean {
  if (queue.length >= depth) return false;
  queue.push(message);
  return true;
}
