// Who is on call during the overrides that a join or leave affects, computed with the roster that the server uses.
import stringWidth from 'string-width';
import { DAY_MS } from '../../base/duration.ts';
import { machineZone } from '../../go/zones/machine-zone.ts';
import { finish } from '../../base/time-slices.ts';
import { Zones } from '../../go/zones/zones.ts';
import type { OverrideView, ScheduleView } from '../../contract/schedules.ts';
import { absencesOf, inheritedAbsences } from '../../on-call/schedules/absences.ts';
import { dutyChanges, overlappingPairs } from '../../on-call/schedules/duty-changes.ts';
import type { Override } from '../../on-call/schedules/override-kind.ts';
import { Roster } from '../../on-call/schedules/roster.ts';
import type { Period } from '../../on-call/schedules/rotation.ts';
import { joinSegments, type Segment } from '../../on-call/schedules/schedule.ts';
import { type Columns, formatTable } from '../../cli/amtool/table.ts';
import { describeProblem, formatPeople } from '../../cli/on-call-text.ts';
import { shellQuote } from '../../cli/shell-quote.ts';
import { formatLines, formatTime, type Outcome } from './report.ts';

/** Per override. */
const MAX_ROWS = 10;
/** How far after an override the end of its last shift is searched. */
const SHIFT_SEARCH_MS = 35 * DAY_MS;

/** Lists both halves of a swap if either is affected, because they are canceled together. */
export function formatOverrides(schedules: readonly ScheduleView[], outcome: Outcome): string {
  const { nowMs, after } = outcome;
  const { schedule } = after;
  const views = overrideViews(schedules, outcome);
  const records = new Map(views.map((view) => [view, recordOf(view)]));
  const stored = [...records].flatMap(([{ swap }, record]) =>
    swap === undefined ? [record] : [record, endedHalf(record)],
  );
  const roster = new Roster(after.config, new Zones(machineZone), {
    revision: 0,
    of: () => stored,
  });
  const all = Array.from(records, ([view, record]) => ({
    view,
    record,
    problem: roster.problemOf(record, nowMs),
  }));
  const groups = Map.groupBy(all, ({ view }) => view.swap ?? view.id);
  const lines = [...groups].flatMap(([id, parts]) => {
    const [first] = parts;
    const isAffected = parts.some(
      ({ record, problem }) => problem !== undefined || coversChangedDuty(record, outcome),
    );
    if (first === undefined || !isAffected) return [];
    const { swap, absence, replaces } = first.view;
    // Canceling an absence or a cover would put the absent person on call.
    const keepsPersonOff =
      swap === undefined && replaces !== undefined && first.problem !== 'personNotFound';
    const ifCanceled = keepsPersonOff
      ? undefined
      : stored.filter((each) => !parts.some(({ record }) => record === each));
    const cancel = `To cancel it: tocsin on-call cancel ${[schedule.config.name, id].map(shellQuote).join(' ')}`;
    const replace = first.problem === undefined ? [] : [replacementAdvice(first.view)];
    return [
      `  ${swap === undefined ? (absence === true ? 'Absence' : 'Override') : 'Swap'} ${id}`,
      ...parts.flatMap(({ view, record, problem }) => [
        `    ${formatPeople(view)} from ${formatTime(record.startsAtMs, schedule)} until ${formatTime(record.endsAtMs, schedule)}`,
        ...(problem === undefined ? [] : [`      (${describeProblem(problem, view)})`]),
        ...shiftTable(record, stored, ifCanceled, outcome).map((line) => `      ${line}`),
      ]),
      ...(keepsPersonOff ? replace : [cancel]).map((line) => `    ${line}`),
    ];
  });
  if (lines.length > 0)
    return formatLines([
      'Affected or outdated overrides, and who is on call with the new rotations:',
      ...lines,
    ]);
  return outcome.changes.length === 0 ? '' : 'No overrides or swaps are affected.\n';
}

/** Includes the absences that the schedule inherits with the new rotations. */
function overrideViews(
  schedules: readonly ScheduleView[],
  { after }: Outcome,
): readonly OverrideView[] {
  const { roster, schedule } = after;
  const all = schedules.flatMap(({ overrides }) => overrides);
  const own = all.filter((each) => each.schedule === schedule.config.name);
  const absences = absencesOf(all.map(recordOf), roster.schedules);
  const inherited = inheritedAbsences(schedule, own.map(recordOf), absences).flatMap(
    ({ id, member }) => {
      const source = all.find((each) => each.id === id && each.replaces === member);
      return source ? { ...source, schedule: schedule.config.name, member } : [];
    },
  );
  return [...own, ...inherited];
}

/** Has the precedence of the server's record. Only the list of schedules has `createdAt`. */
function recordOf(view: OverrideView): Override {
  const { schedule, id, member, replaces, createdBy, comment, createdAt = view.startsAt } = view;
  const recordedAtMs = Date.parse(createdAt);
  return {
    ...{ schedule, id, member, createdBy, comment, recordedAtMs },
    ...(replaces !== undefined && { replaces }),
    ...(view.absence && { isAbsence: true }),
    startsAtMs: Date.parse(view.startsAt),
    endsAtMs: Date.parse(view.endsAt),
    createdAtMs: view.absence === true ? -recordedAtMs : recordedAtMs,
    isDeleted: false,
    changedAtMs: recordedAtMs,
    expiresAtMs: Infinity,
  };
}

/** A swap is recognized by its two halves, but the API omits a half that has ended. */
function endedHalf(half: Override): Override {
  const { id, member, replaces = member } = half;
  return {
    ...half,
    id: `${id}~0`,
    member: replaces,
    replaces: member,
    endsAtMs: 0,
    isDeleted: true,
  };
}

/** The whole shifts that overlap the rest of the period. */
function shiftTable(
  { startsAtMs, endsAtMs }: Period,
  stored: readonly Override[],
  ifCanceled: readonly Override[] | undefined,
  { nowMs, after: { roster, schedule } }: Outcome,
): readonly string[] {
  const period = { startsAtMs: Math.max(startsAtMs, nowMs), endsAtMs: endsAtMs + SHIFT_SEARCH_MS };
  const pagesBackup = roster.pagesBackup(schedule);
  const describe = ({ member = 'nobody', next = 'nobody' }: Segment): string =>
    pagesBackup ? `${member}, backup ${next}` : member;
  const pairs = overlappingPairs(
    roster.coverage(schedule, period, stored),
    roster.coverage(schedule, period, ifCanceled ?? stored),
  );
  const segments = Array.from(pairs, ([kept, canceled]) => ({
    ...kept,
    startsAtMs: Math.max(kept.startsAtMs, canceled.startsAtMs),
    endsAtMs: Math.min(kept.endsAtMs, canceled.endsAtMs),
    cells: [describe(kept), describe(canceled)] as const,
  }));
  const rows = [...joinSegments(segments, ({ cells }) => JSON.stringify(cells))].filter(
    (row) => row.startsAtMs < endsAtMs,
  );
  const columns: Columns<(typeof rows)[number]> = {
    From: (row) => formatTime(row.startsAtMs, schedule),
    Until: (row) => (row.endsAtMs < period.endsAtMs ? formatTime(row.endsAtMs, schedule) : 'later'),
    'On call': ({ cells }) => cells[0],
    ...(ifCanceled && { 'If canceled': ({ cells }) => cells[1] }),
  };
  return [
    ...formatTable(columns, rows.slice(0, MAX_ROWS), stringWidth).trimEnd().split('\n'),
    ...(rows.length > MAX_ROWS ? ['Later shifts are not shown.'] : []),
  ];
}

/** Edits the override in this schedule only, so that an absence keeps its replacements in the others. */
function replacementAdvice(view: OverrideView): string {
  const { schedule, id, replaces = '', startsAt, endsAt, comment } = view;
  const flags = [
    `--replaces=${shellQuote(replaces)} --from=${startsAt} --to=${endsAt} --id=${shellQuote(id)}`,
    ...(comment === '' ? [] : [`--comment=${shellQuote(comment)}`]),
  ];
  return `To choose another replacement for ${replaces}: tocsin on-call override ${shellQuote(schedule)} MEMBER ${flags.join(' ')}`;
}

/** Whether the new rotations change a shift or a backup duty that the override covers. */
function coversChangedDuty(override: Override, { before, after }: Outcome): boolean {
  const { replaces } = override;
  const { changes } = finish(
    dutyChanges(before.schedule.segments(override, []), after.schedule.segments(override, []), []),
  );
  if (replaces === undefined) return changes.some(({ duty }) => duty === 'onCall');
  const pagesBackup = after.roster.pagesBackup(after.schedule);
  return changes.some(
    (change) =>
      (change.duty === 'onCall' || pagesBackup) && [change.before, change.after].includes(replaces),
  );
}
