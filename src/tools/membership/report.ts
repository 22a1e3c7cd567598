// The text output of `tocsin on-call join` and `leave`. Times are in the schedule's time zone, as in the file.
import stringWidth from 'string-width';
import { formatPromDuration } from '../../base/duration.ts';
import { toTimestamp } from '../../base/time/time-format.ts';
import { localTimeOf } from '../../go/zones/local-time.ts';
import type { Config } from '../../config/config.ts';
import type { ChainChange, MembershipChange, Overlap } from './plan/membership-plan.ts';
import type { RotationChain } from './plan/rotation-chain.ts';
import type { Roster } from '../../on-call/schedules/roster.ts';
import { contains } from '../../on-call/schedules/rotation.ts';
import type { Schedule } from '../../on-call/schedules/schedule.ts';
import { RouteTree } from '../../routing/tree/route.ts';
import { formatTable } from '../../cli/amtool/table.ts';
import { printable } from '../../cli/text.ts';

/** Limits the search for shifts in a seasonal rotation, most of whose turns are outside its time intervals. */
const MAX_SEARCHED_TURNS = 400;

/** The configuration before or after the change. */
export interface Version {
  readonly config: Config;
  /** Has no overrides. */
  readonly roster: Roster;
  readonly schedule: Schedule;
}

export interface Outcome extends Pick<MembershipChange, 'kind' | 'person' | 'replaces'> {
  readonly nowMs: number;
  readonly changes: readonly ChainChange[];
  readonly skipped: readonly RotationChain[];
  readonly before: Version;
  readonly after: Version;
}

/** `Mon 2027-01-11 09:00`. */
export function formatTime(atMs: number, { zone }: Schedule): string {
  const localMs = localTimeOf(atMs, zone);
  const weekday = new Date(localMs).toUTCString().slice(0, 3);
  return `${weekday} ${toTimestamp(localMs).slice(0, 16).replace('T', ' ')}`;
}

/** Makes each line printable, keeping its indentation. */
export function formatLines(lines: readonly string[]): string {
  return lines.map((line) => `${/^ */.exec(line)?.[0] ?? ''}${printable(line)}\n`).join('');
}

/** The outcome for the person who leaves. Undefined for a join that replaces nobody. */
export function departureOf(outcome: Outcome): Outcome | undefined {
  const { kind, replaces } = outcome;
  if (kind === 'leave') return outcome;
  if (replaces === undefined) return undefined;
  return { ...outcome, kind: 'leave', person: replaces, replaces: undefined };
}

export function formatSummary(outcome: Outcome): string {
  return formatLines([
    outcome.changes.length > 0
      ? describeChange(outcome)
      : `No change: ${describeState(departureOf(outcome) ?? outcome)}`,
    ...outcome.skipped.map((chain) => describeSkipped(chain, outcome.person)),
  ]);
}

function describeSkipped(
  { name, rotations, period, schedule }: RotationChain,
  person: string,
): string {
  const reason =
    period.endsAtMs < Infinity
      ? `ends on ${formatTime(period.endsAtMs, schedule)}`
      : 'has no handovers';
  return `${person} does not join the ${name} rotation of ${rotations.at(-1)?.config.members.join(', ')}, which ${reason}.`;
}

function describeChange({
  kind,
  person,
  replaces,
  nowMs,
  changes,
  after: { schedule },
}: Outcome): string {
  const { name } = schedule.config;
  const startsAtMs = changes.map((each) => each.startsAtMs);
  if (kind === 'join')
    return `${person} ${replaces === undefined ? 'joins' : `replaces ${replaces} in`} ${name} on ${formatZoned(Math.min(...startsAtMs), schedule)}.`;
  const leavesAtMs = schedule.leavesAtMs(person);
  if (leavesAtMs <= nowMs) return `${person} no longer joins ${name}.`;
  if (leavesAtMs < Infinity)
    return `${person} leaves ${name} on ${formatZoned(leavesAtMs, schedule)}.`;
  const names = [...new Set(changes.map((each) => each.after.name))].join(' and ');
  return `${person} leaves the ${names} rotation of ${name} on ${formatZoned(Math.max(...startsAtMs), schedule)}.`;
}

function describeState({ kind, person, nowMs, after: { schedule } }: Outcome): string {
  const { name } = schedule.config;
  if (kind === 'join') return `${person} is already a member of ${name}.`;
  const leavesAtMs = schedule.leavesAtMs(person);
  if (leavesAtMs === Infinity) return `${person} has no later turn in these rotations of ${name}.`;
  return `${person} ${leavesAtMs > nowMs ? 'already leaves' : 'left'} ${name} on ${formatZoned(leavesAtMs, schedule)}.`;
}

function formatZoned(atMs: number, schedule: Schedule): string {
  return `${formatTime(atMs, schedule)} (${schedule.config.location})`;
}

/** The last shift before the change, and a whole cycle after it. A shift starts at its first time within the time intervals. */
export function formatShifts({ before, after, startsAtMs }: ChainChange, outcome: Outcome): string {
  const { schedule } = outcome.after;
  const cycle = Math.max(
    ...[before, after].map((chain) => chain.turnAt(startsAtMs)?.config.members.length ?? 0),
  );
  const rows = after
    .turnsFrom(startsAtMs - 1, MAX_SEARCHED_TURNS)
    .flatMap((turn) => {
      const fromMs = after.firstActiveMs(turn);
      return fromMs === undefined
        ? []
        : [{ ...turn, fromMs, previous: before.turnAt(fromMs)?.member }];
    })
    .slice(0, cycle + 2);
  const table = formatTable<(typeof rows)[number]>(
    {
      From: ({ fromMs }) => formatTime(fromMs, schedule),
      Before: ({ previous = 'nobody' }) => previous,
      After: ({ member }) => member,
      '': (row) => {
        if (contains(row, outcome.nowMs)) return 'current';
        return row.member === row.previous ? '' : 'changed';
      },
    },
    rows,
    stringWidth,
  );
  const isOnly = schedule.config.rotations.every(
    ({ activeTimeIntervals }) => activeTimeIntervals.length === 0,
  );
  const title = `${isOnly ? 'Shifts' : `Shifts of the ${after.name} rotation`}, without overrides:`;
  const repeated = rows.find((row, i) => i > 0 && row.member === rows[i - 1]?.member);
  const cause =
    repeated?.config.members.length === 1
      ? 'is the only member, and has every shift'
      : 'has two shifts in a row; change every or the number of members';
  return formatLines([
    title,
    ...table
      .trimEnd()
      .split('\n')
      .map((line) => `  ${line}`),
    ...(repeated === undefined ? [] : [`Warning: ${repeated.member} ${cause}.`]),
  ]);
}

export function formatOverlap(overlap: Overlap | undefined, schedule: Schedule): string {
  if (overlap === undefined) return '';
  const { member, atMs, chainNames } = overlap;
  return formatLines([
    `Warning: ${member} has the turn of both the ${chainNames.join(' and the ')} rotation on ${formatTime(atMs, schedule)}, which can recur. Try another handover with --from.`,
  ]);
}

/**
 * When the leaver can be deleted, after which they get no resolved notification. `incidents` is undefined if no server was
 * queried.
 */
export function formatDeletion(
  { person, nowMs, after }: Outcome,
  incidents: number | undefined,
): string {
  const schedules = [...after.roster.schedules.values()];
  const uses = schedules.flatMap((schedule) => {
    const { name, substitutes } = schedule.config;
    if (substitutes.includes(person)) return `a substitute of ${name}`;
    if (schedule.leavesAtMs(person) === Infinity) return `a member of ${name}`;
    return [];
  });
  const teams = (after.config.extensions?.receivers ?? []).filter(({ escalation = [] }) =>
    escalation.some(({ target }) => target.kind === 'person' && target.person === person),
  );
  const roles = [...uses, ...teams.map(({ name }) => `named in an escalation step of ${name}`)];
  const isPerson = after.config.extensions?.people.some(({ name }) => name === person) === true;
  const subject = isPerson ? `${person} from people` : `the receivers of ${person}`;
  if (roles.length > 0)
    return formatLines([`Do not delete ${subject}: ${person} is still ${roles.join(' and ')}.`]);
  const leavesAtMs = Math.max(...schedules.map((each) => each.leavesAtMs(person)));
  const when = leavesAtMs > nowMs ? ` after ${formatTime(leavesAtMs, after.schedule)},` : '';
  const lines =
    when === '' && incidents === 0
      ? [
          `Wait ${formatPromDuration(resolutionDelayMs(after))} (group_interval), in case a resolved notification is pending. Then you can delete ${subject}.`,
        ]
      : [
          `You can delete ${subject}${when} once their incidents have resolved. Run this command again to check.`,
          'Otherwise, they get no resolved notification.',
        ];
  if (after.schedule.config.hasCalendarFeeds)
    lines.push(
      `To revoke their calendar feed URLs, change calendar_revision of ${after.schedule.config.name}.`,
    );
  return formatLines(lines);
}

/** The longest time until the next flush of a group that can notify a member. The API does not list resolved groups. */
function resolutionDelayMs({ config, roster }: Version): number {
  const paging = new Set(
    config.receivers
      .filter(({ name, followUps = [] }) => roster.receivers.has(name) || followUps.length > 0)
      .map(({ name }) => name),
  );
  return new RouteTree(config.route).routes
    .filter(({ options }) => paging.has(options.receiver))
    .reduce((max, { options }) => Math.max(max, options.groupIntervalMs), 0);
}

export function formatNextStep(
  { changes, after }: Outcome,
  file: string,
  isSaved: boolean,
): string {
  if (!isSaved)
    return formatLines([`Preview only: ${file} is unchanged. To save the change, add --write.`]);
  const startsAtMs = Math.min(...changes.map((each) => each.startsAtMs));
  return formatLines([
    `Saved ${file}. Reload Tocsin before ${formatTime(startsAtMs, after.schedule)}.`,
  ]);
}
