import type { Alert } from '../../alerts/alert.ts';
import type { Clock } from '../../base/clock.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import { matchesAll } from '../../labels/matcher.ts';
import type { Route } from '../../routing/tree/route.ts';
import type { EscalationDeps } from './deps.ts';
import { dueAtMs, type EscalationClock, resumedClock, startedClock } from './escalation-clock.ts';
import type { EscalationRoutes, EscalationTarget } from './escalation-routes.ts';
import type { EscalationClocks, EscalationState } from './escalation-state.ts';

/** Adjusts escalation deadlines for process restarts, reloads and on-call handovers. */
export class Deadlines {
  readonly #routes: EscalationRoutes;
  readonly #deps: EscalationDeps;
  readonly #clock: Clock;
  /** Monotonic time at which a reload handed the groups to this generation. */
  #reloadedAtMs = -Infinity;
  /** For each step that the reload inserted: when it last took an overdue alert. */
  readonly #lateStartsMs = new Map<Route, number>();

  constructor(routes: EscalationRoutes, deps: EscalationDeps, clock: Clock) {
    this.#routes = routes;
    this.#deps = deps;
    this.#clock = clock;
  }

  /** `unless: delivered` starts over at a handover, because the new member must be reached too, and when a step starts late. */
  targetsOf(route: Route): readonly EscalationTarget[] {
    const targets = this.#routes.targetsOf(route);
    const handoverAtMs = this.#deps.handoverAtMs(route);
    const restartAtMs = Math.max(handoverAtMs, this.#lateStartsMs.get(route) ?? -Infinity);
    if (restartAtMs === -Infinity) return targets;
    return targets.map((each) => {
      const { unless, afterMs, restartsAtHandover } = each.rule;
      if (unless === 'delivered') return { ...each, notBeforeMs: restartAtMs + afterMs };
      return restartsAtHandover ? { ...each, notBeforeMs: handoverAtMs + afterMs } : each;
    });
  }

  /** Overdue rules fire after the grace period, which a restart grants to all rules. */
  resumedClocks(source: EscalationState, after: 'restart' | 'reload'): EscalationClocks {
    const nowMs = this.#clock.monotonic();
    if (after === 'reload') this.#reloadedAtMs = nowMs;
    const targets = this.targetsOf(source.group.route);
    const clocks = Array.from(source.clocks, ([labels, clock]) => {
      const hasGrace =
        after === 'restart' || targets.some((each) => isDue(labels, clock, each, nowMs));
      return [labels, hasGrace ? resumedClock(clock, nowMs) : clock] as const;
    });
    return new Map(clocks);
  }

  /** A step that was overdue at the reload counts from when it was due, so that inserting it does not postpone the next one. */
  backdateInsertedStep(
    entered: EscalationState,
    { rule, route, notBeforeMs = -Infinity }: EscalationTarget,
    alerts: readonly Alert[],
    sourceClocks: EscalationClocks,
  ): void {
    if (route.stepId === undefined || rule.unless !== 'acknowledged') return;
    const nowMs = this.#clock.monotonic();
    const backdated = alerts.flatMap(({ labels }) => {
      const clock = sourceClocks.get(labels);
      const dueMs =
        clock?.kind === 'running' ? Math.max(clock.sinceMs + rule.afterMs, notBeforeMs) : Infinity;
      return dueMs < this.#reloadedAtMs ? [[labels, startedClock(dueMs, nowMs)] as const] : [];
    });
    if (backdated.length === 0) return;
    this.#lateStartsMs.set(route, nowMs);
    entered.clocks = new Map([...backdated, ...entered.clocks]);
  }
}

export function isDue(
  labels: LabelSet,
  clock: EscalationClock | undefined,
  target: EscalationTarget,
  nowMs: number,
): boolean {
  return dueAtMs(clock, target) <= nowMs && matchesAll(target.rule.matchers, labels);
}
