import { createHash, hash } from 'node:crypto';
import type { Random } from '../../base/random.ts';
import { confirmedEntry, type LogEntry } from '../log/log-entry.ts';
import type { AttemptIdentity } from '../log/notes.ts';
import type { Notification } from '../notifier.ts';
import type { Subject } from '../pending-notification.ts';

const DIGITS = 32;
const MAX_PERIOD_MS = 3_600_000;

/** The `content` of an attempt with these alerts. */
export function contentDigest(alerts: Notification['alerts']): string {
  const states = alerts.map(
    ({ alert, status }) => `${alert.labels.fingerprint} ${status} ${alert.startsAtMs}`,
  );
  return shortHash(states.sort());
}

/**
 * Identifies a notification by inputs that all replicas share. A receiver drops a key that it has seen, so the key is reused
 * only for the same alerts after the same log entry. Any disagreement between replicas yields a new key, and at worst a
 * duplicate. Plan: mutations/retries-have-new-idempotency-keys.
 */
export function identifyAttempt({ target, flush }: Subject, content: string): AttemptIdentity {
  const last = target.log.query(flush.groupKey);
  if (last?.unconfirmed?.content === content) return last.unconfirmed;
  const key = shortHash([target.name, flush.groupKey, predecessorOf(last, flush), content]);
  return { key, content };
}

/** The key of a message that combines several groups; undefined if one of them has no key. */
export function combinedKey(groups: readonly Notification[]): string | undefined {
  const keys = groups.flatMap(({ idempotencyKey }) => idempotencyKey ?? []);
  return keys.length === groups.length ? shortHash(keys.sort()) : undefined;
}

/**
 * The key that a notifier sends. The same alerts can render differently, for example with a measured value in an
 * annotation, and a receiver rejects a known key with another body.
 */
export function keyForBody(key: string, body: string | Uint8Array): string {
  return createHash('sha256').update(key).update(body).digest('hex').slice(0, DIGITS);
}

/** Returns a new key. It is random, so that no replica repeats the sequence of keys that the receiver has rejected from another. */
export function replacementKey(key: string, random: Random): string {
  return keyForBody(key, random.bytes(DIGITS / 2));
}

function predecessorOf(last: LogEntry | undefined, { nowMs, route }: Subject['flush']): string {
  // Chaining gives the third of the unconfirmed attempts A, B, A a new key. Spec: unknown-outcome.spec.ts.
  if (last?.unconfirmed !== undefined) return last.unconfirmed.key;
  const sent = confirmedEntry(last);
  if (sent !== undefined && sent.expiresAtMs > nowMs) return `entry ${sent.delivery.sentNs}`;
  // An alert may outlast its entry, which outlives this period. It then gets a new key. Spec: unknown-outcome.spec.ts.
  return `period ${Math.floor(nowMs / Math.min(route.repeatIntervalMs, MAX_PERIOD_MS))}`;
}

function shortHash(parts: readonly string[]): string {
  return hash('sha256', JSON.stringify(parts)).slice(0, DIGITS);
}
