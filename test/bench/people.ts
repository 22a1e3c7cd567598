// Measures startup, reload, memory and the On call page against the number of people. Each team has ten people, four
// contact methods, and a second rotation for nights and weekends.
// Usage: npm run bench:people -- [TEAMS...]
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startServer, tocsinProgram } from '../support/servers.ts';
import { cpuSeconds, residentBytes } from './proc.ts';

const RUNS = 3;
const TEAM_SIZE = 10;
const TABS = 3;
const OVERRIDE_MS = 9 * 86_400_000;
/** Never contacted, because no alert is posted. */
const SERVICE = 'http://127.0.0.1:9';

const METHODS = [
  { name: 'email', email_configs: [{ to: '${person.email}' }] },
  { name: 'chat', slack_configs: [{ api_url: SERVICE, channel: '@${person.name}' }] },
  ...['sms', 'call'].map((name) => ({
    name,
    http_configs: [
      { url: `${SERVICE}/${name}`, form: { To: '${person.phone}', Text: '{{ .Summary }}' } },
    ],
  })),
];
const STEPS = [
  { by: 'email' },
  ...['chat', 'sms', 'call'].map((by) => ({ after: '5m', by })),
  { after: '5m', by: 'call', to: 'backup' },
];

const LOCATION = 'Europe/Berlin';
const NIGHTS = [
  { start_time: '00:00', end_time: '09:00' },
  { start_time: '18:00', end_time: '24:00' },
];
const OFF_HOURS = {
  name: 'off-hours',
  time_intervals: [
    { times: NIGHTS, location: LOCATION },
    { weekdays: ['saturday', 'sunday'], location: LOCATION },
  ],
};
const WEEKLY = { start: '2026-01-05T09:00', every: '1w' };

function filesOf(count: number): { readonly main: object; readonly extensions: object } {
  const teams = Array.from({ length: count }, (_, i) => `team-${i}`);
  const membersOf = (team: string): string[] =>
    Array.from({ length: TEAM_SIZE }, (_, i) => `${team}-person-${i}`);
  return {
    main: {
      global: { smtp_smarthost: '127.0.0.1:9', smtp_from: 'alerts@example.org' },
      route: {
        receiver: teams[0],
        routes: teams.map((team) => ({ receiver: team, matchers: [`team="${team}"`] })),
      },
      receivers: teams.map((name) => ({ name, email_configs: [{ to: `${name}@example.org` }] })),
      time_intervals: [OFF_HOURS],
    },
    extensions: {
      people: teams.flatMap(membersOf).map((name, i) => ({
        name,
        email: `${name}@example.org`,
        phone: `+${15_555_550_000 + i}`,
      })),
      contact_methods: METHODS,
      schedules: teams.map((name) => ({
        name,
        location: LOCATION,
        rotations: [
          { ...WEEKLY, members: membersOf(name) },
          {
            ...WEEKLY,
            members: membersOf(name).reverse(),
            active_time_intervals: [OFF_HOURS.name],
          },
        ],
      })),
      receivers: teams.map((name) => ({ name, escalation: { schedule: name, steps: STEPS } })),
    },
  };
}

const COLUMNS = [
  'Startup (ms)',
  'Startup CPU (ms)',
  'RSS (MiB)',
  'Reload (ms)',
  'Reload CPU (ms)',
  'RSS after reload (MiB)',
  'Override CPU (ms)',
  `On call page CPU, ${TABS} tabs (ms)`,
];

/** Returns one value per column. */
async function measure(teams: number, file: string): Promise<readonly number[]> {
  const { main, extensions } = filesOf(teams);
  await writeFile(file, JSON.stringify(extensions, null, 1));
  const startMs = performance.now();
  const server = await startServer({
    program: tocsinProgram(),
    config: JSON.stringify(main),
    flags: [`--config.extensions=${file}`],
    readyMs: 60_000,
  });
  try {
    const { pid } = server.program;
    const sample = () =>
      [performance.now(), cpuSeconds(pid) * 1000, residentBytes(pid) / 2 ** 20] as const;
    const [readyMs, readyCpuMs, readyMiB] = sample();
    await request(`${server.url}/-/reload`, { method: 'POST' });
    const [endMs, endCpuMs, endMiB] = sample();
    const schedules = `${server.url}/api/ext/v1/schedules`;
    const endsAt = new Date(Date.now() + OVERRIDE_MS).toISOString();
    await request(`${schedules}/team-0/overrides/cover`, {
      method: 'PUT',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ member: 'team-0-person-2', endsAt, createdBy: 'bench' }),
    });
    const [, overrideCpuMs] = sample();
    await Promise.all(Array.from({ length: TABS }, () => request(schedules)));
    const [, pageCpuMs] = sample();
    return [
      readyMs - startMs,
      readyCpuMs,
      readyMiB,
      endMs - readyMs,
      endCpuMs - readyCpuMs,
      endMiB,
      overrideCpuMs - endCpuMs,
      pageCpuMs - overrideCpuMs,
    ];
  } finally {
    await server.stop();
  }
}

async function request(url: string, init?: RequestInit): Promise<void> {
  const response = await fetch(url, init);
  const text = await response.text();
  if (!response.ok) throw new Error(`${url}: ${response.status} ${text}`);
}

function printRow(cells: readonly (string | number)[]): void {
  process.stdout.write(`| ${cells.join(' | ')} |\n`);
}

const directory = await mkdtemp(join(tmpdir(), 'tocsin-bench-people-'));
try {
  const header = ['People', 'Teams', ...COLUMNS];
  printRow(header);
  printRow(header.map(() => '---'));
  for (const teams of process.argv.length > 2 ? process.argv.slice(2).map(Number) : [5, 25, 50]) {
    const runs: (readonly number[])[] = [];
    while (runs.length < RUNS) runs.push(await measure(teams, join(directory, 'extensions.yml')));
    const medians = COLUMNS.map(
      (_, i) => runs.map((run) => run[i] ?? NaN).sort((a, b) => a - b)[RUNS >> 1] ?? NaN,
    );
    printRow([teams * TEAM_SIZE, teams, ...medians.map(Math.round)]);
  }
} finally {
  await rm(directory, { recursive: true });
}
