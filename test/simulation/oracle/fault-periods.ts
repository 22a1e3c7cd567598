// When the injected faults affect the replicas. The durations follow from Alertmanager's flags, which keep their defaults.
import { EMAIL_INTEGRATION, isEmail } from '../configuration.ts';
import { type Interval, overlaps, overlapsAny, union } from '../intervals.ts';
import type { Downtime, Observations } from '../observations.ts';
import type { Plan } from '../plan/plan.ts';
import { affects, type Fault, SMTP_TIMEOUT_MS, withParts } from '../world/faults.ts';

/** How long a change may take to reach every connected replica. It is part of the contract's five seconds. */
export const REPLICATION_MS = 2000;
/** After a partition: `--cluster.tcp-timeout` and `--cluster.reconnect-interval` pass, and state is exchanged. */
const RECONNECT_MS = 10_000 + 10_000 + 5000;
/** `--cluster.pushpull-interval`, which repairs lost gossip. */
const PUSH_PULL_MS = 60_000;
/** Gossip repeats each message, so this share of lost packets must not separate replicas. */
const TOLERATED_LOSS = 0.05;
/** A starting member notifies once it has seen the same members at five polls, ten gossip intervals apart. */
export const SETTLE_MS = 10_000;
/** From the start of a process until its first read of the database. */
const STARTUP_MS = 500;
/** After a storage fault, changes are saved within this time; see `src/state/README.md`. */
const WRITE_RETRY_MS = 15_000;

/** The time between two emails that still belong to one backlog. */
const RECONNECT_SMTP_MS = 500;

/** A period in which a replica may lack what another one knows. */
export interface Partition {
  readonly during: Interval;
  /** The replicas on one side. Undefined if any two may be separated. */
  readonly side: readonly number[] | undefined;
}

export function isUnreadableDisk(fault: Fault): boolean {
  return fault.kind === 'disk fault' && ['unreadable', 'unmounted'].includes(fault.fault.kind);
}

export function faultPeriods(plan: Plan, matches: (fault: Fault) => boolean): Interval[] {
  return plan.faults
    .flatMap(withParts)
    .filter(matches)
    .map((each) => [each.atMs, endOf(each, plan)]);
}

/** As in Alertmanager, an email that hangs outlasts its flush, so the last one prolongs the fault. */
function endOf(fault: Fault, plan: Plan): number {
  const hangsEmail =
    fault.kind === 'receiver hangs' && isEmail(plan, fault.integration ?? EMAIL_INTEGRATION);
  return fault.atMs + fault.forMs + (hangsEmail ? SMTP_TIMEOUT_MS : 0);
}

export function isStall({ kind }: Fault): boolean {
  return kind === 'freeze' || kind === 'starvation' || kind === 'lag';
}

/** A restart during a partition prolongs it. */
export function partitionsOf(plan: Plan, downtimes: readonly Downtime[]): Partition[] {
  const injected = plan.faults.flatMap(withParts).flatMap((fault): Partition[] => {
    const endMs = fault.atMs + fault.forMs;
    // With a database, replicas communicate over TCP, which retransmits.
    if (fault.kind === 'packet loss' && !plan.database && fault.rate > TOLERATED_LOSS)
      return [{ during: [fault.atMs, endMs + PUSH_PULL_MS], side: undefined }];
    return 'side' in fault
      ? [{ during: [fault.atMs, endMs + RECONNECT_MS], side: fault.side }]
      : [];
  });
  return [...injected, ...isolatedStarts(plan, downtimes)].map(
    ({ during: [fromMs, endMs], side }) => {
      let toMs = endMs;
      for (const each of downtimes)
        if (overlaps([each.fromMs, each.toMs], [fromMs, toMs]))
          toMs = Math.max(toMs, each.toMs + REPLICATION_MS);
      return { during: [fromMs - REPLICATION_MS, toMs], side };
    },
  );
}

/** A replica with an empty disk finds its peers only through the database, so an outage partitions it from them. */
function isolatedStarts(plan: Plan, downtimes: readonly Downtime[]): Partition[] {
  const firstStarts = Array.from({ length: plan.replicas }, (_, replica) => ({
    replica,
    emptyStartMs: 0,
  }));
  return [...firstStarts, ...downtimes].flatMap(({ replica, emptyStartMs }): Partition[] => {
    if (emptyStartMs === undefined || plan.replicas === 1) return [];
    const outage = faultPeriods(
      plan,
      (fault) => fault.kind.startsWith('database') && affects(fault, replica),
    ).find((each) => overlaps(each, [emptyStartMs, emptyStartMs + STARTUP_MS]));
    return outage === undefined
      ? []
      : [{ during: [emptyStartMs, outage[1] + RECONNECT_MS], side: [replica] }];
  });
}

/** When a replica may have changes that are not on its disk or in the database. */
export function unsavedPeriods({ faults }: Plan, replica: number): Interval[] {
  return faults.flatMap(withParts).flatMap((each): Interval[] => {
    const isStorage = each.kind === 'disk fault' || each.kind.startsWith('database');
    if (!isStorage || !affects(each, replica)) return [];
    const delayMs = 'fault' in each && each.fault.kind === 'slow' ? each.fault.delayMs : 0;
    return [[each.atMs, each.atMs + each.forMs + delayMs + WRITE_RETRY_MS]];
  });
}

export function losesWrites(plan: Plan, { replica, fromMs, exitMs = fromMs }: Downtime): boolean {
  // A pause uses up the time that a shutdown waits for storage.
  const pauses = faultPeriods(plan, (each) => isStall(each) && affects(each, replica));
  return overlapsAny(
    [fromMs, exitMs],
    [...unsavedPeriods(plan, replica), ...(exitMs > fromMs ? pauses : [])],
  );
}

/** Each fault that ends, from its start until the cluster can be whole again. A rollout is one fault. */
export function allFaultPeriods(plan: Plan, downtimes: readonly Downtime[]): Interval[] {
  const { rollout = [], crash = [] } = Object.groupBy(downtimes, ({ kind }) => kind);
  const restarts = [...crash.map((each) => [each]), ...(rollout.length > 0 ? [rollout] : [])];
  return [
    ...restarts.map((each): Interval => [
      each[0]?.fromMs ?? 0,
      (each.at(-1)?.toMs ?? 0) + SETTLE_MS,
    ]),
    ...plan.faults
      .filter(({ forMs }) => forMs < Infinity)
      .map((fault): Interval => {
        const alone = { ...plan, faults: [fault] };
        const ends = partitionsOf(alone, downtimes).map(({ during }) => during[1]);
        return [fault.atMs, Math.max(endOf(fault, plan), ...ends)];
      }),
  ];
}

/** The periods in which a replica's emails follow each other without a pause, and reach the mail server's connection limit. */
export function mailBacklogsOf({ plan, deliveries, rejections }: Observations): Interval[] {
  const { maxConnections } = plan.settings.mailServer ?? {};
  if (maxConnections === undefined) return [];
  const emails = [...deliveries, ...rejections].filter((each) => isEmail(plan, each.integration));
  return [...Map.groupBy(emails, ({ replica }) => replica).values()].flatMap((own) => {
    const sends = own.map(({ atMs, beganMs = atMs, closedMs = atMs }): Interval => [
      beganMs,
      closedMs,
    ]);
    const full = sends.filter(
      ([atMs]) => sends.filter((each) => overlaps(each, [atMs, atMs])).length >= maxConnections,
    );
    return union(sends, RECONNECT_SMTP_MS).filter((each) => overlapsAny(each, full));
  });
}
