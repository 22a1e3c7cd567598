import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { benchAlert } from './alerts.ts';
import { expectEqual } from './checks.ts';
import { childrenCpuSeconds } from './proc.ts';
import type { Row } from './rows.ts';
import type { Stage } from './stages.ts';

const TESTS = 100;
const TEAMS = 20;

/** The rows of the stage `config-test`. */
export const CONFIG_TEST_ROWS: readonly Row[] = [
  {
    id: 'configTestTime',
    stage: 'config-test',
    title: '`tocsin test`, 100 tests of six virtual hours',
    unit: 's',
    digits: 2,
  },
  {
    id: 'configTestCpu',
    stage: 'config-test',
    title: 'CPU for the same tests',
    unit: 's',
    digits: 2,
  },
];

/** Measures a whole `tocsin test` process, including its startup. */
export const configTest: Stage = {
  id: 'config-test',
  run: async ({ program }) => {
    if (program.name !== 'tocsin') return {};
    const directory = mkdtempSync(join(tmpdir(), 'tocsin-bench-'));
    try {
      for (const [name, content] of Object.entries(files()))
        writeFileSync(join(directory, name), stringify(content));
      const [startMs, cpuBefore] = [performance.now(), childrenCpuSeconds()];
      const args = ['-c', '0', program.command, ...program.args, 'test', 'test.yml'];
      const { stdout, stderr } = spawnSync('taskset', args, { cwd: directory, encoding: 'utf8' });
      const figures = {
        configTestTime: (performance.now() - startMs) / 1000,
        configTestCpu: childrenCpuSeconds() - cpuBefore,
      };
      expectEqual(`passed tests (${stderr})`, stdout.split('  PASS  ').length - 1, TESTS);
      return figures;
    } finally {
      rmSync(directory, { recursive: true });
    }
  },
};

function files(): Record<string, object> {
  const teams = Array.from({ length: TEAMS }, (_, n) => `team-${n}`);
  const slack = { api_url: 'https://chat.invalid/', channel: '#alerts', send_resolved: true };
  return {
    'alertmanager.yml': {
      route: {
        receiver: 'on-call',
        group_by: ['alertname'],
        routes: teams.map((team) => ({ matchers: [`namespace="${team}"`], receiver: team })),
      },
      receivers: [
        { name: 'on-call', pagerduty_configs: [{ routing_key: 'key' }] },
        ...teams.map((name) => ({ name, slack_configs: [slack] })),
      ],
    },
    'extensions.yml': {
      receivers: teams.map((name) => ({
        name,
        follow_ups: [
          { unless: 'acknowledged', after: '15m', receiver: 'on-call', matchers: ['page="yes"'] },
        ],
      })),
    },
    'test.yml': {
      config: 'alertmanager.yml',
      extensions: 'extensions.yml',
      tests: Array.from({ length: TESTS }, (_, n) => testOf(n)),
    },
  };
}

/** One alert escalates and resolves; another fires for all six hours. */
function testOf(n: number): object {
  const receiver = `team-${n % TEAMS}`;
  const alertOf = (index: number, page: string): object => {
    const { labels, annotations } = benchAlert(index, 0, 0);
    return { labels: { ...labels, namespace: receiver, page }, annotations };
  };
  return {
    name: `test ${n}`,
    until: '6h',
    alerts: { page: alertOf(n, 'yes'), ticket: alertOf(n + 1, 'no') },
    events: [
      { at: '0s', fire: ['page', 'ticket'] },
      { at: '17m', acknowledge: ['page'] },
      { at: '5h', resolve: ['page'] },
    ],
    expect: [
      { at: '30s', receiver, firing: ['page'] },
      { at: '30s', receiver, firing: ['ticket'] },
      { at: '15m30s', receiver: 'on-call', firing: ['page'] },
      { at: '4h5m30s', receiver, firing: ['ticket'] },
      { at: '5h30s', receiver, resolved: ['page'] },
      { at: '5h30s', receiver: 'on-call', resolved: ['page'] },
    ],
  };
}
