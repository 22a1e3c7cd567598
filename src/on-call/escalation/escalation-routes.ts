import {
  escalationChain,
  type EscalationRule,
  type EscalationRules,
  type EscalationStep,
} from '../../notify/escalation-rule.ts';
import { type Route, type RouteTree, escalationRoute } from '../../routing/tree/route.ts';

/** An escalation rule and the route that receives the escalated alerts. */
export interface EscalationTarget {
  readonly rule: EscalationRule;
  readonly route: Route;
  /** The rule is not due before this monotonic time. */
  readonly notBeforeMs?: number;
}

/**
 * How an escalation route is reached: its source in the routing tree, and the steps, nearest first.
 */
interface EscalationOrigin {
  readonly source: Route;
  readonly steps: readonly EscalationStep[];
  /** The shortest delay from the source route's receiver to this one. */
  readonly afterMs: number;
}

const NONE: readonly never[] = [];

/** Returns a function that gives the shortest total delay from `source` to a receiver. */
function shortestDelays(
  source: string,
  steps: readonly EscalationStep[],
): (receiver: string) => number {
  const delays = new Map([[source, 0]]);
  const delayTo = (receiver: string): number => {
    const incoming = delays.has(receiver)
      ? []
      : steps.filter(({ rule }) => rule.receiver === receiver);
    const ms =
      delays.get(receiver) ??
      Math.min(...incoming.map((step) => delayTo(step.from) + step.rule.afterMs));
    delays.set(receiver, ms);
    return ms;
  };
  return delayTo;
}

/**
 * The routes outside the routing tree: for each tree route, one per receiver that it can escalate
 * to. Chains that reach the same receiver share a route, because the notification log has a single
 * entry per receiver and group key.
 */
export class EscalationRoutes {
  /** The tree's routes followed by the escalation routes, indexed by `Route.index`. */
  readonly all: readonly Route[];
  readonly tree: RouteTree;
  readonly rules: EscalationRules;
  readonly #targets = new Map<Route, readonly EscalationTarget[]>();
  readonly #derived = new Map<Route, readonly Route[]>();
  readonly #origins = new Map<Route, EscalationOrigin>();

  constructor(tree: RouteTree, rules: EscalationRules) {
    this.tree = tree;
    const all = [...tree.routes];
    if (rules.size > 0) for (const route of tree.routes) this.#add(route, rules, all);
    this.all = all;
    this.rules = rules;
  }

  #add(source: Route, rules: EscalationRules, all: Route[]): void {
    const byReceiver = new Map<string, Route>();
    const steps = escalationChain(source.options.receiver, rules);
    const delayTo = shortestDelays(source.options.receiver, steps);
    for (const { rule } of steps) {
      if (byReceiver.has(rule.receiver)) continue;
      const { receiver, repeatIntervalMs, muteTimeIntervals, activeTimeIntervals } = rule;
      const times = { repeatIntervalMs, muteTimeIntervals, activeTimeIntervals };
      const stepId = this.tree.steps.get(receiver)?.id;
      const route = escalationRoute(source, { receiver, stepId, ...times, index: all.length });
      const incoming = steps.filter((each) => each.rule.receiver === rule.receiver);
      byReceiver.set(receiver, route);
      this.#origins.set(route, { source, steps: incoming, afterMs: delayTo(receiver) });
      all.push(route);
    }
    for (const route of [source, ...byReceiver.values()]) {
      const targets = (rules.get(route.options.receiver) ?? []).flatMap((rule) => {
        const target = byReceiver.get(rule.receiver);
        return target === undefined ? [] : [{ rule, route: target }];
      });
      if (targets.length > 0) this.#targets.set(route, targets);
    }
    if (byReceiver.size > 0) this.#derived.set(source, [...byReceiver.values()]);
  }

  /** The direct escalation targets of a route. */
  targetsOf(route: Route): readonly EscalationTarget[] {
    return this.#targets.get(route) ?? NONE;
  }

  /** All escalation routes derived from a tree route. */
  derivedFrom(route: Route): readonly Route[] {
    return this.#derived.get(route) ?? NONE;
  }

  /** Undefined for a tree route. */
  originOf(route: Route): EscalationOrigin | undefined {
    return this.#origins.get(route);
  }
}
