// The scenario's faults, with incidents that users reassign, hand on, give back, acknowledge or ignore.
import { AlertStore } from '../../../src/alerts/alert-store.ts';
import type { Alert } from '../../../src/alerts/alert.ts';
import type { Caller } from '../../../src/api/access/caller.ts';
import { EscalationsService } from '../../../src/on-call/responding/incidents/escalations.service.ts';
import { MINUTE_MS, SECOND_MS } from '../../../src/base/duration.ts';
import { stub } from '../../../src/base/testing/stub.ts';
import { acknowledge } from '../clients/api.ts';
import { type Handler, LoadBalancer } from '../clients/load-balancer.ts';
import { Orchestrator } from '../clients/orchestrator.ts';
import { Senders } from '../clients/senders.ts';
import { EPOCH_MS } from '../engine/machine-clock.ts';
import { SeededRandom } from '../engine/seeded-random.ts';
import { NO_OVERRIDES } from '../mutations.ts';
import type { Feature } from '../plan/features.ts';
import { generatePlan } from '../plan/generate.ts';
import type { AlertSpec, Plan } from '../plan/plan.ts';
import type { ReplicaProcess } from '../replica/replica-process.ts';
import { violatedInvariants } from '../replica/invariants.ts';
import type { Shared } from '../scenario.ts';
import { Testbed } from '../testbed.ts';
import { alertId } from '../world/pager.ts';
import {
  checkReassignments,
  type Incident,
  STEP_AFTER_MS,
  type Target,
  type Verdict,
} from './checks.ts';

const FAULTS: readonly Feature[] = [
  'crashes',
  'request-crashes',
  'rollouts',
  'lost-disks',
  'partitions',
  'database-outages',
];
/** What users do after the first page, one incident for each. */
const STORIES: readonly (readonly (Target | 'acknowledge')[])[] = [
  ['db'],
  ['db', 'acknowledge'],
  ['acknowledge', 'db'],
  ['db', 'ops'],
  ['db', 'acknowledge', 'erin'],
  ['db', 'ops', 'db'],
];
/** Leaves time for a return after the last action. */
const RESOLVED_BY_MS = 24 * MINUTE_MS;
/** Moves the faults from the actions to the returns. */
const LATE_FAULTS_MS = 10 * MINUTE_MS;
const RETRY_MS = 2 * SECOND_MS;
const CALLER = stub<Caller>({ identity: undefined, address: undefined });

const EXTENSIONS = `
people: [{ name: alice }, { name: bob }, { name: dave }, { name: erin }]
contact_methods: [{ name: push, webhook_configs: [{ url: 'http://push/0' }] }]
schedules:
  - { name: ops, location: UTC, rotations: [{ start: '2020-01-01T00:00', every: 52w, members: [alice] }] }
  - { name: db, location: UTC, substitutes: [erin], rotations: [{ start: '2020-01-01T00:00', every: 52w, members: [dave] }] }
receivers:
  - { name: ops, escalation: { schedule: ops, steps: [{ by: push }, { after: ${STEP_AFTER_MS.ops}ms, by: push, to: bob }] } }
  - { name: db, escalation: { schedule: db, steps: [{ by: push }, { after: ${STEP_AFTER_MS.db}ms, by: push, to: erin }] } }`;

interface ReassignmentOptions {
  readonly database: boolean;
  /** Exactly these faults, instead of the seed's choice. */
  readonly only?: readonly Feature[];
}

export async function simulateReassignments(
  seed: number,
  { hash, configurations }: Shared,
  { database, only }: ReassignmentOptions,
): Promise<Verdict> {
  const random = new SeededRandom(seed);
  const faults = only ?? FAULTS.filter((fault) => random.fork(fault).chance(0.5));
  const groups = STORIES.map((_, position) => alertsOf(position, random.fork(`story ${position}`)));
  const offsetMs = random.fork('offset').chance(0.3) ? LATE_FAULTS_MS : 0;
  const plan = planOf(generatePlan(seed, { database, only: faults }), groups.flat(), offsetMs);
  const load = () => configurations.load(configText(plan), EXTENSIONS);
  const testbed = new Testbed({
    plan,
    random,
    hash,
    load,
    overrides: NO_OVERRIDES,
    verbose: false,
  });
  const orchestrator = new Orchestrator(plan, testbed, load);

  testbed.start();
  new Senders(plan, testbed).start();
  void orchestrator.run();
  const incidents = groups.map((alerts, position): Incident => {
    const resolvedAtMs = alerts[0]?.firing[0]?.[1] ?? 0;
    const incident = { alerts: alerts.map(({ id }) => id), resolvedAtMs, actions: [] };
    void new Responder(testbed, incident).play(
      STORIES[position] ?? [],
      random.fork(`user ${position}`),
    );
    return incident;
  });
  await testbed.schedule.runUntil(plan.endMs);

  const { downtimes } = orchestrator;
  const verdict = checkReassignments({
    plan,
    incidents,
    attempts: testbed.pager.attempts,
    downtimes,
  });
  const broken = violatedInvariants(testbed.timeline.events).map(({ message }) => message);
  return { ...verdict, violations: [...verdict.violations, ...broken] };
}

/** Acts on one incident through the load balancer, and repeats each request until it succeeds. */
class Responder {
  readonly #testbed: Testbed;
  readonly #incident: Incident;
  readonly #balancer: LoadBalancer;

  constructor(testbed: Testbed, incident: Incident) {
    this.#testbed = testbed;
    this.#incident = incident;
    this.#balancer = new LoadBalancer(testbed);
  }

  async play(story: (typeof STORIES)[number], random: SeededRandom): Promise<void> {
    const { pager, schedule } = this.#testbed;
    const { alerts: ids, actions } = this.#incident;
    await pager.next(
      'delivery',
      ({ firing }) => ids.every((id) => firing.includes(id)),
      RESOLVED_BY_MS,
    );
    for (const action of story) {
      await schedule.sleep(random.between(10, 100) * SECOND_MS);
      const sentMs = schedule.nowMs;
      const to = action === 'acknowledge' ? undefined : action;
      while (!(await (to === undefined ? this.#acknowledge() : this.#reassign(to))))
        await schedule.sleep(RETRY_MS);
      actions.push({ to, sentMs, acceptedMs: schedule.nowMs });
    }
  }

  async #acknowledge(): Promise<boolean> {
    const { alerts: ids } = this.#incident;
    const request = { ids, shownAtMs: EPOCH_MS + this.#testbed.schedule.nowMs, forMs: 0 };
    const result = await this.#send((process) => acknowledge(process, request));
    return result?.acknowledged.length === ids.length;
  }

  /** The preview and its confirmation can reach different replicas. The second confirmation is a double click. */
  async #reassign(to: Target): Promise<boolean> {
    const serviceOf = ({ app }: ReplicaProcess): EscalationsService => app.get(EscalationsService);
    const preview = await this.#send((process) =>
      serviceOf(process).preview(this.#alertsIn(process), 'user', to),
    );
    if (preview?.obstacle === 'current') return true;
    if (preview?.alerts.length !== this.#incident.alerts.length) return false;
    const confirmation = { preview: preview.id, by: 'user', to, authorize: () => undefined };
    const confirm: Handler<boolean> = async (process) => {
      await serviceOf(process).escalate(this.#alertsIn(process), confirmation, CALLER);
      return true;
    };
    const results = await Promise.all([this.#send(confirm), this.#send(confirm, 'again')]);
    return results.includes(true);
  }

  #alertsIn({ app }: ReplicaProcess): readonly Alert[] {
    const { alerts: ids } = this.#incident;
    return [...app.get(AlertStore).values()].filter(({ labels }) => ids.includes(alertId(labels)));
  }

  async #send<T>(handle: Handler<T>, client = 'user'): Promise<T | undefined> {
    const replica = this.#balancer.pick(`${client} ${this.#incident.alerts.join()}`);
    return replica && (await this.#balancer.send(replica, [], handle))?.body;
  }
}

function alertsOf(position: number, random: SeededRandom): readonly AlertSpec[] {
  const firedAtMs = random.integer(30, 120) * SECOND_MS;
  const resolvedAtMs = RESOLVED_BY_MS - random.integer(0, 240) * SECOND_MS;
  return ['i0', 'i1'].map((instance) => ({
    id: `Down/c${position}/${instance}`,
    severity: 'critical',
    firing: [[firedAtMs, resolvedAtMs]],
  }));
}

function planOf(generated: Plan, alerts: readonly AlertSpec[], offsetMs: number): Plan {
  const moved = <T extends { readonly atMs: number }>(each: T): T => ({
    ...each,
    atMs: each.atMs + offsetMs,
  });
  return {
    ...generated,
    senders: generated.senders.slice(0, 1).map((sender) => ({ ...sender, alerts })),
    sourceAlerts: [],
    faults: generated.faults.map(moved),
    disruptions: generated.disruptions.map(moved),
    endMs: RESOLVED_BY_MS + 2 * generated.settings.groupIntervalMs + 2 * MINUTE_MS,
  };
}

function configText({ settings }: Plan): string {
  return `
route:
  receiver: ops
  group_by: [cluster]
  group_wait: ${settings.groupWaitMs}ms
  group_interval: ${settings.groupIntervalMs}ms
  routes: [{ receiver: db, matchers: [team=db] }]
receivers:
  - { name: ops, webhook_configs: [{ url: http://ops/0 }] }
  - { name: db, webhook_configs: [{ url: http://db/0 }] }`;
}
