// The contract of every record kind, run against the shipped modules.
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { backup, DatabaseSync } from 'node:sqlite';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { Registry } from '@prometheus-io/client';
import type { SenderRecord } from '../../alerts/expected/sender-kind.ts';
import type { SourceAlertRecord } from '../../alerts/sharing/source-alert-kind.ts';
import { DAY_MS, HOUR_MS } from '../../base/duration.ts';
import type { ManualClock } from '../../base/testing/manual-clock.ts';
import { MemoryLogger } from '../../base/testing/memory-logger.ts';
import { SeededRandom } from '../../base/testing/seeded-random.ts';
import { WatchedClock } from '../../base/time/watched-clock.ts';
import { ClusterConnection } from '../../cluster/cluster-connection.ts';
import { ClusterMetrics } from '../../cluster/cluster.metrics.ts';
import { DatabaseCluster } from '../../cluster/database/database-cluster.ts';
import { TestNetwork } from '../../cluster/link/testing/test-network.ts';
import { ClusterKey } from '../../cluster/records/cluster-key.ts';
import { Records } from '../../cluster/records/records.ts';
import type { DigestRecord } from '../../on-call/acknowledgements/digest-groups.ts';
import type { Acknowledgement } from '../../on-call/acknowledgements/acknowledgement.ts';
import type { IncidentRecord } from '../../on-call/escalation/incident-kind.ts';
import type { GroupClocks } from '../../on-call/escalation/legacy/clock-kind.ts';
import type { Reassignment } from '../../on-call/escalation/reassignment-kind.ts';
import type { EscalationRequest } from '../../on-call/escalation/request-kind.ts';
import type { Override } from '../../on-call/schedules/override-kind.ts';
import { NotifierAdapter } from '../../receivers/notifier-adapter.ts';
import { NOTHING_STORED, type StoredState } from '../../state/change.ts';
import { stateFile } from '../../state/state-files.ts';
import { type EncodedRecord, NEVER_NS } from '../../state/records/encoded-record.ts';
import { encodeStored } from '../../state/records/record-changes.ts';
import { msToNs } from '../../state/records/records.ts';
import { MemoryConnection, MemoryDatabase } from '../../state/shared/testing/memory-database.ts';
import { aNotification, aSilence } from '../../state/testing/changes.ts';
import { MemoryDisk, MemoryStore } from '../../state/testing/memory-store.ts';
import { openTestState, takeAll } from '../../state/testing/open-test-state.ts';
import { copyState } from '../copy-state.ts';
import { type Application, startApplication } from '../lifecycle.ts';
import { configOf, createTestApp } from '../testing/test-app.ts';

const NOW_MS = new TestNetwork('gossip').clock.now();
const END_MS = NOW_MS + 3_600_000;
/** No sample may outlive this. */
const LAST_EXPIRY_MS = END_MS + 366 * DAY_MS;

/** One record of each kind, by name. */
const SAMPLES: Readonly<Record<string, object>> = {
  silence: aSilence('4f1b', {
    startsAtNs: msToNs(NOW_MS),
    updatedAtNs: msToNs(NOW_MS),
    endsAtNs: msToNs(END_MS),
    expiresAtNs: msToNs(END_MS),
  }),
  notification: aNotification('{}:{alertname="磁盘已满"}', {
    timestampNs: msToNs(NOW_MS),
    expiresAtNs: msToNs(END_MS),
  }),
  'shift-notice': {
    schedule: '运维',
    notice: 'check',
    member: 'Zoë',
    startsAtMs: NOW_MS,
    endsAtMs: END_MS - 86_400_000,
    dueAtMs: NOW_MS,
    confirmation: { by: 'Zoë', via: 'call', atMs: NOW_MS },
  },
  announcement: { key: '5f0d4c559d0e3f6a', atMs: END_MS - 30 * 86_400_000 },
  acknowledgement: {
    id: '0b9e6c1a-5f0d-4c55-9d0e-3f6a1b2c3d4e',
    alerts: ['00000000000000ff'],
    firedBeforeMs: NOW_MS,
    by: 'Zoë',
    via: 'page',
    comment: '正在处理',
    atMs: NOW_MS,
    untilMs: END_MS,
    changedAtMs: NOW_MS,
  } satisfies Acknowledgement,
  'event-delivery': {
    receiver: '运维',
    index: 0,
    id: '5f0d4c55',
    subject: 'schedule db',
    atMs: NOW_MS,
    event: { id: '5f0d4c55', type: 'on_call_changed', at: '', schedule: 'db', member: 'Zoë' },
  },
  'reported-member': { receiver: '运维', schedule: 'db', member: 'Zoë', atMs: NOW_MS },
  'answered-incident': { group: '5f0d4c55', isAnswered: true, atMs: NOW_MS },
  'phone-line': { line: '5f0d4c55', callId: '9d0e3f6a', atMs: NOW_MS, busyCalls: 1 },
  'call-report': { id: '9d0e3f6a', outcome: 'busy', atMs: NOW_MS, expiresAtMs: END_MS },
  'contact-health': {
    contact: 'Zoë/call/http[0]',
    atMs: END_MS - 90 * 86_400_000,
    failure: { sinceMs: NOW_MS, message: '号码无效', isPermanent: true },
    callId: '9d0e3f6a',
  },
  'test-call': { id: '9d0e3f6a', destination: '5f0d4c55', person: 'Zoë', atMs: END_MS - HOUR_MS },
  'escalation-request': {
    fingerprint: '00000000000000ff',
    step: 'ops/call/backup:运维',
    firedBeforeMs: NOW_MS,
    acknowledgements: [],
    digest: '5f0d4c559d0e3f6a',
    by: 'Zoë',
    atMs: END_MS - 5 * 86_400_000,
  } satisfies EscalationRequest,
  reassignment: {
    fingerprint: '00000000000000ff',
    firedBeforeMs: NOW_MS,
    acknowledgements: [],
    digest: '5f0d4c559d0e3f6a',
    by: 'Zoë',
    atMs: END_MS - 31 * 86_400_000,
    target: 'team:数据库',
    note: '主从延迟',
    isHome: false,
    hasReturned: true,
    changedAtMs: NOW_MS,
    clockId: '10.0.0.2:9094',
  } satisfies Reassignment,
  incident: {
    key: '7seZKI1lTDTrLKx2',
    version: END_MS - 5 * 86_400_000 + 1,
    changedAtMs: END_MS - 5 * 86_400_000,
    clockId: '10.0.0.2:9094',
    groupKey: '{}:{alertname="磁盘已满"}',
    steps: new Map([['ops/call/backup:运维', { position: 1, channel: 'call' }]]),
    chainLength: 3,
    incident: new Map([
      [
        'ops/call/backup:运维',
        {
          arrivals: new Map([
            [
              '00000000000000ff',
              {
                kind: 'running',
                atMs: NOW_MS,
                sinceMs: NOW_MS + 1,
                revision: 2,
                resumedAtMs: NOW_MS + 2,
                isFlap: false,
              },
            ],
          ]),
          timers: new Map([
            ['d0 ops/fallback', { kind: 'running', sinceMs: NOW_MS, stoppedAtMs: 0 }],
          ]),
          cause: {
            from: 'ops',
            unless: 'acknowledged',
            afterMs: 300_000,
            atMs: NOW_MS,
            requestedBy: 'Zoë',
          },
        },
      ],
    ]),
  } satisfies IncidentRecord,
  'escalation-clocks': {
    group: '9f2c4e0d7a1b3c5e9f2c4e0d7a1b3c5e',
    changedAtMs: NOW_MS,
    clocks: [
      { fingerprint: '00000000000000ff', firingSinceMs: NOW_MS, revision: 0, sinceMs: NOW_MS },
    ],
  } satisfies GroupClocks,
  'digest-groups': {
    id: '0f'.repeat(12),
    groups: ['1a'.repeat(8), '2b'.repeat(8)],
    changedAtMs: NOW_MS,
    expiresAtMs: END_MS,
  } satisfies DigestRecord,
  'heartbeat-sender': {
    expected: 'prometheus',
    labels: { cluster: '华东-1' },
    isDeleted: false,
    changedAtMs: NOW_MS,
    expiresAtMs: END_MS,
  } satisfies SenderRecord,
  'schedule-override': {
    schedule: 'db',
    id: 'swap',
    member: '小李',
    startsAtMs: NOW_MS,
    endsAtMs: END_MS,
    createdBy: 'Zoë',
    comment: '',
    createdAtMs: NOW_MS,
    isDeleted: false,
    changedAtMs: NOW_MS,
    expiresAtMs: END_MS,
  } satisfies Override,
  'cluster-key': { secret: '9d0e3f6a', expiresAtMs: END_MS },
  'session-key': { id: '5f0d4c55', secret: '9d0e3f6a', expiresAtMs: END_MS },
  'session-revocation': { id: '5f0d4c55.9d0e3f6a', expiresAtMs: END_MS },
  'shift-quarter': {
    schedule: '运维',
    startsAtMs: 0,
    expiresAtMs: END_MS,
    version: 0,
    changes: '',
    pages: '',
  },
  'shift-uptime': { startsAtMs: NOW_MS, endsAtMs: NOW_MS, expiresAtMs: END_MS },
  'override-retention': { atMs: NOW_MS, expiresAtMs: END_MS },
  'source-alert': {
    summary: {
      key: 255,
      version: NOW_MS,
      status: 'resolved',
      firing: { sinceMs: NOW_MS, afterMs: 0, hasEnded: false },
      senderTimes: {},
      endsAtMs: NOW_MS,
      isReplicaTime: true,
      isStored: false,
    },
    endedIdentity: 'zabbix/id/9',
    expiresAtMs: END_MS,
  } satisfies SourceAlertRecord,
};

const FROM_LATER_RELEASE: EncodedRecord = {
  kind: 'from-later-release',
  id: 'one',
  version: 1n,
  expires: NEVER_NS,
  body: Uint8Array.of(0, 255),
};

interface Replica {
  readonly app: Application;
  readonly disk: MemoryDisk;
  readonly store: MemoryStore;
}

async function start(
  clock: ManualClock,
  stored = NOTHING_STORED,
  cluster = new ClusterConnection(),
): Promise<Replica> {
  const disk = new MemoryDisk();
  const store = new MemoryStore({ disk, clock, commitMs: () => 0 });
  const config = configOf(clock, 'route: { receiver: r }\nreceivers: [{ name: r }]');
  const app = await createTestApp({
    clock: new WatchedClock(clock),
    config: { load: () => Promise.resolve(config) },
    notifiers: new NotifierAdapter(),
    storage: {
      store,
      opening: { how: 'clean', take: () => stored },
      directory: undefined,
      file: () => ({ read: () => undefined, write: () => Promise.resolve() }),
    },
    cluster,
  });
  await Promise.all([startApplication(app), clock.advance(0)]);
  return { app, disk, store };
}

/** Connects a replica that cannot reach any peer directly. */
async function connect(
  name: string,
  database: MemoryDatabase,
  clock: ManualClock,
): Promise<ClusterConnection> {
  const shared = new DatabaseCluster(
    { name, address: `http://${name}:9093/`, peerTimeoutMs: 15_000, settleTimeoutMs: 60_000 },
    {
      clock,
      random: new SeededRandom(1),
      logger: new MemoryLogger(),
      metrics: new ClusterMetrics(new Registry(), name),
      database: new MemoryConnection(database, {
        clock,
        delayMs: () => 1,
        refusal: () => undefined,
      }),
      file: { read: () => undefined, write: () => Promise.resolve() },
      post: () => Promise.reject(new Error('connection refused')),
    },
  );
  await Promise.all([shared.load(), clock.advance(100)]);
  return new ClusterConnection(shared.cluster, shared);
}

function addSamples({ app }: Replica): void {
  for (const { kind, set } of app.get(Records).registrations) {
    const sample = SAMPLES[kind.name];
    if (sample === undefined) throw new Error(`record kind "${kind.name}" has no sample`);
    set.merge(sample, NOW_MS);
  }
}

/** The encoded records in memory, by kind. */
function recordsOf({ app }: Replica): Record<string, string[]> {
  return Object.fromEntries(
    Array.from(app.get(Records).registrations, ({ kind, set }) => [
      kind.name,
      Array.from(set.values(), (record) => Buffer.from(kind.encode(record)).toString('hex')),
    ]),
  );
}

let root: string;
let origin: Replica;
let expected: Record<string, string[]>;

beforeAll(async () => {
  root = mkdtempSync(join(tmpdir(), 'tocsin-records-'));
  const { clock } = new TestNetwork('gossip');
  origin = await start(clock);
  addSamples(origin);
  await clock.advance(2000);
  expected = recordsOf(origin);
  const { store } = await openTestState(join(root, 'origin'));
  await store.commit([...origin.store.commits, [{ kind: 'record', record: FROM_LATER_RELEASE }]]);
  await store.close();
});
afterAll(() => rmSync(root, { recursive: true }));

async function readStore(name: string): Promise<StoredState> {
  const { opening, store } = await openTestState(join(root, name));
  const stored = takeAll(opening);
  await store.close();
  return stored;
}

async function expectAllIn(name: string): Promise<void> {
  const stored = await readStore(name);
  expect(recordsOf(await start(new TestNetwork('gossip').clock, stored))).toEqual(expected);
  const unknown = stored.records.find(({ kind }) => kind === FROM_LATER_RELEASE.kind);
  expect([...(unknown?.body ?? [])]).toEqual([0, 255]);
}

describe('every record kind', () => {
  it('has a sample that it accepts', () => {
    const counts = Object.entries(expected).map(([name, records]) => [name, records.length]);
    expect(counts.sort()).toEqual(
      Object.keys(SAMPLES)
        .map((name) => [name, 1])
        .sort(),
    );
  });

  it('survives a restart', () => expectAllIn('origin'));

  it('is in a backup of state.db', async () => {
    const target = stateFile(join(root, 'backup'));
    mkdirSync(dirname(target), { recursive: true });
    const source = new DatabaseSync(stateFile(join(root, 'origin')), { readOnly: true });
    await backup(source, target);
    source.close();
    await expectAllIn('backup');
  });

  it('is copied by state copy', async () => {
    const unreadable: string[] = [];
    await copyState({
      from: join(root, 'origin'),
      to: join(root, 'copy'),
      unread: (what) => unreadable.push(what),
      reached: () => undefined,
    });
    expect(unreadable).toEqual([]);
    await expectAllIn('copy');
  });

  it('is rewritten after corruption', async () => {
    const { clock } = new TestNetwork('gossip');
    const stored = await readStore('origin');
    const { store, disk } = await start(clock, stored);
    store.damage();
    // An idle server notices at its next commit, within a minute.
    await clock.advance(80_000);
    const kindsOf = (state: StoredState): string[] =>
      encodeStored(state)
        .map(({ kind }) => kind)
        .sort();
    expect(kindsOf(disk.stored)).toEqual(kindsOf(stored));
  });

  it('expires from memory and disk by periodic maintenance alone', async () => {
    const { clock } = new TestNetwork('gossip');
    const replica = await start(clock);
    addSamples(replica);
    await clock.advance(2000);
    // PostgreSQL deletes a record by this expiry, whatever the replicas do.
    const stored = encodeStored(replica.disk.stored);
    expect(stored).toHaveLength(Object.keys(SAMPLES).length);
    const late = stored.filter(({ expires }) => expires > msToNs(LAST_EXPIRY_MS));
    expect(late.map(({ kind }) => kind)).toEqual([]);

    // An unsent webhook event is dropped after a day, and its record expires a day after that.
    clock.step(2 * DAY_MS);
    await clock.advance(HOUR_MS);
    clock.step(LAST_EXPIRY_MS - clock.now());
    await clock.advance(HOUR_MS);
    expect(Object.values(recordsOf(replica)).flat()).toEqual([]);
    expect(encodeStored(replica.disk.stored)).toEqual([]);
  });

  it('reaches a replica that joins with an empty disk, unless it is retired', async () => {
    const network = new TestNetwork('gossip');
    const join = (name: string): Promise<Replica> =>
      start(network.clock, NOTHING_STORED, new ClusterConnection(network.create(name).cluster));
    addSamples(await join('a'));
    await network.clock.advance(5000);
    const joined = await join('b');
    await network.clock.advance(5000);
    expect(recordsOf(joined)).toEqual({ ...expected, 'escalation-clocks': [] });
    expect(encodeStored(joined.disk.stored)).toHaveLength(Object.keys(SAMPLES).length - 1);
  });

  it('is loaded from a shared database onto an empty disk', async () => {
    const { clock } = new TestNetwork('database');
    const database = new MemoryDatabase(clock);
    addSamples(await start(clock, NOTHING_STORED, await connect('a', database, clock)));
    await clock.advance(1000);
    const next = await start(clock, NOTHING_STORED, await connect('b', database, clock));
    expect(recordsOf(next)).toEqual(expected);
  });
});

it('creates one cluster key once replicas are linked, and keeps it when it is renewed', async () => {
  const network = new TestNetwork('gossip');
  const join = (name: string): Promise<Replica> =>
    start(network.clock, NOTHING_STORED, new ClusterConnection(network.create(name).cluster));
  const secretOf = ({ app }: Replica): string | undefined => app.get(ClusterKey).secret;
  const a = await join('a');
  await network.clock.advance(30_000);
  expect(secretOf(a)).toBeUndefined();

  const b = await join('b');
  await network.clock.advance(30_000);
  const secret = secretOf(a);
  expect(secret).toHaveLength(43);
  for (let i = 0; i < 2; i++) {
    network.clock.step(40 * DAY_MS);
    await network.clock.advance(120_000);
  }
  const restarted = await start(network.clock, b.disk.stored);
  expect([a, b, restarted].map(secretOf)).toEqual([secret, secret, secret]);
});
