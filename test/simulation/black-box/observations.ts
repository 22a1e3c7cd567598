// The oracle's only input. All of it is visible from outside the replicas. Times are virtual milliseconds.
import type { BlackBoxPlan } from './plan.ts';

/** A client gives up on a request after this time. */
export const REQUEST_TIMEOUT_MS = 5000;

/** One alert in one request. */
export interface Post {
  readonly id: string;
  readonly sender: 'prometheus' | 'source';
  /** Tells the servers of a Prometheus pair apart. */
  readonly senderName: string;
  readonly firing: boolean;
  /** Undefined for a source. Like `endsAtMs`, it includes the skew of the sender's clock. */
  readonly startsAtMs?: number;
  /** When a firing alert times out unless it is posted again, or when Prometheus resolved it. */
  readonly endsAtMs: number;
  readonly replica: number;
  readonly sentMs: number;
  /** When the sender got a 200. Undefined if it did not. */
  acceptedMs: number | undefined;
}

export interface AcknowledgementRequest {
  readonly ids: readonly string[];
  readonly replica: number;
  readonly sentMs: number;
  /** `ids` are the alerts that the replica acknowledged. Undefined without a response. */
  response: { readonly atMs: number; readonly ids: readonly string[] } | undefined;
}

/** A request to a receiver. A digest is one per group. */
export interface ReceiverRequest {
  /** The number in the timeline. */
  readonly number: number;
  readonly integration: string;
  readonly groupKey: string;
  readonly replica: number;
  readonly atMs: number;
  /** When the request ended, with or without a response. Undefined if the replica crashed. */
  readonly closedMs: number | undefined;
  readonly firing: readonly string[];
  readonly resolved: readonly string[];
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
  readonly plan: BlackBoxPlan;
  readonly posts: readonly Post[];
  readonly acknowledgements: readonly AcknowledgementRequest[];
  /** In order of arrival. */
  readonly deliveries: readonly Delivery[];
  /** The requests that a receiver did not accept. */
  readonly rejections: readonly ReceiverRequest[];
  readonly downtimes: readonly Downtime[];
}
