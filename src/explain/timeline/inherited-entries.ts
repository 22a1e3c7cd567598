import type { ResolutionSetting } from '../../contract/timeline.ts';
import type { AlertFact } from '../../history/timeline/alert-fact.ts';
import type { Integration } from '../../notify/notifier.ts';

type LoggedFact = Extract<AlertFact, { kind: 'logged' }>;

/** A notification log entry that lists the alert as firing and is dated before the start of this firing. */
export interface InheritedEntry extends LoggedFact {
  /** False if the entry belongs to this firing, whose start comes from a sender with a fast clock. */
  readonly isPreviousFiring: boolean;
  /** What became of the previous firing's resolution. Undefined if the history does not show it. */
  readonly resolution?: 'between flushes' | 'muted' | 'not muted' | undefined;
}

export type ResolutionOptions = Pick<Integration, 'sendResolved' | 'muteAction'>;

/** Oldest first. */
export function entriesBefore(
  startsMs: number,
  facts: readonly AlertFact[],
): readonly LoggedFact[] {
  return facts
    .filter((fact) => fact.kind === 'logged')
    .filter((fact) => fact.status === 'firing' && fact.atMs < startsMs)
    .sort((a, b) => a.atMs - b.atMs);
}

/**
 * Whether an entry belongs to the previous firing, whose facts are given. It does unless the receiver's group had
 * already flushed that firing's resolution. Both times come from the servers' clocks.
 */
export function precedesResolution(entry: LoggedFact, previous: readonly AlertFact[]): boolean {
  const resolutions = previous.filter(
    ({ kind, receiver, status }) =>
      kind === 'flushed' && receiver === entry.receiver && status === 'resolved',
  );
  return resolutions.length === 0 || resolutions.some(({ atMs }) => entry.atMs < atMs);
}

/**
 * How the receiver's group last flushed a resolution between an entry and `untilMs`, the end of the current firing. Without
 * such a flush, a history that `isComplete` proves that the alert fired again before the next flush.
 */
export function resolutionAfter(
  entry: LoggedFact,
  facts: readonly AlertFact[],
  { untilMs, isComplete }: { readonly untilMs: number; readonly isComplete: boolean },
): InheritedEntry['resolution'] {
  const last = facts
    .filter((fact) => fact.kind === 'flushed')
    .filter(({ receiver, status }) => receiver === entry.receiver && status === 'resolved')
    .filter(({ atMs }) => atMs > entry.atMs && atMs < untilMs)
    .sort((a, b) => a.atMs - b.atMs)
    .at(-1);
  if (last === undefined) return isComplete ? 'between flushes' : undefined;
  return last.muted === undefined ? 'not muted' : 'muted';
}

/** The settings that an integration lacks, and without which it cannot get such a resolution. */
export function missingSettingsOf(
  { resolution }: InheritedEntry,
  { sendResolved, muteAction }: ResolutionOptions,
): readonly ResolutionSetting[] {
  if (resolution === 'between flushes') return [];
  // By default, a muted resolution is sent once its group has ended, so only a recorded mute shows that the setting would help.
  const lacksMuteAction =
    muteAction === undefined
      ? resolution === 'muted'
      : muteAction === 'ignore' && resolution !== 'not muted';
  return [
    ...(sendResolved ? [] : (['send_resolved'] as const)),
    ...(lacksMuteAction ? (['mute_action'] as const) : []),
  ];
}
