import type { FlushView } from '../../../src/contract/history.ts';
import type { Recipient } from '../../../src/contract/recipients.ts';
import type {
  IntegrationDelivery,
  Timeline,
  TimelineEvent,
} from '../../../src/contract/timeline.ts';
import { LabelSet } from '../../../src/labels/label-set.ts';
import { containing, type Interval, overlapsAny, without } from '../intervals.ts';
import { EPOCH_MS } from '../engine/machine-clock.ts';
import { alertId } from '../world/pager.ts';
import type { Delivery, Downtime, Observations } from '../observations.ts';
import type { Evidence } from './evidence.ts';
import { faultPeriods, isStall, losesWrites, partitionsOf } from './fault-periods.ts';
import type { Finding } from './finding.ts';

/** Timestamps are whole milliseconds, and an event omits the end of a run that is shorter than a second. */
const PRECISION_MS = 1001;
/** The longest that a sender waits for a response that never comes. */
const MAX_RESPONSE_MS = 30_000;
/** The longest that the history waits before it writes the first alert. */
const FIRST_WRITE_MS = 3000;
/** The lease of 15 seconds, and the delays of reading it. */
const DETECTION_MS = 20_000;

type Status = NonNullable<TimelineEvent['status']>;

/** The timelines that the replicas returned at the end, and all deliveries until the last of those responses. */
export interface TimelineReading {
  readonly timelines: readonly Timeline[];
  readonly failedFlushes: readonly FlushView[];
  readonly deliveries: readonly Delivery[];
  /** The deliveries, and the calls that the provider accepted although they did not ring. */
  readonly requests: readonly Delivery[];
}

/** Compares the timelines with what the receivers got. */
export function checkTimelines(observations: Evidence, reading: TimelineReading): Finding[] {
  const byAlert = Map.groupBy(reading.timelines, ({ labels }) => alertIdOf(labels));
  const settled = reading.deliveries.filter(
    ({ atMs }) =>
      atMs < observations.plan.endMs - MAX_RESPONSE_MS && !isRecordedOutOfOrder(observations, atMs),
  );
  return [
    ...reading.timelines.flatMap((timeline) => [
      ...falseClaims(timeline, reading.requests),
      ...falseGaps(timeline, observations),
    ]),
    ...reading.failedFlushes.flatMap((flush) => falseFailure(flush, observations)),
    ...settled.flatMap((delivery) =>
      (['firing', 'resolved'] as const).flatMap((status) =>
        delivery[status].flatMap((id) =>
          denial(delivery, id, status, byAlert.get(id) ?? [], observations),
        ),
      ),
    ),
  ];
}

/** Every `sent` event and state needs deliveries whose success the sender learned at that time. */
function falseClaims(timeline: Timeline, deliveries: readonly Delivery[]): Finding[] {
  const id = alertIdOf(timeline.labels);
  const stated = integrationsOf(timeline).flatMap((each): TimelineEvent[] => {
    const { state, notifiedAt = timeline.startsAt } = each;
    if (state !== 'sent' && state !== 'resolved only') return [];
    return [
      { ...each, kind: 'sent', at: notifiedAt, status: state === 'sent' ? 'firing' : 'resolved' },
    ];
  });
  return [...timeline.events, ...stated].flatMap((event): Finding[] => {
    const { kind, status = 'firing', count = 1 } = event;
    if (kind !== 'sent') return [];
    const { length } = deliveries.filter(
      (each) =>
        (each.position ?? each.integration) === integrationOf(event) &&
        each[status].includes(id) &&
        each.respondedMs !== undefined &&
        covers(event, each.respondedMs, each.respondedMs),
    );
    if (length >= count) return [];
    const message = `${id}: ${count} ${status} notifications to ${integrationOf(event)}, but it got ${length}`;
    return [{ kind: 'timeline claims a delivery', atMs: virtualMs(event.at), id, message }];
  });
}

/** Without a fault, no request fails, so no flush does. */
function falseFailure(
  { at, alerts, integrations }: FlushView,
  { contract, conditions }: Evidence,
): Finding[] {
  const atMs = virtualMs(at);
  const flush: Interval = [atMs - contract.boundMs, atMs + contract.boundMs];
  if (!contract.isHealthy(flush) || conditions.hasRouteEdit(flush)) return [];
  const ids = alerts.map(({ labels }) => alertIdOf(labels));
  const errors = integrations.flatMap(({ message }) => message ?? []);
  const message = `the flush of ${ids.join(' ')} is listed as failed: ${errors.join('; ')}`;
  return [{ kind: 'history invents a failure', atMs, id: ids[0], message }];
}

/**
 * A confirmed delivery must be a `sent` event, and one whose response was lost an `unknown` event, unless the
 * timeline reports a gap. No gap excuses a state that rules the delivery out.
 */
function denial(
  { integration, position = integration, number, atMs, respondedMs }: Delivery,
  id: string,
  status: Status,
  timelines: readonly Timeline[],
  observations: Observations,
): Finding[] {
  const finding = (problem: string): Finding[] => {
    const message = `${id}: #${number} to ${integration} (${status}) ${problem}`;
    return [{ kind: 'timeline denies a delivery', atMs, id, message }];
  };
  const [fromMs, toMs] = [respondedMs ?? atMs, respondedMs ?? atMs + MAX_RESPONSE_MS];
  const candidates = timelines.filter(
    ({ startsAt, nextStartsAt }) =>
      virtualMs(startsAt) <= toMs &&
      (nextStartsAt === undefined || virtualMs(nextStartsAt) > fromMs),
  );
  if (candidates.length === 0)
    return isHistoryLostAfter(observations, atMs) ? [] : finding('belongs to no timeline');
  const kind = respondedMs === undefined ? 'unknown' : 'sent';
  const listing = candidates.find(({ events }) =>
    events.some(
      (event) =>
        event.kind === kind &&
        event.status === status &&
        integrationOf(event) === position &&
        covers(event, fromMs, toMs),
    ),
  );
  const timeline = listing ?? candidates.find((each) => hasGapAt(each, atMs));
  if (timeline === undefined) return finding(`has no ${kind} event`);
  const { state = 'missing' } =
    integrationsOf(timeline).find((each) => integrationOf(each) === position) ?? {};
  const isOpen = state === 'unknown' || (state === 'missing' && listing === undefined);
  const isConsistent =
    state === 'sent' || (isOpen && (kind === 'unknown' || listing === undefined));
  return status === 'resolved' || isConsistent ? [] : finding(`contradicts the state "${state}"`);
}

/** A timeline that always reported gaps would pass the other checks. */
function falseGaps({ labels, gaps }: Timeline, observations: Observations): Finding[] {
  const { downtimes, plan } = observations;
  return gaps
    .filter(({ reason, to }) => {
      const toMs = virtualMs(to);
      const restart = downtimes.find((each) => each.fromMs <= toMs && toMs <= each.toMs);
      // A process that stops during a storage fault cannot write its last events.
      if (restart !== undefined && losesWrites(plan, restart)) return false;
      if (reason === 'crash')
        return restart?.kind !== 'crash' && !isPeerFailure(observations, toMs);
      // The store is created by its first write. A process cannot tell one that never existed from a deleted one.
      if (reason === 'lost') return restart === undefined || hasWritten(observations, restart);
      const isFirstStart = toMs < PRECISION_MS;
      const isEmptyStart = !plan.database && restart?.emptyStartMs !== undefined;
      return reason !== 'new' || !(isFirstStart || isEmptyStart);
    })
    .map(({ reason, to }) => ({
      kind: 'timeline invents a gap',
      atMs: virtualMs(to),
      message: `${alertIdOf(labels)}: ${reason}`,
    }));
}

/** With a database, replicas also report a peer that has crashed or been unreachable, once its lease has expired. */
function isPeerFailure({ plan, downtimes }: Observations, atMs: number): boolean {
  const failures = [
    ...downtimes
      .filter(({ kind }) => kind === 'crash')
      .map(({ fromMs }): Interval => [fromMs, fromMs]),
    ...partitionsOf(plan, downtimes).map(({ during }) => during),
    ...faultPeriods(plan, isStall),
  ];
  return plan.database && overlapsAny([atMs - DETECTION_MS, atMs], failures);
}

/** Replicas that reach neither each other nor the database know different firings, and write them later in any order. */
function isRecordedOutOfOrder({ plan, downtimes }: Observations, atMs: number): boolean {
  const outages = faultPeriods(plan, ({ kind }) => kind.startsWith('database'));
  const partitions = partitionsOf(plan, downtimes).map(({ during }) => during);
  return containing(outages, atMs) !== undefined && containing(partitions, atMs) !== undefined;
}

function alertIdOf(labels: Timeline['labels']): string {
  return alertId(LabelSet.of(labels));
}

/** With gossip, a replica's history is lost with its disk. Unsaved history is lost with its process. */
function isHistoryLostAfter({ plan, downtimes }: Observations, atMs: number): boolean {
  return downtimes.some(
    (each) =>
      (!plan.database && (each.emptyStartMs ?? -Infinity) > atMs) ||
      (each.fromMs > atMs && losesWrites(plan, each)) ||
      (each.kind === 'crash' && Math.abs(each.fromMs - atMs) < FIRST_WRITE_MS),
  );
}

/** Whether a replica must have written history to its current disk before `restart`. */
function hasWritten({ plan, posts, downtimes }: Observations, restart: Downtime): boolean {
  // A replica that starts with an empty disk during a partition may have no alerts until it reconnects.
  const partitions = plan.database ? [] : partitionsOf(plan, downtimes).map(({ during }) => during);
  const isDiskTooNew = downtimes.some(({ replica, emptyStartMs = Infinity }) => {
    const hasAlertsMs = containing(partitions, emptyStartMs)?.[1] ?? emptyStartMs;
    const isEarlier = replica === restart.replica && emptyStartMs < restart.fromMs;
    return isEarlier && restart.fromMs - hasAlertsMs < FIRST_WRITE_MS;
  });
  const firstPostMs = Math.min(
    ...posts.filter(({ acceptedMs }) => acceptedMs !== undefined).map(({ sentMs }) => sentMs),
  );
  const down = downtimes
    .filter(({ replica }) => replica === restart.replica)
    .map(({ fromMs, toMs }): Interval => [fromMs, toMs]);
  const running = without([firstPostMs, restart.fromMs], down);
  return !isDiskTooNew && running.some(([fromMs, toMs]) => toMs - fromMs > FIRST_WRITE_MS);
}

function hasGapAt({ gaps }: Timeline, atMs: number): boolean {
  return gaps.some(
    ({ from, to }) => (from === undefined || virtualMs(from) <= atMs) && atMs <= virtualMs(to),
  );
}

function covers({ at, lastAt = at }: TimelineEvent, fromMs: number, toMs: number): boolean {
  return virtualMs(at) - PRECISION_MS <= toMs && fromMs <= virtualMs(lastAt) + PRECISION_MS;
}

function integrationsOf({ receivers }: Timeline): (IntegrationDelivery & Recipient)[] {
  return receivers.flatMap(({ receiver, via, integrations }) =>
    integrations.map((each) => ({ ...each, receiver, ...(via !== undefined && { via }) })),
  );
}

/** Its `position` for the pager. The steps of an escalation share the name of their team's receiver. */
function integrationOf({
  receiver,
  via,
  person,
  method,
  integration,
  index,
}: Partial<Recipient> & Pick<TimelineEvent, 'integration' | 'index'>): string {
  const owner = person === undefined ? (via ?? receiver) : `${person}/${method}`;
  return `${owner}/${integration === 'email' ? integration : index}`;
}

function virtualMs(timestamp: string): number {
  return Date.parse(timestamp) - EPOCH_MS;
}
