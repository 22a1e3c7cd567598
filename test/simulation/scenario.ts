import type { LoadedConfig } from '../../src/config/config-source.ts';
import { type AlertHash, createAlertHash } from '../../src/labels/alert-hash.ts';
import { LabelSet } from '../../src/labels/label-set.ts';
import { finalState, pastAlerts, timelinesOf } from './clients/api.ts';
import { startCallProvider } from './clients/call-provider.ts';
import { failedFlushes } from './clients/history.ts';
import { Orchestrator } from './clients/orchestrator.ts';
import { Senders } from './clients/senders.ts';
import { User } from './clients/user.ts';
import { configText, extensionsText } from './configuration.ts';
import { SeededRandom } from './engine/seeded-random.ts';
import { NO_OVERRIDES, type Overrides } from './mutations.ts';
import type { Delivery, FinalState, Observations, ReceiverRequest } from './observations.ts';
import { REPLICATION_MS } from './oracle/fault-periods.ts';
import type { Finding } from './oracle/finding.ts';
import { judge } from './oracle/oracle.ts';
import type { TimelineReading } from './oracle/timelines.ts';
import type { Plan } from './plan/plan.ts';
import { Configurations } from './replica/configurations.ts';
import { violatedInvariants } from './replica/invariants.ts';
import { Testbed } from './testbed.ts';
import type { Timeline } from './timeline.ts';
import type { Attempt } from './world/pager.ts';

const READ_STEP_MS = 100;

/** Immutable objects that all runs reuse. */
export interface Shared {
  readonly hash: AlertHash;
  readonly configurations: Configurations;
}

export async function createShared(): Promise<Shared> {
  return { hash: await createAlertHash(), configurations: new Configurations() };
}

export interface RunOptions {
  readonly overrides?: Overrides;
  /** Adds the replicas' debug logs to the timeline. */
  readonly verbose?: boolean;
  /**
   * Time slices and healthy disks, databases and links between replicas take no time, and random numbers depend only on the time. One commit or
   * message more or less then moves no request.
   */
  readonly isSteady?: boolean;
}

export interface Outcome {
  readonly observations: Observations;
  readonly violations: readonly Finding[];
  /** The findings that a contract allows. */
  readonly tolerated: readonly Finding[];
  readonly timeline: Pick<Timeline, 'events'>;
}

/** Runs a plan, and has the oracle judge it. */
export async function simulate(
  plan: Plan,
  { hash, configurations }: Shared,
  { overrides = NO_OVERRIDES, verbose = false, isSteady = false }: RunOptions = {},
): Promise<Outcome> {
  const configured = {
    ...plan,
    settings: { ...plan.settings, ...overrides.settings(plan.settings) },
  };
  const load = (isRolledOut = false): LoadedConfig =>
    configurations.load(
      configText(configured, ({ reloadAtMs }) =>
        reloadAtMs === undefined ? isRolledOut : testbed.schedule.nowMs >= reloadAtMs,
      ),
      extensionsText(configured, isRolledOut),
    );
  const random = new SeededRandom(plan.seed);
  const testbed = new Testbed({
    plan,
    random,
    hash,
    load,
    overrides,
    verbose,
    isSteady,
    keepsHistory: true,
  });
  const senders = new Senders(plan, testbed);
  const user = new User(plan, testbed);
  const orchestrator = new Orchestrator(plan, testbed, () => load(true));

  testbed.start();
  senders.start();
  user.start();
  const calls = startCallProvider(testbed);
  void orchestrator.run();
  const readStates = (): FinalState[] =>
    testbed.replicas.flatMap(({ process, number }) => (process ? finalState(process, number) : []));
  await testbed.schedule.runUntil(plan.endMs - REPLICATION_MS);
  const earlierStates = readStates();
  await testbed.schedule.runUntil(plan.endMs);

  const { attempts } = testbed.pager;
  const observations: Observations = {
    plan,
    posts: senders.posts,
    acknowledgements: user.acknowledgements,
    silences: user.silences,
    calls,
    deliveries: attempts.flatMap(deliveryOf).sort((a, b) => a.atMs - b.atMs),
    rejections: attempts.filter(({ deliveredMs }) => deliveredMs === undefined).map(requestOf),
    downtimes: orchestrator.downtimes,
    finalStates: readStates(),
    earlierStates,
  };
  // A shortened plan can end during a fault, which may keep the history from being read.
  const endsCalm = plan.faults.every(({ atMs, forMs }) => atMs + forMs < plan.endMs);
  const findings = judge(
    structuredClone(observations),
    endsCalm ? await readTimelines(testbed) : undefined,
  );
  findings.push(...violatedInvariants(testbed.timeline.events));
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
  const failures = Promise.all(processes.slice(0, 1).map(failedFlushes));
  const state = { isDone: false };
  const done = Promise.all([reading, failures]).finally(() => (state.isDone = true));
  while (!state.isDone) await schedule.runUntil(schedule.nowMs + READ_STEP_MS);
  const requests = pager.attempts.map((each) => ({
    ...requestOf(each),
    respondedMs: each.respondedMs,
  }));
  const [timelines, failed] = await done;
  return {
    timelines: timelines.flat(),
    failedFlushes: failed.flat(),
    deliveries: pager.attempts.flatMap(deliveryOf),
    requests,
  };
}

function requestOf(attempt: Attempt): ReceiverRequest {
  const { number, integration, groupKey, idempotencyKey, sender, closedMs, firing, resolved } =
    attempt;
  const atMs = attempt.deliveredMs ?? attempt.beganMs;
  return {
    number,
    integration,
    groupKey,
    idempotencyKey,
    replica: sender.replica,
    position: attempt.position,
    queuedMs: attempt.queuedMs,
    beganMs: attempt.beganMs,
    atMs,
    closedMs,
    firing,
    resolved,
    values: attempt.values,
    isEdit: attempt.isEdit,
    errorStatus: attempt.errorStatus,
  };
}

function deliveryOf(attempt: Attempt): Delivery[] {
  const { deliveredMs, respondedMs } = attempt;
  return deliveredMs === undefined ? [] : [{ ...requestOf(attempt), respondedMs }];
}
