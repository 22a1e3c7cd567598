import type { Alert } from '../../alerts/alert.ts';
import { forEachInSteps, type Steps } from '../../base/time-slices.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import { matchesAll } from '../../labels/matchers/matcher.ts';
import type { EscalationRule, EscalationRules } from '../../notify/escalation-rule.ts';
import { type EscalationCause, isEscalated } from '../../notify/paging.ts';
import type { AggregationGroup } from '../../routing/dispatch/aggregation-group.ts';
import type { GroupOperations } from '../../routing/dispatch/group-extension.ts';
import type { Route } from '../../routing/tree/route.ts';
import { advance } from './advance.ts';
import { type Chain, isSkippedWhenMuted, type Link, type Step } from './chain.ts';
import type { EscalationDeps } from './deps.ts';
import type { DueTime } from './due-time.ts';
import type { ChainChange } from './escalation-labels.ts';
import { Holders } from './holders.ts';
import { arrivalOf, type Incident, NO_INCIDENT, UNANSWERED_TIMER } from './incident.ts';
import type { Incidents } from './incidents.ts';
import { arrivalsAt, type LiveIncident } from './live-incident.ts';
import { isSkipped, notifiesAuthor } from './requester.ts';
import { type FiringAlert, isStepMuted, situationOf } from './read-situation.ts';
import type { Reassignment } from './reassignment-kind.ts';
import type { PendingStep } from './step-timers.ts';
import { isOwnTeamActive } from './reassigned-groups.ts';
import { type ReturnTime, returnTimes, UNANSWERED } from './return-times.ts';
import { parseTarget, type Targets } from './targets.ts';

export interface UpcomingEscalation extends DueTime {
  readonly rule: EscalationRule;
  readonly alerts: number;
  /** Set for the return of reassigned alerts, to the name of their own team. */
  readonly returnsTo?: string;
}

interface Forecast {
  readonly pending: readonly PendingStep<FiringAlert>[];
  readonly returns: ReadonlyMap<FiringAlert, ReturnTime>;
}

interface AlertRecord {
  readonly alert: Alert;
  readonly record: Reassignment;
}

/** The dry runs of one request. The groups of an incident's steps share one. */
export type Forecasts = Map<LiveIncident, Forecast>;

/** Read-only access to the facts that the escalator acts on. */
export class EscalationView {
  readonly holders: Holders;
  readonly #incidents: Incidents;
  readonly #groups: GroupOperations;
  readonly #deps: EscalationDeps;

  constructor(incidents: Incidents, groups: GroupOperations, deps: EscalationDeps) {
    this.#groups = groups;
    this.#incidents = incidents;
    this.#deps = deps;
    this.holders = new Holders(deps);
  }

  get rules(): EscalationRules {
    return this.#deps.chains.rules;
  }

  get targets(): Targets {
    return this.#deps.targets;
  }

  /** The latest reassignment of any of the alerts' current firings. */
  lastReassignmentOf(alerts: Iterable<Alert>): Reassignment | undefined {
    const { reassignments } = this.#deps;
    return this.#latest(alerts, (alert) => reassignments.currentOf(alert))?.record;
  }

  hasChain(route: Route): boolean {
    return this.#deps.chains.find(route) !== undefined;
  }

  canReassign(route: Route): boolean {
    return this.hasChain(route) && !this.targets.isEmpty;
  }

  /** Whether a reassignment has given the alert to another chain than the route's. */
  isElsewhere(route: Route, alert: Alert): boolean {
    const { chains, reassignments } = this.#deps;
    const escalates = route.origin !== undefined || chains.find(route) !== undefined;
    return escalates && reassignments.isElsewhere(route, alert);
  }

  /**
   * Returns a lookup of the steps that reassigning an alert pages immediately. They are empty for an alert without
   * escalation. Only the routes of the alert's own team can have groups.
   */
  firstStepsOf(target: string): (alert: Alert) => readonly Route[] {
    const { chains } = this.#deps;
    const previews = new Map<Route, Chain | undefined>();
    return (alert) => {
      const origin = chains.originOf(alert.labels);
      if (origin === undefined) return [];
      if (!previews.has(origin)) previews.set(origin, chains.preview(origin, target));
      const first = previews.get(origin)?.[0];
      return first === undefined ? [] : this.#sentWith(first, alert);
    };
  }

  /**
   * The steps that follow the group's step unless something changes, earliest first. An alert that has not reached that
   * step yet counts for the first step's group. A step that a time interval will mute is replaced
   * by the one that follows it, if any.
   */
  *upcoming(
    group: AggregationGroup,
    isWanted: (labels: LabelSet) => boolean,
    forecasts: Forecasts = new Map(),
  ): Steps<readonly UpcomingEscalation[]> {
    const incident = this.#incidents.existing(group);
    if (incident === undefined) return [];
    const { chain } = incident;
    const forecast = forecasts.get(incident) ?? (yield* this.#forecast(incident));
    forecasts.set(incident, forecast);
    const upcoming =
      chain[0].route === group.route ? this.#returns(group.route, forecast, isWanted) : [];
    for (const timer of forecast.pending) {
      const next = this.#firstUnmuted(timer);
      if (next === undefined) continue;
      const { from } = timer.link;
      const { link, dueMs, hold, alerts } = next;
      const { to, rule } = link;
      if (from.route !== group.route && chain[0].route !== group.route) continue;
      const facts = incident.facts.get(from.id);
      const gapEndedAtMs = this.#deps.onCall.gapEndedAtMs(from.route.options.receiver);
      let count = 0;
      yield* forEachInSteps(alerts, (each) => {
        if (each.isMuted || !isWanted(each.labels)) return;
        const { route } = arrivalOf(facts, each, gapEndedAtMs) ? from : chain[0];
        if (route === group.route && !isSkipped(to, each.alert, this.#deps)) count++;
      });
      if (count > 0) upcoming.push({ rule, dueMs, hold, alerts: count });
    }
    return upcoming.sort((a, b) => a.dueMs - b.dueMs);
  }

  /**
   * The steps that "Escalate now" reaches: the one after the furthest reached, with the shortest delay, and those that are
   * sent with it. Fallbacks and the requester's own steps do not count.
   */
  nextSteps(source: AggregationGroup, alert: Alert, by: string | undefined): readonly Route[] {
    const { chains, requests, acknowledgements, clock } = this.#deps;
    const chain = chains.find(source.route)?.chain ?? [];
    const incident = this.#incidents.existing(source) ?? { facts: NO_INCIDENT };
    const isFirst = (step: Step): boolean => step === chain[0];
    const isOwn = ({ route }: Step): boolean => this.notifies(route, by);
    const nextAfter = (isReached: (step: Step) => boolean): Step | undefined => {
      // A request can be ahead of the timers.
      const isPassed = (step: Step): boolean =>
        isReached(step) || linksOf(step, alert).some(({ to }) => isPassed(to));
      const linksFrom = (step: Step): readonly Link[] =>
        linksOf(step, alert)
          .filter(({ to }) => !isPassed(to))
          .flatMap((link) => {
            if (isOwn(link.to)) return linksFrom(link.to);
            if (!this.#isMuted(link.to)) return link;
            return isSkippedWhenMuted(link.to) ? linksFrom(link.to) : [];
          });
      return chain
        .filter(isReached)
        .flatMap(linksFrom)
        .sort((a, b) => a.rule.afterMs - b.rule.afterMs)[0]?.to;
    };
    let next = nextAfter(
      (step) =>
        isFirst(step) ||
        requests.isDue({ alert, route: step.route }) ||
        arrivalsAt(incident, step, this.#deps)(alert) !== undefined,
    );
    // Ending the acknowledgement restarts the chain, so a responder can ask for help even after its last step.
    if (acknowledgements.of(alert, clock.now()) !== undefined && chain.some(isOwn))
      next ??= nextAfter(isFirst);
    return next === undefined ? [] : this.sentWith(next.route, alert);
  }

  /** The route, and the steps that follow it with `after: 0s`. */
  sentWith(route: Route, alert: Pick<Alert, 'labels'>): readonly Route[] {
    const step = this.#deps.chains.find(route)?.step;
    return step === undefined ? [route] : this.#sentWith(step, alert);
  }

  #sentWith(step: Step, alert: Pick<Alert, 'labels'>): readonly Route[] {
    const following = (from: Step): readonly Step[] =>
      linksOf(from, alert)
        .filter(({ rule }) => rule.afterMs === 0)
        .flatMap(({ to }) => {
          if (!this.#isMuted(to)) return [to, ...following(to)];
          return isSkippedWhenMuted(to) ? following(to) : [];
        });
    return [...new Set([step, ...following(step)].map(({ route }) => route))];
  }

  /** Whether the route's current recipient is the user `by`. */
  notifies(route: Route, by: string | undefined): boolean {
    return notifiesAuthor(route, by, this.#deps);
  }

  /** Why a later step or a target was last reached. Undefined for the groups of the tree. */
  causeOf(group: AggregationGroup): EscalationCause | undefined {
    const { origin, reassignedTo } = group.route;
    const step = origin && this.#deps.chains.find(group.route)?.step;
    if (origin === undefined || step === undefined) return undefined;
    const own = causeOf(step, this.#incidents.factsOf(group));
    if (reassignedTo === undefined || (own !== undefined && isEscalated(own))) return own;
    const requestedBy = this.#lastGiven(group)?.record.by;
    const cause = { from: origin.options.receiver, unless: 'acknowledged', afterMs: 0 } as const;
    if (requestedBy === undefined) return cause;
    return { ...cause, requestedBy, reassignedTo: parseTarget(reassignedTo).name };
  }

  /** Undefined unless a reassignment has given one of the group's alerts to its chain, or has returned one. */
  lastChangeOf(group: AggregationGroup): ChainChange | undefined {
    const { reassignments, chains } = this.#deps;
    const given = chains.find(group.route) && this.#lastGiven(group);
    if (given === undefined) return undefined;
    const { target, by, note, hasReturned, isHome } = given.record;
    if (hasReturned && !isHome) return { from: parseTarget(target).name };
    const team = (group.route.origin ?? group.route).options.receiver;
    const previous = reassignments.allOf(given.alert).at(-2);
    return {
      from: previous?.hasReturned === false ? parseTarget(previous.target).name : team,
      by,
      note,
    };
  }

  /** See `FlushStep.awaitsTurn`. */
  turnTest(group: AggregationGroup): (alert: Alert) => boolean {
    const step = this.#deps.chains.find(group.route)?.step;
    if (step === undefined) return () => false;
    // After a reload, this dispatcher no longer finds the incident of a flush that is still waiting.
    const initial = this.#incidents.existing(group);
    return (alert) => {
      if (isSkipped(step, alert, this.#deps)) return true;
      if (!group.route.isEscalation) return false;
      if (this.#groups.awaitsResend(alert)) return true;
      const incident = this.#incidents.existing(group) ?? initial;
      return incident !== undefined && !arrivalsAt(incident, step, this.#deps)(alert);
    };
  }

  /** Whether the route's recipient has escalated the alert to a later step, or another chain has it. */
  isSkipped(route: Route, alert: Alert): boolean {
    const step = this.#deps.chains.find(route)?.step;
    return step !== undefined && isSkipped(step, alert, this.#deps);
  }

  /** Since when the group's incident has had open alerts without a break. Infinity if it has none. */
  unansweredSinceMs(group: AggregationGroup): number {
    const incident = this.#incidents.existing(group);
    const timers = incident?.facts.get(incident.chain[0].id)?.timers;
    return timers?.get(UNANSWERED_TIMER)?.sinceMs ?? Infinity;
  }

  #lastGiven(group: AggregationGroup): AlertRecord | undefined {
    const { reassignments } = this.#deps;
    return this.#latest(group.alerts(), (alert) => reassignments.givingTo(group.route, alert));
  }

  #latest(
    alerts: Iterable<Alert>,
    recordOf: (alert: Alert) => Reassignment | undefined,
  ): AlertRecord | undefined {
    let last: AlertRecord | undefined;
    for (const alert of this.#deps.reassignments.isEmpty ? [] : alerts) {
      const record = recordOf(alert);
      if (record && record.atMs > (last?.record.atMs ?? 0)) last = { alert, record };
    }
    return last;
  }

  *#forecast(incident: LiveIncident): Steps<Forecast> {
    const { chain, facts } = incident;
    const situation = situationOf(incident, undefined, this.#groups, this.#deps);
    yield;
    const progress = advance(chain, facts, { ...situation, isDryRun: true });
    const returns =
      chain[0].route.reassignedTo === undefined
        ? new Map()
        : returnTimes(chain, progress, situation, this.#deps.directory);
    return { pending: progress.pending, returns };
  }

  /** One item for all alerts, at the time of the first. */
  #returns(
    { origin }: Route,
    { returns }: Forecast,
    isWanted: (labels: LabelSet) => boolean,
  ): UpcomingEscalation[] {
    const due = [...returns]
      .filter(
        ([each, { dueMs }]) => isWanted(each.labels) && isOwnTeamActive(each, dueMs, this.#deps),
      )
      .map(([, time]) => time);
    if (origin === undefined || due.length === 0) return [];
    const { dueMs, unless, afterMs } = due.reduce((a, b) => (b.dueMs < a.dueMs ? b : a));
    const { receiver } = origin.options;
    const rule = { ...UNANSWERED, unless, afterMs, receiver };
    return [
      {
        rule,
        dueMs,
        hold: undefined,
        alerts: due.length,
        returnsTo: this.targets.nameOf(receiver),
      },
    ];
  }

  /** The step that a timer will page: its own, or a later one if time intervals will mute that. */
  #firstUnmuted(timer: PendingStep<FiringAlert>): PendingStep<FiringAlert> | undefined {
    const { to } = timer.link;
    if (!isStepMuted(to, this.#deps.muters, timer.dueMs)) return timer;
    const link = to.outgoing.find(({ skipsMutedStep }) => skipsMutedStep);
    if (link === undefined) return undefined;
    const alerts = timer.alerts.filter(({ labels }) => matchesAll(link.rule.matchers, labels));
    return this.#firstUnmuted({ ...timer, link, alerts, dueMs: timer.dueMs + link.rule.afterMs });
  }

  #isMuted(step: Step): boolean {
    return isStepMuted(step, this.#deps.muters, this.#deps.clock.now());
  }
}

function linksOf({ outgoing }: Step, { labels }: Pick<Alert, 'labels'>): readonly Link[] {
  return outgoing.filter(
    ({ rule }) => rule.unless === 'acknowledged' && matchesAll(rule.matchers, labels),
  );
}

/** Returns why the step was reached. A step with `after: 0s` shares the cause of the previous one. */
function causeOf(step: Step, facts: Incident): EscalationCause | undefined {
  const [first] = step.incoming;
  if (first === undefined) return undefined;
  const { cause } = facts.get(step.id) ?? {};
  // Releases up to 0.5.0 recorded no cause, and a reload may have removed the previous step.
  const { from } = step.incoming.find((each) => each.from.id === cause?.from) ?? first;
  const { unless, afterMs } = cause ?? first.rule;
  const requester = cause?.requestedBy === undefined ? {} : { requestedBy: cause.requestedBy };
  const own = { from: from.route.options.receiver, unless, afterMs, ...requester };
  return isEscalated(own) ? own : (causeOf(from, facts) ?? own);
}
