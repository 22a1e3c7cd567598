import { DAY_MS } from '../../base/duration.ts';
import { toTimestamp } from '../../base/time/time-format.ts';
import { finish } from '../../base/time-slices.ts';
import type { Zones } from '../../go/zones/zones.ts';
import { findConflicts } from '../../on-call/schedules/conflicts.ts';
import { Roster } from '../../on-call/schedules/roster.ts';
import type { Config } from '../config.ts';
import type { Locators } from '../extension-files/merged-document.ts';
import type { ConfigWarning } from '../problem.ts';

/** Weekly rotations of different lengths can take many months to meet. */
const HORIZON_DAYS = 366;

/** The first collision of each escalation. Ignores overrides, and vacant duties, which have their own warnings. */
export function scheduleConflictWarnings(
  { config, locators }: { readonly config: Config; readonly locators: Locators },
  zones: Zones,
  nowMs: number,
): readonly ConfigWarning[] {
  const period = { startsAtMs: nowMs, endsAtMs: nowMs + HORIZON_DAYS * DAY_MS };
  const roster = new Roster(config, zones, { revision: 0, of: () => [] });
  return roster.escalations.flatMap((escalation) => {
    const [first, ...later] = finish(findConflicts([escalation], period, () => []))
      .conflicts.map((each) => ({
        ...each,
        ownDuties: each.duties.filter(({ member }) => member === each.person),
      }))
      .filter(({ ownDuties }) => ownDuties.length > 1);
    if (first === undefined) return [];
    const { teams, person, ownDuties, startsAtMs, endsAtMs } = first;
    const duties = ownDuties.map(
      ({ duty, schedule }) =>
        ({
          onCall: `on call in ${JSON.stringify(schedule)}`,
          backup: `the backup in ${JSON.stringify(schedule)}`,
          step: 'named in a step',
        })[duty],
    );
    const from = startsAtMs === nowMs ? 'now' : toTimestamp(startsAtMs);
    const until = endsAtMs === period.endsAtMs ? 'on' : `until ${toTimestamp(endsAtMs)}`;
    const again = later.length === 0 ? '' : ', and rotations collide again later';
    const receivers = teams.map((name) => JSON.stringify(name)).join(', ');
    const message = `receiver ${receivers} escalates from ${JSON.stringify(person)} to the same person, who is ${duties.join(' and ')} from ${from} ${until}${again}; reorder the members, or use one schedule and "to: backup"`;
    const name = ownDuties.at(-1)?.schedule;
    const index = config.extensions?.schedules.findIndex((each) => each.name === name) ?? 0;
    const warning = { code: 'schedule_conflict', message, path: ['schedules', index] };
    return locators.extensions?.warning(warning) ?? [];
  });
}
