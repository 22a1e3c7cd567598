// The interface between `tocsin replay compare` and compare/, which needs the server's modules. The two are in
// different bundles, so only plain data may cross it.
import type { Feature } from '../../base/flags/features.ts';
import type { Env } from '../../config/expand-env.ts';
import type { Firing, ProgressListener, Recording } from './recording/recording.ts';

export interface ConfigPaths {
  readonly main: string;
  readonly extensions: string | undefined;
}

export interface ReplayRequest {
  readonly recording: Recording;
  readonly old: ConfigPaths | undefined;
  readonly new: ConfigPaths;
  /** The new names of receivers, by their old ones. Results use the new names. */
  readonly renames: ReadonlyMap<string, string>;
  readonly features: ReadonlySet<Feature>;
  readonly env: Env | undefined;
  readonly isWorkingTime: (atMs: number) => boolean;
  readonly onProgress: ProgressListener;
}

export interface ReplayRecipient {
  readonly receiver: string;
  readonly person?: string;
  /** The contact method of an escalation step. */
  readonly method?: string;
}

export interface Reason {
  readonly message: string;
  /** `file:line` of the cause, if it has one. */
  readonly location?: string | undefined;
}

/** What the new configuration does with one firing, for one recipient. */
export interface Finding extends ReplayRecipient {
  /**
   * - `lost`, `gained`: only the old, or only the new configuration notifies the destinations.
   * - `deduplicated`: both configurations treat the firing as part of an earlier one, and only the old one repeats it.
   * - `delayed`: the first notification is over five minutes later.
   * - `fewer-repeats`, `more-repeats`: the gaps between notifications are much longer, or much shorter.
   * - `more-notifications`: the destinations get several times as many notifications, or each one twice.
   * - `changed`: the destinations have another address or delivery option. `content-changed`: only their messages differ.
   * - `timing`: see `effect`.
   * - `unnotified`: nobody is notified. The only kind without an old configuration.
   */
  readonly kind:
    | 'lost'
    | 'gained'
    | 'deduplicated'
    | 'delayed'
    | 'fewer-repeats'
    | 'more-repeats'
    | 'more-notifications'
    | 'changed'
    | 'content-changed'
    | 'timing'
    | 'unnotified';
  /** For `timing`, the difference that the phase of the flushes alone causes. */
  readonly effect?: 'lost' | 'gained' | 'delayed' | 'fewer-repeats';
  /** Such as `slack_configs[0]`, in the new configuration for `gained` and `more-notifications`, and otherwise in the old one. Never values. */
  readonly destinations: readonly string[];
  /** For `gained`, whether no receiver of the old configuration has the destinations. */
  readonly isNewDestination?: boolean;
  /** For `gained`, whether the destinations are paging services or phones. */
  readonly isPager?: boolean;
  /** For a new destination, whether its routes take most firings. */
  readonly isTooBroad?: boolean;
  /** Whether the cause is an edit of the receiver's integrations, rather than of routing, muting or timers. */
  readonly isInReceiver?: boolean;
  readonly firing: Firing;
  readonly isEscalation: boolean;
  readonly reachesNobody: boolean;
  readonly delayMs?: number;
  readonly reason: Reason;
}

/** Counted as in the review: messages with a firing alert, per integration, within the recorded period. */
export interface Counts {
  /** Without escalations. */
  readonly notifications: number;
  readonly offHours: number;
  readonly escalations: number;
  readonly offHoursEscalations: number;
}

export interface Load {
  readonly name: string;
  readonly old: Counts | undefined;
  readonly new: Counts;
}

/** Something that a person must review, because no recorded firing shows whether it is harmless. */
export interface Caveat {
  readonly message: string;
  /** Changes with the reviewed content, but not with line numbers. Can include digests of secrets, so it is never printed. */
  readonly identity: string;
}

export interface ReplayResult {
  /** In the order of the firings. */
  readonly findings: readonly Finding[];
  readonly receivers: readonly Load[];
  readonly people: readonly Load[];
  /** The number of firings that reach nobody in either configuration, and so cannot be lost. */
  readonly unnotifiedFirings: number;
  /** The number of firings whose notifications differ in time or number, by however little. */
  readonly shiftedFirings: number;
  /** The warnings of `check-config` that only the new configuration has. */
  readonly configWarnings: readonly Caveat[];
  /** Changes whose effect the recording cannot show. */
  readonly untestedChanges: readonly Caveat[];
  /** Whether a pattern of `templates` is the same path in both configurations, which hides changes of its files. */
  readonly sharesTemplateFiles: boolean;
}

/** Rejects if a configuration is invalid or a limit is exceeded. */
export type Replayer = (request: ReplayRequest) => Promise<ReplayResult>;
