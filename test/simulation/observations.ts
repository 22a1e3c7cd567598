// The oracle's only input. All of it is visible from outside the replicas. Times are virtual milliseconds.
import type { Plan } from './plan/plan.ts';

/** A client gives up on a request after this time. */
export const REQUEST_TIMEOUT_MS = 5000;

/** One alert in one request. */
export interface Post extends ClientRequest {
  readonly id: string;
  readonly sender: 'prometheus' | 'source';
  /** Tells the servers of a Prometheus pair apart. */
  readonly senderName: string;
  readonly firing: boolean;
  /** Undefined for a source. Like `endsAtMs`, it includes the skew of the sender's clock. */
  readonly startsAtMs?: number;
  /** When a firing alert times out unless it is posted again, or when Prometheus resolved it. */
  readonly endsAtMs: number;
}

/** A client's request to a replica. */
export interface ClientRequest {
  readonly replica: number;
  readonly sentMs: number;
  /** When the client got a 200. Undefined if it did not. */
  acceptedMs?: number;
}

export interface AcknowledgementRequest extends ClientRequest {
  readonly ids: readonly string[];
  /** The alerts that the response named. */
  acknowledged?: readonly string[];
  withdrawal?: ClientRequest;
}

export interface SilenceRequest extends ClientRequest {
  readonly kind: 'create' | 'extend' | 'expire';
  readonly endsAtMs: number;
}

export interface Silence {
  readonly group: string;
  /** The first one creates it. */
  readonly requests: SilenceRequest[];
}

/** A call that the provider accepted. Unless it rang, its request counts as rejected. */
export interface Call {
  readonly integration: string;
  readonly atMs: number;
  readonly hasRung: boolean;
  /** The provider's report of the outcome, which it does not retry. */
  report?: ClientRequest;
}

/** What a replica returns at the end of the run. */
export interface FinalState {
  readonly replica: number;
  readonly members: number;
  /** The unexpired records, encoded, by key. */
  readonly silences: ReadonlyMap<string, string>;
  readonly log: ReadonlyMap<string, string>;
}

export type ErrorStatus = 400 | 429 | 503;

/** A request to a receiver. A digest is one per group. */
export interface ReceiverRequest {
  /** The number in the timeline. */
  readonly number: number;
  readonly integration: string;
  /** Where the sender's configuration listed the integration, such as `team/1` or `team/email`. By default, its name. */
  readonly position?: string;
  readonly groupKey: string;
  readonly replica: number;
  readonly idempotencyKey?: string | undefined;
  /** When an email was written. It then waited for a connection. */
  readonly queuedMs?: number | undefined;
  /** When the replica began the request, if that is before `atMs`. */
  readonly beganMs?: number;
  readonly atMs: number;
  /** When the request ended, with or without a response. Undefined if the replica crashed. */
  readonly closedMs: number | undefined;
  readonly firing: readonly string[];
  readonly resolved: readonly string[];
  /** The `value` annotation by alert ID: the time of the rule evaluation. */
  readonly values?: Readonly<Record<string, number>>;
  /** Whether it edits a chat's earlier message. */
  readonly isEdit?: boolean;
  readonly errorStatus?: ErrorStatus | undefined;
}

/** A request that the receiver accepted. */
export interface Delivery extends ReceiverRequest {
  /** When the response reached the replica. Undefined if it did not. */
  readonly respondedMs: number | undefined;
}

/** From the signal that ended a process until its successor was ready. */
export interface Downtime {
  readonly replica: number;
  readonly kind: 'crash' | 'rollout';
  /** When the successor started, if it had an empty disk. */
  emptyStartMs?: number;
  readonly fromMs: number;
  /** When the process had exited. */
  exitMs?: number;
  toMs: number;
  /** When the next process started. It flushes from then on, although it sends only once it has settled. */
  startMs?: number;
}

export interface Observations {
  /** Includes the injected faults. */
  readonly plan: Plan;
  readonly posts: readonly Post[];
  readonly acknowledgements: readonly AcknowledgementRequest[];
  readonly silences: readonly Silence[];
  readonly calls: readonly Call[];
  /** In order of arrival. */
  readonly deliveries: readonly Delivery[];
  /** The requests that a receiver did not accept. */
  readonly rejections: readonly ReceiverRequest[];
  readonly downtimes: readonly Downtime[];
  readonly finalStates: readonly FinalState[];
  /** Read one replication delay before the end. */
  readonly earlierStates: readonly FinalState[];
}
