import { MINUTE_MS } from '../base/duration.ts';

/** How long a temporary failure must last before receiver health and contact health report it. */
export const REPORT_AFTER_MS = 2 * MINUTE_MS;
