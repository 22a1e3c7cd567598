// Runs a built server for days or years on an accelerated clock, with a 50 MiB ext4 volume and a 128 MiB heap (Linux, as root).
//
//     npm test -- endurance                 # four days
//     npm test -- endurance --plan=month,year --store=volume,postgres
//     npm test -- endurance --plan=capacity # the alerts that fit, with empty and with full heap shares
//     npm test -- endurance --dist=PATH     # another build
//
// The history is unwritable for a quarter of the run, up to a week, while a script creates silences. A storm follows, during
// which the server restarts. Every hour, a new alert must page; its link must acknowledge it, or else it must escalate to an
// email. At the end, the server must be level, and have the last day's history and the audit log of the whole run.
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { runIsolated } from '../support/namespaces.ts';
import { type Plan, PLANS, type Result, type Sample } from './plan.ts';

const MIB = 1024 * 1024;
const LIMIT_SECONDS = 3 * 3600;
/** Allowed growth from the second-last to the last sixth of the run. */
const GROWTH = { heapBytes: 1.5 * MIB, storedBytes: 3 * MIB, series: 0 };
/** The memory limit of the container for which the heap is sized. */
const MAX_RESIDENT_BYTES = 256 * MIB;

const { values } = parseArgs({
  options: {
    plan: { type: 'string', default: 'days' },
    store: { type: 'string', default: 'volume' },
    dist: { type: 'string', default: join(import.meta.dirname, '../../dist') },
  },
});

const dist = resolve(values.dist);

for (const name of values.plan.split(','))
  if (name === 'capacity') await compareCapacity();
  else for (const store of values.store.split(',')) await endure(name, store);

function trial(script: string, ...args: readonly string[]): Promise<unknown> {
  return runIsolated(join(import.meta.dirname, script), args, LIMIT_SECONDS);
}

function report(title: string, failures: readonly string[]): void {
  console.log(`${title}: ${failures.join('; ') || 'passed'}`);
  if (failures.length > 0) process.exitCode = 1;
}

async function compareCapacity(): Promise<void> {
  const capacity = async (state: string): Promise<number> =>
    Number(await trial('capacity-trial.ts', dist, state));
  const [empty, full] = await Promise.all([capacity('empty'), capacity('full')]);
  const title = `capacity, ${empty} alerts when empty and ${full} with full shares`;
  report(title, full >= empty / 2 ? [] : ['less than half']);
}

async function endure(name: string, store: string): Promise<void> {
  const base = PLANS[name];
  if (base === undefined || !['volume', 'postgres'].includes(store))
    throw new Error(`invalid run "${name}" on "${store}": see ${import.meta.filename}`);
  const plan = { ...base, hasDatabase: store === 'postgres', dist };
  const result = (await trial('endurance-trial.ts', JSON.stringify(plan))) as Result;
  const title = `${name} on ${store}, ${Math.round(result.notificationsPerDay)} notifications a day`;
  report(title, failuresOf(plan, result));
}

function failuresOf({ rate }: Plan, result: Result): string[] {
  const { samples, notificationsPerDay, hasLastDay, unaudited, problems } = result;
  const sixth = Math.floor(samples.length / 6);
  const failures = Object.entries(GROWTH).flatMap(([key, allowed]) => {
    const peak = (part: readonly Sample[]): number =>
      Math.max(...part.map((sample) => sample[key as keyof Sample]));
    const growth = peak(samples.slice(-sixth)) - peak(samples.slice(-2 * sixth, -sixth));
    return growth > allowed ? [`${key} grew by ${growth}`] : [];
  });
  if (notificationsPerDay < 4500 * rate) failures.push('too few notifications');
  if (!hasLastDay) failures.push('the history lacks the last day');
  if (unaudited > 0) failures.push(`the audit log lacks ${unaudited} silences`);
  const residentBytes = Math.max(...samples.map((sample) => sample.residentBytes));
  if (!(residentBytes <= MAX_RESIDENT_BYTES))
    failures.push(`resident memory reached ${residentBytes} bytes`);
  if (problems !== '[]') failures.push(`storage problems: ${problems}`);
  return failures;
}
