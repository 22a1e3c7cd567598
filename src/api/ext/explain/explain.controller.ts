import { Body, Get, HttpCode, Post, Query } from '@nestjs/common';
import * as z from 'zod/mini';
import { parseLabelArguments } from '../../../labels/label-argument.ts';
import {
  explainRequest,
  type ExplainRequest,
  type ExplainResponse,
  explainResponseSchema,
} from '../../../contract/explain.ts';
import { ActiveGroups } from '../../../on-call/readers/active-groups.ts';
import type { Caller } from '../../access/caller.ts';
import { CurrentCaller } from '../../access/current-caller.decorator.ts';
import { ScopeMarker } from '../../access/out-of-scope.ts';
import { EXT_BODY } from '../../http/body-limits.ts';
import { Endpoint, type EndpointOptions } from '../../http/endpoint.ts';
import { parseField } from '../common/errors.ts';
import { ExtController } from '../common/ext-controller.ts';
import { listParam, textParam } from '../common/query-params.ts';
import { HISTORY_UNAVAILABLE } from '../history/history-errors.ts';
import { ExplainService } from '../../../explain/explain.service.ts';

const explainQuery = z.object({
  label: listParam('A label as `name=value`. Set either this or `fingerprint`.'),
  fingerprint: textParam('A firing or resolved alert.'),
});

const EXPLAIN_ENDPOINT: EndpointOptions = {
  summary: 'Explain how an alert is routed and whether it notifies',
  role: 'viewer',
  response: explainResponseSchema,
  errors: { 404: 'No known alert has this fingerprint.', ...HISTORY_UNAVAILABLE },
};

@ExtController('explain')
export class ExplainController {
  constructor(
    private readonly service: ExplainService,
    private readonly groups: ActiveGroups,
  ) {}

  @Get()
  @Endpoint(EXPLAIN_ENDPOINT)
  get(
    @Query({ schema: explainQuery }) { label, fingerprint }: z.infer<typeof explainQuery>,
    @CurrentCaller() caller: Caller,
  ): Promise<ExplainResponse> {
    const labels =
      label.length === 0
        ? undefined
        : parseField('invalid label', () => parseLabelArguments(label));
    return this.post({ labels, fingerprint }, caller);
  }

  @Post()
  @HttpCode(200)
  @Endpoint({ ...EXPLAIN_ENDPOINT, bodyLimits: EXT_BODY })
  post(
    @Body({ schema: explainRequest }) body: ExplainRequest,
    @CurrentCaller() caller: Caller,
  ): Promise<ExplainResponse> {
    const marker = ScopeMarker.for(caller, this.groups.current.escalation);
    return this.service.explain(body, (alert) => marker?.alert(alert));
  }
}
