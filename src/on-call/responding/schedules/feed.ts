import { hash } from 'node:crypto';
import { DAY_MS } from '../../../base/duration.ts';
import { toTimestamp } from '../../../base/time/time-format.ts';
import type { Steps } from '../../../base/time-slices.ts';
import type { Roster } from '../../../on-call/schedules/roster.ts';
import type { Schedule } from '../../../on-call/schedules/schedule.ts';
import { shiftViews } from './schedule-views.ts';
import { formatCalendar } from './icalendar.ts';

/** Finds the start of the current shift, so that its event does not change with every refresh. */
const LOOKBACK_MS = 35 * DAY_MS;
const HORIZON_MS = 90 * DAY_MS;
const MAX_EVENTS = 1000;

export interface Feed {
  readonly schedule: Schedule;
  /** Undefined for all members. */
  readonly member: string | undefined;
}

/** The current and upcoming shifts in iCalendar format. */
export function* renderFeed(roster: Roster, feed: Feed, nowMs: number): Steps<string> {
  const { name } = feed.schedule.config;
  const todayMs = nowMs - (nowMs % DAY_MS);
  const period = { startsAtMs: todayMs - LOOKBACK_MS, endsAtMs: todayMs + DAY_MS + HORIZON_MS };
  const shifts = yield* shiftViews(roster, feed.schedule, period, period.endsAtMs);
  const events = shifts
    .filter(({ member }) => member !== undefined && member === (feed.member ?? member))
    .filter(({ endsAt }) => Date.parse(endsAt) > nowMs)
    .slice(0, MAX_EVENTS)
    .map(({ member = '', startsAt, endsAt, continues }) => ({
      // A client may ignore a changed event without a higher SEQUENCE, and a feed has no history to derive one from.
      uid: `${hash('sha256', JSON.stringify([name, member, startsAt, endsAt])).slice(0, 32)}@tocsin`,
      summary: `${member} on call for ${name}${continues ? ' (continues)' : ''}`,
      startsAt,
      endsAt,
    }));
  const title = feed.member === undefined ? name : `${name} (${feed.member})`;
  return formatCalendar(`On call: ${title}`, events, toTimestamp(nowMs));
}
