import type { LoadedConfig } from '../../../src/config/config-source.ts';
import { LabelSet } from '../../../src/labels/label-set.ts';
import { SeededRandom } from '../engine/seeded-random.ts';
import { Trace } from '../trace.ts';
import { type Overrides, NO_OVERRIDES } from '../mutations.ts';
import type { Shared } from '../simulation.ts';
import { Testbed } from '../testbed.ts';
import type { Timeline } from '../timeline.ts';
import type { Attempt } from '../world/pager.ts';
import { pastAlerts, timelinesOf } from './api.ts';
import { Clients } from './clients.ts';
import { configText, extensionsText } from './configuration.ts';
import type { FeatureOptions } from './features.ts';
import type { Delivery, Observations, ReceiverRequest } from './observations.ts';
import type { Finding } from './oracle/finding.ts';
import { judge } from './oracle/oracle.ts';
import { checkTimelines, type TimelineReading } from './oracle/timelines.ts';
import { Orchestrator } from './orchestrator.ts';
import { makeBlackBoxPlan } from './plan.ts';

const READ_STEP_MS = 100;

export interface BlackBoxOptions extends FeatureOptions {
  readonly overrides?: Overrides;
  /** Adds the replicas' debug logs to the timeline. */
  readonly verbose?: boolean;
}

export interface BlackBoxOutcome {
  readonly observations: Observations;
  readonly violations: readonly Finding[];
  /** Findings that have a documented cause. */
  readonly tolerated: readonly Finding[];
  readonly timeline: Timeline;
}

/** Runs one seed of the black-box scenario. */
export async function simulateBlackBox(
  seed: number,
  { hash, configurations }: Shared,
  options: BlackBoxOptions = {},
): Promise<BlackBoxOutcome> {
  const { overrides = NO_OVERRIDES, verbose = false } = options;
  const random = new SeededRandom(seed);
  const plan = makeBlackBoxPlan(seed, random.fork('plan'), options);
  const reloadAtMs = plan.routeEdit?.reloadAtMs;
  const load = (variant: number): LoadedConfig =>
    configurations.load(
      configText(
        plan,
        reloadAtMs === undefined ? variant > 0 : testbed.schedule.nowMs >= reloadAtMs,
      ),
      extensionsText(plan, variant > 0, overrides.escalationSpeedup),
    );
  // Replicas report their internal state to `trace`. This scenario never reads it.
  const trace = new Trace(plan, new Map(), new Map());
  const testbed = new Testbed({
    trace,
    random,
    hash,
    load,
    overrides,
    verbose,
    keepsHistory: true,
  });
  const clients = new Clients(plan, testbed, random.fork('clients'));
  const orchestrator = new Orchestrator(plan, testbed, () => load(1));

  testbed.start();
  clients.start();
  void orchestrator.run();
  await testbed.schedule.runUntil(plan.endMs);

  if (!clients.posts.some(({ acceptedMs }) => acceptedMs !== undefined))
    throw new Error(`seed ${seed}: no replica accepted an alert`);
  const observations = {
    plan,
    posts: clients.posts,
    acknowledgements: clients.acknowledgements,
    deliveries: testbed.pager.attempts.flatMap(deliveryOf).sort((a, b) => a.atMs - b.atMs),
    rejections: testbed.pager.attempts
      .filter(({ deliveredMs }) => deliveredMs === undefined)
      .map(requestOf),
    downtimes: orchestrator.downtimes,
  };
  const findings = judge(observations);
  // A timeline's timestamps are on the clocks of the replicas that recorded them.
  if (!plan.features.includes('clock-skew'))
    findings.push(...checkTimelines(observations, await readTimelines(testbed)));
  return {
    observations,
    violations: findings.filter(({ cause }) => cause === undefined),
    tolerated: findings.filter(({ cause }) => cause !== undefined),
    timeline: testbed.timeline,
  };
}

/** Asks each replica for a share of the alerts. Runs after the scenario, so that it cannot change its events. */
async function readTimelines({ replicas, schedule, pager }: Testbed): Promise<TimelineReading> {
  const processes = replicas.flatMap(({ process }) => process ?? []);
  const reading = Promise.all(
    processes.map(async (process, position) => {
      const own = (await pastAlerts(process)).filter(
        (labels) => Math.abs(LabelSet.of(labels).fingerprintLow) % processes.length === position,
      );
      return (await Promise.all(own.map((labels) => timelinesOf(process, labels)))).flat();
    }),
  );
  const state = { isDone: false };
  const done = reading.finally(() => (state.isDone = true));
  while (!state.isDone) await schedule.runUntil(schedule.nowMs + READ_STEP_MS);
  return { timelines: (await done).flat(), deliveries: pager.attempts.flatMap(deliveryOf) };
}

function requestOf(attempt: Attempt): ReceiverRequest {
  const { number, integration, groupKey, sender, closedMs, firing, resolved } = attempt;
  const atMs = attempt.deliveredMs ?? attempt.beganMs;
  return {
    number,
    integration,
    groupKey,
    replica: sender.replica,
    atMs,
    closedMs,
    firing,
    resolved,
  };
}

function deliveryOf(attempt: Attempt): Delivery[] {
  const { deliveredMs, respondedMs } = attempt;
  return deliveredMs === undefined ? [] : [{ ...requestOf(attempt), respondedMs }];
}
