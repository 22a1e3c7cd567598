import type { ConnectionFailure } from '../../contract/cluster-health.ts';

/** Consecutive failed attempts to reach a peer. */
export interface Failure {
  /** Monotonic time of the first attempt. */
  readonly sinceMs: number;
  /** Monotonic time since which the attempts have had the same cause. */
  readonly causeSinceMs: number;
  readonly attempts: number;
  /** The error of the last attempt. */
  readonly error: unknown;
}

/** Patterns for the error codes of Node.js and of the transports. */
const CAUSES: readonly (readonly [RegExp, ConnectionFailure['cause']])[] = [
  [/^gossip-dns$/, 'dns'],
  [/^gossip-udp$/, 'udp'],
  [/^link-not-admitted$/, 'not-admitted'],
  [/^link-not-admitted-by-peer$/, 'not-admitted-by-peer'],
  [/^ECONNREFUSED$/, 'refused'],
  [/-timeout$|^(ETIMEDOUT|EHOSTUNREACH|ENETUNREACH|ABORT_ERR)$/, 'no-response'],
  [/^(gossip-broken-off|ECONNRESET|EPIPE)$/, 'closed'],
  [/^gossip-(unknown-kind|malformed|answer)$/, 'protocol'],
  [/^ERR_(SSL|TLS)_|CERT|^UNABLE_TO_VERIFY/, 'tls'],
];

/** Extends `previous` by one attempt, or begins a failure. */
export function withAttempt(previous: Failure | undefined, error: unknown, nowMs: number): Failure {
  if (previous === undefined) return { sinceMs: nowMs, causeSinceMs: nowMs, attempts: 1, error };
  const causeSinceMs = causeOf(error) === causeOf(previous.error) ? previous.causeSinceMs : nowMs;
  return { ...previous, causeSinceMs, attempts: previous.attempts + 1, error };
}

/** Classifies an error by the first known code in its chain of causes. */
export function causeOf(error: unknown): ConnectionFailure['cause'] {
  if (typeof error !== 'object' || error === null) return 'other';
  const { code = '', cause } = error as NodeJS.ErrnoException;
  return CAUSES.find(([pattern]) => pattern.test(code))?.[1] ?? causeOf(cause);
}
