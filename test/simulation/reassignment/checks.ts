// The oracle of reassignments: a model of who holds each incident, from the requests that users saw succeed.
import { MINUTE_MS, SECOND_MS } from '../../../src/base/duration.ts';
import type { Downtime } from '../observations.ts';
import { partitionsOf } from '../oracle/fault-periods.ts';
import type { Plan } from '../plan/plan.ts';
import type { Attempt } from '../world/pager.ts';

/** For a request and its response, and for a record to reach the peers. */
const SLACK_MS = 5 * SECOND_MS;
/** For the peers to detect that a replica has failed. */
const DETECTION_MS = 30 * SECOND_MS;
/** From the manual. */
const RETURN_AFTER_MS = 10 * MINUTE_MS;
export const STEP_AFTER_MS = { ops: 3 * MINUTE_MS, db: 2 * MINUTE_MS } as const;

type Chain = readonly (readonly [person: string, afterMs: number])[];
const delayed = (chain: Chain, ms: number): Chain => chain.map(([who, at]) => [who, at + ms]);
const OPS: Chain = [
  ['alice', 0],
  ['bob', STEP_AFTER_MS.ops],
];
const DB: Chain = [
  ['dave', 0],
  ['erin', STEP_AFTER_MS.db],
  ...delayed(OPS, STEP_AFTER_MS.db + RETURN_AFTER_MS),
];
/** Whom each target pages, and how long after the reassignment. The incidents belong to `ops`. */
const CHAINS = { ops: OPS, db: DB, erin: [['erin', 0], ...delayed(DB, RETURN_AFTER_MS)] } as const;
export type Target = keyof typeof CHAINS;

/** A user's action, from its first request to the response that confirmed it. */
interface Action {
  /** Undefined for an acknowledgement. */
  readonly to: Target | undefined;
  readonly sentMs: number;
  readonly acceptedMs: number;
}

export interface Incident {
  /** The IDs of its alerts. */
  readonly alerts: readonly string[];
  readonly resolvedAtMs: number;
  /** Each begins after the previous one was accepted. */
  readonly actions: Action[];
}

interface Run {
  readonly plan: Plan;
  readonly incidents: readonly Incident[];
  readonly attempts: readonly Attempt[];
  readonly downtimes: readonly Downtime[];
}

export interface Verdict {
  readonly violations: readonly string[];
  /** The number of pages that were due. */
  readonly checked: number;
}

interface DuePage {
  readonly person: string;
  readonly earliestMs: number;
  readonly deadlineMs: number;
  /** When the next action or the resolution may have canceled it, and when it certainly has. */
  readonly mayEndMs: number;
  readonly endMs: number;
}

export function checkReassignments(run: Run): Verdict {
  const verdicts = run.incidents.map((incident) => checkIncident(run, incident));
  return {
    violations: verdicts.flatMap(({ violations }) => violations),
    checked: verdicts.reduce((sum, { checked }) => sum + checked, 0),
  };
}

function checkIncident(run: Run, incident: Incident): Verdict {
  const { alerts, actions } = incident;
  const delivered = run.attempts.filter(
    ({ firing, resolved, deliveredMs }) =>
      deliveredMs !== undefined && [...firing, ...resolved].some((each) => alerts.includes(each)),
  );
  const pages = delivered.filter(({ firing }) => firing.length > 0);
  const due = duePages(run, incident);
  const required = due.filter(({ deadlineMs, mayEndMs }) => deadlineMs < mayEndMs);
  const isFor = (page: Attempt, { person, earliestMs }: DuePage): boolean =>
    page.integration === `${person}/push/0` && page.beganMs >= earliestMs;
  const lost = required.filter(
    (each) =>
      !pages.some(
        (page) =>
          isFor(page, each) &&
          page.beganMs <= each.deadlineMs &&
          alerts.every((id) => page.firing.includes(id)),
      ),
  );
  const later = pages.filter(({ beganMs }) => beganMs > (actions[0]?.acceptedMs ?? Infinity));
  const matchOf = (page: Attempt): DuePage | undefined =>
    due.findLast((each) => isFor(page, each) && page.beganMs <= each.endMs);
  // A partitioned replica pages from what it knows.
  const unwanted = later.filter((page) => matchOf(page) === undefined && !isPartitioned(run));
  // Faults may cause duplicates.
  const duplicates = later.filter(
    (page, position) =>
      isCalm(run) && later.slice(0, position).some((each) => matchOf(each) === matchOf(page)),
  );
  const last = new Map(delivered.map((each) => [`${each.integration} ${each.groupKey}`, each]));
  const unresolved = [...last.values()].filter(({ firing }) => firing.length > 0);
  const violations = [
    ...lost.map((each) => `lost: ${alerts.join()} ${JSON.stringify(each)}`),
    ...unwanted.map((each) => `not their turn: ${describe(each)}`),
    ...duplicates.map((each) => `duplicate: ${describe(each)}`),
    ...unresolved.map((each) => `never resolved: ${describe(each)}`),
  ];
  return { violations, checked: required.length };
}

function duePages(run: Run, { actions, resolvedAtMs }: Incident): readonly DuePage[] {
  const { groupIntervalMs, peerTimeoutMs } = run.plan.settings;
  const recoveryMs = isCalm(run) ? 0 : DETECTION_MS + groupIntervalMs + 2 * peerTimeoutMs;
  return actions.flatMap(({ to, sentMs, acceptedMs }, position) => {
    const next = actions[position + 1];
    const chain: Chain = to === undefined ? [] : CHAINS[to];
    return chain.map(([person, afterMs]) => ({
      person,
      earliestMs: sentMs + (isPartitioned(run) ? 0 : afterMs - SLACK_MS),
      deadlineMs: afterPartitions(run, acceptedMs) + afterMs + SLACK_MS + recoveryMs,
      mayEndMs: Math.min(next?.sentMs ?? Infinity, resolvedAtMs),
      endMs: Math.min(next?.acceptedMs ?? Infinity, resolvedAtMs) + SLACK_MS + recoveryMs,
    }));
  });
}

/** A replica that accepts a request during a partition may be down before its peers hear of it. */
function afterPartitions({ plan, downtimes }: Run, atMs: number): number {
  const isDuring = ([fromMs, toMs]: readonly [number, number]): boolean =>
    fromMs <= atMs && atMs <= toMs;
  const endsMs = partitionsOf(plan, downtimes).flatMap(({ during }) =>
    isDuring(during) ? during[1] : [],
  );
  return Math.max(atMs, ...endsMs);
}

function isCalm({ plan }: Run): boolean {
  return plan.faults.length + plan.disruptions.length === 0;
}

function isPartitioned({ plan, downtimes }: Run): boolean {
  return partitionsOf(plan, downtimes).length > 0;
}

function describe({ integration, groupKey, sender, beganMs }: Attempt): string {
  return `${integration} ${groupKey} from ${sender.name} at ${Math.round(beganMs)} ms`;
}
