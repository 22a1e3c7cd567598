import { beforeAll, describe, expect, it, jest } from '@jest/globals';
import type { HistoryStore } from '../../../src/history/history-store.ts';
import { createAlertHash } from '../../../src/labels/alert-hash.ts';
import { NO_OVERRIDES } from '../mutations.ts';
import { Configurations } from '../replica/configuration.ts';
import type { Shared } from '../simulation.ts';
import { HOST_FEATURES, INCIDENT_FEATURES, TIMING_FEATURES } from './features.ts';
import { type BlackBoxOptions, simulateBlackBox } from './scenario.ts';

// CI runs the simulation at the lowest priority, so a test can wait minutes for the CPU.
jest.setTimeout(900_000);

let shared: Shared;
beforeAll(async () => {
  shared = { hash: await createAlertHash(), configurations: new Configurations() };
});

/** The seeds of this file have their situation only without the host and incident features, unless they name them. */
async function expectNoViolations(seed: number, options: BlackBoxOptions = {}): Promise<void> {
  const named = [...(options.only ?? []), ...(options.with ?? [])];
  const unnamed = [...HOST_FEATURES, ...INCIDENT_FEATURES].filter((each) => !named.includes(each));
  const without = [...(options.without ?? []), ...unnamed];
  const { violations, observations } = await simulateBlackBox(seed, shared, {
    ...options,
    without,
  });
  expect(violations).toEqual([]);
  expect(observations.deliveries).not.toEqual([]);
}

/** The named seeds have their situation only without these features. */
const BASIC = { without: TIMING_FEATURES };

// To reproduce a failure: npm run simulate -- --black-box --timeline --without host,incident --seed N [--database]
describe('a cluster behind a load balancer', () => {
  it.each([1, 5, 10, 16, 18, 19, 22])(
    'behaves like one server with gossip, seed %i',
    async (seed) => {
      await expectNoViolations(seed);
    },
  );

  it.each([33, 34, 35])('behaves like one server with a database, seed %i', async (seed) => {
    await expectNoViolations(seed, { database: true });
  });

  it.each([
    ['a replica restarts while a heartbeat is missing', 7012],
    ['a group is delivered in a digest', 50169],
    ['replicas compete for one rate limit', 100081],
    ['a balanced Prometheus cannot reach one replica', 100939],
    ["two replicas wait for a peer's slow request", 200942],
    ['a crash, a partition and an unreachable replica coincide', 400042],
    ['a replica has the escalation timer of an earlier firing', 410622],
    ['the only replica with a late resolution is replaced', 410675],
    ['an escalating alert meets a partition and a rate limit', 420506],
    ['an escalation timer resumes after a silence', 430092],
    ['a replica crashes during an escalation', 460022],
    ['a rollout, a partition and an unreachable replica coincide', 460151],
    ['responses are lost during a rollout that loses the disks', 470502],
    ['a partition, a rate limit and a rollout coincide', 470621],
    ['a balanced Prometheus cannot reach one replica during restarts', 480532],
    ['an escalation meets a one-way partition', 480605],
    ["a source's alert fires again after a missed resolution", 489557],
    ["a replica crashes before an alert's first notification", 492550],
    ['a short alert fires during a receiver outage', 496023],
    ['only a partitioned replica has the last heartbeat, and restarts', 498522],
    ['a receiver recovers from an inferred rate limit', 501559],
    ['a replica starts with an empty disk during a partition', 506082],
  ])('behaves like one server with gossip when %s, seed %i', async (_when, seed) => {
    await expectNoViolations(seed, BASIC);
  });

  it.each([
    ['all replicas are replaced after a silenced resolution', 201045],
    ['a peer crashes during a resolved notification', 201909],
    ["only a lapsed lease records a crashed peer's attempt", 410197],
    ['a crash and a database outage interrupt an escalation', 420234],
    ['an acknowledged escalation has an unknown outcome', 441726],
    ['crashes and a rollout meet a failing receiver', 442257],
    ['an alert resolves while its replica settles', 450214],
    ['a one-way partition separates escalating replicas', 450216],
    ['a rollout meets a slow receiver and a database outage', 460234],
    ['a rate-limited chat responds slowly', 472464],
    ['crashes and a rollout interrupt a silenced escalation', 485171],
    ["a replica starts during a peer's shutdown", 494742],
  ])('behaves like one server with a database when %s, seed %i', async (_when, seed) => {
    await expectNoViolations(seed, { ...BASIC, database: true });
  });

  it.each([
    ['failed', 'sent', 4, ['receiver-outages'], 'timeline claims a delivery'],
    ['unknown', 'failed', 3, ['receiver-outages', 'lost-responses'], 'timeline denies a delivery'],
  ] as const)(
    'fails the oracle if the history reports %s attempts as %s',
    async (outcome, wrong, seed, only, kind) => {
      const history = (store: HistoryStore): HistoryStore => {
        const read = store.alertFlushes.bind(store);
        store.alertFlushes = async (query) =>
          (await read(query)).map((flush) => ({
            ...flush,
            detail: flush.detail.replaceAll(`"outcome":"${outcome}"`, `"outcome":"${wrong}"`),
          }));
        return store;
      };
      const overrides = { ...NO_OVERRIDES, history };
      const { violations } = await simulateBlackBox(seed, shared, { only, overrides });
      expect(violations.map((each) => each.kind)).toContain(kind);
    },
  );

  it('fails the oracle if its replicas escalate too early', async () => {
    const overrides = { ...NO_OVERRIDES, escalationSpeedup: 4 };
    const { violations } = await simulateBlackBox(1, shared, { only: ['escalation'], overrides });
    expect(violations.map(({ kind }) => kind)).toContain('early escalation');
  });
});

// To reproduce a failure, add --only or --with.
describe('the timing features', () => {
  it.each([
    ['a single server crashes and loses posts', 12, { with: ['single-server'] }],
    [
      'an acknowledged alert fires again',
      1,
      { only: ['refiring', 'acknowledgements', 'escalation'] },
    ],
    [
      'senders crash around requests during other faults',
      1,
      { with: ['request-crashes', 'immediate-refiring'] },
    ],
    [
      'an acknowledged alert fires again with the same startsAt',
      2,
      { only: ['single-server', 'refiring', 'reused-starts-at', 'acknowledgements', 'escalation'] },
    ],
    [
      'the next startsAt precedes the acknowledgement',
      2,
      { only: ['single-server', 'refiring', 'skewed-sender', 'acknowledgements', 'escalation'] },
    ],
    [
      'an alert fires again before a peer has flushed its resolution',
      5,
      { only: ['immediate-refiring', 'slow-network', 'acknowledgements', 'escalation'] },
    ],
    [
      'a sender is behind during a receiver outage',
      5,
      { only: ['single-server', 'refiring', 'skewed-sender', 'receiver-outages'] },
    ],
    [
      'a notification precedes startsAt',
      11,
      { only: ['single-server', 'refiring', 'skewed-sender', 'receiver-outages'] },
    ],
    [
      'a second Prometheus resends an old resolution',
      7,
      { only: ['refiring', 'second-prometheus'] },
    ],
    ['a paused replica reads a resolution late', 2, { only: ['immediate-refiring', 'pauses'] }],
    [
      'a starved replica reads a resolution late',
      3,
      { only: ['immediate-refiring', 'starvation'] },
    ],
    ['a starved replica reads a firing late', 5, { only: ['refiring', 'starvation'] }],
    ['a partition heals after an unknown outcome', 1, { only: ['refiring', 'failing-gateway'] }],
    [
      'one side of a partition misses a resolution',
      2,
      { only: ['immediate-refiring', 'long-partition'] },
    ],
    ['one replica cannot reach the receivers', 2, { only: ['refiring', 'unreachable-receiver'] }],
    [
      'a paused replica reads an acknowledgement late',
      3,
      {
        only: [
          'refiring',
          'immediate-refiring',
          'pauses',
          'starvation',
          'acknowledgements',
          'escalation',
        ],
      },
    ],
    [
      'a replica starts an escalation timer while it cannot find its peers',
      720061,
      { database: true },
    ],
    ['a peer changes an escalation timer during a pause', 720068, { database: true }],
    [
      'an acknowledgement is replicated after a pause',
      1,
      { with: ['immediate-refiring', 'lost-responses', 'acknowledgements', 'escalation'] },
    ],
    [
      'a single server crashes again before it has noted the first crash',
      5,
      { with: ['single-server', 'refiring', 'acknowledgements', 'escalation', 'receiver-outages'] },
    ],
    ['one integration is rate limited while an alert fires again', 743093, { database: true }],
    ['replicas get an undelivered resolution at different times', 743112, {}],
    ["a starved replica reads a source's abandoned request", 811008, { database: true }],
    ['a partition begins between a resolution and the next firing', 820098, {}],
    ["a paused replica reads its peers' messages late", 830254, {}],
    ["a paused replica's flush times out after a peer has delivered it", 830269, {}],
    ['an alert resolves while two peers wait for a slow receiver', 830344, {}],
    [
      'a paused replica reads a resend after the resolved alert was collected',
      845332,
      { database: true },
    ],
    ['a resolution is resent while a restarted replica settles', 845356, { database: true }],
    ['a paused replica reads a whole firing that its peers have notified', 840500, {}],
    ['a paused replica reads a lease whose release was dropped', 840513, {}],
    ['a restored alert resolves and fires again with the same start', 855365, { database: true }],
    [
      'only the notification log carries a resolution across a partition',
      855454,
      { database: true },
    ],
    ['two senders with different lifetimes reuse their starts', 875475, { database: true }],
  ] as const)('cause no violation when %s, seed %i', async (_when, seed, options) => {
    await expectNoViolations(seed, options);
  });

  describe.each([
    {
      when: 'a single server is killed while it sends a resolution',
      seed: 2,
      only: ['single-server', 'immediate-refiring', 'request-crashes'],
      bug: 'the attempt is not written to disk first',
      mutation: { writesAhead: false },
    },
    {
      when: 'a replica is killed just after it has sent a resolution',
      seed: 19,
      only: ['immediate-refiring', 'request-crashes', 'lost-disks'],
      bug: 'the released lease carries no log entry',
      mutation: { mergesReleasedEntries: false },
    },
  ] as const)('when $when, seed $seed', ({ seed, only, bug, mutation }) => {
    it('the next firing is notified', async () => {
      await expectNoViolations(seed, { only });
    });

    it(`the oracle reports a lost page if ${bug}`, async () => {
      const overrides = { ...NO_OVERRIDES, ...mutation };
      const { violations } = await simulateBlackBox(seed, shared, { only, overrides });
      expect(violations.map(({ kind }) => kind)).toContain('lost');
    });
  });
});

describe('the host features', () => {
  it.each([
    ["a single server's disk hangs", 32, { only: ['single-server', 'refiring', 'disk-faults'] }],
    [
      'a single server starts on a read-only disk',
      1,
      {
        only: [
          'single-server',
          'sources',
          'acknowledgements',
          'escalation',
          'rollouts',
          'disk-faults',
        ],
      },
    ],
    [
      'a user acknowledges while the disk hangs',
      11,
      {
        only: [
          'single-server',
          'sources',
          'acknowledgements',
          'escalation',
          'rollouts',
          'disk-faults',
        ],
      },
    ],
    ['a disk fault meets a rollout', 2, { only: ['sources', 'rollouts', 'disk-faults'] }],
    [
      'a database fault meets a rollout',
      1,
      { only: ['sources', 'acknowledgements', 'rollouts', 'database-faults'], database: true },
    ],
    [
      "a replica's clock is 45 seconds ahead",
      6,
      { only: ['sources', 'acknowledgements', 'escalation', 'clock-skew'] },
    ],
    [
      'a source posts to a replica whose clock is two minutes behind',
      1,
      { only: ['sources', 'acknowledgements', 'escalation', 'clock-skew'] },
    ],
  ] as const)('cause no violation when %s, seed %i', async (_when, seed, options) => {
    await expectNoViolations(seed, options);
  });
});

describe('an incident whose alerts and route change', () => {
  const only = ['escalation', ...INCIDENT_FEATURES] as const;

  it.each([1, 2, 3, 5, 8, 9, 11])(
    'reaches each step on time on one server, seed %i',
    async (seed) => {
      await expectNoViolations(seed, { only: [...only, 'single-server'] });
    },
  );

  it.each([
    [1, false],
    [2, false],
    [4, true],
  ])('reaches each step on time during a rollout, seed %i, database %s', async (seed, database) => {
    await expectNoViolations(seed, {
      only: [...only, 'acknowledgements', 'rollouts', 'lost-disks'],
      database,
    });
  });

  it('does not call early if an alert fires again while a peer sends its resolution', async () => {
    const features = [
      'escalation',
      'escalation-steps',
      'acknowledgements',
      'immediate-refiring',
      'unreachable-receiver',
    ] as const;
    await expectNoViolations(9400017, { only: features });
  });

  it.each([
    [4, 'early escalation'],
    [0.8, 'late step'],
  ])('fails the oracle if the steps run at %d times the speed', async (escalationSpeedup, kind) => {
    const overrides = { ...NO_OVERRIDES, escalationSpeedup };
    const options = { only: [...only, 'single-server'], overrides } as const;
    const { violations } = await simulateBlackBox(3, shared, options);
    expect(violations.map((each) => each.kind)).toContain(kind);
  });
});
