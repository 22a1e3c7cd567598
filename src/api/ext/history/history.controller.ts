import { Get, Query } from '@nestjs/common';
import * as z from 'zod/mini';
import type { FiringQuery } from '../../../history/history-store.ts';
import { ActiveGroups } from '../../../on-call/readers/active-groups.ts';
import { MatcherParser } from '../../../labels/matchers/matcher-parser.ts';
import {
  type HistoryResponse,
  historyResponseSchema,
  type PastAlertsResponse,
  pastAlertsResponseSchema,
} from '../../../contract/history.ts';
import { Endpoint } from '../../http/endpoint.ts';
import { parseFilter } from '../common/errors.ts';
import { ExtController } from '../common/ext-controller.ts';
import {
  countParam,
  enumListParam,
  listParam,
  singleParam,
  textParam,
  timestampParam,
} from '../common/query-params.ts';
import { HISTORY_UNAVAILABLE } from './history-errors.ts';
import { HistoryService } from '../../../explain/history/history.service.ts';
import { recipientQuery } from '../../../explain/history/recipient-query.ts';
import { FiringsService } from '../../../explain/timeline/firings.service.ts';
import { type FiringsResponse, firingsResponseSchema } from '../../../contract/firings.ts';
import { fingerprint } from '../../../contract/requests.ts';

const commonQuery = z.object({
  from: timestampParam('Start of the time range.'),
  to: timestampParam('End of the time range.'),
  fingerprint: singleParam(z.optional(fingerprint), 'Only this alert.'),
  alertname: textParam('Shorthand for a filter on `alertname`.'),
  filter: listParam('A matcher such as `severity=~"a|b"`. One alert must match all of them.'),
  limit: countParam('Number of entries.', 50, 500),
});

const flushesQuery = z.extend(commonQuery, {
  group: textParam('A group ID.'),
  receiver: textParam(
    'The exact receiver name. Includes its notifications through schedules and escalation steps.',
  ),
  person: textParam('The exact name of a person or schedule member.'),
  outcome: enumListParam(['sent', 'failed', 'muted'], 'Flushes with any of these outcomes.'),
  text: listParam(
    'Text in the receiver name or in the labels or annotations of an alert. All must be found.',
  ),
  before: countParam('The `next` value of the previous page.', 0),
});

const cursor = z
  .string()
  .check(z.regex(/^-?\d+\.\d+$/, 'expected the "next" value of the previous page'));
const alertsQuery = z.extend(commonQuery, {
  before: singleParam(z.optional(cursor), 'The `next` value of the previous page.'),
});
// Each entry costs a timeline query.
const firingsQuery = z.extend(alertsQuery, {
  limit: countParam('Number of entries.', 25, 50),
  person: textParam('Only the firings that have this person as a recipient.'),
});

@ExtController('history')
export class HistoryController {
  constructor(
    private readonly history: HistoryService,
    private readonly firingsService: FiringsService,
    private readonly groups: ActiveGroups,
    private readonly parser: MatcherParser,
  ) {}

  @Get()
  @Endpoint({
    summary: 'List past flushes and their notifications',
    role: 'viewer',
    description: 'A flush appears after about a second, or up to 30 seconds in an alert storm.',
    response: historyResponseSchema,
    errors: HISTORY_UNAVAILABLE,
  })
  flushes(
    @Query({ schema: flushesQuery }) query: z.infer<typeof flushesQuery>,
  ): Promise<HistoryResponse> {
    return this.history.flushes({
      ...this.#commonConditions(query),
      group: query.group,
      ...recipientQuery(query, this.groups.current.recipients),
      outcomes: query.outcome && [...new Set(query.outcome)],
      texts: query.text.filter((text) => text !== ''),
      before: query.before === 0 ? undefined : query.before,
    });
  }

  @Get('alerts')
  @Endpoint({
    summary: 'List alerts that fired during a time range',
    role: 'viewer',
    response: pastAlertsResponseSchema,
    errors: HISTORY_UNAVAILABLE,
  })
  alerts(
    @Query({ schema: alertsQuery }) query: z.infer<typeof alertsQuery>,
  ): Promise<PastAlertsResponse> {
    return this.history.alerts({ ...this.#commonConditions(query), before: query.before });
  }

  @Get('firings')
  @Endpoint({
    summary: 'List firings with who was notified and who acknowledged',
    role: 'viewer',
    response: firingsResponseSchema,
    errors: HISTORY_UNAVAILABLE,
  })
  firings(
    @Query({ schema: firingsQuery }) query: z.infer<typeof firingsQuery>,
  ): Promise<FiringsResponse> {
    return this.firingsService.list(
      { ...this.#commonConditions(query), before: query.before },
      query.person,
    );
  }

  #commonConditions(query: z.infer<typeof commonQuery>): Omit<FiringQuery, 'before'> {
    const { alertname } = query;
    const conditions = parseFilter(query.filter, this.parser).map(({ operator, name, value }) => ({
      operator,
      name,
      value,
    }));
    if (alertname !== undefined)
      conditions.unshift({ operator: '=', name: 'alertname', value: alertname });
    return {
      fromMs: query.from ?? -Infinity,
      toMs: query.to ?? Infinity,
      fingerprint: query.fingerprint,
      conditions,
      limit: Math.max(1, query.limit),
    };
  }
}
