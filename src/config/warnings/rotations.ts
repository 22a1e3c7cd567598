// Rotations that are valid, but probably page someone other than intended.
import { DAY_MS } from '../../base/duration.ts';
import { toTimestamp } from '../../base/time/time-format.ts';
import type { Zones } from '../../go/zones/zones.ts';
import { covers, type Period, periodOf } from '../../on-call/schedules/rotation.ts';
import { Schedule } from '../../on-call/schedules/schedule.ts';
import type { RotationConfig, ScheduleConfig } from '../../on-call/schedules/schema.ts';
import type { Config } from '../config.ts';
import type { Locators } from '../extension-files/merged-document.ts';
import type { ConfigWarning } from '../problem.ts';

const WEEK_MS = 7 * DAY_MS;
const HORIZON_MS = 90 * DAY_MS;

interface Subject {
  readonly config: Config;
  readonly zones: Zones;
  readonly schedule: ScheduleConfig;
  readonly rotation: RotationConfig;
  readonly index: number;
  /** The part of the rotation that is in the future. */
  readonly period: Period;
}

type Finding = Pick<ConfigWarning, 'code' | 'message'>;

/** Ignores overrides and ended rotations. */
export function rotationWarnings(
  { config, locators }: { readonly config: Config; readonly locators: Locators },
  zones: Zones,
  nowMs: number,
): readonly ConfigWarning[] {
  return (config.extensions?.schedules ?? []).flatMap((schedule, scheduleIndex) =>
    schedule.rotations.flatMap((rotation, index) => {
      const { startsAtMs, endsAtMs } = periodOf(rotation, zones.load(schedule.location));
      if (endsAtMs <= nowMs) return [];
      const period = { startsAtMs: Math.max(startsAtMs, nowMs), endsAtMs };
      const subject = { config, zones, schedule, rotation, index, period };
      const path = ['schedules', scheduleIndex, 'rotations', index];
      return [
        hiddenRotation(subject) ?? unusedMembers(subject),
        ...intervalFindings(subject),
      ].flatMap((finding) => (finding && locators.extensions?.warning({ ...finding, path })) ?? []);
    }),
  );
}

function hiddenRotation({
  config,
  zones,
  schedule,
  rotation,
  index,
  period,
}: Subject): Finding | undefined {
  const names = rotation.activeTimeIntervals;
  const usesBackup = config.receivers.some(
    ({ onCall }) => onCall?.schedule === schedule.name && onCall.next,
  );
  for (const [laterIndex, later] of schedule.rotations.entries()) {
    // A rotation with one member takes its backup from the rotations before it.
    if (laterIndex <= index || (usesBackup && later.members.length === 1)) continue;
    const laterPeriod = periodOf(later, zones.load(schedule.location));
    const outlasts =
      covers(laterPeriod, period) ||
      (laterPeriod.endsAtMs === Infinity && laterPeriod.startsAtMs < period.endsAtMs);
    const coversIntervals =
      later.activeTimeIntervals.length === 0 ||
      (names.length > 0 && names.every((name) => later.activeTimeIntervals.includes(name)));
    if (!outlasts || !coversIntervals) continue;
    const message = `rotation never applies after ${toTimestamp(laterPeriod.startsAtMs)}, because rotations[${laterIndex}] takes precedence; move it below that rotation, or set its end`;
    return { code: 'rotation_hidden', message };
  }
  return undefined;
}

/** If a cycle of short turns lasts whole weeks, each member always has the same weekdays. */
function unusedMembers({
  config,
  zones,
  schedule,
  rotation,
  period,
}: Subject): Finding | undefined {
  const { everyMs = WEEK_MS, members } = rotation;
  const cycleMs = everyMs * members.length;
  if (everyMs >= WEEK_MS || cycleMs % WEEK_MS !== 0) return undefined;
  const endsAtMs = Math.min(period.endsAtMs, period.startsAtMs + Math.max(cycleMs, HORIZON_MS));
  if (endsAtMs - period.startsAtMs < cycleMs) return undefined;
  const unused = new Set<string | undefined>(members);
  const segments = new Schedule(schedule, config.timeIntervals, zones).segments(
    { ...period, endsAtMs },
    [],
  );
  for (const { member } of segments) unused.delete(member);
  // A seasonal rotation can be inactive for the whole period.
  if (unused.size === 0 || members.every((member) => unused.has(member))) return undefined;
  const names = Array.from(unused, (name) => JSON.stringify(name)).join(', ');
  const message = `rotation has no shifts for ${names}, whose turns fall on days when it does not apply; change every or the number of members`;
  return { code: 'rotation_member_unused', message };
}

function* intervalFindings({ config, rotation }: Subject): Generator<Finding> {
  for (const name of rotation.activeTimeIntervals) {
    const intervals = config.timeIntervals.get(name) ?? [];
    const subject = `time interval ${JSON.stringify(name)}`;
    const early = intervals
      .flatMap(({ times }) => times ?? [])
      .find(({ endMinute }) => endMinute % 60 === 59);
    if (early === undefined) continue;
    const hour = String((early.endMinute + 1) / 60).padStart(2, '0');
    yield {
      code: 'rotation_interval_end',
      message: `${subject} ends one minute before ${hour}:00, so open alerts are handed over for that minute; set end_time to ${hour}:00`,
    };
  }
}
