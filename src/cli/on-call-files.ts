// The responses of the schedules API, computed from the configuration files. Only a server knows the overrides.
import {
  conflictsField,
  scheduleState,
  shiftViews,
} from '../on-call/responding/schedules/schedule-views.ts';
import { DAY_MS } from '../base/duration.ts';
import { machineZone } from '../go/zones/machine-zone.ts';
import { readTextFile } from '../base/node/text-file.ts';
import { finish } from '../base/time-slices.ts';
import { Zones } from '../go/zones/zones.ts';
import { readExtensions } from '../config/extension-files/read.ts';
import type { ConfigFiles } from '../config/config-source.ts';
import { redactConfigError } from '../config/problem.ts';
import { loadWithTeams } from '../config/teams/load-teams.ts';
import type { SchedulesResponse, ShiftsResponse } from '../contract/schedules.ts';
import { findConflicts, involves } from '../on-call/schedules/conflicts.ts';
import { Roster } from '../on-call/schedules/roster.ts';

const SHIFTS_PERIOD_MS = 28 * DAY_MS;
/** Limits the search for conflicts, and for the end of the last shift. */
const HORIZON_MS = 90 * DAY_MS;

/** The shifts of the named schedule, or else the state of every schedule. */
export async function readSchedules(
  files: ConfigFiles,
  name: string | undefined,
  atMs: number,
): Promise<SchedulesResponse | ShiftsResponse> {
  const roster = await loadRoster(files);
  const conflictsUntil = (endsAtMs: number): Pick<ShiftsResponse, 'conflicts'> => {
    const escalations = roster.escalations.filter(
      (each) => name === undefined || involves(each, name),
    );
    const period = { startsAtMs: atMs, endsAtMs };
    return conflictsField(finish(findConflicts(escalations, period, () => [])).conflicts);
  };
  if (name === undefined) {
    const schedules = Array.from(roster.schedules.values(), (each) => ({
      ...finish(scheduleState(roster, each, atMs)),
      overrides: [],
      canOverride: false,
    }));
    return { schedules, ...conflictsUntil(atMs + HORIZON_MS) };
  }
  const schedule = roster.schedules.get(name);
  if (schedule === undefined)
    throw new Error(`schedule ${JSON.stringify(name)} not found in ${files.extensions}`);
  const period = { startsAtMs: atMs, endsAtMs: atMs + SHIFTS_PERIOD_MS };
  return {
    shifts: finish(shiftViews(roster, schedule, period, atMs + HORIZON_MS)),
    pagesBackup: roster.pagesBackup(schedule),
    ...conflictsUntil(period.endsAtMs),
  };
}

async function loadRoster({ main: file, extensions, env }: ConfigFiles): Promise<Roster> {
  const texts = { text: await readTextFile(file), extensions: await readExtensions(extensions) };
  try {
    const { config } = await loadWithTeams({
      ...texts,
      file,
      env,
      mode: 'fallback',
      nowMs: Date.now(),
    });
    return new Roster(config, new Zones(machineZone), { revision: 0, of: () => [] });
  } catch (error) {
    // The output can end up in a pull request.
    throw redactConfigError(error);
  }
}
