import type { Alert } from '../../alerts/alert.ts';
import { matchesAll } from '../../labels/matcher.ts';
import type { EscalationStep } from '../../notify/escalation-rule.ts';
import type { Route } from '../../routing/tree/route.ts';
import type { AggregationGroup } from '../../routing/dispatch/aggregation-group.ts';
import type { EscalationDeps } from './deps.ts';
import type { AlertStep } from './escalation-requests.ts';
import type { EscalationRoutes } from './escalation-routes.ts';

type HasReached = (step: AlertStep, groupKey: string) => boolean;

/** Selects the steps that "Escalate now" applies to. A `source` is a group of the routing tree. */
export class RequestedSteps {
  readonly #routes: EscalationRoutes;
  readonly #requests: EscalationDeps['requests'];
  readonly #hasReached: HasReached;

  constructor(
    routes: EscalationRoutes,
    requests: EscalationDeps['requests'],
    hasReached: HasReached,
  ) {
    this.#routes = routes;
    this.#requests = requests;
    this.#hasReached = hasReached;
  }

  /** The requested steps that the group's alerts have not reached yet. */
  pending(source: AggregationGroup): readonly AlertStep[] {
    if (this.#requests.isEmpty) return [];
    return this.#routes
      .derivedFrom(source.route)
      .flatMap((route) =>
        Array.from(source.alerts(), (alert) => ({ alert, route })).filter(
          (step) => this.#requests.isDue(step) && !this.#hasReached(step, source.key),
        ),
      );
  }

  /** The steps that directly follow the furthest ones reached, shortest delay first. Fallbacks do not count. */
  next(source: AggregationGroup, alert: Alert): readonly Route[] {
    const reached = new Set(
      this.#routes
        .derivedFrom(source.route)
        .filter(
          (route) =>
            this.#requests.isDue({ alert, route }) ||
            this.#hasReached({ alert, route }, source.key),
        ),
    );
    const targetsOf = (from: Route) =>
      this.#routes
        .targetsOf(from)
        .filter(
          ({ rule }) => rule.unless === 'acknowledged' && matchesAll(rule.matchers, alert.labels),
        );
    // After a restart of the escalation, a request can be ahead of the timers.
    const isPassed = (route: Route): boolean => {
      const onward = new Set([route]);
      for (const from of onward) for (const target of targetsOf(from)) onward.add(target.route);
      return [...onward].some((each) => reached.has(each));
    };
    return [source.route, ...reached]
      .flatMap(targetsOf)
      .filter(({ route }) => !isPassed(route))
      .sort((a, b) => a.rule.afterMs - b.rule.afterMs)
      .map(({ route }) => route);
  }

  /** Undefined unless the step was requested for one of the alerts. */
  reasonOf(route: Route, alerts: Iterable<Alert>): EscalationStep | undefined {
    const step = this.#routes
      .originOf(route)
      ?.steps.find(({ rule }) => rule.unless === 'acknowledged');
    if (step === undefined || this.#requests.isEmpty) return undefined;
    for (const alert of alerts) {
      const request = this.#requests.find({ alert, route });
      if (request !== undefined) return { ...step, requestedBy: request.by };
    }
    return undefined;
  }
}
