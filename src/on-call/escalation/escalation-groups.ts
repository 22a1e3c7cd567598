import { type Alert, isResolvedAt } from '../../alerts/alert.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import type { Pairs } from '../../labels/pairs.ts';
import type { Route } from '../../routing/tree/route.ts';
import {
  joinerFor,
  type MemberGroup,
  type GroupMembership,
  withoutGroups,
} from '../../routing/dispatch/membership.ts';
import type { EscalationState, GroupOperations } from './escalation-state.ts';
import type { EscalationDeps } from './deps.ts';
import type { EscalationRoutes } from './escalation-routes.ts';

/** Keeps the alerts of escalation groups consistent with their source groups and the log. */
export class EscalationGroups<G extends EscalationState & MemberGroup<G>> {
  readonly #routes: EscalationRoutes;
  readonly #notifiedFiring: EscalationDeps['notifiedFiring'];
  readonly #dispatcher: GroupOperations<G>;

  constructor(
    routes: EscalationRoutes,
    known: EscalationDeps['notifiedFiring'],
    groups: GroupOperations<G>,
  ) {
    this.#routes = routes;
    this.#notifiedFiring = known;
    this.#dispatcher = groups;
  }

  /** The group with this key in which the route's receiver already has the alert. It may belong to another route. */
  holderOf(labels: LabelSet, key: string, { options: { receiver } }: Route): G | undefined {
    const groups = this.#dispatcher.memberships.get(labels)?.groups ?? [];
    return groups.find(
      ({ group }) =>
        group.key === key && group.route.options.receiver === receiver && group.has(labels),
    );
  }

  /** Adds alerts to an escalation group. A newly created group is flushed immediately. */
  enter(labels: Pairs, route: Route, alerts: readonly Alert[]): G {
    const existing = this.#dispatcher.groupAt(route, labels);
    const entered = existing ?? this.#dispatcher.create(route, labels);
    for (const alert of alerts) entered.group.insert(alert);
    this.#join(entered, alerts);
    if (existing === undefined) this.#dispatcher.flushSoon(entered);
    return entered;
  }

  #join(entered: G, alerts: Iterable<Alert>): void {
    const { memberships } = this.#dispatcher;
    const join = joinerFor(entered);
    for (const { labels } of alerts) memberships.set(labels, join(memberships.get(labels)));
  }

  /**
   * Removes alerts that were acknowledged before the escalation receiver was notified. They
   * escalate from the start when the acknowledgement ends.
   */
  dropAcknowledged(running: G, isAcknowledged: (alert: Alert) => boolean): void {
    const { group } = running;
    if (this.#routes.originOf(group.route) === undefined) return;
    const { memberships } = this.#dispatcher;
    const log = this.#notifiedFiring(group.route.options.receiver, group.key);
    const removed = new Set<LabelSet>();
    for (const alert of group.alerts())
      if (isAcknowledged(alert) && !log.mayShow(alert.labels)) removed.add(alert.labels);
    if (removed.size === 0) return;
    group.retain((labels) => !removed.has(labels));
    for (const labels of removed) {
      const known = memberships.get(labels);
      if (known !== undefined) memberships.set(labels, withoutGroups(known, [running]));
    }
  }

  /**
   * Membership of an escalation group ends with the firing. The alert stays only where `syncFromLog` would add it
   * again, which also returns it to the other groups when their receivers are due its resolution.
   */
  leaveOnNewFiring(labels: LabelSet, known: GroupMembership<G>): GroupMembership<G> {
    const removed = known.groups.filter(({ group: { route, key } }) => {
      if (this.#routes.originOf(route) === undefined) return false;
      return this.#notifiedFiring(route.options.receiver, key).count(labels) === 0;
    });
    for (const each of removed) {
      each.group.retain((own) => own !== labels);
      if (each.group.destroyed) this.#dispatcher.changed(each);
    }
    return removed.length === 0 ? known : withoutGroups(known, removed);
  }

  /** After a reload, keeps alerts in an escalation group if they are still in its source group. */
  rejoin(running: G): void {
    const { group } = running;
    const sourceRoute = this.#routes.originOf(group.route)?.source;
    const source = sourceRoute && this.#dispatcher.groupAt(sourceRoute, group.labels);
    if (source === undefined) return;
    const kept = [...group.alerts()].flatMap((alert) => {
      const { labels } = alert;
      const isInSource = this.#dispatcher.memberships.get(labels)?.groups.includes(source) === true;
      // The source group may already have notified the resolution and dropped the alert.
      return isInSource ? [source.group.get(labels) ?? alert] : [];
    });
    // Refresh the alerts: this group received no updates during the reload.
    for (const alert of kept) group.insert(alert);
    this.#join(running, kept);
  }

  /**
   * Adds the alerts that, according to the notification log, a peer or the previous process has
   * escalated, so that their resolution is sent too. If the outcome of that escalation is unknown,
   * the alert joins only once it has resolved. Runs before each flush of an escalation group or its
   * source group.
   */
  syncFromLog({ group }: G, nowMs: number): void {
    const origin = this.#routes.originOf(group.route);
    const source =
      origin === undefined ? group : this.#dispatcher.groupAt(origin.source, group.labels)?.group;
    if (source === undefined) return;
    for (const route of origin === undefined
      ? this.#routes.derivedFrom(group.route)
      : [group.route]) {
      const log = this.#notifiedFiring(route.options.receiver, group.key);
      const wasEscalated = (alert: Alert): boolean =>
        isResolvedAt(alert, nowMs) ? log.mayShow(alert.labels) : log.count(alert.labels) > 0;
      const missing = [...source.alerts()].filter(
        (alert) =>
          wasEscalated(alert) && this.holderOf(alert.labels, group.key, route) === undefined,
      );
      if (missing.length > 0) this.enter(group.labels, route, missing);
    }
  }
}
