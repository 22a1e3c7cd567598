import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { afterAll, afterEach, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { type AlertHash, createAlertHash } from '../../src/labels/alert-hash.ts';
import { decodeMeshEntry } from '../../src/state/records/wire/mesh-entry.ts';
import { readStream } from '../../src/state/records/wire/stream.ts';
import { eventually } from '../support/eventually.ts';
import { httpRequest } from '../support/http.ts';
import { seeded } from '../support/seeded.ts';
import { untilSaved } from '../support/storage.ts';
import { WebhookSink } from '../support/webhook-sink.ts';
import {
  alertFaults,
  brokenSilences,
  Hearsay,
  LONGEST_WAIT_MS,
  overdue,
  Pace,
  silenceFaults,
  SLOW_WAIT_MS,
  type Notified,
  notifiedByArrivals,
  notifiedByLog,
  notifiedTwice,
} from './checks.ts';
import { Load } from './load.ts';
import { Model } from './model.ts';
import { auditFaults, type PreviousProcess, historyFaults } from './past.ts';
import { crashPlan } from './plan.ts';
import { Victim } from './victim.ts';

const { seed, rounds, settleEvery } = crashPlan(process.env);
const MAX_LIFE_MS = 5000;
const SETTLE_LIMIT_MS = 60_000;
/** The share of rounds that are idle before the crash for long enough that everything is persisted. */
const QUIET_SHARE = 0.25;
const QUIET_MS = 2500;
const PROBE_INTERVAL_MS = 250;

jest.setTimeout(300_000);

/**
 * Repeats are disabled, so a duplicate means that a log entry was lost. Slow groups often outlive the process, so they
 * notify only if their timers are restored.
 */
const config = (sink: WebhookSink): string => `
route:
  receiver: people
  group_by: [alertname]
  group_wait: 50ms
  group_interval: 250ms
  repeat_interval: 100h
  routes:
    - matchers: [speed="slow"]
      group_wait: ${SLOW_WAIT_MS}ms
      group_interval: ${LONGEST_WAIT_MS}ms
receivers:
  - name: people
    webhook_configs: [{url: '${sink.url()}'}]
`;

describe(`a server killed at random moments (${rounds} rounds, TOCSIN_CRASH_SEED=${seed})`, () => {
  const random = seeded(seed);
  const model = new Model();
  const hearsay = new Hearsay();
  const pace = new Pace();
  let previous: PreviousProcess = { bornAtMs: Date.now(), killedAtMs: 0, deliveries: [] };
  const cleanup = new AsyncDisposableStack();
  let sink: WebhookSink;
  let victim: Victim;
  let hash: AlertHash;
  const notified: Record<'by the log' | 'by arrivals', ReadonlyMap<string, Notified>> = {
    'by the log': new Map(),
    'by arrivals': new Map(),
  };

  beforeAll(async () => {
    hash = await createAlertHash();
    sink = await WebhookSink.start();
    cleanup.defer(() => sink.close());
    const directory = await mkdtemp(join(tmpdir(), 'tocsin-crash-'));
    cleanup.defer(() => rm(directory, { recursive: true, force: true }));
    victim = new Victim(directory);
  });
  // A failed round must not fail the following ones.
  afterEach(() => victim.kill());
  afterAll(() => cleanup.disposeAsync());

  /** Waits without causing a write. Time in which the server does not respond is not counted. */
  async function stayQuiet(): Promise<void> {
    for (let waitedMs = 0; waitedMs < QUIET_MS; waitedMs += PROBE_INTERVAL_MS) {
      await httpRequest(`${victim.url}/-/healthy`);
      await wait(PROBE_INTERVAL_MS);
    }
  }

  /** Returns the time of the kill. The checks assume that the server ran until then, so it is not killed during a stall. */
  async function live(): Promise<number> {
    const load = new Load(victim.url, model, random);
    const running = load.run();
    await wait(random() * MAX_LIFE_MS);
    // Two changes of silences may be in flight, so the third was requested after now.
    const confirmed = model.done.length + 3;
    await eventually(() => model.done.length >= confirmed, 'confirmed changes');
    await untilSaved(victim.url);
    if (random() < QUIET_SHARE) {
      load.end();
      await running;
      await stayQuiet();
    }
    const killedAtMs = Date.now();
    await victim.kill();
    load.end();
    await running;
    model.killed(killedAtMs);
    pace.killed(victim.url, killedAtMs);
    return killedAtMs;
  }

  /** Waits until every confirmed change has been notified. */
  async function settle(): Promise<void> {
    const enough = (): boolean => {
      hearsay.hear(sink.deliveries);
      return hearsay.unnotified(model).length === 0;
    };
    await sink.waitUntil(enough, SETTLE_LIMIT_MS).catch(() => undefined);
    expect(hearsay.unnotified(model)).toEqual([]);
  }

  const all = Array.from({ length: rounds }, (_, round) => round + 1);
  it.each(all)('keeps its durability guarantees in round %i', async (round) => {
    await victim.start(config(sink));
    model.born(Date.now());
    expect(await silenceFaults(victim.url, model)).toEqual([]);
    expect(await alertFaults(victim.url, model)).toEqual([]);
    expect(await auditFaults(victim.url, model, previous)).toEqual([]);
    expect(await historyFaults(victim.url, previous)).toEqual([]);
    if (round % settleEvery === 0) await settle();
    const killedAtMs = await live();
    const after = sink.deliveries.splice(0);
    hearsay.hear(after);
    const faults = [
      ...pace.tooSoon(after),
      ...overdue(model, hearsay, killedAtMs),
      ...brokenSilences(after, model),
      ...notifiedTwice(after, notified['by the log'], hash),
      ...notifiedTwice(after, notified['by arrivals'], hash),
    ];
    // Even if this round failed, the next one must start from its notifications.
    previous = { bornAtMs: model.bornAtMs, killedAtMs, deliveries: after };
    const entries = readStream(await victim.exportLog());
    const log = Array.from(entries, ({ message }) => decodeMeshEntry(message));
    notified['by the log'] = notifiedByLog(log);
    notified['by arrivals'] = notifiedByArrivals(after, killedAtMs, hash);
    expect(faults).toEqual([]);
  });
});
