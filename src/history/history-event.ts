/** Outcomes by which flushes can be filtered. */
export type FlushOutcome = 'sent' | 'failed' | 'muted';

/** An alert starts firing. Repeating the event with the same start time has no effect. */
export interface FiringEvent {
  readonly kind: 'firing';
  /** 16 hexadecimal digits. */
  readonly fingerprint: string;
  /** JSON objects. */
  readonly labels: string;
  readonly annotations: string;
  readonly url: string;
  readonly startsMs: number;
}

/** An alert resolves. Has no effect unless the alert is recorded as firing. */
export interface EndedEvent {
  readonly kind: 'ended';
  readonly fingerprint: string;
  readonly endsMs: number;
  /** The alert timed out instead of being resolved by its sender. Another replica may know the real end. */
  readonly isAssumed?: boolean;
}

/** A group was flushed. */
export interface FlushEvent {
  readonly kind: 'flush';
  readonly atMs: number;
  readonly endedAtMs: number;
  readonly groupId: string;
  readonly receiver: string;
  readonly outcomes: readonly FlushOutcome[];
  /**
   * Hash of a flush that neither notified nor failed. If it equals that of the group's previous flush, that row gets a
   * new ID and a higher repeat count instead of a successor.
   */
  readonly alike?: string;
  /** Number of firing alerts, which come first in `alerts`. */
  readonly firing: number;
  /** The fingerprints of its alerts, 8 bytes each. The first 20 are shown with it. */
  readonly alerts: Uint8Array;
  /** `FlushDetail` as JSON. */
  readonly detail: string;
}

/** A user action, for the audit log. */
export interface AuditEvent {
  readonly kind: 'audit';
  readonly atMs: number;
  readonly by: string;
  readonly action: string;
  readonly target: string;
  /** A JSON object; opaque to the store. */
  readonly detail: string;
}

/** A fact about the history itself; see `markers.ts`. Repeating a key replaces its detail, and can only advance its time. */
export interface MarkerEvent {
  readonly kind: 'marker';
  readonly key: string;
  /** The retention period counts from this time. */
  readonly atMs: number;
  /** JSON; opaque to the store. */
  readonly detail: string;
}

/** The marker in which a store notes the time of the newest flush that it has pruned. */
export const PRUNED_KEY = 'pruned';
export const ROUTE_KEY_PREFIX = 'route ';

/** Everything that the history stores. */
export type HistoryEvent = FiringEvent | EndedEvent | FlushEvent | AuditEvent | MarkerEvent;
