import type { Firing } from '../recording/recording.ts';
import type { Counts, ReplayRecipient } from '../replayer.ts';
import type { Destination } from './destinations.ts';
import type { LocatedRoute, ReplayConfig } from './replay-config.ts';

/** A recipient, and how alerts get there. */
export interface Target {
  /** Of the route or escalation route that flushes. */
  readonly id: string;
  readonly recipient: ReplayRecipient;
  /** For an escalation, the route of the first receiver. */
  readonly route: LocatedRoute;
  readonly isEscalation: boolean;
  /** The destinations of one integration. Empty for a target that stands for the whole route. */
  readonly destinations: readonly Destination[];
}

export interface Delivery {
  readonly target: Target;
  /** Undefined if every notification was deduplicated with one for an earlier firing. */
  notifiedAtMs: number | undefined;
  /** The first flush that notified or deduplicated. */
  readonly flushedAtMs: number;
  /** Whether that flush had no new alert, because the last notification listed an earlier firing. */
  readonly isContinuation: boolean;
  readonly repeatIntervalMs: number;
  lastNotifiedAtMs: number | undefined;
  /** Between two notifications. */
  longestGapMs: number;
  notifications: number;
  /** The notifications that only `repeat_interval` caused. */
  repeats: number;
  /** Each notification is divided among its firings, so that the shares of all firings add up to the number of notifications. */
  share: number;
  /** Likewise, among the firings with the same alert name. */
  shareOfAlertName: number;
  /** The last mute after the first flush. */
  mute: Mute | undefined;
}

export type Mute =
  | { readonly kind: 'inhibition'; readonly ruleIndex: number; readonly sources: readonly Firing[] }
  | { readonly kind: 'silence'; readonly comment: string }
  | {
      readonly kind: 'mute_time_interval' | 'active_time_interval';
      readonly names: readonly string[];
    };

export interface Outcome {
  readonly firing: Firing;
  /** One per recipient and integration, earliest first. */
  readonly deliveries: Delivery[];
  /** The last mute of each route before its first delivery. These targets name no person. */
  mutes?: Map<Target, Mute>;
}

/** What one configuration did with a recording. */
export interface Playback {
  readonly config: ReplayConfig;
  /** In the order of the recording. */
  readonly outcomes: Outcome[];
  readonly receivers: Map<string, Counts>;
  readonly people: Map<string, Counts>;
}

export const NO_COUNTS: Counts = {
  notifications: 0,
  offHours: 0,
  escalations: 0,
  offHoursEscalations: 0,
};

export function alertNameOf({ firing }: Outcome): string {
  return firing.labels['alertname'] ?? '';
}

/** Ignores the person and the contact method. */
export function isSameReceiver(a: Target, b: Target): boolean {
  return a.recipient.receiver === b.recipient.receiver && a.isEscalation === b.isEscalation;
}
