// Requests, startups and shutdowns that a storage fault holds up. These checks tolerate nothing.
import { type Interval, overlapsAny } from '../intervals.ts';
import { REQUEST_TIMEOUT_MS } from '../observations.ts';
import { faultPeriods, isStall, unsavedPeriods } from './fault-periods.ts';
import type { Evidence } from './evidence.ts';
import type { Finding } from './finding.ts';

/** Kubernetes' default grace period for a shutdown. A startup gets the same time. */
const RESTART_LIMIT_MS = 30_000;

export function checkAvailability(evidence: Evidence): Finding[] {
  return [...failedRequests(evidence), ...slowRestarts(evidence)];
}

/** A replica that is running and reachable must respond, whatever its storage does. */
function failedRequests(evidence: Evidence): Finding[] {
  const { plan, conditions, posts, acknowledgements } = evidence;
  const failed = [
    ...posts
      .filter(({ acceptedMs }) => acceptedMs === undefined)
      .map((post) => ({ ...post, what: `a post of ${post.id}` })),
    ...acknowledgements
      .filter(({ acceptedMs }) => acceptedMs === undefined)
      .map((request) => ({ ...request, what: `an acknowledgement of ${request.ids.join(' ')}` })),
  ];
  return failed.flatMap(({ replica, sentMs, what }): Finding[] => {
    const during: Interval = [sentMs, sentMs + REQUEST_TIMEOUT_MS];
    const unreachable: Interval[] = [
      // As after a restart, the process listens only once it has started.
      [0, RESTART_LIMIT_MS],
      ...conditions.downtimesOf(replica),
      ...conditions.stallsOf(replica),
      ...conditions.periodsOf('lag'),
      ...conditions.periodsOf('posts are lost', replica),
    ];
    if (!overlapsAny(during, unsavedPeriods(plan, replica))) return [];
    if (during[1] > plan.endMs || overlapsAny(during, unreachable)) return [];
    return [{ kind: 'request failed', atMs: sentMs, message: `r${replica} failed ${what}` }];
  });
}

function slowRestarts({ plan, conditions, downtimes }: Evidence): Finding[] {
  return downtimes.flatMap(({ replica, fromMs, exitMs = Infinity, startMs = Infinity, toMs }) => {
    const phases = { shutdown: [fromMs, exitMs], startup: [startMs, toMs] } as const;
    return Object.entries(phases).flatMap(([phase, [beganMs, endedMs]]): Finding[] => {
      const allowed: Interval = [beganMs, beganMs + RESTART_LIMIT_MS];
      if (Math.min(endedMs, plan.endMs) <= allowed[1]) return [];
      if (!overlapsAny(allowed, unsavedPeriods(plan, replica))) return [];
      // The replica also waits for its peers.
      const stalls = faultPeriods(plan, isStall);
      if (conditions.isPartitioned(allowed) || overlapsAny(allowed, stalls)) return [];
      const message = `the ${phase} of r${replica} took over ${RESTART_LIMIT_MS / 1000} s`;
      return [{ kind: 'slow restart', atMs: allowed[1], message }];
    });
  });
}
