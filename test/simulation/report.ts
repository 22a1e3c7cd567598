import { isLostPage } from './baseline/known-failures.ts';
import type { Finding } from './oracle/finding.ts';
import { alertsOf, groupOf } from './plan/plan.ts';
import { encodePlan } from './plan/saved-plan.ts';
import type { Outcome } from './scenario.ts';
import { clockTime, printTimeline } from './timeline.ts';

/** Counts the traffic, the violations by kind and the tolerated findings by cause, over many runs. */
export class Report {
  readonly failed: string[] = [];
  /** The failed runs that lost a page or a step. */
  readonly lostPages: string[] = [];
  /** The runs whose violations are known, and did not fail them. */
  readonly #known: string[] = [];
  readonly #counts = new Map<string, number>();
  #runs = 0;

  add(name: string, { observations, violations, tolerated }: Outcome, hasFailed: boolean): void {
    const { plan, posts, acknowledgements, deliveries, calls, downtimes } = observations;
    this.#runs++;
    if (hasFailed) this.failed.push(name);
    else if (violations.length > 0) this.#known.push(name);
    if (hasFailed && violations.some(isLostPage)) this.lostPages.push(name);
    const groups = new Set(alertsOf(plan).map(({ id }) => groupOf(id)));
    this.#count(
      plan.replicas === 1 ? 'stories on one server' : 'stories in a cluster',
      groups.size,
    );
    this.#count('alerts posted', posts.length);
    this.#count('acknowledgements', acknowledgements.length);
    this.#count('calls', calls.length);
    this.#count('notifications', deliveries.length);
    this.#count('restarts', downtimes.length);
    for (const { kind, cause } of tolerated) this.#count(`tolerated: ${kind} (${cause})`);
    for (const kind of new Set(violations.map((each) => each.kind)))
      this.#count(`runs with a violation: ${kind}`);
  }

  /** `tookMs` is real time. */
  print(tookMs: number): string {
    return [
      `${this.#runs} runs, ${this.failed.length} failed, ${(tookMs / 1000).toFixed(1)} s`,
      ...Array.from(this.#counts, ([name, count]) => `  ${name}: ${count}`).sort(),
      ...(this.#known.length > 0 ? [`known failures: ${this.#known.join(' ')}`] : []),
      ...(this.failed.length > 0 ? [`failed: ${this.failed.join(' ')}`] : []),
      ...(this.lostPages.length > 0 ? [`lost a page or a step: ${this.lostPages.join(' ')}`] : []),
    ].join('\n');
  }

  #count(name: string, by = 1): void {
    this.#counts.set(name, (this.#counts.get(name) ?? 0) + by);
  }
}

export function printViolations(violations: readonly Finding[]): string {
  return violations
    .map(({ atMs, kind, message }) => `!! ${clockTime(atMs)} ${kind}: ${message}`)
    .join('\n');
}

/** A run's violations and its plan. `withTimeline` adds its events and the tolerated findings. */
export function printOutcome(
  { observations, violations, tolerated, timeline }: Outcome,
  withTimeline: boolean,
): string {
  const details = (): string[] => [
    printTimeline(timeline.events),
    ...tolerated.map(
      (each) => `   ${clockTime(each.atMs)} ${each.kind} (${each.cause}): ${each.message}`,
    ),
  ];
  return [
    ...(withTimeline ? details() : []),
    ...(violations.length > 0 ? [printViolations(violations)] : []),
    encodePlan(observations.plan),
  ].join('\n');
}
