import { Delete, Get, HttpCode, Param, Query } from '@nestjs/common';
import * as z from 'zod/mini';
import { ExpectedAlerts } from '../../../alerts/expected/expected-alerts.ts';
import { Clock } from '../../../base/clock.ts';
import { parseLabelArguments } from '../../../labels/label-argument.ts';
import type { Caller } from '../../access/caller.ts';
import { CurrentCaller } from '../../access/current-caller.decorator.ts';
import { Audit } from '../../../audit/audit.ts';
import {
  type ExpectedAlertsResponse,
  expectedAlertsResponseSchema,
  type ExpectedSource,
} from '../../../contract/expected-alerts.ts';
import { ApiError } from '../../http/api-error.ts';
import { Endpoint } from '../../http/endpoint.ts';
import { parseField } from '../common/errors.ts';
import { ExtController } from '../common/ext-controller.ts';
import { listParam } from '../common/query-params.ts';

const forgetQuery = z.object({
  label: listParam('A label of the source as `name=value`, once per label.'),
});

@ExtController('expected-alerts')
export class ExpectedAlertsController {
  constructor(
    private readonly expected: ExpectedAlerts,
    private readonly audit: Audit,
    private readonly clock: Clock,
  ) {}

  @Get()
  @Endpoint({
    summary: 'List the sources of expected alerts',
    role: 'viewer',
    response: expectedAlertsResponseSchema,
  })
  list(): ExpectedAlertsResponse {
    const wallOffsetMs = this.clock.now() - this.clock.monotonic();
    const iso = (ms: number): string => new Date(ms).toISOString();
    const sources = this.expected.all.flatMap((each) =>
      Array.from(each.senders, (sender): ExpectedSource => {
        const { labels, lastSeenAtMs, missingSinceMs } = sender;
        return {
          expected: each.expectation.name,
          labels,
          ...(lastSeenAtMs === undefined ? {} : { lastHeardAt: iso(lastSeenAtMs + wallOffsetMs) }),
          ...(missingSinceMs === undefined ? {} : { missingSince: iso(missingSinceMs) }),
          ...(missingSinceMs === undefined &&
            each.isOnlyElsewhere(sender) && { onlyElsewhere: true }),
        };
      }),
    );
    const isPresent = ({ missingSince }: ExpectedSource): number =>
      Number(missingSince === undefined);
    return { sources: sources.sort((a, b) => isPresent(a) - isPresent(b)) };
  }

  @Delete(':name')
  @HttpCode(204)
  @Endpoint({
    summary: 'Stop expecting an alert from a source',
    role: 'admin',
    description: 'The source is expected again once it sends the alert.',
    errors: { 404: 'The alert is not expected from this source.' },
  })
  async forget(
    @Param('name') name: string,
    @Query({ schema: forgetQuery }) { label }: z.infer<typeof forgetQuery>,
    @CurrentCaller() caller: Caller,
  ): Promise<void> {
    const labels = parseField('invalid label', () => parseLabelArguments(label));
    if (!this.expected.forget(name, labels))
      throw ApiError.withCode(
        404,
        `expected alert ${JSON.stringify(name)} has no source ${JSON.stringify(labels)}`,
      );
    const action = 'expected alert forgotten';
    await this.audit.record(caller, { action, target: name, before: { labels } });
  }
}
