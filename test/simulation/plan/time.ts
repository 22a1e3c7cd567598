export const SECOND = 1000;
export const MINUTE = 60 * SECOND;
/** Alerts change and faults begin only before this time, unless the plan is stretched. */
export const ACTIVE_MS = 6 * MINUTE;
