import { Get, Headers, Res } from '@nestjs/common';
import { Clock } from '../../../base/clock.ts';
import { TimeSlices } from '../../../base/time-slices.ts';
import { ActiveConfig } from '../../../config/active-config.ts';
import { ActiveGroups } from '../../../generation/active-groups.ts';
import { ActiveReceivers } from '../../../generation/active-receivers.ts';
import { routesResponseSchema } from '../../../contract/routes.ts';
import { Endpoint } from '../../http/endpoint.ts';
import { type ETagReply, NOT_MODIFIED, withETag } from '../common/etag.ts';
import { ExtController } from '../common/ext-controller.ts';
import { routesResponse } from './route-views.ts';

@ExtController('routes')
export class RoutesController {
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
    const response = routesResponse(
      this.groups.current,
      this.receivers,
      this.config.current,
      this.clock.now(),
    );
    return this.slices.run(withETag(response, ifNoneMatch, reply));
  }
}
