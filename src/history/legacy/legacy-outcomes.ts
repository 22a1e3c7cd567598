import type { IntegrationOutcome } from '../../notify/flush.ts';
import type { FlushedAlert } from '../../notify/notifier.ts';
import type { AlertOutcomes, RecordedAttempts } from '../alert-outcomes.ts';
import type { FlushDetail } from '../flush-event.ts';
import { positionSet } from '../position-set.ts';

interface FlushedPosition {
  readonly fingerprint: string;
  readonly position: number;
  readonly status: FlushedAlert['status'];
  readonly endedAtMs: number;
}

/**
 * The outcomes for one alert of a flush that was recorded without `perAlert`. Such a flush names only 20
 * muted alerts per reason; whether a notification contained any of the others is unknown.
 */
export function legacyOutcomes(
  { muted, integrations }: FlushDetail,
  { fingerprint, position, status, endedAtMs }: FlushedPosition,
): AlertOutcomes {
  const mute =
    muted.find(({ fingerprints }) => fingerprints.includes(fingerprint)) ??
    muted.find(({ fingerprints }) => fingerprints.length === 0);
  if (mute !== undefined) return { muted: [{ by: mute.by, ids: mute.ids }] };
  const mayBeMuted = muted.some(({ alerts, fingerprints }) => alerts > fingerprints.length);
  const attempts = integrations.flatMap((each): RecordedAttempts[] => {
    if (each.kind !== 'sent' && each.kind !== 'failed') return [];
    if (status === 'resolved' && !provesSendResolved(each)) return [];
    const isSent = each.kind === 'sent';
    const atMs = isSent ? each.finishedAtMs : endedAtMs;
    return [
      {
        integration: each.integration,
        index: each.index,
        outcome: isSent && mayBeMuted ? 'unknown' : each.kind,
        count: isSent ? 1 : each.attempts,
        firstAtMs: atMs,
        lastAtMs: atMs,
        ...(!isSent && { error: each.message }),
        [status]: positionSet([position]),
      },
    ];
  });
  return { attempts };
}

function provesSendResolved({ reason }: IntegrationOutcome): boolean {
  return reason === 'some alerts resolved' || reason === 'all alerts resolved';
}
