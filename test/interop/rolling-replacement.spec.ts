import { execFile } from 'node:child_process';
import { setTimeout as wait } from 'node:timers/promises';
import { promisify } from 'node:util';
import { expect, it } from '@jest/globals';
import { tocsinProgram } from '../support/servers.ts';
import { InteropCluster } from './cluster.ts';
import type { Kind } from './replica.ts';

const LIMIT_MS = 300_000;
const RESEND_MS = 1000;

/** As docs/operations/storage.md says. */
async function exportState(storage: string): Promise<void> {
  const { command, args } = tocsinProgram();
  const flags = [`--storage.path=${storage}`, `--output=${storage}`, '--force'];
  await promisify(execFile)(command, [...args, 'export', ...flags]);
}

/** Keeps resending the firing alerts to all running replicas, as Prometheus does. Returns a function that stops it. */
function keepFiring(cluster: InteropCluster, alertnames: readonly string[]): () => Promise<void> {
  const over = new AbortController();
  const posting = (async () => {
    while (!over.signal.aborted) {
      // A replica may be shutting down.
      await cluster.post(alertnames).catch(() => undefined);
      await wait(RESEND_MS);
    }
  })();
  return () => {
    over.abort();
    return posting;
  };
}

interface Step {
  readonly from: Kind;
  readonly to: Kind;
  readonly position: number;
}

const POSITIONS = [0, 1, 2];
const THERE = POSITIONS.map((position): Step => ({ from: 'alertmanager', to: 'tocsin', position }));
const BACK = POSITIONS.map((position): Step => ({ from: 'tocsin', to: 'alertmanager', position }));

/** Replaces the oldest replica with the other program, on the same data directory. */
async function replaceOldest(cluster: InteropCluster, { from, to, position }: Step): Promise<void> {
  const [oldest] = cluster.replicas;
  if (oldest === undefined) throw new Error('there is none');
  expect(oldest.kind).toBe(from);
  const storage = cluster.storage(String(position));
  await cluster.stop(oldest);
  if (from === 'tocsin') await exportState(storage);
  await cluster.start(to, { gossip: oldest.gossip, storage });
  await cluster.together();
}

/** Replaces replicas one at a time, each while a new group's notification is pending. */
async function replaceAll(
  cluster: InteropCluster,
  steps: readonly Step[],
  fired: string[],
): Promise<void> {
  const silences: string[] = [];
  const stopFiring = keepFiring(cluster, fired);
  try {
    for (const step of steps) {
      silences.push(await cluster.silenceFrom(step.position));
      fired.push(`${step.from} ${step.position} goes`);
      await cluster.post(fired);
      await replaceOldest(cluster, step);
      await cluster.allHave('active', silences);
    }
  } finally {
    await stopFiring();
  }
  // The last replica may have started after the last resend.
  await cluster.post(fired);
}

it(
  'replaces three Alertmanagers by Tocsin one by one, and back, while alerts fire: every group notified once',
  () =>
    InteropCluster.with(async (cluster) => {
      for (const position of POSITIONS)
        await cluster.start('alertmanager', { storage: cluster.storage(String(position)) });
      await cluster.together();
      const there = ['before all'];
      await replaceAll(cluster, THERE, there);
      await cluster.notifiedOnce('firing', there);
      await cluster.post(there, new Date().toISOString());
      await cluster.notifiedOnce('resolved', there);
      const back = ['before the way back'];
      await replaceAll(cluster, BACK, back);
      await cluster.notifiedOnce('firing', back);
      expect(cluster.sink.deliveries).toHaveLength(2 * there.length + back.length);
    }),
  LIMIT_MS,
);
