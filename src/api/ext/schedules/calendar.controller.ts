import { Controller, Get, Param, Res } from '@nestjs/common';
import type { FastifyReply } from 'fastify';
import { Clock } from '../../../base/clock.ts';
import { TimeSlices } from '../../../base/time-slices.ts';
import { AckLinks } from '../../../on-call/acknowledgements/links.ts';
import { ActiveRoster } from '../../../on-call/readers/active-roster.ts';
import { ApiError } from '../../http/api-error.ts';
import { Endpoint } from '../../http/endpoint.ts';
import { FeedLinks } from '../../../on-call/responding/schedules/feed-links.ts';
import { renderFeed } from '../../../on-call/responding/schedules/feed.ts';

/** The URL is a credential, so caches and search engines must not keep the response. */
const HEADERS = {
  'content-type': 'text/calendar; charset=utf-8',
  'cache-control': 'no-store',
  'x-robots-tag': 'noindex',
  'x-content-type-options': 'nosniff',
};

@Controller('calendar')
export class CalendarController {
  constructor(
    private readonly links: FeedLinks,
    private readonly roster: ActiveRoster,
    private readonly clock: Clock,
    private readonly slices: TimeSlices,
  ) {}

  @Get(':token.ics')
  @Endpoint({
    summary: 'Get the iCalendar feed of a schedule, if links are configured',
    role: 'public',
    access: 'link',
    allowHead: true,
    isEnabled: (resolve) => resolve(AckLinks).areOn,
  })
  async feed(
    @Param('token') token: string,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<Buffer> {
    const roster = this.roster.current;
    const feed = this.links.verify(token, roster);
    if (feed === undefined)
      throw ApiError.withCode(404, 'calendar feed not found: copy its URL from the On call page');
    const text = await this.slices.run(renderFeed(roster, feed, this.clock.now()));
    void reply.headers(HEADERS);
    return Buffer.from(text);
  }
}
