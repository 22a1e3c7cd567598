import { type Clock, wallTimeOf } from '../../base/clock.ts';
import type { AggregationGroup } from '../../routing/dispatch/aggregation-group.ts';
import type { SavedClock } from '../../routing/dispatch/durable/saved-group.ts';
import type { SharedClock } from './clock-kind.ts';
import { type EscalationClock, startedClock } from './escalation-clock.ts';
import type { EscalationState, EscalationClocks } from './escalation-state.ts';

/** Converts a group's clocks to wall-clock time for storage. */
export function savedClocks(
  { clocks }: EscalationState,
  clock: Clock,
): { readonly clocks?: readonly SavedClock[] } {
  if (clocks.size === 0) return {};
  return {
    clocks: Array.from(clocks, ([{ fingerprint }, each]) => ({
      fingerprint,
      ...wallTimesOf(each, clock),
      ...(each.shared && { shared: each.shared }),
    })),
  };
}

export function wallTimesOf(
  each: EscalationClock,
  clock: Clock,
): Pick<SavedClock, 'sinceMs' | 'mutedAtMs'> {
  if (each.kind === 'acknowledged') return {};
  const sinceMs = wallTimeOf(each.sinceMs, clock);
  if (each.kind === 'running') return { sinceMs };
  return { sinceMs, mutedAtMs: wallTimeOf(each.atMs, clock) };
}

/** Restores the clocks of the alerts that the group still holds. */
export function restoredClocks(
  group: AggregationGroup,
  saved: readonly SavedClock[],
  clock: Clock,
): EscalationClocks {
  const byFingerprint = new Map(saved.map((each) => [each.fingerprint, each]));
  const clocks: EscalationClocks = new Map();
  for (const { labels } of group.alerts()) {
    const found = byFingerprint.get(labels.fingerprint);
    if (found === undefined) continue;
    clocks.set(labels, {
      ...monotonicClockOf(found, clock),
      shared: found.shared,
      origin: 'group row',
    });
  }
  return clocks;
}

export function monotonicClockOf(
  { sinceMs, mutedAtMs }: SavedClock | SharedClock,
  clock: Clock,
): EscalationClock {
  if (sinceMs === undefined) return { kind: 'acknowledged' };
  const since = monotonicTimeOf(sinceMs, clock);
  if (mutedAtMs === undefined) return startedClock(since, since);
  return { kind: 'paused', sinceMs: since, atMs: monotonicTimeOf(mutedAtMs, clock) };
}

/** The monotonic clock restarts with the process. Future times, from a clock step, become now. */
function monotonicTimeOf(wallMs: number, clock: Clock): number {
  return clock.monotonic() - Math.max(clock.now() - wallMs, 0);
}
