// One endurance run, in separate namespaces. run.ts starts it.
import { DAY_MS, HOUR_MS } from '../../src/base/duration.ts';
import type { AuditResponse } from '../../src/contract/audit.ts';
import type { HistoryResponse } from '../../src/contract/history.ts';
import type { AcceleratedServer } from './accelerated-server.ts';
import { onCallConfiguration } from './on-call-configuration.ts';
import type { Pager } from './pager.ts';
import type { Plan, Result, Sample } from './plan.ts';
import type { Stores } from './stores.ts';
import { runTrial } from './trial.ts';
import { runSilenceScript, Workload } from './workload.ts';

const SCRIPT = { hours: 6, silencesPerHour: 3000 };
/** The default `group_wait`, and a second. */
const PAGE_WITHIN_MS = 31_000;
const SAMPLES = 30;
const STORM_ALERTS = 16_000;
/** Nobody acknowledges one probe alert in this many hours. */
const ESCALATION_HOURS = 6;
/** Within the default `--history.retention`. */
const AUDITED_HOURS = 60 * 24;
/** They vary with the open handles, and with the kinds of garbage collection so far. */
const RUNTIME_SERIES = /^nodejs_/;

interface Status {
  readonly storage: { readonly problems: readonly unknown[] };
}

const plan = JSON.parse(process.argv[2] ?? '') as Plan;
const hours = 24 * plan.days;
const outage = { from: Math.round(0.15 * hours), hours: Math.min(7 * 24, hours / 4) };
/** In the first half, so that the growth at the end is that of one process. */
const stormHour = Math.round(0.45 * hours);

await runTrial({ ...plan, configure: onCallConfiguration }, run);

async function run(server: AcceleratedServer, stores: Stores, pager: Pager): Promise<Result> {
  const workload = new Workload(server, plan.rate);
  const samples: Sample[] = [];
  const silences: string[] = [];
  let residentBytes = 0;
  for (let hour = 0; hour < hours; hour++) {
    try {
      await causeFaults(server, stores, workload, hour);
      residentBytes = Math.max(residentBytes, server.residentBytes);
      if (hour === stormHour) await restart(server);
      const silence = await runHour(server, stores, pager, workload, hour);
      if (silence !== undefined && mustBeAudited(hour)) silences.push(silence);
    } catch (cause) {
      const log = server.program.output.slice(-2000);
      throw new Error(`failed on day ${(hour / 24).toFixed(1)}\n${log}`, { cause });
    }
    if ((hour + 1) % Math.floor(hours / SAMPLES) !== 0) continue;
    const latest = { ...(await sample(server, stores, hour + 1)), residentBytes };
    console.log(describe(latest));
    samples.push(latest);
  }
  const dayAgo = `from=${server.time(-DAY_MS - HOUR_MS)}&to=${server.time(-DAY_MS)}`;
  const history = JSON.parse(await server.get(`/api/ext/v1/history?${dayAgo}`)) as HistoryResponse;
  const audit = JSON.parse(await server.get(`/api/ext/v1/audit?${dayAgo}`)) as AuditResponse;
  const audited = await auditedSilences(server);
  const status = JSON.parse(await server.get('/api/ext/v1/status')) as Status;
  return {
    samples,
    notificationsPerDay: pager.notifications / plan.days,
    hasLastDay: history.flushes.length > 0 && audit.entries.length > 0,
    unaudited: silences.filter((id) => !audited.has(id)).length,
    problems: JSON.stringify(status.storage.problems),
  };
}

/** The queue drops entries during the outage. */
function mustBeAudited(hour: number): boolean {
  const isInOutage = hour >= outage.from && hour < outage.from + outage.hours;
  return !isInOutage && hour >= hours - AUDITED_HOURS;
}

async function auditedSilences(server: AcceleratedServer): Promise<ReadonlySet<string>> {
  const targets = new Set<string>();
  const path = `/api/ext/v1/audit?by=carol&limit=500&from=${server.time(-plan.days * DAY_MS - DAY_MS)}`;
  for (let cursor = ''; ;) {
    const { entries, next } = JSON.parse(await server.get(path + cursor)) as AuditResponse;
    for (const { target } of entries) targets.add(target);
    if (next === undefined) return targets;
    cursor = `&before=${next}`;
  }
}

async function restart(server: AcceleratedServer): Promise<void> {
  await server.restart();
  await server.settle();
}

/** The script runs during the outage, so that both fill the heap together. */
async function causeFaults(
  server: AcceleratedServer,
  stores: Stores,
  workload: Workload,
  hour: number,
): Promise<void> {
  const sinceOutage = hour - outage.from;
  if (sinceOutage === 0) await stores.setHistoryWritable(false);
  if (sinceOutage === outage.hours) await stores.setHistoryWritable(true);
  if (sinceOutage > 0 && sinceOutage <= SCRIPT.hours)
    await runSilenceScript(server, SCRIPT.silencesPerHour);
  if (hour !== stormHour) return;
  await workload.storm(STORM_ALERTS);
  await stores.advance(server, PAGE_WITHIN_MS);
}

/** Returns the ID of the silence that a person has created, if any. */
async function runHour(
  server: AcceleratedServer,
  stores: Stores,
  pager: Pager,
  workload: Workload,
  hour: number,
): Promise<string | undefined> {
  const stepMs = plan.stepMinutes * 60_000;
  if (hour % 24 === 10) await server.reload(onCallConfiguration(pager, Math.ceil(hour / 24)));
  await pager.fire(server);
  await stores.advance(server, PAGE_WITHIN_MS);
  // Not at the start of a day, where `hasLastDay` looks for an audit entry.
  const acknowledges = hour % ESCALATION_HOURS !== ESCALATION_HOURS / 2;
  await pager.answer(server, acknowledges);
  for (let elapsedMs = 0; elapsedMs < HOUR_MS; elapsedMs += stepMs) {
    await workload.churn(stepMs);
    await stores.advance(server, elapsedMs === 0 ? stepMs - PAGE_WITHIN_MS : stepMs);
  }
  if (pager.hasEscalated === acknowledges)
    throw new Error(acknowledges ? 'an acknowledged alert escalated' : 'an alert did not escalate');
  if (hour % 24 === 15) await workload.resolveMost();
  if (hour % Math.round(1 / plan.rate) !== 0) return undefined;
  await workload.churnSource();
  await workload.silence();
  await workload.acknowledge();
  return workload.silenceHosts();
}

async function sample(
  server: AcceleratedServer,
  stores: Stores,
  hour: number,
): Promise<Omit<Sample, 'residentBytes'>> {
  const metrics = (await server.get('/metrics')).split('\n');
  return {
    day: hour / 24,
    heapBytes: await server.liveHeapBytes(),
    storedBytes: await stores.usedBytes(),
    series: metrics.filter((line) => /^\w/.test(line) && !RUNTIME_SERIES.test(line)).length,
  };
}

function describe({ day, heapBytes, residentBytes, storedBytes, series }: Sample): string {
  const [heap, resident, stored] = [heapBytes, residentBytes, storedBytes].map((bytes) =>
    (bytes / 2 ** 20).toFixed(1),
  );
  return `day ${day.toFixed(1)}: heap ${heap} MiB, peak resident ${resident} MiB, stored ${stored} MiB, ${series} series`;
}
