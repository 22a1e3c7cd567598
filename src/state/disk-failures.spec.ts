import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { setTimeout as wait } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { MemoryLogger } from '../base/testing/memory-logger.ts';
import { stateFile } from './state-files.ts';
import { anAlert } from './testing/changes.ts';
import { openTestState, takeAll } from './testing/open-test-state.ts';

const VICTIM = [
  ...process.execArgv,
  fileURLToPath(new URL('./testing/store-victim.ts', import.meta.url)),
];

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'tocsin-hard-'));
});
afterEach(() => rmSync(directory, { recursive: true, force: true }));

/** Kills a writer process, and returns the last number that it reported as durable. */
async function killedWriter(afterMs: number): Promise<number> {
  const victim = spawn(process.execPath, [...VICTIM, directory, 'write'], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  let output = '';
  const ended = new Promise((resolve) => victim.once('close', resolve));
  await new Promise<void>((resolve) => {
    victim.stdout.on('data', (text: Buffer) => {
      output += text.toString();
      resolve();
    });
    victim.once('exit', () => resolve());
  });
  await wait(afterMs);
  victim.kill('SIGKILL');
  await ended;
  return Number(output.trim().split('\n').at(-1));
}

it('confirmed commits survive a kill at any moment', async () => {
  for (let round = 0; round < 8; round++) {
    const acknowledged = await killedWriter(Math.random() * 250);
    expect(acknowledged).toBeGreaterThan(0);
    const logger = new MemoryLogger();
    const { opening, store } = await openTestState(directory, logger);
    expect(opening.how).toBe('unclean');
    expect(logger.lines).toEqual([]);
    const { numbers, alerts } = takeAll(opening);
    const last = numbers.get('last') ?? 0;
    expect(last).toBeGreaterThanOrEqual(acknowledged);
    expect(alerts.map(({ id }) => id)).toEqual(Array.from({ length: last }, (_, i) => i + 1));
    await store.close();
  }
});

/** Starts a writer process with a file size limit in KiB. The limit lasts until it has printed a line and is resumed. */
async function fullDisk(mode: string, kib: number): Promise<string> {
  const limited = `ulimit -S -f ${kib}; exec "$0" "$@"`;
  const args = ['-c', limited, process.execPath, ...VICTIM, directory, mode];
  const victim = spawn('bash', args, { stdio: ['pipe', 'pipe', 'ignore'] });
  const ended = once(victim, 'exit');
  const [output] = (await Promise.race([once(victim.stdout, 'data'), ended])) as [Buffer];
  expect(victim.exitCode).toBeNull();
  execFileSync('prlimit', ['--pid', String(victim.pid), '--fsize=unlimited:']);
  victim.stdin.write('go on\n');
  expect(await ended).toEqual([0, null]);
  return output.toString();
}

it('a full disk rejects writes, keeps existing data and recovers', async () => {
  expect(await fullDisk('fill', 2048)).toContain('cannot write to');
  const { opening, store } = await openTestState(directory);
  const { silences, alerts } = takeAll(opening);
  expect(silences.map(({ id }) => id)).toEqual(['after', 'kept']);
  expect(alerts.length).toBeGreaterThan(10);
  await store.close();
});

it('startup on a full disk loads everything, and writes resume once there is space', async () => {
  const previous = await openTestState(directory);
  await previous.store.commit([[anAlert(1), anAlert(2)]]);
  await previous.store.close();
  expect(await fullDisk('read', 2)).toMatch(/^2 alerts; cannot write to /);
  const { opening, store } = await openTestState(directory);
  const { silences, alerts } = takeAll(opening);
  expect([silences.length, alerts.length]).toEqual([1, 2]);
  await store.close();
});

it('a long read transaction fails commits instead of holding them, until it ends', async () => {
  const { store } = await openTestState(directory);
  await store.commit([[anAlert(1)]]);
  const reader = new DatabaseSync(stateFile(directory));
  reader.exec('BEGIN; SELECT count(*) FROM alert');
  await expect(store.commit([[anAlert(2)]])).rejects.toThrow('database is locked');
  reader.exec('COMMIT');
  await store.commit([[anAlert(2)]]);
  expect(reader.prepare('SELECT count(*) AS count FROM alert').get()).toEqual({ count: 2 });
  reader.close();
  await store.close();
});

it('maps no file into memory', async () => {
  const { store } = await openTestState(directory);
  await store.commit([[anAlert(1)]]);
  expect(readFileSync('/proc/self/maps', 'utf8')).not.toContain(directory);
  await store.close();
});
