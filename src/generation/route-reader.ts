import type { LabelSet } from '../labels/label-set.ts';
import type { Muters } from '../notify/flush.ts';
import type { Dispatcher } from '../routing/dispatch/dispatcher.ts';
import type { Generation } from './generation.ts';
import type { Route, RouteTree } from '../routing/tree/route.ts';

/** Read-only access to the routes and muters of one generation. */
export class RouteReader {
  readonly tree: RouteTree;
  /** The tree's routes followed by the escalation routes. */
  readonly all: readonly Route[];
  readonly muters: Muters;
  readonly #dispatcher: Dispatcher;

  constructor({ dispatcher, muters }: Generation) {
    this.tree = dispatcher.routes;
    this.all = dispatcher.allRoutes;
    this.muters = muters;
    this.#dispatcher = dispatcher;
  }

  /** The matching routes, and the escalation routes that the alert has reached. */
  of(labels: LabelSet): readonly Route[] {
    return this.#dispatcher.routesOf(labels);
  }

  /** One receiver per route of the alert, in route order, so names can repeat. An escalation step counts as its team. */
  receiversOf(labels: LabelSet): readonly string[] {
    return this.#dispatcher.receiversOf(labels).map((name) => this.tree.teamOf(name));
  }
}
