// Which of the alerts in a group, or of those that match a filter, an acknowledgement covers.
import type { MuteView } from './common.ts';

interface Candidate {
  /** As in `AlertView`. */
  readonly muted: readonly MuteView[];
}

/**
 * No notification names a muted alert, and it must page if it still fires when its mute ends. So it is covered only if the
 * user selects it.
 */
export function isCoveredByDefault({ muted }: Candidate): boolean {
  return muted.length === 0;
}

/** What a request through the API or CLI covers. If all of its alerts are muted, the user can only have meant those. */
export function coveredByRequest<T extends Candidate>(
  candidates: readonly T[],
): { readonly covered: readonly T[]; readonly skipped: readonly T[]; readonly allMuted: boolean } {
  const covered = candidates.filter(isCoveredByDefault);
  if (covered.length === 0) return { covered: candidates, skipped: [], allMuted: true };
  const skipped = candidates.filter((each) => !isCoveredByDefault(each));
  return { covered, skipped, allMuted: false };
}
