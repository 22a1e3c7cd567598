import { toTimestamp } from '../../../base/time/time-format.ts';
import type { PastAlert, PastAlertsResponse } from '../../../contract/history.ts';
import type { ReviewResponse } from '../../../contract/review.ts';
import type { TimelineGap } from '../../../contract/timeline.ts';
import type { ApiClient } from '../../../cli/api-client.ts';
import { PAGE_SIZE } from '../../../cli/listing.ts';
import { MAX_FIRINGS, tooLargeError } from '../limits.ts';
import {
  type Firing,
  normalizeFirings,
  type Period,
  type ProgressListener,
  type Recording,
} from './recording.ts';

const GAP_CAUSES: Readonly<Record<TimelineGap['reason'], string>> = {
  pruned: 'a retention limit applied',
  crash: 'a replica crashed or was unreachable',
  lost: 'history writes were lost',
  new: 'a replica started with an empty disk',
  limit: 'a query limit applied',
  unavailable: 'the history store is unavailable',
};

/** Reads the history of a Tocsin server, which merges those of its peers. */
export async function recordHistory(
  client: ApiClient,
  period: Period,
  onProgress: ProgressListener,
): Promise<Recording> {
  const { fromMs, toMs } = period;
  const get = (resource: string, params: Record<string, string>): Promise<unknown> => {
    const query = new URLSearchParams({
      from: toTimestamp(fromMs),
      to: toTimestamp(toMs),
      ...params,
    });
    return client.request('GET', `/api/ext/v1/history/${resource}?${query.toString()}`);
  };
  // Only the review reports the gaps of a period.
  const review = (await get('review', { limit: '1' })) as ReviewResponse;
  const unavailablePeers = new Set(review.unavailablePeers);
  const firings: Firing[] = [];
  let before: string | undefined;
  do {
    onProgress(Math.min(1, (toMs - (firings.at(-1)?.startsAtMs ?? toMs)) / (toMs - fromMs)));
    const params = { limit: `${PAGE_SIZE}`, ...(before !== undefined && { before }) };
    const page = (await get('alerts', params)) as PastAlertsResponse;
    firings.push(...page.alerts.map(firingOf));
    if (firings.length > MAX_FIRINGS) throw tooLargeError(MAX_FIRINGS, 'firings');
    for (const peer of page.unavailablePeers ?? []) unavailablePeers.add(peer);
    before = page.next;
  } while (before !== undefined);
  return {
    source: 'tocsin',
    ...period,
    warnings: [
      ...Array.from(unavailablePeers, (peer) => `no response from peer ${peer}`),
      ...review.gaps.map(gapWarning),
    ],
    ignoresRelabeling: false,
    firings: normalizeFirings(firings, period),
  };
}

function firingOf({ labels, startsAt, endsAt }: PastAlert): Firing {
  const startsAtMs = Date.parse(startsAt);
  if (endsAt === undefined) return { labels, startsAtMs };
  // The start is on the sender's clock, which can be ahead.
  return { labels, startsAtMs, endsAtMs: Math.max(startsAtMs, Date.parse(endsAt)) };
}

function gapWarning({ reason, from, to }: TimelineGap): string {
  const range = from === undefined ? `before ${to}` : `from ${from} to ${to}`;
  return `history may be incomplete ${range}: ${GAP_CAUSES[reason]}`;
}
