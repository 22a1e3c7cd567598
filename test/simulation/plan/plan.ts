// Everything that is decided before a run. Times are virtual milliseconds since its start.
import type { Interval } from '../intervals.ts';
import type { Fault } from '../world/faults.ts';

/** Flags and configuration values. */
export interface Settings {
  readonly groupWaitMs: number;
  readonly groupIntervalMs: number;
  readonly repeatIntervalMs: number;
  /** `--cluster.peer-timeout`. */
  readonly peerTimeoutMs: number;
  /** Critical alerts escalate twice. `calls` are steps whose provider reports the outcome. */
  readonly escalation?: { readonly by: 'follow-ups' | 'steps' | 'calls'; readonly afterMs: number };
  /** `acknowledge.for`. Without it, an acknowledgement outlasts the run. */
  readonly acknowledgeForMs?: number;
  /** A `keep_firing` rule for all alerts except the heartbeat. */
  readonly keepFiringMs?: number;
  /** Sets `send_resolved: false` for the team's second integration. */
  readonly omitsResolved?: boolean;
  /** Leaves that setting out, because it is the default of a chat and of email. Needs `omitsResolved`. */
  readonly leavesResolvedUnset?: boolean;
  /** Makes the team's second integration an email address at this server. */
  readonly mailServer?: MailServer;
  /** A mute time interval of the step after the team's in `escalation.steps`, in whole minutes. */
  readonly stepMuteInterval?: Interval;
  /** The `repeat_interval` of that step. */
  readonly stepRepeatMs?: number;
  /** Whether the team's first integration edits its group's message. */
  readonly editsMessages?: boolean;
  /** Sets `mute_action: send_resolved_when_muted` for the team. */
  readonly resolvesWhenMuted?: boolean;
  /** A mute time interval of the route of `Metric` alerts, in whole minutes. */
  readonly muteInterval?: Interval;
  /** Whether routes with `continue` also send the alerts to a second receiver, except those of the incident route. */
  readonly continues?: boolean;
  /** Makes that second receiver an SMS gateway with this `min_interval`. */
  readonly minIntervalMs?: number;
  /** Whether the SMS gateway has `send_resolved`, as in the manual's recipe. */
  readonly smsSendsResolved?: boolean;
  /** Whether the SMS gateway's receiver has a second integration, without a limit. */
  readonly smsHasSibling?: boolean;
  /** The longest response time of a healthy receiver. */
  readonly maxResponseMs?: number;
  /** Whether Prometheus posts through the load balancer, instead of to every replica. */
  readonly isBalanced?: boolean;
  /** Whether a single server has gossip enabled, as by default. It then waits to settle at startup. */
  readonly gossipsAlone?: boolean;
}

export interface MailServer {
  /** Whether its errors reply to the message, such as 554, or to the recipient, such as 550. */
  readonly rejects: 'message' | 'recipient';
  /** The longest time that it takes to accept a message. */
  readonly maxResponseMs: number;
  /** Per client, like Postfix's `smtpd_client_connection_count_limit`. */
  readonly maxConnections?: number;
}

/** An alert, and its problems. */
export interface AlertSpec {
  /** `alertname/cluster/instance`. The first two are its group. */
  readonly id: string;
  readonly severity: 'critical' | 'warning';
  /** When its problem exists. The first one may have begun before the run. */
  readonly firing: readonly Interval[];
  /** The rule's `for`: how long a problem is pending before its alert fires. */
  readonly forMs?: number;
}

/** A firing alert expires after this many resend delays. */
export const RESENDS_PER_LIFETIME = 4;

/** A rule evaluator, which resends its alerts. */
export interface Sender {
  readonly name: string;
  /** Decides the `generatorURL`, and whether a restart restores `for`. Undefined for a script, which does neither. */
  readonly program?: 'prometheus' | 'vmalert';
  readonly alerts: readonly AlertSpec[];
  /** `--rules.alert.resend-delay`. */
  readonly resendMs: number;
  /** `evaluation_interval`. Five seconds by default. */
  readonly evaluationMs?: number;
  /** vmalert's `-rule.evalDelay`: how far it dates the start and the resolution of an alert back. */
  readonly evalDelayMs?: number;
  /** When it is down, apart from the reboots. */
  readonly restarts?: readonly Interval[];
  /** Offset of its clock from virtual time. */
  readonly skewMs?: number;
  /** Whether every firing of an alert has the `startsAt` of the first. */
  readonly reusesStartsAt?: boolean;
  /** Whether each post has a new `value` annotation, as with `{{ $value }}` in a rule. */
  readonly changesAnnotations?: boolean;
  /** The replicas that it posts to without a load balancer. Undefined means all. */
  readonly zone?: readonly number[];
}

/** An alert of a source that posts each change once. */
export interface SourceAlertSpec extends Omit<AlertSpec, 'forMs'> {
  readonly sendsStartsAt?: boolean;
  /** Fires again this long after the team was notified of a resolution, if that is earlier than planned. */
  readonly refiresAfterMs?: number;
}

/** A silence in the extensions file. */
export interface PlannedSilence {
  /** `alertname/cluster`. */
  readonly group: string;
  readonly during: Interval;
  /** What the rollout's new configuration does to it. */
  readonly change: 'kept' | 'added' | 'removed';
}

/** A silence that a user creates through the API. */
export interface SilenceSpec {
  readonly group: string;
  readonly during: Interval;
  /** Edits with equal times are concurrent. */
  readonly edits?: readonly { readonly kind: 'expire' | 'extend'; readonly atMs: number }[];
}

/** A user acknowledges an alert, or without `id` one of the groups that the team was paged for. */
export interface AcknowledgementSpec {
  readonly atMs: number;
  readonly id?: string;
  readonly withdrawsAfterMs?: number;
}

/** A user acknowledges the alerts of a cluster's first notification to an escalation step. */
export interface Answer {
  readonly cluster: string;
  /** 0 is the first step after the team's. */
  readonly level: number;
  readonly delayMs: number;
}

/** A change of the main file. */
export interface Edit {
  /** When the replicas are reloaded. Undefined if the rollout brings the edit. */
  readonly reloadAtMs?: number;
}

export interface RouteEdit extends Edit {
  /** `matchers` changes only the route's key. The others remove `cluster` from `group_by`, or add it. */
  readonly kind: 'matchers' | 'merge' | 'split';
}

/** Moves the team's integrations to other positions in their list. */
export interface ReceiverEdit extends Edit {
  /** `prepend` adds another integration above them. */
  readonly kind: 'swap' | 'prepend';
}

/** Takes replicas down. Disruptions run one after the other, so at most one replica is down. */
export type Disruption = {
  readonly atMs: number;
  readonly downMs: number;
  readonly losesDisk?: boolean;
} & (
  | { readonly kind: 'crash'; readonly replica: number }
  /** A crash of the replica together with every sender, as if they shared a host. */
  | { readonly kind: 'reboot'; readonly replica: number }
  /** Kills the sender of the next notification with this status, `delayMs` after its request or its response. */
  | {
      readonly kind: 'request crash';
      readonly status: 'firing' | 'resolved';
      readonly after: 'request' | 'response';
      readonly delayMs: number;
    }
  /** Restarts every replica with the new configuration, `pauseMs` after the previous one is ready. */
  | { readonly kind: 'rollout'; readonly pauseMs: number }
);

export interface Plan {
  /** Decides the latencies, the names of the replicas, and their own random numbers. */
  readonly seed: number;
  readonly replicas: number;
  /** Whether the replicas use a database instead of gossip. */
  readonly database: boolean;
  readonly settings: Settings;
  readonly senders: readonly Sender[];
  readonly sourceAlerts: readonly SourceAlertSpec[];
  /** When the sender of an expected alert is down. Without any, no alert is expected. */
  readonly heartbeatOutages: readonly Interval[];
  readonly plannedSilences: readonly PlannedSilence[];
  readonly silences: readonly SilenceSpec[];
  readonly acknowledgements: readonly AcknowledgementSpec[];
  readonly answers: readonly Answer[];
  readonly routeEdit?: RouteEdit | undefined;
  readonly receiverEdit?: ReceiverEdit | undefined;
  readonly disruptions: readonly Disruption[];
  readonly faults: readonly Fault[];
  readonly endMs: number;
}

/** The alerts of all senders, each once. */
export function alertsOf({ senders, sourceAlerts }: Plan): AlertSpec[] {
  const all = [...senders.flatMap(({ alerts }) => alerts), ...sourceAlerts];
  return [...new Map(all.map((spec) => [spec.id, spec])).values()];
}

export function reloadsOf({ routeEdit, receiverEdit }: Plan): number[] {
  return [routeEdit, receiverEdit].flatMap((each) => each?.reloadAtMs ?? []);
}

/** When a sender is down, by itself or in a reboot. */
export function restartsOf({ disruptions }: Plan, { restarts = [] }: Sender): Interval[] {
  const reboots = disruptions.filter(({ kind }) => kind === 'reboot');
  return [...restarts, ...reboots.map(({ atMs, downMs }): Interval => [atMs, atMs + downMs])];
}

/** `alertname/cluster`. */
export function groupOf(id: string): string {
  return id.slice(0, id.lastIndexOf('/'));
}

export function labelsOf({ id, severity }: Omit<AlertSpec, 'firing'>): Record<string, string> {
  const [alertname = '', cluster = '', instance = ''] = id.split('/');
  return { alertname, cluster, instance, severity };
}
