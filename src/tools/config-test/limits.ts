// Limits of one test, which keep it within a few seconds. Documented in docs/{reference,internals}/limits.md.

export const MAX_UNTIL_MS = 31 * 86_400_000;
export const MAX_ALERTS = 1000;
/** Per alert. The limit of the API that explains failures. */
export const MAX_LABELS = 200;
export const MAX_EVENTS = 1000;
/** Applies to both the actual and the expected notifications, so that `--print` always gives a valid `expect`. */
export const MAX_NOTIFICATIONS = 10_000;
export const MAX_FLUSHES = 50_000;
/** Their retries make these flushes several times as expensive. */
export const MAX_FAILING_FLUSHES = 10_000;
/** The sum of the alerts of all flushes and heartbeats. */
export const MAX_ALERT_EVALUATIONS = 1_000_000;
