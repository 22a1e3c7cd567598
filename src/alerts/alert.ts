import type { TimeDetail } from '../base/time/time-format.ts';
import type { Pairs } from '../labels/pairs.ts';
import type { LabelSet } from '../labels/label-set.ts';

/** Go's zero time, 0001-01-01T00:00:00Z, which Alertmanager uses for "not set". */
export const ZERO_TIME_MS = -62_135_596_800_000;

/** An alert that expires within this time comes from a sender that resends it, as Prometheus does. */
export const MAX_RESENT_LIFETIME_MS = 3_600_000;

/** How long Prometheus resends a resolution. */
export const RESOLVED_RETENTION_MS = 15 * 60_000;

/** Timestamps closer than this count as equal: each replica fills in missing ones from its own clock. */
export const TIME_TOLERANCE_MS = 1000;

/**
 * An alert's current or last firing. It ends when a flush on any replica reports its resolution, so an alert that
 * resolves and fires again between two flushes continues it. Times are on the replicas' clocks, never the sender's.
 */
export interface Firing {
  /** When a replica first received it. */
  readonly sinceMs: number;
  /**
   * When the last resolution that a flush has reported was received; 0 if none is known. Every firing that began until then
   * has ended. An expiry does not count, because a peer may have kept receiving the alert.
   */
  readonly afterMs: number;
  readonly hasEnded: boolean;
  /** The records that `mergeFirings` derived this one from. Neither stored nor sent to peers. */
  readonly parts?: readonly Firing[];
}

/** The times that a sender gave, on its own clock. Those that a replica filled in are missing. */
export interface SenderTimes {
  /** The latest of the current firing; `Alert.startsAtMs` is the earliest. */
  readonly startsAtMs?: number | undefined;
  readonly resolvedAtMs?: number | undefined;
  /** Of a resolved alert: the latest `endsAt` that a resend from before the resolution can have. */
  readonly resentUntilMs?: number | undefined;
}

/** An alert as the store holds it. An update is a new object. Times are wall-clock milliseconds. */
export interface Alert {
  readonly labels: LabelSet;
  readonly annotations: Pairs;
  readonly startsAtMs: number;
  readonly startsAtDetail: TimeDetail | undefined;
  readonly endsAtMs: number;
  readonly endsAtDetail: TimeDetail | undefined;
  /** When it was last received. */
  readonly updatedAtMs: number;
  readonly generatorUrl: string;
  /** Whether `endsAtMs` comes from `resolve_timeout` or `keep_firing`, instead of the sender. */
  readonly timeout: boolean;
  /** When the sender reported a recovery, if `keep_firing` has delayed the resolution. Read it with `recoveredAt`. */
  readonly recoveredAtMs?: number | undefined;
  /** Whether a restart has moved `endsAtMs`, which then says nothing about the lifetime that the sender gives. */
  readonly isEndExtended?: boolean;
  /**
   * Set on a firing alert from a rule evaluator that was restored from disk: when it was last received. Routine resends are not
   * stored, so for a resent alert this is the end of the previous process.
   */
  readonly receivedBeforeRestartMs?: number | undefined;
  /**
   * The lifetime at receipt, if the sender is expected to resend the alert within it; read it with `expectsResend`. Not
   * stored on disk. Cleared in place if a peer has received a later message that may be a recovery.
   */
  resendWithinMs?: number | undefined;
  /**
   * Read it with `firingOf`. Only the store assigns it, also in place: the end of a firing is not an update that groups
   * have to flush.
   */
  firing?: Firing | undefined;
  /** Set only where the other fields do not imply them; read them with `senderTimesOf`. */
  readonly senderTimes?: SenderTimes | undefined;
  /** Set only where it differs from `updatedAtMs`; read it with `versionOf`. */
  readonly version?: number | undefined;
  /** Whether the client disconnected before the request was read. Set only on incoming alerts; never stored. */
  readonly isAbandoned?: boolean;
  /** Whether the sender may have posted a resolution only to an unreachable peer. Also never stored. */
  readonly mayFollowUnseenEnd?: boolean;
  /** Whether a resolution applies despite `keep_firing`, because it does not come from a sender. Also never stored. */
  readonly isFinal?: boolean;
}

/** Orders the copies of an alert across replicas: a hybrid logical timestamp of its last receipt from a sender. */
export function versionOf(alert: Alert): number {
  return alert.version ?? alert.updatedAtMs;
}

/** When the current firing began, by the replicas' clocks. The sender's start if no replica has seen it fire. */
export function firingSinceOf(alert: Alert): number {
  const sinceMs = alert.firing?.sinceMs ?? 0;
  return sinceMs === 0 ? alert.startsAtMs : sinceMs;
}

/**
 * The start to show to users: `startsAtMs`, unless that is in the future, or precedes the previous resolution because
 * the sender reuses it or its clock is behind.
 */
export function displayedStartOf(alert: Alert): number {
  const { startsAtMs, updatedAtMs, firing } = alert;
  const isStale = firing?.hasEnded === false && startsAtMs < firing.afterMs;
  return isStale || startsAtMs > updatedAtMs ? firingSinceOf(alert) : startsAtMs;
}

/** The end to show to users: `endsAtMs`, unless that precedes `displayedStartOf` because the sender's clock is behind. */
export function displayedEndOf(alert: Alert): number {
  const startMs = displayedStartOf(alert);
  return alert.endsAtMs >= startMs ? alert.endsAtMs : Math.max(startMs, resolvedSinceOf(alert));
}

/** When a resolved alert counted as resolved at the latest: a sender may report an end long after it happened. */
export function resolvedSinceOf(alert: Alert): number {
  const { endsAtMs, firing } = alert;
  // A resend of the resolution raises the version, but does not change an ended firing.
  const isRecorded = firing?.hasEnded === true && firing.afterMs > firing.sinceMs;
  return Math.max(endsAtMs, isRecorded ? firing.afterMs : versionOf(alert));
}

/** An alert that ends exactly at `nowMs` is resolved. */
export function isResolvedAt(alert: Alert, nowMs: number): boolean {
  return alert.endsAtMs !== ZERO_TIME_MS && alert.endsAtMs <= nowMs;
}

/** When the alert recovered, if only `keep_firing` keeps it firing at `nowMs`. */
export function recoveredAt(alert: Alert, nowMs: number): number | undefined {
  return isResolvedAt(alert, nowMs) ? undefined : alert.recoveredAtMs;
}

export function lifetimeMs({ endsAtMs, updatedAtMs }: Alert): number {
  return endsAtMs - updatedAtMs;
}

export function isResentRegularly(alert: Alert): boolean {
  return lifetimeMs(alert) <= MAX_RESENT_LIFETIME_MS;
}

/** Empty if the alert has no `alertname` label. */
export function alertName(alert: Alert): string {
  return alert.labels.get('alertname');
}

/** Whether the API lists an alert, which it does until the alert's end has passed. */
export function isShown(alert: Alert, nowMs: number): boolean {
  return alert.endsAtMs === ZERO_TIME_MS || alert.endsAtMs >= nowMs;
}
