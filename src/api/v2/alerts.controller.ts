import { Body, Controller, Get, Header, HttpCode, Post, Query, Req, Res } from '@nestjs/common';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { AlertStore } from '../../alerts/alert-store.ts';
import { AlertSharing } from '../../alerts/sharing/alert-sharing.ts';
import { Clock } from '../../base/clock.ts';
import { TimeSlices } from '../../base/time-slices.ts';
import { ActiveConfig } from '../../config/active-config.ts';
import { MatcherParser } from '../../labels/matchers/matcher-parser.ts';
import type { Matcher } from '../../labels/matchers/matcher.ts';
import { ActiveGroups } from '../../generation/active-groups.ts';
import { ActiveReceivers } from '../../generation/active-receivers.ts';
import { ALERTS_BODY } from '../http/body-limits.ts';
import { hasDisconnected } from '../http/disconnect.ts';
import { Endpoint } from '../http/endpoint.ts';
import type { QueryValues } from '../http/query-string.ts';
import { streamResponse } from '../http/stream-response.ts';
import { AlertIntake } from './alert-intake.ts';
import { parseAlertQuery } from './alert-query.ts';
import { listAlerts, type Listing } from './list-alerts.ts';
import { listGroups } from './list-groups.ts';

@Controller('api/v2/alerts')
export class AlertsController {
  constructor(
    private readonly intake: AlertIntake,
    private readonly store: AlertStore,
    private readonly sharing: AlertSharing,
    private readonly parser: MatcherParser,
    private readonly activeGroups: ActiveGroups,
    private readonly receivers: ActiveReceivers,
    private readonly config: ActiveConfig,
    private readonly clock: Clock,
    private readonly slices: TimeSlices,
  ) {}

  @Post()
  @HttpCode(200)
  @Endpoint({ summary: 'Create or update alerts', role: 'sender', bodyLimits: ALERTS_BODY })
  async post(@Body() body: string | undefined, @Req() request: FastifyRequest): Promise<void> {
    // The check takes two event loop turns, and matters only after a stall.
    const isAbandoned =
      this.sharing.stall !== undefined && (await hasDisconnected(request.raw.socket, this.clock));
    const { resolveTimeoutMs } = this.config.current;
    return this.slices.run(
      this.intake.acceptInSteps(body ?? '', resolveTimeoutMs, { isAbandoned }),
    );
  }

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
    const groups = this.activeGroups.current;
    const nowMs = this.clock.now();
    const parse = (input: string): Matcher => this.parser.parseMatcher(input, 'api');
    return { query: parseAlertQuery(query, parse, this.receivers.labels), groups, nowMs };
  }
}
