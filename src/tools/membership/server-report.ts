// The state of a running server that a join or leave depends on: its schedules, and the leaver's incidents.
import { toTimestamp } from '../../base/time/time-format.ts';
import type {
  AcknowledgementsResponse,
  AcknowledgementView,
} from '../../contract/acknowledgements.ts';
import type { AlertsResponse } from '../../contract/alerts.ts';
import type { SchedulesResponse, ScheduleView } from '../../contract/schedules.ts';
import { Directory } from '../../on-call/people/directory.ts';
import { type ApiClient, expectObject } from '../../cli/api-client.ts';
import { labelPairs, pluralize } from '../../cli/text.ts';
import { formatLines, formatTime, type Outcome } from './report.ts';

const API = '/api/ext/v1';
/** The most alerts of a group that the API returns. */
const MAX_ALERTS = 500;

/** Firing alerts that share an acknowledgement, or have none. */
interface Incident {
  /** Of the first alert. */
  readonly labels: Readonly<Record<string, string>> | undefined;
  readonly firing: number;
  readonly acknowledgement?: AcknowledgementView;
}

/** The server's schedules, with their members at `settledAtMs`. */
export async function fetchSchedules(
  client: ApiClient,
  outcome: Outcome,
): Promise<readonly ScheduleView[]> {
  const { schedules } = expectObject<SchedulesResponse>(
    await client.request('GET', `${API}/schedules?at=${toTimestamp(settledAtMs(outcome))}`),
    'schedules',
  );
  const { name } = outcome.after.schedule.config;
  if (schedules.some((each) => each.name === name)) return schedules;
  throw new Error(
    `the server has no schedule ${JSON.stringify(name)}; check --alertmanager.url, or omit it`,
  );
}

/** The time from which the file no longer changes which schedules have the person. */
function settledAtMs({ person, nowMs, after }: Outcome): number {
  const ends = Array.from(after.roster.schedules.values(), (each) => each.leavesAtMs(person));
  return Math.max(nowMs, ...ends.filter(Number.isFinite));
}

/** Empty if the server agrees with the file about the person, or if this command has yet to change the file. */
export function formatMissingReload(schedules: readonly ScheduleView[], outcome: Outcome): string {
  const { person, changes, after } = outcome;
  if (changes.length > 0) return '';
  const differences = schedules.flatMap(({ name, members }) => {
    const stays = after.roster.schedules.get(name)?.leavesAtMs(person) === Infinity;
    if (members.includes(person) === stays) return [];
    return `${stays ? 'is not' : 'remains'} a member of ${name}`;
  });
  if (differences.length === 0) return '';
  return formatLines([
    `The server has not loaded this file: there, ${person} ${differences.join(' and ')}.`,
    'Reload Tocsin, and run this command again.',
  ]);
}

/** The acknowledgements that the person owns, and the alerts that they were notified of or are on duty for. */
export async function fetchIncidents(
  client: ApiClient,
  { person, after }: Outcome,
): Promise<readonly Incident[]> {
  const { acknowledgements } = expectObject<AcknowledgementsResponse>(
    await client.request('GET', `${API}/acknowledgements`),
    'acknowledgements',
  );
  const fetchAlerts = async (query: string): Promise<AlertsResponse> =>
    expectObject<AlertsResponse>(
      await client.request(
        'GET',
        `${API}/alerts?person=${encodeURIComponent(person)}&group_by=&${query}`,
      ),
      'page',
    );
  const { page } = await fetchAlerts(`acknowledged=true&alerts=${MAX_ALERTS}`);
  const notified = new Set(
    page.flatMap(({ alerts }) => alerts.map(({ acknowledged }) => acknowledged?.id)),
  );
  const unacknowledged = await fetchAlerts('acknowledged=false&alerts=1');
  const directory = new Directory(after.config);
  return [
    ...acknowledgements
      .filter(({ id, by }) => notified.has(id) || directory.isAuthor(person, by))
      .map((each) => ({
        labels: each.page[0]?.labels,
        firing: each.firing,
        acknowledgement: each,
      })),
    ...unacknowledged.page.map(({ alerts, counts }) => ({
      labels: alerts[0]?.labels,
      firing: counts.total,
    })),
  ];
}

export function formatIncidents(incidents: readonly Incident[], outcome: Outcome): string {
  const { person, nowMs, after } = outcome;
  if (incidents.length === 0) return formatLines([`${person} has no open incidents.`]);
  const lines = incidents.flatMap(({ labels, firing, acknowledgement }) => {
    const { alertname = '', ...others } = labels ?? {};
    const more = firing > 1 ? ` and ${pluralize(firing - 1, 'more alert')}` : '';
    return [
      `  ${labels === undefined ? 'No firing alerts' : [alertname, ...labelPairs(others)].join(' ')}${more}`,
      acknowledgement === undefined
        ? '    not acknowledged'
        : `    acknowledged ${formatTime(Date.parse(acknowledgement.at), after.schedule)}, owner ${acknowledgement.by}`,
    ];
  });
  // The API also returns the alerts that the person is on duty for, even if they were never paged.
  const canBePaged = [...after.roster.schedules.values()].some(
    (each) => each.leavesAtMs(person) > nowMs || each.namedPeople.includes(person),
  );
  return formatLines([
    `Open incidents that ${person} owns${canBePaged ? ', was paged for, or is on duty for' : ' or was paged for'}:`,
    ...lines,
    `  An incident that has paged ${person} stays listed until it resolves, even after a takeover.`,
  ]);
}
