// The scenario's alerts and faults, with a schedule that hands over every few minutes.
import { MINUTE_MS, SECOND_MS } from '../../../src/base/duration.ts';
import { Overrides } from '../../../src/on-call/schedules/overrides.ts';
import { Router } from '../../../src/generation/router.ts';
import { isReady } from '../clients/api.ts';
import { Senders } from '../clients/senders.ts';
import type { Feature } from '../plan/features.ts';
import { Orchestrator } from '../clients/orchestrator.ts';
import { generatePlan } from '../plan/generate.ts';
import type { Plan } from '../plan/plan.ts';
import { EPOCH_MS } from '../engine/machine-clock.ts';
import { SeededRandom } from '../engine/seeded-random.ts';
import { NO_OVERRIDES } from '../mutations.ts';
import type { Shared } from '../scenario.ts';
import { Testbed } from '../testbed.ts';
import type { Attempt } from '../world/pager.ts';
import { checkOnCall, type Duty, GAP, type Run, type Verdict } from './checks.ts';
import type { OnCallGeneration } from '../../../src/on-call/readers/on-call-generation.ts';

const MEMBERS = ['alice', 'bob', 'carol'];
/** They go to the same integrations as pages. Nobody confirms the check. */
const NOTICES = `{ name: handover, receiver: ${GAP} }, { name: check, after_break: 0s, confirm: { within: 30s, otherwise: ${GAP} } }`;
const FAULTS: readonly Feature[] = [
  'crashes',
  'rollouts',
  'lost-disks',
  'partitions',
  'receiver-outages',
  'lost-responses',
  'database-outages',
];

interface OnCallOptions {
  readonly database: boolean;
  /** Exactly these faults, instead of the seed's choice. */
  readonly only?: readonly Feature[];
  readonly hasNotices?: boolean;
}

export interface OnCallResult extends Verdict {
  /** Its attempts are the pages. */
  readonly run: Run;
  readonly notices: readonly Attempt[];
}

export async function simulateOnCall(
  seed: number,
  { hash, configurations }: Shared,
  { database, only, hasNotices = false }: OnCallOptions,
): Promise<OnCallResult> {
  const random = new SeededRandom(seed);
  const faults = only ?? FAULTS.filter((fault) => random.fork(fault).chance(0.5));
  const plan = generatePlan(seed, { database, only: faults });
  const rotations = makeRotations(random.fork('rotations'), plan.endMs);
  const load = () => configurations.load(configText(plan), extensionsText(rotations, hasNotices));
  const testbed = new Testbed({
    plan,
    random,
    hash,
    load,
    overrides: NO_OVERRIDES,
    verbose: false,
  });
  const orchestrator = new Orchestrator(plan, testbed, load);
  const overrides: Duty[] = [];

  testbed.start();
  new Senders(plan, testbed).start();
  void orchestrator.run();
  const user = random.fork('overrides');
  for (const id of ['first', 'second'])
    testbed.schedule.at(user.between(MINUTE_MS, 8 * MINUTE_MS), () =>
      override(id, testbed, user, overrides),
    );
  await testbed.schedule.runUntil(plan.endMs);

  const { downtimes } = orchestrator;
  const duties = [...rotations, ...overrides];
  const { pages = [], notices = [] } = Object.groupBy(testbed.pager.attempts, ({ groupKey }) =>
    groupKey.startsWith('tocsin-notice/') ? 'notices' : 'pages',
  );
  const run = { plan, duties, attempts: pages, downtimes };
  return { ...checkOnCall(run), run, notices };
}

/** Consecutive shifts of whole minutes, some of which are gaps. */
function makeRotations(random: SeededRandom, endMs: number): Duty[] {
  const rotations: Duty[] = [];
  for (let fromMs = 0; fromMs < endMs;) {
    const toMs = fromMs + random.integer(2, 4) * MINUTE_MS;
    const recipient = random.pick(fromMs === 0 ? MEMBERS : [...MEMBERS, GAP]);
    rotations.push({ recipient, fromMs, toMs });
    fromMs = toMs;
  }
  return rotations;
}

/** `PUT /api/ext/v1/schedules/db/overrides/{id}` on a ready replica. Adds the override to `accepted` on success. */
function override(id: string, { replicas }: Testbed, random: SeededRandom, accepted: Duty[]): void {
  const member = random.pick(MEMBERS);
  const forMs = random.integer(20, 200) * SECOND_MS;
  const ready = replicas.filter(isReady);
  if (ready.length === 0) return;
  random.pick(ready).receive((process) => {
    const schedule = process.app
      .get<Router<OnCallGeneration>>(Router)
      .generation.onCall.roster.schedules.get('db');
    if (schedule === undefined) throw new Error('schedule not found');
    const times = { startsAtMs: undefined, endsAtMs: process.nowMs() + forMs };
    const draft = { id, member, ...times, createdBy: 'user', comment: '' };
    void process.app
      .get(Overrides)
      .put(schedule, draft)
      .then(({ after: { startsAtMs, endsAtMs } }) =>
        accepted.push({
          recipient: member,
          fromMs: startsAtMs - EPOCH_MS,
          toMs: endsAtMs - EPOCH_MS,
        }),
      );
  });
}

function configText({ settings }: Plan): string {
  const receivers = [GAP, ...MEMBERS].map(
    (name) => `- { name: ${name}, webhook_configs: [{ url: http://${name}/0 }] }`,
  );
  return `
route:
  receiver: ${GAP}
  group_by: [cluster]
  group_wait: ${settings.groupWaitMs}ms
  group_interval: ${settings.groupIntervalMs}ms
  repeat_interval: 1h
receivers:
${receivers.join('\n')}`;
}

function extensionsText(rotations: readonly Duty[], hasNotices: boolean): string {
  const local = (ms: number): string => new Date(EPOCH_MS + ms).toISOString().slice(0, 16);
  const items = rotations
    .filter(({ recipient }) => recipient !== GAP)
    .map(
      ({ recipient, fromMs, toMs }) =>
        `{ start: '${local(fromMs)}', end: '${local(toMs)}', members: [${recipient}] }`,
    );
  return `
acknowledge: { link_key_file: link.key }
schedules: [{ name: db, notices: [${hasNotices ? NOTICES : ''}], location: UTC, substitutes: [${MEMBERS.join()}], rotations: [${items.join()}] }]
receivers: [{ name: ${GAP}, on_call: { schedule: db } }]`;
}
