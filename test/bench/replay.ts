// Measures `tocsin replay compare` with two configurations and a synthetic week. One firing in 100 lasts all week.
// Usage: npm run bench:replay -- [FIRINGS...]
import { spawnSync } from 'node:child_process';
import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DAY_MS, MINUTE_MS } from '../../src/base/duration.ts';
import { SeededRandom } from '../../src/base/testing/seeded-random.ts';
import { formatRecording } from '../../src/tools/replay/recording/recording-file.ts';
import type { Firing } from '../../src/tools/replay/recording/recording.ts';
import { tocsinProgram } from '../support/servers.ts';

const FROM_MS = Date.parse('2026-01-05T00:00:00Z');
const WEEK_MS = 7 * DAY_MS;
const TEAMS = Array.from({ length: 10 }, (_, i) => `team-${i}`);

/** Preloaded into the command, because /proc has no entry for it after it exits. */
const SAVE_USAGE = `process.on('exit', () => require('node:fs').writeFileSync('usage.json', JSON.stringify(process.resourceUsage())));`;

/** The number of alert names, and so of groups, grows with `count`. */
function firingsOf(count: number): Firing[] {
  const random = new SeededRandom(1);
  const below = (limit: number): number => Math.floor(random.next() * limit);
  return Array.from({ length: count }, (_, i) => {
    const labels = {
      alertname: `Alert${below(count / 100)}`,
      team: `team-${below(TEAMS.length)}`,
      severity: below(4) === 0 ? 'critical' : 'warning',
      node: `node-${below(count / 10)}`,
      pod: `pod-${i}`,
    };
    if (i % 100 === 0) return { labels, startsAtMs: FROM_MS };
    const startsAtMs = FROM_MS + below(WEEK_MS);
    const endsAtMs = startsAtMs + (1 + below(60)) * MINUTE_MS;
    return { labels, startsAtMs, endsAtMs, evaluationIntervalMs: 15_000 };
  });
}

function configOf(teams: readonly string[]): string {
  return JSON.stringify({
    route: {
      receiver: 'default',
      group_by: ['alertname', 'team'],
      routes: [
        { receiver: 'pager', matchers: ['severity=critical'], continue: true },
        ...teams.map((team) => ({ receiver: team, matchers: [`team=${team}`] })),
      ],
    },
    inhibit_rules: [
      {
        source_matchers: ['severity=critical'],
        target_matchers: ['severity=warning'],
        equal: ['node'],
      },
    ],
    receivers: ['default', 'pager', ...teams].map((name) => ({
      name,
      webhook_configs: [{ url: 'http://127.0.0.1:9' }],
    })),
  });
}

function measure(count: number): NodeJS.ResourceUsage {
  using directory = mkdtempDisposableSync(join(tmpdir(), 'tocsin-bench-replay-'));
  const files = {
    'usage.cjs': SAVE_USAGE,
    'old.yml': configOf(TEAMS),
    'new.yml': configOf(TEAMS.slice(1)),
    'week.jsonl': formatRecording({
      source: 'prometheus',
      fromMs: FROM_MS,
      toMs: FROM_MS + WEEK_MS,
      warnings: [],
      ignoresRelabeling: false,
      firings: firingsOf(count),
    }),
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(directory.path, name), text);
  const { command, args } = tocsinProgram();
  const compare = ['replay', 'compare', 'week.jsonl', '--old=old.yml', '--new=new.yml'];
  const { stdout, stderr } = spawnSync(command, ['--require=./usage.cjs', ...args, ...compare], {
    cwd: directory.path,
    encoding: 'utf8',
  });
  if (!stdout.includes('No longer notified'))
    throw new Error(`replay did not report the removed route: ${stderr}`);
  return JSON.parse(
    readFileSync(join(directory.path, 'usage.json'), 'utf8'),
  ) as NodeJS.ResourceUsage;
}

process.stdout.write(
  '| Firings | CPU per configuration (s) | Peak RSS (MiB) |\n| --- | --- | --- |\n',
);
for (const count of process.argv.length > 2 ? process.argv.slice(2).map(Number) : [5000, 50_000]) {
  const { userCPUTime, systemCPUTime, maxRSS } = measure(count);
  const seconds = (userCPUTime + systemCPUTime) / 1e6 / 2;
  process.stdout.write(`| ${count} | ${seconds.toFixed(1)} | ${Math.round(maxRSS / 1024)} |\n`);
}
