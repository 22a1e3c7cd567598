import { CodedError } from '../../base/errors.ts';
import type { ParsedTime } from '../../base/time/time-format.ts';

/** Labels or annotations. */
export type StringMap = Readonly<Record<string, string>>;

/** Senders never resolve their test messages. This outlasts the default `group_wait`, so the test is notified. */
export const TEST_ALERT_TTL_MS = 5 * 60_000;

/** Each body is decoded completely before anything is stored, so this limits memory use. */
export const MAX_ALERTS_PER_BODY = 10_000;

/** An alert as its sender describes it. */
export interface SourceAlert {
  /** The sender's own ID, unique within the source. Without one, the labels and `scope` identify the alert. */
  readonly id?: string | undefined;
  /** Distinguishes alerts with equal labels, such as those of two Grafana organizations. */
  readonly scope?: string;
  /** The `id` under which an earlier release may have stored this alert. Empty if it used the labels and `scope`. */
  readonly legacyId?: string;
  /** Label subsets that find the stored alert if it or this message has no `id`, most specific first. */
  readonly keyLabels?: readonly StringMap[];
  readonly labels: StringMap;
  /** The labels that earlier releases derived from the same message, if different. Alerts they stored have these. */
  readonly legacyLabels?: StringMap | undefined;
  readonly annotations: StringMap;
  /** `updated` changes the labels of a firing alert and never starts one. */
  readonly status: 'firing' | 'resolved' | 'updated';
  readonly startsAt?: ParsedTime | undefined;
  readonly endsAt?: ParsedTime | undefined;
  /** Orders the messages of senders that deliver out of order. On the sender's clock. */
  readonly changedAtMs?: number | undefined;
  /** Shortens the source's `resolve_timeout` for this alert. */
  readonly ttlMs?: number | undefined;
  readonly generatorUrl?: string | undefined;
}

/** The content of a request body. */
export interface Decoded {
  readonly alerts: readonly SourceAlert[];
  /** A URL that must be requested once before the service sends alerts. */
  readonly confirmUrl?: string;
  /** Notes for the response and the log, one line each. */
  readonly remarks?: readonly string[];
}

/** An error that is the sender's fault: the response is a 400. */
export function invalidBody(message: string): CodedError {
  return new CodedError('source.body', message);
}

/** The error for a field with an unexpected value. Quotes only the start of the value, because the message is logged. */
export function invalidValue(field: string, value: string, expected: string): CodedError {
  return invalidBody(`invalid ${field} ${excerpt(value)}: expected ${expected}`);
}

/** A quoted value, truncated for a log line. */
export function excerpt(value: string): string {
  return JSON.stringify(value.length > 100 ? `${value.slice(0, 100)}…` : value);
}
