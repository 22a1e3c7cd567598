import { matchesAll } from '../../labels/matchers/matcher.ts';
import type { Pairs } from '../../labels/pairs.ts';
import { type Expectation, type Labels, MAX_SENDERS } from './schema.ts';

/** A sender of the expected alert, identified by its `group_by` labels. */
export interface Sender {
  readonly labels: Labels;
  /** When any replica last received the alert, in monotonic milliseconds. */
  lastSeenAtMs: number | undefined;
  /** When this replica last received the alert, in monotonic milliseconds. */
  receivedAtMs: number | undefined;
  /** Wall-clock milliseconds. Undefined unless the sender is missing. */
  missingSinceMs: number | undefined;
  /** The end of its grace period after a stall of this process, in monotonic milliseconds. */
  graceUntilMs?: number;
}

/** Tracks the senders of one `expected_alerts` item. */
export class ExpectedAlert {
  readonly expectation: Expectation;
  readonly #senders = new Map<string, Sender>();
  /** When monitoring began, in monotonic milliseconds. */
  #sinceMs: number;

  constructor(expectation: Expectation, sinceMs: number) {
    this.expectation = expectation;
    this.#sinceMs = sinceMs;
    for (const labels of expectation.known) this.learn(labels);
  }

  get senders(): Iterable<Sender> {
    return this.#senders.values();
  }

  expects(labels: Pairs): boolean {
    return matchesAll(this.expectation.matchers, labels);
  }

  /** The `group_by` labels of an alert. */
  senderLabels(labels: Pairs): Labels {
    return Object.fromEntries(this.expectation.groupBy.map((name) => [name, labels.get(name)]));
  }

  find(labels: Labels): Sender | undefined {
    return this.#senders.get(labelsKey(labels));
  }

  /** Finds or adds a sender. Undefined if the sender limit is reached. */
  learn(labels: Labels): Sender | undefined {
    const key = labelsKey(labels);
    const known = this.#senders.get(key);
    if (known !== undefined || this.#senders.size >= MAX_SENDERS) return known;
    const sender: Sender = {
      labels,
      lastSeenAtMs: undefined,
      receivedAtMs: undefined,
      missingSinceMs: undefined,
    };
    this.#senders.set(key, sender);
    return sender;
  }

  /** Copies the state of the same expectation from the previous configuration. */
  inherit(previous: ExpectedAlert): void {
    this.#sinceMs = previous.#sinceMs;
    for (const { labels, ...state } of previous.senders) {
      const sender = this.learn(labels);
      if (sender !== undefined) Object.assign(sender, state);
    }
  }

  /** Removes a sender until it sends again. Returns the removed sender. */
  forget(labels: Labels): Sender | undefined {
    const key = labelsKey(labels);
    const sender = this.#senders.get(key);
    this.#senders.delete(key);
    return sender;
  }

  /**
   * Gives the senders a grace period after a stall, in which this process could not receive heartbeats. It is as long as
   * the stall, and at most `for`. A sender that was due before the stall gets none, so repeated stalls cannot hide it.
   * Times are monotonic.
   */
  onStall(fromMs: number, toMs: number): void {
    const { forMs } = this.expectation;
    const untilMs = toMs + Math.min(toMs - fromMs, forMs);
    for (const sender of this.senders) {
      const dueMs = Math.max(sender.lastSeenAtMs ?? -Infinity, this.#sinceMs) + forMs;
      if (dueMs > fromMs) sender.graceUntilMs = Math.max(untilMs, sender.graceUntilMs ?? untilMs);
    }
  }

  /**
   * Whether the sender is overdue, and its grace periods after startup and after a stall have ended. They do not apply to a
   * sender that was already missing, before a restart or on a peer. `nowMs` is monotonic.
   */
  isMissing(sender: Sender, nowMs: number): boolean {
    const { graceUntilMs = -Infinity, missingSinceMs } = sender;
    const isInGrace = nowMs < Math.max(this.#sinceMs + this.expectation.forMs, graceUntilMs);
    return this.isOverdue(sender, nowMs) && (!isInGrace || missingSinceMs !== undefined);
  }

  /** Whether this replica knows of no heartbeat within the `for` duration. */
  isOverdue({ lastSeenAtMs = -Infinity }: Sender, nowMs: number): boolean {
    return nowMs - lastSeenAtMs >= this.expectation.forMs;
  }

  /** Whether only other replicas have received the sender's alert for the `for` duration. */
  isOnlyElsewhere({ lastSeenAtMs = 0, receivedAtMs = 0 }: Sender): boolean {
    return lastSeenAtMs - Math.max(receivedAtMs, this.#sinceMs) >= this.expectation.forMs;
  }
}

export function labelsKey(labels: Labels): string {
  return JSON.stringify(Object.entries(labels).sort(([a], [b]) => (a < b ? -1 : Number(a > b))));
}
