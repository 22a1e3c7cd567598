// Decides whether a revision is worse than an older one. The oracle judges each run by itself, so a flush that has only moved
// is no finding.
import { BUSY_LOOP } from '../engine/schedule.ts';
import { isAcceptedCost } from '../oracle/accepted-costs.ts';
import type { Finding } from '../oracle/finding.ts';
import { groupOf, type Plan } from '../plan/plan.ts';
import { encodePlan } from '../plan/saved-plan.ts';
import { printViolations } from '../report.ts';
import type { Outcome } from '../scenario.ts';
import { shrink } from '../shrink.ts';
import type { Runner } from './revision.ts';
import { printStory } from './story-text.ts';

const MAX_PRINTED_VIOLATIONS = 5;
/** With these, a fault that is equally likely on both revisions passes for a regression in at most 4% of its plans. */
const RERUNS = 8;
const MIN_REPEATS = 3;

/** A regression, and the plan in which it was found. `outcome` has no other violations. */
interface Example {
  readonly name: string;
  readonly outcome: Outcome;
}

/** The findings of a run that the same story does not have in an older run. A late notification is better than a lost one. */
export function findingsOnlyIn(newer: readonly Finding[], older: readonly Finding[]): Finding[] {
  const known = new Set(
    older.flatMap((each) => [keyOf(each), keyOf(each).replace(/^lost/, 'late')]),
  );
  return newer.filter((each) => !known.has(keyOf(each)));
}

/** A release cannot be fixed, so its busy loop must not end the comparison. Any other error is the simulation's. */
function ignoreBusyLoop(error: unknown): undefined {
  if (!(error instanceof Error && error.message.startsWith(BUSY_LOOP))) throw error;
}

function findingsOf({ violations, tolerated }: Outcome): Finding[] {
  return [...violations, ...tolerated];
}

function keyOf(finding: Finding): string {
  return `${kindOf(finding)} ${storyOf(finding)}`;
}

function kindOf({ kind, status }: Finding): string {
  return status === undefined ? kind : `${kind} ${status}`;
}

function storyOf({ id }: Finding): string {
  return id === undefined ? '' : groupOf(id);
}

/** Collects the regressions against one revision, by kind and by the fault that preceded them. */
export class Comparison {
  readonly #revision: string;
  readonly #runOlder: Runner;
  readonly #runNewer: Runner;
  readonly #regressions = new Map<string, Example[]>();
  /** The violations that only the newer revision had, but not with other latencies. They fail no run, and need a reader. */
  readonly #unconfirmed: string[] = [];
  /** The plans in which the older revision has a busy loop. */
  readonly #unfinished: string[] = [];
  /** The stories in which only the newer revision has a cost, or only the older one a violation. */
  readonly #counts = new Map<string, number>();

  constructor(revision: string, runOlder: Runner, runNewer: Runner) {
    this.#revision = revision;
    this.#runOlder = runOlder;
    this.#runNewer = runNewer;
  }

  /** Runs the outcome's plan on the older revision. Resolves with whether the outcome is worse. */
  async add(name: string, newer: Outcome): Promise<boolean> {
    const { plan } = newer.observations;
    const older = await this.#runOlder(plan).catch(ignoreBusyLoop);
    if (older === undefined) {
      this.#unfinished.push(name);
      return false;
    }
    const costsOf = ({ tolerated }: Outcome) =>
      tolerated.filter((each) => isAcceptedCost(each.cause));
    this.#count(
      findingsOnlyIn(costsOf(newer), costsOf(older)),
      ({ cause }) => `accepted cost: ${cause}`,
    );
    this.#count(
      findingsOnlyIn(older.violations, findingsOf(newer)),
      (each) => `better: ${kindOf(each)}`,
    );
    const labelOf = (each: Finding): string => `${kindOf(each)}, ${circumstanceOf(each, plan)}`;
    const suspects = Map.groupBy(findingsOnlyIn(newer.violations, findingsOf(older)), labelOf);
    let isWorse = false;
    for (const [label, violations] of suspects) {
      const examples = this.#regressions.get(label) ?? [];
      if (examples.length === 0 && !(await this.#isReproducible(plan, violations))) {
        this.#count(violations, (each) => `depends on latencies: ${kindOf(each)}`);
        this.#unconfirmed.push(
          `${name}: ${label}\n${printViolations(violations.slice(0, MAX_PRINTED_VIOLATIONS))}`,
        );
        continue;
      }
      isWorse = true;
      this.#count(violations, (each) => `WORSE: ${kindOf(each)}`);
      // The events are only needed for the reduced plan, which runs again.
      const outcome = { ...newer, violations, tolerated: [], timeline: { events: [] } };
      this.#regressions.set(label, [...examples, { name, outcome }]);
    }
    return isWorse;
  }

  /**
   * Whether only the newer revision has one of the violations with other latencies too. Any change shifts the random backoffs
   * and response times, so a fault of both revisions can appear in only one run.
   */
  async #isReproducible(plan: Plan, violations: readonly Finding[]): Promise<boolean> {
    const plans = Array.from({ length: RERUNS }, (_, i) => ({ ...plan, seed: plan.seed + i + 1 }));
    let suspects = violations;
    for (const each of plans) {
      suspects = findingsOnlyIn(suspects, findingsOf(await this.#runOlder(each)));
      if (suspects.length === 0) return false;
    }
    let repeats = 0;
    for (const each of plans) {
      const absent = findingsOnlyIn(suspects, (await this.#runNewer(each)).violations);
      if (absent.length < suspects.length && ++repeats === MIN_REPEATS) return true;
    }
    return false;
  }

  /** Yields the simplest example of each regression, the findings that depend on latencies, and then the counts. */
  async *report(reduces: boolean): AsyncGenerator<string> {
    for (const [label, examples] of [...this.#regressions].sort(([a], [b]) => a.localeCompare(b))) {
      const [simplest] = examples.toSorted((a, b) => sizeOf(a) - sizeOf(b));
      if (simplest === undefined) continue;
      const names = examples.map(({ name }) => name).join(' ');
      const newer = reduces
        ? await shrink(simplest.outcome, (plan) => this.#regressionsOf(plan))
        : simplest.outcome;
      const { plan } = newer.observations;
      const older = await this.#runOlder(plan);
      yield [
        `\n=== worse than ${this.#revision}: ${label}`,
        `found in ${names}; this is ${simplest.name}`,
        printViolations(newer.violations.slice(0, MAX_PRINTED_VIOLATIONS)),
        ...(reduces ? [printStory(older.observations, newer.observations), encodePlan(plan)] : []),
      ].join('\n');
    }
    if (this.#unconfirmed.length > 0)
      yield [`\n=== not in ${this.#revision}, but depends on latencies`, ...this.#unconfirmed].join(
        '\n',
      );
    if (this.#unfinished.length > 0)
      yield `\n=== not compared, because of a busy loop in ${this.#revision}: ${this.#unfinished.join(' ')}`;
    const counts = Array.from(this.#counts, ([label, count]) => `  ${label}: ${count}`).sort();
    yield [
      `\nstories that differ from ${this.#revision}:`,
      ...(counts.length > 0 ? counts : ['  none']),
    ].join('\n');
  }

  async #regressionsOf(plan: Plan): Promise<Outcome> {
    const newer = await this.#runNewer(plan);
    const older = newer.violations.length > 0 ? await this.#runOlder(plan) : newer;
    return { ...newer, violations: findingsOnlyIn(newer.violations, findingsOf(older)) };
  }

  #count(findings: readonly Finding[], labelOf: (finding: Finding) => string): void {
    for (const [label, same] of Map.groupBy(findings, labelOf))
      this.#counts.set(label, (this.#counts.get(label) ?? 0) + new Set(same.map(storyOf)).size);
  }
}

/** Tells different causes of one kind of finding apart, as far as the plan shows them. */
function circumstanceOf({ atMs }: Finding, { faults, disruptions }: Plan): string {
  const [first, ...others] = [...faults, ...disruptions].filter((each) => each.atMs <= atMs);
  if (first === undefined) return 'without a fault';
  return others.length === 0 ? `after "${first.kind}"` : 'after several faults';
}

function sizeOf({ outcome: { observations } }: Example): number {
  return observations.plan.replicas * observations.plan.endMs;
}
