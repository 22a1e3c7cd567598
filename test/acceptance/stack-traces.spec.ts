import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it, jest } from '@jest/globals';
import { gatherSourceMaps } from '../../scripts/release/source-maps.ts';
import { eventually } from '../support/eventually.ts';
import { startServer, tocsinProgram } from '../support/servers.ts';

jest.setTimeout(60_000);

const directory = mkdtempSync(join(tmpdir(), 'tocsin-stack-'));
afterAll(() => rmSync(directory, { recursive: true }));

/** The Node.js option that runs `code` at the start of every thread. */
function preload(code: string): string {
  const file = join(directory, 'bug.cjs');
  writeFileSync(file, code);
  return `--require=${file}`;
}

const CONFIG = `
route: { receiver: team, group_wait: 0s }
receivers: [{ name: team, discord_configs: [{ webhook_url_file: /dev/null }] }]`;

/** Sends an alert to a server with a bug, and returns the first log line that has the bug's stack trace. */
async function logLineOf(bug: string): Promise<string> {
  const env = { NODE_OPTIONS: preload(bug) };
  const server = await startServer({ program: tocsinProgram(), config: CONFIG, env });
  const line = (): string => /^.* stack=.*injectedBug.*$/m.exec(server.program.output)?.[0] ?? '';
  try {
    await fetch(`${server.url}/api/v2/alerts`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify([{ labels: { alertname: 'TriggersBug' } }]),
    });
    await eventually(() => line() !== '', 'a stack trace in the log', 20_000);
    return line();
  } finally {
    await server.stop();
  }
}

it('logs a stack trace that the released source maps resolve to the source line', async () => {
  const input = await logLineOf(`const { values } = Object;
    Object.values = function injectedBug(object) {
      if (object?.alertname === 'TriggersBug') throw new Error('bug');
      return values(object);
    };`);
  gatherSourceMaps(directory);
  const script = join(directory, 'resolve-stack.mts');
  const resolved = execFileSync(process.execPath, [script], { input, encoding: 'utf8' });
  const [, file = '', line, column] = /\((src\/.*):(\d+):(\d+)\)/.exec(resolved) ?? [];
  const source = readFileSync(file, 'utf8').split('\n')[Number(line) - 1];
  expect(source?.slice(Number(column) - 1)).toMatch(/^values\(/);
});

it('logs the stack trace of a bug that a notifier reports as a permanent failure', async () => {
  const line = await logLineOf(`const { trim } = String.prototype;
    String.prototype.trim = function injectedBug() {
      if (this.length === 0 && new Error().stack.includes('HttpNotifier')) throw new TypeError('bug');
      return trim.call(this);
    };`);
  expect(line).toContain('msg="unexpected error sending notification"');
});

it.each(['state', 'history'])('logs the stack trace of a bug in the %s thread', async (name) => {
  const line = await logLineOf(`if (require('node:worker_threads').threadName === '${name}')
    require('node:sqlite').StatementSync.prototype.run = function injectedBug() { throw new TypeError('bug'); };`);
  expect(line).toContain(`${name}-thread.js`);
});

it.each([
  ['a bug in a command', 'process.stdout.write = injectedBug'],
  ['an uncaught exception', "process.once('beforeExit', injectedBug)"],
  ['an unhandled rejection', "process.once('beforeExit', async () => injectedBug())"],
])('prints the stack trace of %s without secrets, and exits with 1', (_title, trigger) => {
  const bug = preload(`${trigger};
    function injectedBug() { throw Object.assign(new TypeError('https://user:s3cret@host'), { token: 's3cret' }); }`);
  const args = [bug, 'dist/main.js', 'check-config', '--help'];
  const { status, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  expect(stderr).toMatch(/^tocsin: .*\nTypeError\n +at .*injectedBug/);
  expect(stderr).not.toContain('s3cret');
  expect(status).toBe(1);
});
