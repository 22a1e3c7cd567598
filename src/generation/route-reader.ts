import type { LabelSet } from '../labels/label-set.ts';
import type { Muters } from '../notify/flush.ts';
import type { Dispatcher } from '../routing/dispatch/dispatcher.ts';
import type { Generation } from './generation.ts';
import type { Route, RouteTree } from '../routing/tree/route.ts';
import type { Pairs } from '../labels/pairs.ts';
import type { AggregationGroup } from '../routing/dispatch/aggregation-group.ts';
import type { LiveGroup } from '../routing/dispatch/live-group.ts';

/** Read-only access to the routes, muters and groups of one generation. */
export class RouteReader {
  readonly tree: RouteTree;
  /** The tree's routes followed by the escalation routes. */
  readonly all: readonly Route[];
  readonly muters: Muters;
  readonly inhibitor: Generation['inhibitor'];
  readonly #dispatcher: Dispatcher;
  readonly #onCall: Generation['onCall'];

  constructor({ dispatcher, muters, inhibitor, onCall }: Generation) {
    this.tree = dispatcher.routes;
    this.all = dispatcher.allRoutes;
    this.muters = muters;
    this.inhibitor = inhibitor;
    this.#dispatcher = dispatcher;
    this.#onCall = onCall;
  }

  /** The non-empty groups. */
  groups(): IterableIterator<LiveGroup> {
    return this.#dispatcher.liveGroups();
  }

  /** The route's labels, rendered for the group's current alerts. */
  routeLabels(group: AggregationGroup): Pairs {
    return this.#dispatcher.routeLabels(group);
  }

  /** The matching routes, and the escalation routes that the alert has reached. */
  of(labels: LabelSet): readonly Route[] {
    return this.#dispatcher.routesOf(labels);
  }

  /**
   * The matching routes whose receiver has escalation or a schedule. Empty if one of them groups by all labels, because no
   * other alert can join such an incident.
   */
  incidentRoutes(labels: LabelSet): readonly Route[] {
    const routes = this.tree
      .match(labels)
      .filter(({ options }) => this.#onCall.restartsPaging(options.receiver, false));
    return routes.some(({ options }) => options.groupByAll) ? [] : routes;
  }

  /** One receiver per route of the alert, in route order, so names can repeat. An escalation step counts as its team. */
  receiversOf(labels: LabelSet): readonly string[] {
    return this.#dispatcher.receiversOf(labels).map((name) => this.tree.teamOf(name));
  }
}
