import { Get, Query } from '@nestjs/common';
import * as z from 'zod/mini';
import { Clock } from '../../../base/clock.ts';
import { DAY_MS } from '../../../base/duration.ts';
import { ReviewService } from '../../../explain/review/review.service.ts';
import type { Span } from '../../../history/history-store.ts';
import { MAX_ROWS } from '../../../history/review/tally-builder.ts';
import { ActiveGroups } from '../../../on-call/readers/active-groups.ts';
import { MatcherParser } from '../../../labels/matchers/matcher-parser.ts';
import {
  DEFAULT_WORKING_HOURS,
  MAX_REVIEW_DAYS,
  parseWorkingHours,
  REVIEW_SORTS,
} from '../../../contract/review-options.ts';
import { type ReviewResponse, reviewResponseSchema } from '../../../contract/review.ts';
import { Endpoint } from '../../http/endpoint.ts';
import { invalid, parseFilter } from '../common/errors.ts';
import { ExtController } from '../common/ext-controller.ts';
import {
  countParam,
  listParam,
  singleParam,
  timestampParam,
  timeZoneParam,
} from '../common/query-params.ts';
import { HISTORY_UNAVAILABLE } from '../history/history-errors.ts';
import { recipientQuery } from '../../../explain/history/recipient-query.ts';

const DEFAULT_DAYS = 7;
const MAX_LABELS = 5;
/** Each costs a history query. */
const MAX_FIRINGS = 50;
const MAX_NAME_LENGTH = 1024;

const name = z.string().check(z.maxLength(MAX_NAME_LENGTH));

const reviewQuery = z.object({
  from: timestampParam(
    `Start of the time range: by default ${DEFAULT_DAYS} days before its end, and at most ${MAX_REVIEW_DAYS}.`,
  ),
  to: timestampParam('End of the time range. Defaults to now.'),
  filter: listParam('A matcher such as `team=db`. Alerts must match all of them.'),
  receiver: singleParam(
    z.optional(name),
    'Count only the notifications of this receiver, and their firings.',
  ),
  person: singleParam(
    z.optional(name),
    'Count only the notifications of this person, and their firings.',
  ),
  countBy: listParam(
    `A label whose values form the rows; at most ${MAX_LABELS}. Defaults to \`alertname\`.`,
  ),
  timeZone: timeZoneParam('The time zone of days and working hours.'),
  workingHours: singleParam(
    z._default(name, DEFAULT_WORKING_HOURS),
    'A range of weekdays and a range of times, which may cross midnight.',
  ),
  sort: singleParam(z._default(z.enum(REVIEW_SORTS), 'notifications'), 'Highest first.'),
  limit: countParam('Number of rows.', 50, MAX_ROWS),
  firings: countParam('Number of counted firings to list.', 0, MAX_FIRINGS),
});
type ReviewParams = z.infer<typeof reviewQuery>;

@ExtController('history/review')
export class ReviewController {
  constructor(
    private readonly reviews: ReviewService,
    private readonly groups: ActiveGroups,
    private readonly parser: MatcherParser,
    private readonly clock: Clock,
  ) {}

  @Get()
  @Endpoint({
    summary: 'Rank alerts by firings, notifications and time to acknowledge',
    role: 'viewer',
    description: 'A notification is counted once its flush has ended.',
    response: reviewResponseSchema,
    errors: HISTORY_UNAVAILABLE,
  })
  review(@Query({ schema: reviewQuery }) query: ReviewParams): Promise<ReviewResponse> {
    const workingHours = parseWorkingHours(query.workingHours);
    if (workingHours === undefined)
      throw invalid(
        'workingHours',
        `expected days and times such as "${DEFAULT_WORKING_HOURS}"`,
      ).withReason({ type: 'workingHours' });
    const matchers = parseFilter(query.filter, this.parser);
    const { receiver = null, recipients } = recipientQuery(query, this.groups.current.recipients);
    return this.reviews.review({
      ...spanOf(query, this.clock.now()),
      conditions: matchers.map(({ operator, name, value }) => ({ operator, name, value })),
      receiver,
      recipients,
      countBy: labelNamesOf(query),
      timeZone: query.timeZone,
      workingHours,
      sort: query.sort,
      limit: query.limit,
      firings: query.firings,
    });
  }
}

function spanOf({ from, to = Infinity }: ReviewParams, nowMs: number): Span {
  const toMs = Math.min(to, nowMs);
  const fromMs = from ?? toMs - DEFAULT_DAYS * DAY_MS;
  if (fromMs > toMs) throw invalid('from', 'expected a time in the past and before "to"');
  if (toMs - fromMs > MAX_REVIEW_DAYS * DAY_MS)
    throw invalid('from', `expected a time range of at most ${MAX_REVIEW_DAYS} days`);
  return { fromMs, toMs };
}

function labelNamesOf({ countBy }: ReviewParams): readonly string[] {
  const names = [...new Set(countBy)].filter((each) => each !== '');
  if (names.length > MAX_LABELS || names.some(({ length }) => length > MAX_NAME_LENGTH))
    throw invalid(
      'countBy',
      `expected at most ${MAX_LABELS} label names of up to ${MAX_NAME_LENGTH} characters`,
    );
  return names.length === 0 ? ['alertname'] : names;
}
