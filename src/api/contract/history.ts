import type { Instant, Labels, MutedBy } from './common.ts';

/**
 * Why an integration is notified. `none`: nothing to send; `held`: all is over that this replica knows, but peers notified
 * of more that fires, and it has come too lately (5 minutes) to know better: it waits for what senders repeat.
 */
export type NotifyReason =
  | 'first notification'
  | 'new alerts added'
  | 'some alerts resolved'
  | 'all alerts resolved'
  | 'repeat interval elapsed'
  | 'unknown'
  | 'none'
  | 'held';

/**
 * What became of a flush at one integration. `skipped`: nothing new to send, or held; `settled elsewhere`: another replica
 * notified of them; `unwanted`: all is resolved and the integration wants no word of that.
 */
export interface IntegrationOutcome {
  readonly integration: string;
  readonly index: number;
  readonly reason: NotifyReason;
  readonly kind: 'skipped' | 'settled elsewhere' | 'sent' | 'unwanted' | 'failed';
  /** Nothing was repeated, as all that fires is acknowledged; the reason is `none`. */
  readonly acknowledged?: true;
  /** Of those that were sent, failed or settled elsewhere. */
  readonly attempts?: number;
  readonly sentAt?: Instant;
  /** How many groups the message was about, where it was about several. */
  readonly digest?: number;
  /** What was not as it should be though it was sent, such as recipients not reached or alerts left out. */
  readonly warning?: string;
  /** Of those that failed: its class and what went wrong. No secret is in it. */
  readonly failure?: string;
  readonly message?: string;
}

/** One flush of a group: what was sent, and what was muted. */
export interface FlushView {
  /** Grows with time. */
  readonly id: number;
  readonly at: Instant;
  readonly endedAt: Instant;
  /**
   * How many flushes followed that were alike and sent nothing, and when the last of them was: they share one
   * entry, which gets a new id with each.
   */
  readonly repeats?: number;
  readonly repeatedAt?: Instant;
  readonly groupId: string;
  readonly groupKey: string;
  readonly groupLabels: Labels;
  readonly receiver: string;
  readonly routeId: string;
  readonly firing: number;
  readonly resolved: number;
  readonly success: boolean;
  /** At most 20 of its alerts: those that fire before those that are resolved, the worst first. */
  readonly alerts: readonly FlushAlert[];
  readonly muted: readonly FlushMute[];
  readonly integrations: readonly IntegrationOutcome[];
  /** Which replica flushed it, by its name in the cluster. Absent where each replica has a history of its own. */
  readonly replica?: string;
}

/** An alert of a flush, as it was then. */
export interface FlushAlert {
  readonly fingerprint: string;
  readonly status: 'firing' | 'resolved';
  readonly labels: Labels;
  /** Its annotation `summary`, or else `description`. */
  readonly summary?: string;
}

/** A decision that kept some or all alerts of a flush from being notified. */
export interface FlushMute {
  readonly by: MutedBy;
  /** At most 20. */
  readonly ids: readonly string[];
  /**
   * What each id stands for: who made the silence, and the comment; the labels of the alert that inhibited. Empty where nobody
   * knows any more, absent where that is so of all.
   */
  readonly names?: readonly string[];
  /** How many alerts; those of a whole flush where intervals muted it. */
  readonly alerts: number;
  /** Of these alerts, at most 20. Empty where the whole flush was muted. */
  readonly fingerprints: readonly string[];
}

/**
 * `GET /history`: the latest flushes first. Query: `group` (an id), `receiver` (a name), `fingerprint` (flushes that
 * had this alert), `outcome` (`sent`, `failed`, `muted`; repeatable: any of them), `text` (repeatable: each is found in the
 * receiver's name, or in the labels or annotations of an alert that it had), `from` and `to` (instants; either may be absent), `filter` (a
 * matcher such as `severity=~"a|b"`, repeatable: flushes that had an alert that all match), `alertname` (the same as the
 * filter `alertname="…"`), `before` (an id of a flush), `limit` (50 without, 500 at most).
 *
 * A flush that ended a second ago may not be in it yet. 503: the history cannot be read now.
 */
export interface HistoryAnswer {
  readonly flushes: readonly FlushView[];
  /** Where the next page begins: the next `before`. Absent at the end. A page may have less than `limit`, even none. */
  readonly next?: number;
  readonly kept: HistoryKept;
}

/** How far back flushes are remembered. */
export interface HistoryKept {
  readonly flushes: number;
  readonly oldestAt?: Instant;
  readonly retentionMs: number;
  readonly maxFlushes: number;
  /** How much of the disk the history takes, and how much it may. */
  readonly bytes: number;
  readonly maxBytes: number;
}

/**
 * `GET /history/alerts`: alerts that fired at some time between `from` and `to`, those that began last first. So what
 * began around a moment comes first when a few minutes around it are asked for, before what fired all along; and with
 * `fingerprint` and the last 24 hours it is when that one fired. Query: `from`, `to`, `filter`, `alertname`, `limit` as
 * for `GET /history`; `fingerprint`; `before` (the `next` of the page before).
 */
export interface PastAlertsAnswer {
  readonly alerts: readonly PastAlert[];
  /** Where the next page begins: the next `before`. Absent at the end. A page may have less than `limit`, even none. */
  readonly next?: string;
}

/** An alert from its beginning to its end. One that fires again later is another entry. */
export interface PastAlert {
  readonly fingerprint: string;
  readonly labels: Labels;
  readonly annotations: Labels;
  /** Where it came from, if the sender said so. Not to be trusted as a link. */
  readonly generatorURL?: string;
  readonly startsAt: Instant;
  /** Absent: it fires, as far as is known. */
  readonly endsAt?: Instant;
}
