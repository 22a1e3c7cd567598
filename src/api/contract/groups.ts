import type { StateCounts } from './alert-view.ts';
import type { AcknowledgedBy, Instant, Labels, MuteView } from './common.ts';
import type { FlushView, IntegrationOutcome, NotifyReason } from './history.ts';

/** A group as notified: where it stands and what happens next. */
export interface GroupStatus {
  readonly id: string;
  /** What the notification log knows it by: `{}/{severity="critical"}:{alertname="A"}`. */
  readonly groupKey: string;
  readonly labels: Labels;
  readonly receiver: string;
  readonly routeId: string;
  readonly groupWaitMs: number;
  readonly groupIntervalMs: number;
  readonly repeatIntervalMs: number;
  readonly counts: StateCounts;
  /** When it is flushed next, unless that is under way. */
  readonly nextFlushAt: Instant;
  /** When the flush under way began. */
  readonly flushingSince?: Instant;
  /** What the time intervals of its route say now. */
  readonly muted?: MuteView;
  readonly integrations: readonly IntegrationStatus[];
  /** Who has acknowledged alerts of it that fire, the latest first. Absent: nobody. */
  readonly acknowledged?: readonly AcknowledgedBy[];
  /** Who else is going to be notified of alerts of it, the earliest first. Absent: nobody. */
  readonly followUps?: readonly FollowUpView[];
  /** The group is a follow-up itself: the receiver that was notified before. */
  readonly followUpOf?: string;
}

/** "db-oncall in 7 min unless acknowledged": a receiver that is notified then unless the condition has come true. */
export interface FollowUpView {
  readonly receiver: string;
  /** `acknowledged`: somebody has acknowledged the alerts; `delivered`: every integration has been notified of them. */
  readonly unless: 'acknowledged' | 'delivered';
  /** When the first of them is due. */
  readonly dueAt: Instant;
  /** How many alerts wait for it. */
  readonly alerts: number;
}

/** An integration of a group's receiver. */
export interface IntegrationStatus {
  /** `webhook`, `email`, … */
  readonly integration: string;
  /** Its position among those of its kind in the receiver. */
  readonly index: number;
  readonly sendResolved: boolean;
  /** What it was last notified of, by the notification log: by any replica. Absent: nothing that is still remembered. */
  readonly lastTold?: { readonly at: Instant; readonly firing: number; readonly resolved: number };
  /** What became of it in the last flush of this process that came so far. */
  readonly lastOutcome?: IntegrationOutcome & { readonly at: Instant };
  /**
   * Its notification fails right now, since the first attempt that did, over all flushes since then. Attempts go on, or
   * the next flush makes more. Absent where the last attempt did not fail.
   */
  readonly failing?: {
    readonly since: Instant;
    readonly attempts: number;
    /** The last error. */
    readonly message: string;
  };
  /** The earliest flush at which nothing new is sent again. Absent while there is nothing to repeat. */
  readonly nextRepeatAt?: Instant;
  /**
   * What the next flush would do if nothing changed until then: notify for this reason, or `none` or `held`. Absent
   * where everything is muted.
   */
  readonly next?: NotifyReason;
  /** The next flush would repeat the notification if not all that fires were acknowledged. */
  readonly acknowledged?: true;
}

/** `GET /groups/{id}`. */
export interface GroupDetail extends GroupStatus {
  /** The latest first, at most 20; more by `GET /history?group=`. */
  readonly flushes: readonly FlushView[];
}
