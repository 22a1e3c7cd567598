import { Controller, Get, Header, Query, Res } from '@nestjs/common';
import type { FastifyReply } from 'fastify';
import { AlertStore } from '../../alerts/alert-store.ts';
import { Clock } from '../../base/clock.ts';
import { TimeSlices } from '../../base/time-slices.ts';
import { MatcherParser } from '../../labels/matchers/matcher-parser.ts';
import type { Matcher } from '../../labels/matchers/matcher.ts';
import { ActiveReceivers } from '../../generation/active-receivers.ts';
import { Endpoint } from '../http/endpoint.ts';
import type { QueryValues } from '../http/query-string.ts';
import { streamResponse } from '../http/stream-response.ts';
import { parseAlertQuery } from './alert-query.ts';
import { listAlerts, type Listing } from './list-alerts.ts';
import { listGroups } from './list-groups.ts';
import { ActiveRoutes } from '../../generation/active-routes.ts';

@Controller('api/v2/alerts')
export class AlertsController {
  constructor(
    private readonly store: AlertStore,
    private readonly parser: MatcherParser,
    private readonly routes: ActiveRoutes,
    private readonly receivers: ActiveReceivers,
    private readonly clock: Clock,
    private readonly slices: TimeSlices,
  ) {}

  @Get()
  @Header('content-type', 'application/json')
  @Endpoint({ summary: 'List alerts', role: 'viewer' })
  list(@Query() query: QueryValues, @Res() reply: FastifyReply): Promise<void> {
    return streamResponse(reply, this.slices, listAlerts(this.store, this.#listing(query)));
  }

  @Get('groups')
  @Header('content-type', 'application/json')
  @Endpoint({ summary: 'List alert groups', role: 'viewer' })
  groups(@Query() query: QueryValues, @Res() reply: FastifyReply): Promise<void> {
    return streamResponse(reply, this.slices, listGroups(this.#listing(query)));
  }

  #listing(query: QueryValues): Listing {
    const routes = this.routes.current;
    const nowMs = this.clock.now();
    const parse = (input: string): Matcher => this.parser.parseMatcher(input, 'api');
    return { query: parseAlertQuery(query, parse, this.receivers.labels), routes, nowMs };
  }
}
