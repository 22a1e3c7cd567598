import { SECOND_MS } from '../../../src/base/duration.ts';
import type { Downtime } from '../observations.ts';
import { partitionsOf } from '../oracle/fault-periods.ts';
import { alertsOf, type Plan } from '../plan/plan.ts';
import type { Attempt } from '../world/pager.ts';
import { DEFAULT_EVALUATION_MS } from '../world/ruler.ts';

/** The on-call receiver, whose own integration is notified in a gap. */
export const GAP = 'team';
/** For a request and its response, and for an override to reach the peers. */
const SLACK_MS = 5 * SECOND_MS;
/** For the peers to detect that a replica has failed. */
const DETECTION_MS = 30 * SECOND_MS;

type Interval = readonly [fromMs: number, toMs: number];

/** A rotation's shift or an override, in virtual time. */
export interface Duty {
  readonly recipient: string;
  readonly fromMs: number;
  readonly toMs: number;
}

export interface Run {
  readonly plan: Plan;
  /** A later duty takes precedence. */
  readonly duties: readonly Duty[];
  readonly attempts: readonly Attempt[];
  readonly downtimes: readonly Downtime[];
}

export interface Verdict {
  readonly violations: readonly string[];
  /** The number of pages that were due. */
  readonly checked: number;
}

export function checkOnCall(run: Run): Verdict {
  const shifts = shiftsOf(run);
  const due = shifts.flatMap((shift) => duePages(run, shift));
  const violations = [
    ...due.filter((page) => !isDelivered(run, page)).map((page) => `lost: ${JSON.stringify(page)}`),
    ...offDutyPages(run, shifts).map((attempt) => `off duty: ${describe(attempt)}`),
    ...duplicates(run, shifts).map((attempt) => `duplicate: ${describe(attempt)}`),
    ...unresolved(run).map((attempt) => `never resolved: ${describe(attempt)}`),
  ];
  return { violations, checked: due.length };
}

export function shiftsOf({ duties }: Run): Duty[] {
  const edges = [...new Set(duties.flatMap(({ fromMs, toMs }) => [fromMs, toMs]))];
  const shifts: Duty[] = [];
  for (const fromMs of edges.sort((a, b) => a - b)) {
    const duty = duties.findLast((each) => each.fromMs <= fromMs && fromMs < each.toMs);
    const recipient = duty?.recipient ?? GAP;
    if (shifts.at(-1)?.recipient !== recipient) shifts.push({ recipient, fromMs, toMs: Infinity });
  }
  return shifts.map((shift, i) => ({ ...shift, toMs: shifts[i + 1]?.fromMs ?? Infinity }));
}

interface DuePage {
  readonly shift: Duty;
  readonly alert: string;
  readonly firedAtMs: number;
  readonly deadlineMs: number;
}

/** A page is due in every shift that overlaps a firing until the deadline. */
function duePages(run: Run, shift: Duty): DuePage[] {
  const { settings, endMs } = run.plan;
  const flushMs = DEFAULT_EVALUATION_MS + settings.groupWaitMs + settings.groupIntervalMs;
  return alertsOf(run.plan).flatMap(({ id, firing }) =>
    firing.flatMap(([firedAtMs, resolvedAtMs]) => {
      const deadlineMs = deadlineOf(run, Math.max(shift.fromMs, firedAtMs + flushMs));
      if (deadlineMs >= Math.min(shift.toMs, resolvedAtMs, endMs)) return [];
      return { shift, alert: id, firedAtMs, deadlineMs };
    }),
  );
}

/** A failed replica costs the peer wait and a flush. Only a fault of the receivers suspends the deadline. */
function deadlineOf({ plan, downtimes }: Run, dueMs: number): number {
  const { groupIntervalMs, peerTimeoutMs } = plan.settings;
  const recoveryMs = groupIntervalMs + 2 * peerTimeoutMs;
  const isNear = ([fromMs, toMs]: Interval): boolean =>
    fromMs < dueMs + SLACK_MS && dueMs < toMs + DETECTION_MS;
  const periods = plan.faults.map(({ atMs, forMs }): Interval => [atMs, atMs + forMs]);
  const isDisturbed = [
    ...periods,
    ...downtimes.map(({ fromMs, toMs }): Interval => [fromMs, toMs]),
  ].some(isNear);
  let deadlineMs = dueMs + SLACK_MS + (isDisturbed ? recoveryMs : 0);
  for (const { kind, atMs, forMs } of plan.faults.toSorted((a, b) => a.atMs - b.atMs))
    if (kind.startsWith('receiver') && atMs < deadlineMs && dueMs < atMs + forMs + recoveryMs)
      deadlineMs = Math.max(deadlineMs, atMs + forMs + recoveryMs + SLACK_MS);
  return deadlineMs;
}

/** An alert that resolves and fires again between two flushes is still firing for the recipient. */
function isDelivered(run: Run, { shift, alert, firedAtMs, deadlineMs }: DuePage): boolean {
  const received = deliveriesTo(run, shift.recipient).filter(
    ({ deliveredMs = 0 }) => deliveredMs >= shift.fromMs && deliveredMs <= deadlineMs,
  );
  return (
    received
      .findLast((each) => [...each.firing, ...each.resolved].includes(alert))
      ?.firing.includes(alert) === true ||
    received.some(
      ({ firing, deliveredMs = 0 }) => deliveredMs >= firedAtMs && firing.includes(alert),
    )
  );
}

/** A partitioned replica may not know of an override. */
function offDutyPages({ plan, attempts, downtimes }: Run, shifts: readonly Duty[]): Attempt[] {
  const partitions = partitionsOf(plan, downtimes);
  return attempts.filter(
    (attempt) =>
      attempt.firing.length > 0 &&
      shiftOf(attempt, shifts) === undefined &&
      !partitions.some(
        ({ during: [fromMs, toMs] }) => fromMs <= attempt.beganMs && attempt.beganMs <= toMs,
      ),
  );
}

/** Faults may cause duplicates; the oracle checks which. */
function duplicates(run: Run, shifts: readonly Duty[]): Attempt[] {
  if (run.plan.faults.length + run.plan.disruptions.length > 0) return [];
  return run.attempts.filter((attempt, position) => {
    const previous = run.attempts
      .slice(0, position)
      .findLast((each) => keyOf(each) === keyOf(attempt));
    return (
      previous !== undefined &&
      contentOf(previous) === contentOf(attempt) &&
      (attempt.firing.length === 0 || shiftOf(previous, shifts) === shiftOf(attempt, shifts))
    );
  });
}

/** The last notification of a group to a member, if it lists firing alerts that have all resolved since. */
function unresolved({ plan, attempts }: Run): Attempt[] {
  const stillFiring = alertsOf(plan)
    .filter(({ firing }) => firing.at(-1)?.[1] === Infinity)
    .map(({ id }) => id);
  const delivered = attempts.filter(({ deliveredMs }) => deliveredMs !== undefined);
  return [...new Map(delivered.map((each) => [keyOf(each), each])).values()].filter(
    ({ firing }) => firing.length > 0 && !firing.some((alert) => stillFiring.includes(alert)),
  );
}

function shiftOf({ integration, beganMs }: Attempt, shifts: readonly Duty[]): Duty | undefined {
  return shifts.findLast(
    ({ recipient, fromMs, toMs }) =>
      integration === `${recipient}/0` && fromMs <= beganMs && beganMs < toMs + SLACK_MS,
  );
}

function deliveriesTo({ attempts }: Run, recipient: string): Attempt[] {
  return attempts.filter(
    ({ integration, deliveredMs }) => integration === `${recipient}/0` && deliveredMs !== undefined,
  );
}

const keyOf = ({ integration, groupKey }: Attempt): string => `${integration} ${groupKey}`;
const contentOf = ({ firing, resolved }: Attempt): string => JSON.stringify({ firing, resolved });

function describe(attempt: Attempt): string {
  const { sender, beganMs } = attempt;
  return `${keyOf(attempt)} from ${sender.name} at ${Math.round(beganMs)} ms: ${contentOf(attempt)}`;
}
