import { Get, Headers, Res } from '@nestjs/common';
import { Clock } from '../../../base/clock.ts';
import { TimeSlices } from '../../../base/time-slices.ts';
import { ActiveConfig } from '../../../config/active-config.ts';
import { ActiveGroups } from '../../../on-call/readers/active-groups.ts';
import { ActiveReceivers } from '../../../generation/active-receivers.ts';
import { routesResponseSchema } from '../../../contract/routes.ts';
import type { RouteTree } from '../../../routing/tree/route.ts';
import { Endpoint } from '../../http/endpoint.ts';
import { type ETagReply, NOT_MODIFIED, withETag } from '../common/etag.ts';
import { ExtController } from '../common/ext-controller.ts';
import { type ConfiguredViews, configuredViews, routeTreeView } from './route-views.ts';

@ExtController('routes')
export class RoutesController {
  /** Each configuration has its own tree. The key is weak, so that a reload frees the previous one. */
  readonly #configured = new WeakMap<RouteTree, ConfiguredViews>();

  constructor(
    private readonly groups: ActiveGroups,
    private readonly receivers: ActiveReceivers,
    private readonly config: ActiveConfig,
    private readonly clock: Clock,
    private readonly slices: TimeSlices,
  ) {}

  @Get()
  @Endpoint({
    summary: 'Get the routing tree and receivers',
    role: 'viewer',
    response: routesResponseSchema,
    errors: NOT_MODIFIED,
  })
  get(
    @Headers('if-none-match') ifNoneMatch: string | undefined,
    @Res({ passthrough: true }) reply: ETagReply,
  ): Promise<Buffer | undefined> {
    const groups = this.groups.current;
    const { tree } = groups.routes;
    const configured =
      this.#configured.get(tree) ?? configuredViews(groups, this.receivers, this.config.current);
    this.#configured.set(tree, configured);
    const response = { root: routeTreeView(groups, this.clock.now()), ...configured };
    return this.slices.run(withETag(response, ifNoneMatch, reply));
  }
}
