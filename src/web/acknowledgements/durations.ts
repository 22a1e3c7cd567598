import { HOUR_MS } from '../base/time.ts';

const PRESETS_MS = [1, 4, 12, 24].map((hours) => hours * HOUR_MS);

/** Adds the server's default. The last one is 0, which means until resolved. */
export function presetsWith(defaultMs = 0): readonly number[] {
  return [...new Set([...PRESETS_MS, defaultMs || HOUR_MS].sort((a, b) => a - b)), 0];
}
