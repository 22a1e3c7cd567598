import type { Logger } from '../logger.ts';
import { NodeHeap } from '../node/node-heap.ts';

/** New alerts are rejected above this share of the heap limit. */
export const REJECT_SHARE = 0.65;

/**
 * The share of the heap limit for everything that accumulates beside the alerts. State that exists once per firing alert,
 * such as its group, incident and log entry, is part of the alert's cost; see `alerts/heap-limit.ts`.
 *
 * In a 256 MiB container, the program itself takes 25%. The shares add up to about half of the space between that and
 * `REJECT_SHARE`, so that about half as many alerts fit when all of them are full.
 */
const HEAP_SHARES = {
  /** Without compiled regular expressions, which `ProgramCache` limits. Expired ones are deleted early, then new ones are rejected. */
  silences: 0.11,
  /** Ended ones are deleted early, then new ones are rejected. */
  acknowledgements: 0.015,
  /** Alerts that ended before a failing receiver was paged for them. The oldest of the longest backlogs are dropped. */
  endedAlerts: 0.02,
  /** Entries of groups in which nothing fires. The oldest are deleted early. */
  notificationLog: 0.01,
  /** Replicated records of resolved alerts and ended incidents. The oldest are deleted early. */
  endedRecords: 0.01,
  /** Unwritten events. Repeated flushes are dropped first, then the oldest events. */
  historyQueue: 0.015,
  /** Unsent events of all outputs. The oldest are dropped. */
  eventRecorder: 0.005,
  /** Events that webhooks have not accepted yet. The oldest of the longest backlog are dropped. */
  webhookEvents: 0.005,
  /** Messages for unreachable peers. The oldest are dropped, and repaired by the next synchronization. */
  peerQueues: 0.0075,
  /** The ends of resolved alerts, in a cluster. The oldest are forgotten. */
  tombstones: 0.005,
  /** The groups behind the links of digests and calls. The oldest links become invalid, but not within their first hour. */
  linkedGroups: 0.0025,
  /** Schedule overrides. New ones are rejected. */
  overrides: 0.005,
  /** Deletions that wait for a failing disk. Further ones are repeated after the next startup. */
  unsavedDeletions: 0.0025,
  /** Idle HTTP/1.1 connections to receivers. The oldest are closed. */
  idleConnections: 0.01,
  /** Results by label value or label names, which are computed again. */
  caches: 0.005,
} as const;

/** Constant for the life of the process. */
export const HEAP_LIMIT_BYTES = new NodeHeap().limitBytes;

/** A full share is trimmed to this part of it, so that the search for what to drop is rare. */
export const TRIMMED_SHARE = 0.9;

const LOG_INTERVAL_MS = 3_600_000;
const TWO_BYTE_CHARACTER = /[\u0100-\uffff]/;

type ShareName = keyof typeof HEAP_SHARES;

export function heapShareBytes(name: ShareName): number {
  return Math.floor(HEAP_SHARES[name] * HEAP_LIMIT_BYTES);
}

/** The heap space of a string's characters. V8 stores Latin-1 text in one byte each. */
export function textBytes(text: string): number {
  return TWO_BYTE_CHARACTER.test(text) ? 2 * text.length : text.length;
}

/** Reports that a share is full, at most once an hour for each consequence. */
export class HeapShareLog {
  readonly #name: ShareName;
  readonly #logger: Logger;
  readonly #loggedAtMs = new Map<string, number>();

  constructor(name: ShareName, logger: Logger) {
    this.#name = name;
    this.#logger = logger;
  }

  warn(consequence: string, nowMs: number, fields: Readonly<Record<string, string>> = {}): void {
    if (Math.abs(nowMs - (this.#loggedAtMs.get(consequence) ?? -Infinity)) < LOG_INTERVAL_MS)
      return;
    this.#loggedAtMs.set(consequence, nowMs);
    this.#logger.warn(`heap share full; ${consequence}`, {
      ...fields,
      share: this.#name,
      limit_kib: Math.round(heapShareBytes(this.#name) / 1024),
    });
  }
}
