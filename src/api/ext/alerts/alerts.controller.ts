import { Get, Headers, Param, Query, Res } from '@nestjs/common';
import * as z from 'zod/mini';
import { TimeSlices } from '../../../base/time-slices.ts';
import {
  type AlertDetail,
  alertDetailSchema,
  alertsResponseSchema,
  groupAlertsResponseSchema,
} from '../../../contract/alerts.ts';
import { type GroupDetail, groupDetailSchema } from '../../../contract/groups.ts';
import type { Caller } from '../../access/caller.ts';
import { CurrentCaller } from '../../access/current-caller.decorator.ts';
import { Endpoint } from '../../http/endpoint.ts';
import { type ETagReply, NOT_MODIFIED, withETag } from '../common/etag.ts';
import { ExtController } from '../common/ext-controller.ts';
import { countParam, singleParam } from '../common/query-params.ts';
import { HISTORY_UNAVAILABLE } from '../history/history-errors.ts';
import { alertListQuery } from './alert-list-query.ts';
import { AlertsService } from './alerts.service.ts';

const listQuery = z.extend(alertListQuery, {
  limit: countParam('Number of groups.', 100, 500),
  offset: countParam('Number of groups to skip.', 0),
  alerts: countParam('Number of alerts per group.', 10, 500),
});

const groupAlertsQuery = z.extend(alertListQuery, {
  id: singleParam(
    z.string('expected a group ID'),
    'The group ID from `/alerts`, requested with the same filters.',
  ),
  limit: countParam('Number of alerts.', 100, 500),
  offset: countParam('Number of alerts to skip.', 0),
});

const alertQuery = z.object({
  past: singleParam(
    z.optional(z.enum(['true', 'false'])),
    'Also looks for a resolved alert in the history.',
  ),
});

@ExtController()
export class AlertsController {
  constructor(
    private readonly alerts: AlertsService,
    private readonly slices: TimeSlices,
  ) {}

  @Get('alerts')
  @Endpoint({
    summary: 'List firing alerts by group',
    role: 'viewer',
    response: alertsResponseSchema,
    errors: NOT_MODIFIED,
  })
  async list(
    @Query({ schema: listQuery }) query: z.infer<typeof listQuery>,
    @CurrentCaller() caller: Caller,
    @Headers('if-none-match') ifNoneMatch: string | undefined,
    @Res({ passthrough: true }) reply: ETagReply,
  ): Promise<Buffer | undefined> {
    const list = await this.alerts.cachedList(query);
    const response = await this.slices.run(
      this.alerts.groupsPage(list, query, query.alerts, caller),
    );
    return this.slices.run(withETag(response, ifNoneMatch, reply));
  }

  @Get('alerts/group')
  @Endpoint({
    summary: 'List the alerts of one group',
    role: 'viewer',
    response: groupAlertsResponseSchema,
    errors: NOT_MODIFIED,
  })
  async groupAlerts(
    @Query({ schema: groupAlertsQuery }) query: z.infer<typeof groupAlertsQuery>,
    @CurrentCaller() caller: Caller,
    @Headers('if-none-match') ifNoneMatch: string | undefined,
    @Res({ passthrough: true }) reply: ETagReply,
  ): Promise<Buffer | undefined> {
    const list = await this.alerts.cachedList(query);
    const response = await this.slices.run(this.alerts.groupAlerts(list, query.id, query, caller));
    return this.slices.run(withETag(response, ifNoneMatch, reply));
  }

  @Get('alerts/:fingerprint')
  @Endpoint({
    summary: 'Get an alert',
    role: 'viewer',
    response: alertDetailSchema,
    errors: { 404: 'The alert is not firing or, with `past`, is unknown.', ...HISTORY_UNAVAILABLE },
  })
  get(
    @Param('fingerprint') fingerprint: string,
    @Query({ schema: alertQuery }) { past }: z.infer<typeof alertQuery>,
    @CurrentCaller() caller: Caller,
  ): Promise<AlertDetail> {
    return this.alerts.alert(fingerprint, past === 'true', caller);
  }

  @Get('groups/:id')
  @Endpoint({
    summary: 'Get an aggregation group',
    role: 'viewer',
    response: groupDetailSchema,
    errors: { 404: 'The group does not exist.' },
  })
  group(@Param('id') id: string): Promise<GroupDetail> {
    return this.alerts.group(id);
  }
}
