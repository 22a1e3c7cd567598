import type { Plan } from '../plan.ts';

/** Minimum flush timeout (`MIN_FLUSH_TIMEOUT_MS` in src/routing/dispatch/flush-of.ts). */
const MIN_FLUSH_MS = 10_000;
/** Maximum duration of a request to a healthy receiver, plus the commit of its log entry. */
export const SEND_MS = 500;
/** `--cluster.settle-timeout`. */
export const SETTLE_MS = 60_000;

/** Added to the peer timeout for each position (`SPACING_ROUNDS` in src/cluster/cluster.ts). */
const SPACING_MS = 700;

/** Added to the flush timeout with a database (`MAX_REFRESH_MS` in src/cluster/database/refreshing-peers.ts). */
const MAX_REFRESH_MS = 21_800;

/** The peer wait of the last position. */
export function longestWaitMs({ replicas, settings }: Plan): number {
  return (replicas - 1) * (settings.peerTimeoutMs + SPACING_MS);
}

/** The deadline of a flush that began at `tickMs`, for each position. */
export function flushDeadlinesMs(plan: Plan, tickMs: number): number[] {
  const { groupIntervalMs, peerTimeoutMs } = plan.settings;
  const firstMs =
    tickMs + Math.max(groupIntervalMs, MIN_FLUSH_MS) + (plan.database ? MAX_REFRESH_MS : 0);
  return Array.from(
    { length: plan.replicas },
    (_, place) => firstMs + place * (peerTimeoutMs + SPACING_MS),
  );
}

/**
 * Maximum time from a healthy replica receiving a change until its notification. In the worst case,
 * the change just misses a flush, the next flush has to wait for one in progress to time out, and
 * then waits for its peers.
 */
export function notifyingBoundMs(plan: Plan): number {
  const { groupWaitMs, groupIntervalMs } = plan.settings;
  const waitMs = longestWaitMs(plan);
  const nextTickMs = Math.max(groupWaitMs, groupIntervalMs);
  const inProgressMs = Math.max(groupIntervalMs, MIN_FLUSH_MS) + waitMs;
  return nextTickMs + inProgressMs + waitMs + SEND_MS;
}
