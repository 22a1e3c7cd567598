import { Get, Header, HttpCode, Param, Post, Query } from '@nestjs/common';
import * as z from 'zod/mini';
import { CodedError, messageOf, stackOf } from '../../../base/errors.ts';
import { TimeSlices } from '../../../base/time-slices.ts';
import { ChangedFiles } from '../../../config/changed-files.ts';
import { changedFileNote } from '../../../contract/changed-file-note.ts';
import { Calls } from '../../../notify/calls/calls.ts';
import { ReceiverTests } from '../../../generation/receiver-tests.ts';
import { ClusterReceiverHealth } from '../../../generation/cluster-receiver-health.ts';
import { ActiveGroups } from '../../../on-call/readers/active-groups.ts';
import type { Caller } from '../../access/caller.ts';
import { CurrentCaller } from '../../access/current-caller.decorator.ts';
import { Audit } from '../../../audit/audit.ts';
import type { AuditedState } from '../../../contract/audit.ts';
import {
  type CallStatus,
  callStatusSchema,
  type ReceiversHealthResponse,
  receiversHealthResponseSchema,
  receiverTestResponseSchema,
} from '../../../contract/receivers.ts';
import { ApiError } from '../../http/api-error.ts';
import { IGNORED_BODY } from '../../http/body-limits.ts';
import { Endpoint } from '../../http/endpoint.ts';
import { ExtController } from '../common/ext-controller.ts';
import { textParam } from '../common/query-params.ts';
import { unavailablePeersField } from '../../../explain/history/unavailable-peers.ts';
import { healthViews } from './health-views.ts';

const healthQuery = z.object({ person: textParam('Only the integrations of this person.') });

const testQuery = z.object({
  id: textParam(
    'Chosen by the client. A repeated request with this ID returns the first result, and sends nothing.',
  ),
  method: textParam('Tests only this contact method of the person.'),
  integration: textParam(
    'Tests only this integration, such as `email[0]`, or `bob/http[0]` for a member of an on-call receiver.',
  ),
});

@ExtController('receivers')
export class ReceiversController {
  constructor(
    private readonly tests: ReceiverTests,
    private readonly receiverHealth: ClusterReceiverHealth,
    private readonly groups: ActiveGroups,
    private readonly calls: Calls,
    private readonly changedFiles: ChangedFiles,
    private readonly audit: Audit,
    private readonly slices: TimeSlices,
  ) {}

  @Get('health')
  @Endpoint({
    summary: 'Get the delivery health of each integration',
    role: 'viewer',
    response: receiversHealthResponseSchema,
  })
  async health(
    @Query({ schema: healthQuery }) { person }: z.infer<typeof healthQuery>,
  ): Promise<ReceiversHealthResponse> {
    const { integrations, unavailablePeers } = await this.receiverHealth.read();
    const views = await this.slices.run(healthViews(integrations, this.groups.current.recipients));
    return {
      integrations: views.filter((each) => person === undefined || each.person === person),
      ...unavailablePeersField(unavailablePeers),
    };
  }

  @Get('calls/:id')
  @Endpoint({
    summary: 'Get the outcome of a test call',
    role: 'viewer',
    description: '`id` is the `callId` of a test notification.',
    response: callStatusSchema,
  })
  call(@Param('id') id: string): CallStatus {
    return { outcome: this.calls.outcomeOf(id) };
  }

  @Post(':name/test')
  @HttpCode(200)
  @Header('content-type', 'application/json')
  @Endpoint({
    summary: 'Send a test notification',
    role: 'responder',
    description:
      '`name` is a receiver, or else a person. Only an admin can test a receiver or another person. Returns 200 once every integration has been tried, even if some failed.',
    bodyLimits: IGNORED_BODY,
    response: receiverTestResponseSchema,
    errors: {
      404: 'The receiver, person, method or integration does not exist.',
      429: 'Too many tests are running.',
      500: 'An integration could not be created.',
    },
  })
  async test(
    @Param('name') name: string,
    @Query({ schema: testQuery }) { id, ...selection }: z.infer<typeof testQuery>,
    @CurrentCaller() caller: Caller,
  ): Promise<Buffer> {
    const isPerson = caller.permissions?.has('admin') === false;
    if (isPerson) caller.checkIsPerson(name);
    const target = [name, selection.method ?? selection.integration ?? []].flat().join('/');
    const record = (after: AuditedState): Promise<void> =>
      this.audit.record(caller, { action: 'receiver tested', target, after });
    try {
      const { report: result, isRepeat } = await this.tests.run(
        name,
        { ...selection, isPerson },
        id,
      );
      const failed = result.integrations.find(({ status }) => status === 'failed');
      if (!isRepeat)
        await record(failed === undefined ? {} : { error: `${failed.kind}: ${failed.message}` });
      const changedFiles = await this.changedFiles.find();
      const response = { ...result, ...(changedFiles.length > 0 && { changedFiles }) };
      return Buffer.from(`${JSON.stringify(response)}\n`);
    } catch (error) {
      await record({ error: messageOf(error) });
      if (stackOf(error) !== undefined) throw error;
      const status = statusOf(error);
      // The receiver may exist only in a file that has not been reloaded.
      const notes = status === 404 ? (await this.changedFiles.find()).map(changedFileNote) : [];
      throw ApiError.withCode(status, [messageOf(error), ...notes].join('. '));
    }
  }
}

function statusOf(error: unknown): number {
  const code = error instanceof CodedError ? error.code : '';
  if (code === 'not_found') return 404;
  return code === 'too_many' ? 429 : 500;
}
