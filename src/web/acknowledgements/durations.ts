import { HOUR_MS } from '../base/time.ts';

export const DEFAULT_DURATION_MS = 12 * HOUR_MS;
/** 0 means until resolved. */
export const PRESETS_MS = [HOUR_MS, 4 * HOUR_MS, DEFAULT_DURATION_MS, 24 * HOUR_MS, 0];
