import { createHmac, hash, timingSafeEqual } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { Clock } from '../../../base/clock.ts';
import { Flags } from '../../../base/flags/flags.ts';
import type { Secret } from '../../../base/secret.ts';
import { ActiveConfig } from '../../../config/active-config.ts';
import type { FeedsResponse } from '../../../contract/schedules.ts';
import type { Roster } from '../../../on-call/schedules/roster.ts';
import type { Schedule } from '../../../on-call/schedules/schedule.ts';
import type { Feed } from './feed.ts';

/** A hash that identifies the schedule, then the signature of the schedule and member. */
const TOKEN = /^([0-9a-f]{16})([0-9a-f]{32})$/;

/** Signed feed URLs. They do not expire and are not stored, so every replica accepts them. */
@Injectable()
export class FeedLinks {
  constructor(
    private readonly config: ActiveConfig,
    private readonly clock: Clock,
    private readonly flags: Flags,
  ) {}

  list(schedule: Schedule): FeedsResponse['feeds'] {
    const [key] = this.config.current.linkKeys;
    if (key === undefined) return [];
    return this.#feedsOf(schedule).map((feed) => ({
      ...(feed.member !== undefined && { member: feed.member }),
      url: `${this.flags.externalUrl.href}/calendar/${idOf(schedule)}${signature(feed, key)}.ics`,
    }));
  }

  /** Undefined if the URL is invalid or revoked. */
  verify(token: string, roster: Roster): Feed | undefined {
    const [, id, given = ''] = TOKEN.exec(token) ?? [];
    const schedule = [...roster.schedules.values()].find((each) => idOf(each) === id);
    if (schedule === undefined) return undefined;
    return this.#feedsOf(schedule).find((feed) =>
      this.config.current.linkKeys.some((key) =>
        timingSafeEqual(Buffer.from(given), Buffer.from(signature(feed, key))),
      ),
    );
  }

  #feedsOf(schedule: Schedule): readonly Feed[] {
    if (!schedule.config.hasCalendarFeeds) return [];
    return [undefined, ...schedule.membersAt(this.clock.now())].map((member) => ({
      schedule,
      member,
    }));
  }
}

function idOf({ config }: Schedule): string {
  return hash('sha256', config.name).slice(0, 16);
}

function signature({ schedule, member }: Feed, key: Secret): string {
  const { name, calendarRevision = '' } = schedule.config;
  const signed = `tocsin/calendar ${JSON.stringify([name, member])}${calendarRevision}`;
  return createHmac('sha256', key.reveal()).update(signed).digest('hex').slice(0, 32);
}
