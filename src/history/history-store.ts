import type { PruneCause } from '../contract/history.ts';
import type { MatchOperator } from '../labels/matchers/matcher.ts';
import type {
  AuditEvent,
  FlushEvent,
  FlushOutcome,
  HistoryEvent,
  MarkerEvent,
} from './history-event.ts';

/** Retention limits. `README.md` has the order in which rows are deleted. */
export interface HistoryLimits {
  /** `--history.retention`. */
  readonly retentionMs: number;
  /** `--history.max-size`. */
  readonly maxBytes: number;
  /** `--history.max-flushes`; 0 or less disables the recording of flushes. */
  readonly maxFlushes: number;
}

/** A matcher as data. A label that is absent has the empty value. */
export interface LabelCondition {
  readonly operator: MatchOperator;
  readonly name: string;
  readonly value: string;
}

/** Inclusive time range in Unix milliseconds. Either end may be infinite. */
export interface Span {
  readonly fromMs: number;
  readonly toMs: number;
}

/** Selects notifications by whom they were for. Undefined fields match everything. */
export interface RecipientCondition {
  readonly receiver?: string | undefined;
  readonly person?: string | undefined;
}

/** Filter for the flushes that overlap the span. Undefined fields match everything. */
export interface FlushQuery extends Span {
  readonly group: string | undefined;
  readonly receiver: string | undefined;
  /** Matches any of these. Slower than `receiver`, because it reads the detail of each flush. */
  readonly recipients?: readonly RecipientCondition[] | undefined;
  /** Matches any of these. */
  readonly outcomes: readonly FlushOutcome[] | undefined;
  /** The flush must contain this alert. */
  readonly fingerprint: string | undefined;
  /** One alert of the flush must match all of these. */
  readonly conditions: readonly LabelCondition[];
  /** Search terms. Each must occur in the receiver name or in a label or annotation value of an alert. */
  readonly texts: readonly string[];
  /** Only lower ids. */
  readonly before: number | undefined;
  readonly limit: number;
}

/** Selects the flushes that contain one alert. Naming its groups avoids a scan of all flushes. */
export interface AlertFlushQuery extends Span {
  readonly groups: readonly string[];
  readonly fingerprint: string;
  /** Per group. */
  readonly limit: number;
}

/** Describes an alert by matchers in the format of route keys; see `route-filter.ts`. */
export interface RouteFilter {
  /** Its labels. */
  readonly equalities: readonly string[];
  /** The configured matchers that it fails. */
  readonly unmatched: readonly string[];
}

export interface RouteQuery extends RouteFilter {
  readonly fromMs: number;
}

/** Selects the notifications that were sent in the range. */
export interface NotificationQuery extends Span {
  /** The `next` cursor of the previous page. */
  readonly before: number | undefined;
}

/** Filter for alerts that fired at any time in the range. */
export interface FiringQuery extends Span {
  readonly fingerprint: string | undefined;
  readonly conditions: readonly LabelCondition[];
  /** The `next` cursor of the previous page. */
  readonly before: string | undefined;
  readonly limit: number;
  /**
   * Orders periods with the same start by fingerprint instead of row ID, so that a cursor is valid on every replica.
   * A shared store ignores this.
   */
  readonly byFingerprint?: boolean;
  /** Returns an empty object for the annotations, which can be many times larger than the rest of a row. */
  readonly omitsAnnotations?: boolean;
}

/** Filter for audit log entries. */
export interface AuditQuery extends Span {
  readonly by: string | undefined;
  /** Matches any of these. */
  readonly actions: readonly string[] | undefined;
  readonly target: string | undefined;
  readonly before: number | undefined;
  readonly limit: number;
}

/** An alert of a flush. Labels and annotations are empty objects if only its fingerprint is known. */
export interface ShownAlert {
  readonly fingerprint: string;
  readonly isFiring: boolean;
  readonly labels: string;
  readonly annotations: string;
}

/** A flush, or a run of identical flushes that sent no notification. */
export interface RecordedFlush extends Pick<
  FlushEvent,
  'atMs' | 'endedAtMs' | 'groupId' | 'receiver' | 'detail'
> {
  /** Grows with time. */
  readonly id: number;
  /** Number of identical flushes after the first. */
  readonly repeats: number;
  readonly lastAtMs: number;
  /** At most 20. */
  readonly alerts: readonly ShownAlert[];
}

/** A flush, or a run of identical flushes, as found by one of its alerts. */
export interface AlertFlush extends Pick<
  FlushEvent,
  'atMs' | 'endedAtMs' | 'groupId' | 'receiver' | 'firing' | 'detail'
> {
  readonly lastAtMs: number;
  /** The alert's position in `FlushEvent.alerts`. Undefined if that list is full and may have omitted it. */
  readonly position: number | undefined;
}

/** Notifications to one receiver and person with the same firing alerts. */
export interface NotificationSeries {
  /** The fingerprints of the firing alerts, concatenated. */
  readonly alerts: string;
  readonly receiver: string;
  readonly person?: string | undefined;
  /** The `receiver` of an escalation step. */
  readonly via?: string | undefined;
  readonly isEscalation: boolean;
  /** False if it is unknown whether the receiver got the alerts. */
  readonly isConfirmed: boolean;
  /** Whether the flush had more firing alerts than it lists. */
  readonly isTruncated: boolean;
  /** Set if each message was shared with other groups. `sender` names the replica and the integration. */
  readonly digest: { readonly sender: string; readonly groups: number } | undefined;
  /** One per notification, in any order. */
  readonly timesMs: readonly number[];
}

export type Marker = Omit<MarkerEvent, 'kind'>;

/** One firing period of an alert. */
export interface RecordedFiring {
  readonly fingerprint: string;
  readonly labels: string;
  readonly annotations: string;
  readonly url: string;
  readonly startsMs: number;
  /** Undefined while the alert is firing. */
  readonly endsMs: number | undefined;
}

/** An audit log entry. */
export interface RecordedAudit extends Omit<AuditEvent, 'kind'> {
  /** Grows with time. */
  readonly id: number;
}

/** A page of results. `next` is set if more may follow; a slow query may return fewer rows than its limit. */
export interface Page<Row, Cursor = number> {
  readonly rows: readonly Row[];
  readonly next: Cursor | undefined;
}

/** The newest flush that a limit has deleted. */
export interface Pruned {
  readonly atMs: number;
  readonly cause: PruneCause | undefined;
}

/** Rows that a limit has deleted before the end of their retention. */
export interface Deletion {
  readonly kind: 'flush' | 'firing' | 'audit';
  readonly limit: Exclude<PruneCause, 'retention'>;
  readonly count: number;
}

/** The result of a write. */
export interface Appended {
  /** Whether the store lacks earlier events, so that firing alerts must be recorded again. */
  readonly isNew: boolean;
  /** The deletions since the last successful write, at most one for each kind and limit. */
  readonly deleted?: readonly Deletion[];
}

/** Current size of the history. */
export interface HistorySize {
  readonly flushes: number;
  readonly oldestAtMs: number | undefined;
  readonly bytes: number;
  readonly pruned?: Pruned;
  /** Set if the volume has less space for the history than `maxBytes`. */
  readonly volumeBytes?: number;
}

/**
 * Storage for the history and audit log. A store enforces its limits incrementally, on each `append`. Methods reject on
 * failure and never block the event loop.
 */
export abstract class HistoryStore {
  /**
   * Writes the events atomically and in order; calls must not overlap. Events come in parts so that passing them does
   * not block the event loop. Resolves once they are durable. Rejects with `RejectedDataError` if an event can never be
   * stored.
   */
  abstract append(parts: Iterable<readonly HistoryEvent[]>): Promise<Appended>;
  /** Newest first. */
  abstract flushes(query: FlushQuery): Promise<Page<RecordedFlush>>;
  /** Newest first within each group. */
  abstract alertFlushes(query: AlertFlushQuery): Promise<readonly AlertFlush[]>;
  /** In any order. The store chooses the size of a page, which may be empty. */
  abstract notifications(query: NotificationQuery): Promise<Page<NotificationSeries>>;
  /** The markers whose time is `fromMs` or later, except those of routes, in any order. */
  abstract markers(fromMs: number): Promise<readonly Marker[]>;
  /** The markers of the routes that may have had the alert at `fromMs` or later, in any order. */
  abstract routes(query: RouteQuery): Promise<readonly Marker[]>;
  /** Ordered by start time, newest first. */
  abstract firings(query: FiringQuery): Promise<Page<RecordedFiring, string>>;
  /** Newest first. */
  abstract audit(query: AuditQuery): Promise<Page<RecordedAudit>>;
  abstract size(): Promise<HistorySize>;
  abstract close(): Promise<void>;
}
