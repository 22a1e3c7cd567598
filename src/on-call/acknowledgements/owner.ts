import { type Alert, isResolvedAt, resolvedSinceOf } from '../../alerts/alert.ts';
import { firingOf } from '../../alerts/firing/firing.ts';
import type { Acknowledgements } from './acknowledgements.ts';
import { lastTakeover } from './updates.ts';

/** The user who has taken over the alert's acknowledgement. For a resolved alert, as of its resolution. */
export function takenOverBy(
  acknowledgements: Acknowledgements,
  alert: Alert,
  nowMs: number,
): string | undefined {
  if (!acknowledgements.mayName(alert.labels)) return undefined;
  // Another receiver's notification may have ended the firing, after which no acknowledgement covers it.
  const covering = isResolvedAt(alert, nowMs)
    ? acknowledgements.allOf(
        { ...alert, firing: { ...firingOf(alert), afterMs: 0 } },
        resolvedSinceOf(alert),
      )
    : acknowledgements.allOf(alert, nowMs);
  return [...covering].find((each) => lastTakeover(each) !== undefined)?.by;
}
