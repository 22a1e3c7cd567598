import { createHash } from 'node:crypto';
import type { Clock } from '../../../base/clock.ts';
import type { Notification } from '../../../notify/notifier.ts';
import { ExpiringCache } from './expiring-cache.ts';
import type { Delivery, Rejection } from './smtp-sender.ts';

/**
 * How long a rejected recipient is retried once others have the email. Greylisting takes minutes, and so does a 5xx
 * while a directory is updated. The notification is not recorded meanwhile, so peers send it too.
 */
const RETRY_WINDOW_MS = 15 * 60_000;

/** Identifies the content of a notification for one group. */
export interface GroupContent {
  /** Equal for integrations with the same configuration, including across reloads. */
  readonly integration: string;
  readonly groupKey: string;
  /** A hash of the alerts and their states. An alert that fires again hashes differently. */
  readonly alerts: string;
}

/** Groups that are pending for the same recipients. */
export interface Batch {
  readonly contents: readonly GroupContent[];
  readonly to: readonly string[];
}

/** Per-recipient delivery state for one group's content. */
interface Progress {
  readonly alerts: string;
  readonly received: ReadonlySet<string>;
}

/**
 * Tracks partially delivered notifications, so that no recipient gets a duplicate. The state survives retries, flushes
 * and reloads while a group's content is unchanged, whether it is sent alone or in a digest.
 */
export class Deliveries {
  readonly #clock: Clock;
  /** Keyed by integration and group. */
  readonly #unfinished: ExpiringCache<Progress>;
  /** The monotonic time of the first 4xx since the last delivery, by address. Expires, as greylisting starts over. */
  readonly #deferredSinceMs: ExpiringCache<number>;
  /** The same for a 5xx. It does not expire, so that an obsolete address causes only one period of retries. */
  readonly #rejectedSinceMs: ExpiringCache<number>;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#unfinished = new ExpiringCache(clock);
    this.#deferredSinceMs = new ExpiringCache(clock);
    this.#rejectedSinceMs = new ExpiringCache(clock, Infinity);
  }

  /** The emails still to send: one for a new notification, none if every recipient has it. */
  pendingBatches(
    contents: readonly GroupContent[],
    recipients: readonly string[],
  ): readonly Batch[] {
    const known = contents.map((each) => ({ each, ...this.#progress(each) }));
    const pendingBatches = new Map<string, { contents: readonly GroupContent[]; to: string[] }>();
    for (const address of new Set(recipients)) {
      const left = known.filter(({ received }) => !received.has(address));
      if (left.length === 0) continue;
      const key = left.map(({ each }) => each.groupKey).join('\n');
      const share = pendingBatches.get(key) ?? { contents: left.map(({ each }) => each), to: [] };
      share.to.push(address);
      pendingBatches.set(key, share);
    }
    return [...pendingBatches.values()];
  }

  /** Records the result of sending a batch. */
  recordAttempt({ contents, to }: Batch, { rejections }: Delivery): void {
    const missing = new Set(rejections.map(({ address }) => address));
    const reached = to.filter((address) => !missing.has(address));
    for (const address of reached) {
      this.#deferredSinceMs.delete(address);
      this.#rejectedSinceMs.delete(address);
    }
    for (const each of contents) {
      const { alerts, received } = this.#progress(each);
      this.#unfinished.set(keyOf(each), { alerts, received: new Set([...received, ...reached]) });
    }
  }

  /**
   * Call it after all batches were attempted. Returns whether the notification counts as sent despite their
   * `rejections`, and then forgets it. One that nobody has received never does.
   */
  finish(contents: readonly GroupContent[], rejections: readonly Rejection[]): boolean {
    const retried = rejections.filter((rejection) => this.#isWithinRetryWindow(rejection));
    const isUndelivered = contents.some((each) => this.#progress(each).received.size === 0);
    if (retried.length > 0 || isUndelivered) return false;
    for (const each of contents) this.#unfinished.delete(keyOf(each));
    return true;
  }

  #progress(contents: GroupContent): Progress {
    const known = this.#unfinished.get(keyOf(contents));
    const { alerts } = contents;
    return known?.alerts === alerts ? known : { alerts, received: new Set() };
  }

  /** The window belongs to the address, so that one that is always rejected does not delay every notification. */
  #isWithinRetryWindow({ address, temporary }: Rejection): boolean {
    const nowMs = this.#clock.monotonic();
    const firstTimesMs = temporary ? this.#deferredSinceMs : this.#rejectedSinceMs;
    const sinceMs = firstTimesMs.get(address) ?? nowMs;
    firstTimesMs.set(address, sinceMs);
    return nowMs - sinceMs < RETRY_WINDOW_MS;
  }
}

function keyOf({ integration, groupKey }: GroupContent): string {
  return `${integration} ${groupKey}`;
}

/** Identifies what an integration sends for one group. */
export function groupContent(
  integration: string,
  { groupKey, alerts }: Notification,
): GroupContent {
  const hash = createHash('sha256');
  for (const { alert, status } of alerts) {
    hash.update(`${alert.labels.fingerprint} ${status} ${alert.startsAtMs}\n`);
  }
  return { integration, groupKey, alerts: hash.digest('hex') };
}
