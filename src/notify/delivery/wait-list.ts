import type { Clock, Timer } from '../../base/clock.ts';
import type { Integration } from '../notifier.ts';
import type { Digest } from './digest.ts';
import { OrderedList } from './ordered-list.ts';

/** How long an entry is retained for its group's next flush, which follows a failed flush immediately. */
const RETENTION_MS = 120_000;
/** The longest wait for the rate limits of other groups. */
const MAX_WAIT_MS = 60_000;
/** Limits the time spent rendering one digest. */
const MAX_DIGEST_GROUPS = 1000;
/** Lower priority is expressed as extra waiting time, so that no entry starves. */
const RESOLVED_PENALTY_MS = 300_000;
const FAILED_PENALTY_MS = 60_000;

/** Permission to start an attempt. */
export interface Permit {
  /** Monotonic. */
  readonly startedMs: number;
  /** Set if several groups share the attempt. */
  readonly digest?: Digest;
}

/** Notifications with the same audience can be combined into a digest. */
export interface Audience {
  readonly integration: Integration;
  /** The integration, or its phone line: one call announces the groups of all steps and teams. */
  readonly scope: Integration | string;
  /** See `Destination`. */
  readonly readers: string | undefined;
}

/** A group's notification in the queue of a destination. */
export interface QueueEntry {
  readonly group: string;
  /** Whether the notification is a new message with firing alerts. Others have a lower priority. */
  isFiring: boolean;
  /** Whether an attempt has failed in this flush. Only such entries are throttled. */
  hasFailed: boolean;
  /** Whether the destination's recovery may cut the backoff short. */
  canSkipBackoff: boolean;
  sequence: number;
  /** Monotonic. */
  readonly addedMs: number;
  /** When the entry was added or last failed; monotonic. */
  enqueuedMs: number;
  /** When it stops waiting for an inferred rate limit; monotonic. Infinity once its own request is rate limited in a flush. */
  deadlineMs: number;
  /** Undefined if the notification must be sent on its own. */
  audience: Audience | undefined;
  /** Whether it was omitted from a full digest, and so belongs in the next one. */
  wasOmitted: boolean;
  /** Starts the next attempt; set only while the entry is waiting. */
  start: ((permit: Permit) => void) | undefined;
  backoffTimer: Timer | undefined;
  deadlineTimer: Timer | undefined;
}

/** The entries of one lane have the same penalty, so its head has the highest priority. */
interface Lanes {
  readonly firing: OrderedList<QueueEntry>;
  readonly resolved: OrderedList<QueueEntry>;
}

/** Orders waiting notifications: firing before resolved, first attempts before retries, then oldest first. */
export class WaitList {
  readonly #clock: Clock;
  readonly #fresh: Lanes = { firing: new OrderedList(), resolved: new OrderedList() };
  readonly #failed: Lanes = { firing: new OrderedList(), resolved: new OrderedList() };
  readonly #backingOff = new Set<QueueEntry>();
  /** The waiting entries whose deadline has passed, in that order. */
  readonly #expired = new Set<QueueEntry>();
  /** Entries between two flushes, by group, oldest first. */
  readonly #retained = new Map<string, { readonly entry: QueueEntry; readonly sinceMs: number }>();
  #activeCount = 0;
  #sequence = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Number of entries whose flush is running. */
  get activeCount(): number {
    return this.#activeCount;
  }

  /** Number of entries that are waiting and not in backoff. */
  get readyCount(): number {
    return this.#lanes.reduce((sum, { items }) => sum + items.length, 0);
  }

  /** The first ready entry that has not failed. */
  get nextFresh(): QueueEntry | undefined {
    return headOf(this.#fresh);
  }

  /** The first ready entry that has failed. */
  get nextRetry(): QueueEntry | undefined {
    return headOf(this.#failed);
  }

  /** The ready entry whose last failure is the oldest, whatever its priority. */
  get oldestRetry(): QueueEntry | undefined {
    const [firing, resolved] = [this.#failed.firing.items[0], this.#failed.resolved.items[0]];
    return (resolved?.enqueuedMs ?? Infinity) < (firing?.enqueuedMs ?? Infinity)
      ? resolved
      : firing;
  }

  /** The first ready entry whose deadline has passed. */
  get nextExpired(): QueueEntry | undefined {
    for (const entry of this.#expired) if (!this.#backingOff.has(entry)) return entry;
    return undefined;
  }

  /** The entry, followed by the ready entries that can share a digest with it. */
  digestMembers(entry: QueueEntry): readonly QueueEntry[] {
    const { audience } = entry;
    if (audience === undefined) return [entry];
    const isPeer = (other: QueueEntry): boolean =>
      other !== entry &&
      other.audience?.scope === audience.scope &&
      other.audience.readers === audience.readers;
    const peers = this.#lanes.flatMap(({ items }) => items.filter(isPeer));
    return [entry, ...peers].slice(0, MAX_DIGEST_GROUPS);
  }

  /** Whether there are no active or retained entries. */
  isEmpty(): boolean {
    this.#expireRetained();
    return this.#activeCount + this.#retained.size === 0;
  }

  /** Returns the group's retained entry, or a new one at the back. */
  acquire(group: string, isFiring: boolean, audience: Audience | undefined): QueueEntry {
    this.#activeCount++;
    this.#expireRetained();
    const retained = this.#retained.get(group)?.entry;
    this.#retained.delete(group);
    const deadlineMs = Math.min(
      retained?.deadlineMs ?? Infinity,
      this.#clock.monotonic() + MAX_WAIT_MS,
    );
    const current = { isFiring, audience, deadlineMs, wasOmitted: false, hasFailed: false };
    if (retained !== undefined) return Object.assign(retained, current);
    return {
      group,
      ...current,
      ...this.#backPosition(),
      addedMs: this.#clock.monotonic(),
      canSkipBackoff: true,
      start: undefined,
      backoffTimer: undefined,
      deadlineTimer: undefined,
    };
  }

  release(entry: QueueEntry, retain: boolean): void {
    this.#activeCount--;
    if (retain) this.#retained.set(entry.group, { entry, sinceMs: this.#clock.monotonic() });
  }

  /** Moves the entry to the back of the retries. It must not be waiting. */
  markFailed(entry: QueueEntry): void {
    Object.assign(entry, this.#backPosition(), { hasFailed: true });
  }

  /** Restarts the entry's deadline after a failed attempt. A rate-limited entry has none until the group's next flush. */
  renewDeadline(entry: QueueEntry, isRateLimited: boolean): void {
    entry.deadlineMs = isRateLimited ? Infinity : this.#clock.monotonic() + MAX_WAIT_MS;
  }

  /**
   * Queues the entry for its next attempt. `onReady` is called when the backoff has elapsed, if there is one, and at the
   * entry's deadline.
   */
  startWaiting(
    entry: QueueEntry,
    start: (permit: Permit) => void,
    backoffMs: number,
    onReady: () => void,
  ): void {
    entry.start = start;
    if (entry.deadlineMs < Infinity)
      entry.deadlineTimer = this.#clock.after(entry.deadlineMs - this.#clock.monotonic(), () => {
        this.#expired.add(entry);
        onReady();
      });
    if (backoffMs <= 0) {
      this.#laneOf(entry).add(entry);
      return;
    }
    this.#backingOff.add(entry);
    entry.backoffTimer = this.#clock.after(backoffMs, () => {
      this.#endBackoff(entry);
      onReady();
    });
  }

  stopWaiting(entry: QueueEntry): void {
    entry.start = undefined;
    entry.deadlineTimer?.cancel();
    this.#expired.delete(entry);
    entry.backoffTimer?.cancel();
    if (!this.#backingOff.delete(entry)) this.#laneOf(entry).remove(entry);
  }

  /** Ends backoffs early, at most once per entry: otherwise every success would trigger a retry of all groups that always fail. */
  skipBackoffs(): void {
    for (const entry of this.#backingOff) {
      if (!entry.canSkipBackoff) continue;
      entry.canSkipBackoff = false;
      this.#endBackoff(entry);
    }
  }

  #endBackoff(entry: QueueEntry): void {
    entry.backoffTimer?.cancel();
    this.#backingOff.delete(entry);
    this.#laneOf(entry).add(entry);
  }

  get #lanes(): readonly OrderedList<QueueEntry>[] {
    return [this.#fresh.firing, this.#failed.firing, this.#fresh.resolved, this.#failed.resolved];
  }

  #laneOf({ isFiring, hasFailed }: QueueEntry): OrderedList<QueueEntry> {
    const lanes = hasFailed ? this.#failed : this.#fresh;
    return isFiring ? lanes.firing : lanes.resolved;
  }

  #backPosition(): Pick<QueueEntry, 'sequence' | 'enqueuedMs'> {
    return { sequence: ++this.#sequence, enqueuedMs: this.#clock.monotonic() };
  }

  #expireRetained(): void {
    for (const [group, { sinceMs }] of this.#retained) {
      if (this.#clock.monotonic() - sinceMs < RETENTION_MS) return;
      this.#retained.delete(group);
    }
  }
}

/** The entry with the higher priority; `a` wins a tie. */
export function firstOf(
  a: QueueEntry | undefined,
  b: QueueEntry | undefined,
): QueueEntry | undefined {
  if (a === undefined || b === undefined) return a ?? b;
  return rankOf(b) < rankOf(a) ? b : a;
}

function headOf({ firing, resolved }: Lanes): QueueEntry | undefined {
  return firstOf(firing.items[0], resolved.items[0]);
}

function rankOf({ enqueuedMs, isFiring, hasFailed }: QueueEntry): number {
  return enqueuedMs + (isFiring ? 0 : RESOLVED_PENALTY_MS) + (hasFailed ? FAILED_PENALTY_MS : 0);
}
