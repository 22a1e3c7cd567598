import type { LogRecord } from '../../../src/state/records/records.ts';
import type { ProcessSpan } from '../trace.ts';
import type { Fault } from '../world/faults.ts';
import { flushDeadlinesMs, SEND_MS } from './bounds.ts';
import { overlaps, overlapsAny, type Interval } from './intervals.ts';
import type { Delivery, TraceView } from './trace-view.ts';

/** Maximum time until a record is durable. */
const COMMIT_MS = 500;
/** Maximum replication time without faults: a few gossip intervals. */
const PROPAGATION_MS = 1500;
/**
 * Maximum time to reconnect after a network fault: 10 s for a failing attempt,
 * `--cluster.reconnect-interval`, and the state exchange.
 */
const RECONNECTION_MS = 21_000;
/** Requests that are this close may reach the receiver in either order. */
const CONCURRENT_MS = 1000;

/** Faults that interrupt communication between replicas. */
const ISOLATING: readonly Fault['kind'][] = [
  'partition',
  'one-way partition',
  'packet loss',
  'network is slow',
  'freeze',
];

/**
 * Why a duplicate was unavoidable; undefined if it is a violation. The causes are clock skew, a
 * delivery that its sender could not record, a log entry that could not replicate, and a receiver
 * that responded after the peers stopped waiting.
 */
export function duplicateCause(
  view: TraceView,
  first: Delivery,
  second: Delivery,
): string | undefined {
  const clocks = wrongClock(view, first, second);
  if (clocks !== undefined) return clocks;
  if (overlapsAbortedRequest(view, first, second)) return 'slow receiver';
  if (resolvesUnconfirmedAlert(view, second)) return 'lost response';
  if (racedAcrossPartition(view, first)) return 'partition';
  if (hadLogEntry(view, first, second))
    return unsentResolution(view, first, second) ?? mergedDuringRequest(view, first);
  return (
    unsentResolution(view, first, second) ??
    neverRecorded(view, first) ??
    noReplicaWithEntry(view, first, second) ??
    partitioned(view, first, second) ??
    missedByGossip(view, first, second) ??
    slowReceiver(view, first, second) ??
    racedWithoutLeases(view, first, second)
  );
}

/**
 * With `send_resolved: false`, a resolution is logged but not sent, so the next firing notification
 * looks like a duplicate. A replica that missed posts can log such a resolution while the alert
 * still fires on its peers.
 */
function unsentResolution(view: TraceView, first: Delivery, second: Delivery): string | undefined {
  if (second.integration !== 'team/1' || view.trace.plan.settings.secondSendsResolved)
    return undefined;
  const noted = view.trace.logged.some(
    ({ atMs, record }) =>
      atMs > first.beganMs &&
      atMs < second.beganMs &&
      record.firing.length === 0 &&
      record.groupKey === first.groupKey &&
      `${record.receiver.groupName}/${record.receiver.index}` === first.integration,
  );
  const faultsLosingPosts = view.faults(
    'posts are lost',
    'crash',
    'restart',
    'freeze',
    'receiver fails',
    'receiver responses are lost',
    'receiver is slow',
  );
  const since = faultsLosingPosts.some(({ interval: [from] }) => from < second.beganMs);
  return noted && since ? 'unsent resolution' : undefined;
}

/**
 * Whether a request with other alerts was open during `first`, and ended without a response before `second`. The
 * receiver may have processed it last, so its state is sent again.
 */
function overlapsAbortedRequest(view: TraceView, first: Delivery, second: Delivery): boolean {
  return view.trace.attempts.some(
    ({ integration, groupKey, firing, beganMs, respondedMs, closedMs = Infinity }) =>
      integration === first.integration &&
      groupKey === first.groupKey &&
      String(firing) !== String(first.firing) &&
      respondedMs === undefined &&
      beganMs < first.beganMs &&
      first.deliveredMs < closedMs &&
      closedMs < second.beganMs,
  );
}

/** Whether `second` resolves an alert that the receiver may have got as firing in a request without a response. */
function resolvesUnconfirmedAlert({ trace }: TraceView, second: Delivery): boolean {
  const earlier = trace.attempts.filter(
    ({ integration, groupKey, beganMs, respondedMs, isOutcomeUnknown }) =>
      integration === second.integration &&
      groupKey === second.groupKey &&
      beganMs < second.beganMs &&
      (isOutcomeUnknown || respondedMs !== undefined),
  );
  return second.resolved.some((id) => {
    const last = earlier.findLast(
      ({ firing, resolved, isOutcomeUnknown }) =>
        firing.includes(id) || (resolved.includes(id) && !isOutcomeUnknown),
    );
    return last?.isOutcomeUnknown === true;
  });
}

/** Whether the other side of a partition notified other alerts at the same time, so that either may have been last. */
function racedAcrossPartition(view: TraceView, first: Delivery): boolean {
  return (
    overlapsAny([first.beganMs, first.beganMs], isolations(view)) &&
    view.trace.attempts.some(
      ({ integration, groupKey, firing, deliveredMs = Infinity }) =>
        integration === first.integration &&
        groupKey === first.groupKey &&
        String(firing) !== String(first.firing) &&
        Math.abs(deliveredMs - first.deliveredMs) < CONCURRENT_MS,
    )
  );
}

/** Replica 0 poses as an Alertmanager, which takes no lease, so one of its retries can coincide with a peer's attempt. */
function racedWithoutLeases(
  { trace }: TraceView,
  first: Delivery,
  second: Delivery,
): string | undefined {
  const own = [first, second].find(({ sender }) => sender.replica === 0);
  if (trace.plan.order !== 'sorted' || own === undefined) return undefined;
  const isRetry = trace.attempts.some(
    ({ sender, integration, groupKey, tickMs, beganMs }) =>
      sender.replica === 0 &&
      integration === own.integration &&
      groupKey === own.groupKey &&
      tickMs === own.tickMs &&
      beganMs < own.beganMs,
  );
  const isConcurrent = second.beganMs - first.beganMs < CONCURRENT_MS;
  return isRetry && isConcurrent ? 'member without leases' : undefined;
}

/** An entry from the other side of a partition that arrives during a request leaves the receiver's state unknown. */
function mergedDuringRequest(view: TraceView, first: Delivery): string | undefined {
  const during: Interval = [first.beganMs, first.recordedMs ?? first.beganMs];
  const wasMerged = view.trace.logged.some(
    ({ replica, atMs, record }) =>
      replica === first.sender.replica &&
      during[0] < atMs &&
      atMs < during[1] &&
      record.groupKey === first.groupKey &&
      `${record.receiver.groupName}/${record.receiver.index}` === first.integration,
  );
  return wasMerged && overlapsAny(during, isolations(view)) ? 'partition' : undefined;
}

/** Whether the sender of `second` had the log entry of `first` when it began. */
function hadLogEntry(view: TraceView, first: Delivery, second: Delivery): boolean {
  const { recorded } = first;
  if (recorded === undefined) return false;
  return view.trace.logged.some(
    ({ replica, atMs, record }) =>
      replica === second.sender.replica &&
      // An earlier entry is unrelated, even if a skewed clock gave it a later timestamp.
      atMs >= first.beganMs &&
      atMs < second.beganMs &&
      (record.timestampNs > recorded.timestampNs || isSame(record, recorded)) &&
      record.groupKey === first.groupKey &&
      `${record.receiver.groupName}/${record.receiver.index}` === first.integration &&
      survived(view, replica, atMs, second.beganMs),
  );
}

/**
 * Compares the content too: after a clock was ahead, partitioned replicas can give different
 * entries the same timestamp.
 */
function isSame(a: LogRecord, b: LogRecord): boolean {
  return a.timestampNs === b.timestampNs && String(a.firing) === String(b.firing);
}

/** Whether a record that a replica got at `learnedMs` is still there at `untilMs`, despite a restart. */
export function survived(
  view: TraceView,
  replica: number,
  learnedMs: number,
  untilMs: number,
): boolean {
  const process = processAt(view, replica, learnedMs);
  if (process === undefined || process.toMs > untilMs) return true;
  return process.end === 'stop' || process.toMs > learnedMs + COMMIT_MS;
}

function neverRecorded(view: TraceView, first: Delivery): string | undefined {
  const { replica } = first.sender;
  const process = processAt(view, replica, first.beganMs);
  const untilMs = (first.respondedMs ?? first.beganMs + 30_000) + COMMIT_MS + PROPAGATION_MS;
  if (process?.end === 'crash' && process.toMs <= untilMs) return 'sender crashed';
  if (first.respondedMs !== undefined) return undefined;
  const during: Interval = [first.beganMs, first.beganMs + 2 * SEND_MS];
  const frozen = (view.trace.freezes[replica] ?? []).map(({ fromMs, toMs }): Interval => [
    fromMs,
    toMs,
  ]);
  if (overlapsAny(during, [...view.receiverFaults(replica), ...frozen])) return 'lost response';
  if (process !== undefined && process.end !== 'alive' && process.toMs <= first.beganMs + 30_000)
    return 'sender stopped before the response';
  // A retry may begin just before the flush times out.
  if (flushDeadlinesMs(view.trace.plan, first.tickMs).some((ms) => overlaps(during, [ms, ms])))
    return 'flush timed out before the response';
  return undefined;
}

/** No replica with the log entry was running at the same time as the sender of `second`. */
function noReplicaWithEntry(
  view: TraceView,
  first: Delivery,
  second: Delivery,
): string | undefined {
  const { recorded } = first;
  const own = processAt(view, second.sender.replica, second.beganMs);
  if (own === undefined || recorded === undefined || own.fromMs < first.beganMs) return undefined;
  const knowing = view.trace.logged.filter(
    ({ record }) => isSame(record, recorded) && record.groupKey === first.groupKey,
  );
  const during: Interval = [own.fromMs, second.beganMs - 1000];
  const met = knowing.some(({ replica }) =>
    view.trace.processes[replica]?.some((process) =>
      overlaps(during, [process.readyMs, process.toMs]),
    ),
  );
  return met ? undefined : 'no replica with the log entry was running';
}

export function wrongClock(view: TraceView, first: Delivery, second: Delivery): string | undefined {
  const during: Interval = [first.beganMs - 2 * view.skewMs, second.deliveredMs];
  const wrong = view
    .faults('clock')
    .map(({ interval }): Interval => [interval[0], interval[1] + 2 * view.skewMs]);
  return overlapsAny(during, wrong) ? 'clock skew' : undefined;
}

function partitioned(view: TraceView, first: Delivery, second: Delivery): string | undefined {
  const during: Interval = [first.beganMs, second.beganMs];
  return overlapsAny(during, isolations(view)) ? 'partition' : undefined;
}

/** When replicas may be unable to reach each other. */
export function isolations(view: TraceView): Interval[] {
  return view.faults(...ISOLATING).map(({ interval: [from, to] }) => [from, to + RECONNECTION_MS]);
}

/**
 * Each member forwards a message three times, so it misses a member with probability (1 - 3 / (n -
 * 1)) ^ (n - 1): never with up to four replicas, 0.4% with five, 1.6% with seven. The next
 * push/pull repairs that.
 */
function missedByGossip(
  { trace }: TraceView,
  first: Delivery,
  second: Delivery,
): string | undefined {
  const { replicas, settings } = trace.plan;
  const isTooLate = second.beganMs > (first.recordedMs ?? 0) + replicas * settings.pushPullMs;
  return replicas > 4 && !isTooLate ? 'gossip missed a member' : undefined;
}

/**
 * Peers wait for a sender only once (`HOLD_MS` in src/cluster/cluster.ts), and an earlier attempt
 * may have used that time.
 */
function slowReceiver(view: TraceView, first: Delivery, second: Delivery): string | undefined {
  if (second.beganMs > (first.recordedMs ?? Infinity) + PROPAGATION_MS) return undefined;
  const holdMs = Math.min(5000, view.trace.plan.settings.peerTimeoutMs);
  const slow = view.faults('receiver is slow').map(({ interval }) => interval);
  const isSlow = overlapsAny([first.tickMs, second.beganMs], slow);
  const hadTime = second.beganMs - first.beganMs >= holdMs;
  return isSlow || hadTime ? 'slow receiver' : undefined;
}

export function processAt(view: TraceView, replica: number, atMs: number): ProcessSpan | undefined {
  return view.trace.processes[replica]?.find((each) => each.fromMs <= atMs && atMs < each.toMs);
}
