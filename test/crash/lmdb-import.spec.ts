import { existsSync, readFileSync } from 'node:fs';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { brotliDecompressSync } from 'node:zlib';
import { expect, it } from '@jest/globals';
import { getJson } from '../support/http.ts';
import type { ChildProgram } from '../support/process.ts';
import { seeded } from '../support/seeded.ts';
import { WebhookSink } from '../support/webhook-sink.ts';
import { crashPlan } from './plan.ts';
import { Victim } from './victim.ts';

const { seed, rounds } = crashPlan(process.env);
/** How many starts are killed. */
const KILLS = Math.ceil(rounds / 4);
/** The import is killed within this time of its start. */
const WORK_MS = 1000;
const LIMIT_MS = 60_000;

/** Waits until the server has begun to build the new store. */
async function building(directory: string, child: ChildProgram): Promise<void> {
  while (child.running && !existsSync(join(directory, 'state.db.new'))) await wait(1);
}

it(`imports a large legacy store completely after ${KILLS} killed starts (TOCSIN_CRASH_SEED=${seed})`, async () => {
  await using cleanup = new AsyncDisposableStack();
  const sink = await WebhookSink.start();
  cleanup.defer(() => sink.close());
  const root = await mkdtemp(join(tmpdir(), 'tocsin-taken-'));
  cleanup.defer(() => rm(root, { recursive: true, force: true }));
  const victim = new Victim(root);
  cleanup.defer(() => victim.kill());
  const directory = join(victim.dataDirectory, 'tocsin');
  await mkdir(directory, { recursive: true });
  const fixture = new URL('./fixtures/former.mdb.br', import.meta.url);
  await writeFile(join(directory, 'state.mdb'), brotliDecompressSync(readFileSync(fixture)));
  const config = `
route: {receiver: r, group_by: [alertname], group_wait: 1s, group_interval: 5s, repeat_interval: 200000h, routes: [{matchers: ['alertname!=A1'], group_wait: 2m}]}
receivers: [{name: r, webhook_configs: [{url: '${sink.url()}'}]}]
`;
  const random = seeded(seed);
  for (let kill = 0; kill < KILLS && existsSync(join(directory, 'state.mdb')); kill++) {
    await building(directory, await victim.begin(config));
    await wait(random() * WORK_MS);
    await victim.kill();
  }
  await victim.start(config);
  const count = async (what: string): Promise<number> =>
    ((await getJson(`${victim.url}/api/v2/${what}`)) as readonly unknown[]).length;
  expect([await count('alerts'), await count('silences')]).toEqual([50_000, 2000]);
  expect(existsSync(join(directory, 'state.mdb.imported'))).toBe(true);
  // Pending notifications are sent, and those already sent are not repeated.
  await sink.waitUntil(({ length }) => length >= 19, LIMIT_MS);
  const groups = sink.deliveries.map(({ payload }) => payload.groupLabels['alertname']);
  expect(groups.toSorted()).toEqual(
    Array.from({ length: 20 }, (_, i) => `A${i}`)
      .filter((name) => name !== 'A1')
      .toSorted(),
  );
}, 600_000);
