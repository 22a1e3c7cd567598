// A failed request is retried with Alertmanager's backoff: 0.5 seconds, growing by a factor of 1.5, with 50% jitter.
import { isPhone, minIntervalMs } from '../configuration.ts';
import { containing, covers, type Interval, overlapsAny } from '../intervals.ts';
import type { ReceiverRequest } from '../observations.ts';
import { loses } from '../world/faults.ts';
import { MAX_BACKOFF_MS, SLACK_MS } from './contract.ts';
import { describeDelivery, type Evidence, firstAlertOf, shownFiring } from './evidence.ts';
import type { Finding } from './finding.ts';
import { certainlyOpen } from './missing.ts';

/** From `delivery.md`: after this many failures at a destination, its groups take turns. */
const SHARED_BACKOFF_FAILURES = 8;
/** The shortest backoff allows 8 attempts in the shortest flush timeout, and a new flush starts it again. */
const BURST = { attempts: 2 * 8, withinMs: 10_000 } as const;

export function checkRetries(evidence: Evidence): Finding[] {
  const { deliveries, rejections } = evidence;
  const requests = [...deliveries, ...rejections].sort((a, b) => a.atMs - b.atMs);
  const byIntegration = Map.groupBy(requests, ({ integration }) => integration);
  const bySender = Map.groupBy(
    requests,
    (each) => `${each.replica} ${each.integration} ${each.groupKey}`,
  );
  return [
    ...[...byIntegration.values()].flatMap((each) => missingRetries(evidence, each)),
    ...[...bySender.values()].flatMap(missingBackoff),
  ];
}

/** Any replica may make the retry. A phone has pauses of its own, and a step is quiet outside its hours. */
function missingRetries(evidence: Evidence, requests: readonly ReceiverRequest[]): Finding[] {
  const { plan, conditions, contract } = evidence;
  const cutOffs = conditions.cutOffs((each) => loses(each, 'peers'));
  return requests
    .filter(({ errorStatus, integration }) => errorStatus === 503 && !isPhone(plan, integration))
    .flatMap((failed, earlierFailures): Finding[] => {
      const { atMs, closedMs = atMs, groupKey } = failed;
      const backoffMs =
        earlierFailures + 1 < SHARED_BACKOFF_FAILURES
          ? 750 * 1.5 ** earlierFailures
          : MAX_BACKOFF_MS;
      // A replica that has just lost its peers waits for them before it retries.
      const peerWaitMs = containing(cutOffs, atMs) ? contract.peerWaitMs : 0;
      const intervalMs = minIntervalMs(plan, failed.integration);
      // A peer does not count this failed attempt, and its own message starts another interval.
      const peers = requests.findLast(
        (each) =>
          each.replica !== failed.replica && containing([[atMs, atMs + intervalMs]], each.atMs),
      );
      const turnMs = Math.max(closedMs, peers?.closedMs ?? 0) + intervalMs;
      const deadlineMs = turnMs + backoffMs + peerWaitMs + SLACK_MS;
      const next = requests.find((each) => each.atMs > atMs && each.groupKey === groupKey);
      const during: Interval = [atMs, deadlineMs];
      if (
        (next?.atMs ?? plan.endMs) <= deadlineMs ||
        // A group that an edit replaces during the peer wait makes only its first attempt.
        conditions.hasRouteEdit([atMs - contract.peerWaitMs, deadlineMs]) ||
        overlapsAny(during, conditions.offDuty(failed.integration)) ||
        overlapsAny(during, conditions.backlogsOf(failed.integration)) ||
        !isStillDue(evidence, failed, during)
      )
        return [];
      const message = `${describeDelivery(failed)} was not retried`;
      return [
        {
          kind: 'missing retry',
          atMs: deadlineMs,
          sinceMs: atMs,
          id: firstAlertOf(failed),
          message,
        },
      ];
    });
}

/** Whether the request lists an alert whose status the receiver has wrong throughout the period. */
function isStillDue(evidence: Evidence, request: ReceiverRequest, during: Interval): boolean {
  return evidence.alerts.some((alert) => {
    const { id, firing, muted } = alert;
    const shown = shownFiring(evidence, request.integration, id);
    if (request.firing.includes(id))
      return covers(certainlyOpen(alert), during) && !overlapsAny(during, shown);
    return (
      request.resolved.includes(id) &&
      covers(shown, during) &&
      !overlapsAny(during, [...firing.possibly, ...muted.possibly])
    );
  });
}

function missingBackoff(requests: readonly ReceiverRequest[]): Finding[] {
  const excess = requests.find(
    ({ atMs }, i) => atMs - (requests[i - BURST.attempts]?.atMs ?? -Infinity) < BURST.withinMs,
  );
  if (excess === undefined) return [];
  const message = `${describeDelivery(excess)} follows ${BURST.attempts} attempts within ${BURST.withinMs} ms`;
  return [{ kind: 'missing backoff', atMs: excess.atMs, message }];
}
