import { MINUTE_MS } from '../../base/duration.ts';
import type { ReviewRow } from '../../contract/review.ts';

/** After a longer gap, a firing is a new problem. Bridging it would also delay every resolution by as much. */
const MAX_GAP_MS = 15 * MINUTE_MS;
/** Fewer can be one restart, or a repair that took two attempts. */
const MIN_FLAPS = 3;
const ROUNDING_MS = 5 * MINUTE_MS;

/** Whether a firing that began `gapMs` after the end of the alert's previous one is a flap. */
export function isFlap(gapMs: number): boolean {
  return gapMs <= MAX_GAP_MS;
}

/** Suggests a `keep_firing` that is longer than the gaps of all flaps. */
export function flappingField(gapsMs: readonly number[]): Pick<ReviewRow, 'flapping'> {
  if (gapsMs.length < MIN_FLAPS) return {};
  const longestMs = gapsMs.reduce((a, b) => Math.max(a, b));
  const keepFiringMs = (Math.floor(longestMs / ROUNDING_MS) + 1) * ROUNDING_MS;
  return { flapping: { flaps: gapsMs.length, keepFiringMs } };
}
