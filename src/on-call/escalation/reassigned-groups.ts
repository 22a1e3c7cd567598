import { type Alert, isResolvedAt } from '../../alerts/alert.ts';
import type { AggregationGroup } from '../../routing/dispatch/aggregation-group.ts';
import type { GroupOperations } from '../../routing/dispatch/group-extension.ts';
import type { Progress } from './advance.ts';
import type { Chain } from './chain.ts';
import type { EscalationDeps } from './deps.ts';
import type { LiveIncident } from './live-incident.ts';
import { type FiringAlert, isStepMuted } from './read-situation.ts';
import type { Reassignment } from './reassignment-kind.ts';
import { returnTimes } from './return-times.ts';
import type { Situation } from './situation.ts';

/** While time intervals mute all of an alert's own chains, a return would only end the target's repeats. */
export function isOwnTeamActive(
  { labels }: FiringAlert,
  atMs: number,
  { chains, muters }: EscalationDeps,
): boolean {
  return chains.tree
    .match(labels)
    .some((route) => chains.find(route) && !isStepMuted({ route }, muters, atMs));
}

/** Moves alerts between their own incident and those of the targets that they were reassigned to. */
export class ReassignedGroups {
  /** The records that each group has been flushed for. */
  readonly #flushed = new WeakMap<AggregationGroup, WeakSet<Reassignment>>();
  readonly #groups: GroupOperations;
  readonly #deps: EscalationDeps;

  constructor(groups: GroupOperations, deps: EscalationDeps) {
    this.#groups = groups;
    this.#deps = deps;
  }

  /** Adds an incident's alerts to the first group of each target that has had them, or is owed their resolution. */
  fill({ source }: LiveIncident): void {
    const { reassignments, chains, clock } = this.#deps;
    const missing = new Map<Chain, Alert[]>();
    for (const alert of this.#reassignedFrom(source)) {
      const { labels } = alert;
      const isResolved = isResolvedAt(alert, clock.now());
      const holding = this.#groups.holding(labels);
      // A reload routes only the alerts that are in no group yet, and evaluates the incident afterwards.
      if (holding.length === 0) continue;
      for (const { target } of isResolved
        ? reassignments.naming(labels)
        : reassignments.allOf(alert)) {
        const chain = chains.reassigned(source.route, target);
        if (chain === undefined) continue;
        if (holding.some(({ group }) => group.route === chain[0].route && group.has(labels)))
          continue;
        if (isResolved && !this.#mayShow(chain, source, alert)) continue;
        const alerts = missing.get(chain) ?? [];
        missing.set(chain, alerts);
        alerts.push(alert);
      }
    }
    for (const [[{ route }], alerts] of missing) {
      this.#groups.add(route, source.labels, alerts);
      const live = this.#groups.find(route, source.labels);
      if (live !== undefined) this.#flushIfGiven(live.group);
    }
  }

  /** Notes that the first group of an incident is being flushed. Returns whether it has been given alerts since the last time. */
  noteFlush(group: AggregationGroup): boolean {
    const { reassignments } = this.#deps;
    if (reassignments.isEmpty) return false;
    const flushed = this.#flushed.get(group) ?? new WeakSet();
    const given = [...group.alerts()]
      .flatMap((alert) => reassignments.givingTo(group.route, alert) ?? [])
      .filter((each) => !flushed.has(each));
    for (const each of given) this.#flushed.set(group, flushed.add(each));
    return given.length > 0;
  }

  /** Acts on an evaluation, and returns when the next alert is due to return, or Infinity. */
  advance(
    incident: LiveIncident,
    progress: Progress<FiringAlert>,
    situation: Situation<FiringAlert>,
  ): number {
    const { reassignments, directory } = this.#deps;
    if (reassignments.isEmpty) return Infinity;
    const { source, chain } = incident;
    this.#returnUnreachable(source);
    this.fill(incident);
    this.#flushIfGiven(source);
    if (source.route.reassignedTo === undefined) return Infinity;
    const { due = [], later = [] } = Object.groupBy(
      returnTimes(chain, progress, situation, directory),
      ([, { dueMs }]) => (dueMs <= situation.nowMs ? 'due' : 'later'),
    );
    const returning = due.filter(([alert]) => isOwnTeamActive(alert, situation.nowMs, this.#deps));
    reassignments.markReturned(
      returning.flatMap(([{ alert }]) => reassignments.currentOf(alert) ?? []),
    );
    return later.reduce((nextMs, [, { dueMs }]) => Math.min(nextMs, dueMs), Infinity);
  }

  /** Returns the alerts whose target the configuration no longer has. */
  #returnUnreachable(source: AggregationGroup): void {
    const { reassignments, chains } = this.#deps;
    reassignments.markReturned(
      this.#reassignedFrom(source)
        .flatMap((alert) => reassignments.currentOf(alert) ?? [])
        .filter(
          ({ hasReturned, target }) => !hasReturned && !chains.reassigned(source.route, target),
        ),
    );
  }

  #flushIfGiven(group: AggregationGroup): void {
    if (this.noteFlush(group)) this.#groups.flushSoon(group);
  }

  /** An alert can be in several incidents. Only the first passes it on, so that its target is paged once. */
  #reassignedFrom(source: AggregationGroup): readonly Alert[] {
    const { reassignments, chains } = this.#deps;
    if (reassignments.isEmpty) return [];
    return [...source.alerts()].filter(
      ({ labels }) =>
        reassignments.naming(labels).length > 0 && chains.originOf(labels) === source.route,
    );
  }

  #mayShow(chain: Chain, source: AggregationGroup, { labels }: Alert): boolean {
    const { log } = this.#deps.pipeline;
    const key = chain[0].route.groupKey(source.labels);
    return chain.some(({ route }) =>
      log.notifiedFiring(route.options.receiver, key).mayShow(labels),
    );
  }
}
