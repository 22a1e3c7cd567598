import { DAY_MS } from '../../base/duration.ts';
import { toTimestamp } from '../../base/time/time-format.ts';
import type { Zones } from '../../go/zones/zones.ts';
import { joinSegments, Schedule, type Segment } from '../../on-call/schedules/schedule.ts';
import type { Config } from '../config.ts';
import type { Locators } from '../extension-files/merged-document.ts';
import type { ConfigWarning } from '../problem.ts';

const HORIZON_DAYS = 90;

/** The first gap of each schedule, and of its backup if a receiver uses `next`. Overrides are not considered. */
export function scheduleGapWarnings(
  { config, locators }: { readonly config: Config; readonly locators: Locators },
  zones: Zones,
  nowMs: number,
): readonly ConfigWarning[] {
  const period = { startsAtMs: nowMs, endsAtMs: nowMs + HORIZON_DAYS * DAY_MS };
  return (config.extensions?.schedules ?? []).flatMap((given, index) => {
    const schedule = new Schedule(given, config.timeIntervals, zones);
    const firstGap = (role: 'member' | 'next'): string | undefined => {
      const isGap = (segment: Segment): boolean => segment[role] === undefined;
      const gap = [...joinSegments(schedule.segments(period, []), isGap)].find(isGap);
      if (gap === undefined) return undefined;
      const from = gap.startsAtMs === nowMs ? 'now' : toTimestamp(gap.startsAtMs);
      const until = gap.endsAtMs === period.endsAtMs ? 'on' : `until ${toTimestamp(gap.endsAtMs)}`;
      return `${role === 'next' ? 'no backup (next)' : 'nobody'} on call from ${from} ${until}`;
    };
    const usesNext = config.receivers.some(
      ({ onCall }) => onCall?.schedule === given.name && onCall.next,
    );
    const gap = firstGap('member') ?? (usesNext ? firstGap('next') : undefined);
    if (gap === undefined) return [];
    const message = `schedule ${JSON.stringify(given.name)} has ${gap}, so the receiver's own integrations or its next step are notified; add a rotation or a member`;
    const warning = { code: 'schedule_gap', message, path: ['schedules', index] };
    return locators.extensions?.warning(warning) ?? [];
  });
}
