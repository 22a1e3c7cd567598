// The overrides, swaps and incidents on a running server that a join or leave affects.
import { finish } from '../../base/time-slices.ts';
import type {
  AcknowledgementsResponse,
  AcknowledgementView,
} from '../../contract/acknowledgements.ts';
import type { AlertsResponse } from '../../contract/alerts.ts';
import type { OverrideView, SchedulesResponse } from '../../contract/schedules.ts';
import { Directory } from '../../on-call/people/directory.ts';
import { type DutyChange, dutyChanges } from '../../on-call/schedules/duty-changes.ts';
import type { Period } from '../../on-call/schedules/rotation.ts';
import { type ApiClient, expectObject } from '../api-client.ts';
import { formatPeople } from '../on-call-text.ts';
import { shellQuote } from '../replay/shell-quote.ts';
import { labelPairs, pluralize } from '../text.ts';
import { formatLines, formatTime, type Outcome } from './report.ts';

const API = '/api/ext/v1';
/** The most alerts of a group that the API returns. */
const MAX_ALERTS = 500;

/** The schedule's current and future overrides. */
export async function fetchOverrides(
  client: ApiClient,
  { after }: Outcome,
): Promise<readonly OverrideView[]> {
  const { schedules } = expectObject<SchedulesResponse>(
    await client.request('GET', `${API}/schedules`),
    'schedules',
  );
  const { name } = after.schedule.config;
  const schedule = schedules.find((each) => each.name === name);
  if (schedule !== undefined) return schedule.overrides;
  throw new Error(
    `the server has no schedule ${JSON.stringify(name)}; check --alertmanager.url, or omit it`,
  );
}

/** The acknowledgements that the person owns, and those of alerts that the person was notified of. */
export async function fetchIncidents(
  client: ApiClient,
  { person, after }: Outcome,
): Promise<readonly AcknowledgementView[]> {
  const { acknowledgements } = expectObject<AcknowledgementsResponse>(
    await client.request('GET', `${API}/acknowledgements`),
    'acknowledgements',
  );
  const query = `person=${encodeURIComponent(person)}&acknowledged=true&group_by=&alerts=${MAX_ALERTS}`;
  const { page } = expectObject<AlertsResponse>(
    await client.request('GET', `${API}/alerts?${query}`),
    'page',
  );
  const notified = new Set(
    page.flatMap(({ alerts }) => alerts.map(({ acknowledged }) => acknowledged?.id)),
  );
  const directory = new Directory(after.config);
  return acknowledgements.filter(
    ({ id, by }) => notified.has(id) || directory.isAuthor(person, by),
  );
}

export function formatIncidents(
  incidents: readonly AcknowledgementView[],
  { person, after }: Outcome,
): string {
  if (incidents.length === 0) return formatLines([`${person} has no acknowledged incidents.`]);
  const lines = incidents.flatMap(({ by, at, firing, page: [first] }) => {
    const { alertname = '', ...labels } = first?.labels ?? {};
    const more = firing > 1 ? ` and ${pluralize(firing - 1, 'more alert')}` : '';
    return [
      `  ${first === undefined ? 'No firing alerts' : [alertname, ...labelPairs(labels)].join(' ')}${more}`,
      `    acknowledged ${formatTime(Date.parse(at), after.schedule)}, owner ${by}`,
    ];
  });
  return formatLines([`Acknowledged incidents of ${person}:`, ...lines]);
}

/** Lists both halves of a swap if either is affected, because they are canceled together. */
export function formatOverrides(overrides: readonly OverrideView[], outcome: Outcome): string {
  const { schedule } = outcome.after;
  const lines = [...Map.groupBy(overrides, ({ id, swap = id }) => swap)].flatMap(([id, parts]) => {
    const effects = parts.map((override) => effectOn(override, outcome));
    if (effects.every((effect) => effect === undefined)) return [];
    const isAbsence = parts.some(({ absence }) => absence);
    const type = parts.some(({ swap }) => swap !== undefined) ? 'Swap' : 'Override';
    // An absence follows the person to their new shifts.
    const advice =
      isAbsence && !parts.some((each) => isCutShort(each, outcome))
        ? 'The absence also applies to the new shifts.'
        : `To cancel it: tocsin on-call cancel ${[schedule.config.name, id].map(shellQuote).join(' ')}`;
    return [
      `  ${isAbsence ? 'Absence' : type} ${id}`,
      ...parts.flatMap((override, i) => {
        const { startsAtMs, endsAtMs } = periodOf(override);
        const period = `from ${formatTime(startsAtMs, schedule)} until ${formatTime(endsAtMs, schedule)}`;
        return [`    ${formatPeople(override)} ${period}`, `      ${effects[i] ?? 'Unaffected.'}`];
      }),
      `    ${advice}`,
    ];
  });
  if (lines.length > 0) return formatLines(['Affected overrides and swaps:', ...lines]);
  return outcome.changes.length === 0 ? '' : 'No overrides or swaps are affected.\n';
}

/** Undefined if the override has the same effect before and after the change. */
function effectOn(override: OverrideView, outcome: Outcome): string | undefined {
  const { member } = override;
  const { schedule } = outcome.after;
  if (isCutShort(override, outcome)) {
    const leavesAtMs = schedule.leavesAtMs(member);
    if (leavesAtMs === -Infinity) return `No longer applies: ${member} is not a member.`;
    const effect = leavesAtMs <= periodOf(override).startsAtMs ? 'No longer applies' : 'Ends early';
    return `${effect}: ${member} leaves on ${formatTime(leavesAtMs, schedule)}.`;
  }
  const change = firstDutyChange(override, outcome);
  if (change === undefined) return undefined;
  const { duty, before = 'nobody', after = 'nobody', startsAtMs } = change;
  const role = duty === 'onCall' ? 'on call' : 'as the backup';
  return `From ${formatTime(startsAtMs, schedule)}, the rotation has ${after} ${role} instead of ${before}.`;
}

/** Whether the override puts the leaver on call after they have left. */
function isCutShort(override: OverrideView, { person, after }: Outcome): boolean {
  const { member, replaces } = override;
  return (
    member === person &&
    member !== replaces &&
    after.schedule.leavesAtMs(member) < periodOf(override).endsAtMs
  );
}

/** The first changed shift that the override covers, or else the first such backup duty. */
function firstDutyChange(
  override: OverrideView,
  { before, after }: Outcome,
): DutyChange | undefined {
  const { replaces } = override;
  const period = periodOf(override);
  const { changes } = finish(
    dutyChanges(before.schedule.segments(period, []), after.schedule.segments(period, []), []),
  );
  const covered = changes.filter(
    (change) => replaces === undefined || [change.before, change.after].includes(replaces),
  );
  const coversBackup = replaces !== undefined && after.roster.pagesBackup(after.schedule);
  return covered.find(({ duty }) => duty === 'onCall') ?? (coversBackup ? covered[0] : undefined);
}

function periodOf({ startsAt, endsAt }: OverrideView): Period {
  return { startsAtMs: Date.parse(startsAt), endsAtMs: Date.parse(endsAt) };
}
