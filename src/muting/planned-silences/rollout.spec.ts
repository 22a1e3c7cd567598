import { beforeEach, describe, expect, it } from '@jest/globals';
import { resultOf } from '../../base/testing/run-steps.ts';
import { testFlags } from '../../base/testing/test-flags.ts';
import { createMatcher } from '../../labels/matchers/matcher.ts';
import { msToNs, type SilenceRecord } from '../../state/records/records.ts';
import type { Silences } from '../silences/silences.ts';
import { aRecord, aSilence, equal, openSilences } from '../silences/testing/a-silence.ts';
import { PlannedSilenceReconciler } from './reconciler.ts';
import type { Plan, PlannedSilence } from './schema.ts';

const SECOND = 1000;
const MINUTE = 60_000;
const DAY = 86_400_000;
const START = Date.parse('2026-03-01T10:20:07Z');
const RETENTION = 5 * DAY;

let nowMs: number;
let replicas: Replica[];
let inFlight: { readonly to: Replica; readonly record: SilenceRecord }[];

/** Gossip takes one second; a replica plans every minute, counted from its start. */
class Replica {
  silences: Silences = openSilences().silences;
  reconciler!: PlannedSilenceReconciler;
  readonly audit: string[] = [];
  startedAtMs = 0;

  constructor(file: readonly PlannedSilence[]) {
    replicas.push(this);
    this.restart(file);
  }

  restart(file: readonly PlannedSilence[], disk = Array.from(this.silences.records())): void {
    const { silences, logger } = openSilences({ retentionMs: RETENTION });
    this.silences = silences;
    this.startedAtMs = nowMs;
    silences.restore(disk, nowMs);
    const peers = (): Replica[] => replicas.filter((each) => each !== this);
    silences.onChange((record) => inFlight.push(...peers().map((to) => ({ to, record }))));
    this.reconciler = new PlannedSilenceReconciler(
      silences,
      testFlags({ dataRetentionMs: RETENTION }),
      logger,
    );
    this.reconciler.onChange(({ comment }, change) => this.audit.push(`${change} ${comment}`));
    this.reload(file);
    for (const peer of peers())
      for (const record of peer.silences.records()) inFlight.push({ to: this, record });
  }

  reload(file: readonly PlannedSilence[]): void {
    const isInside = (ms: number): boolean => ms % DAY < DAY * 0.75;
    this.reconciler.replace({ silences: file, recurrence: () => ({ isInside, stepMs: DAY / 24 }) });
    this.plan();
  }

  plan(): void {
    resultOf(this.reconciler.write(nowMs));
  }

  records(state: 'active' | 'pending' = 'active'): SilenceRecord[] {
    const found = this.silences.query({ states: new Set([state]), filter: [] }, nowMs);
    return found.map(({ record }) => record);
  }

  get active(): string {
    const names = this.records().map(({ comment }) => comment);
    return names.sort().join();
  }
}

function advance(ms: number, everySecond: () => void = () => undefined): void {
  for (const endMs = nowMs + ms; nowMs < endMs;) {
    nowMs += SECOND;
    for (const { to, record } of inFlight.splice(0)) to.silences.merge(record, nowMs);
    for (const each of replicas) if ((nowMs - each.startedAtMs) % MINUTE === 0) each.plan();
    everySecond();
  }
}

function cluster(file: readonly PlannedSilence[]): [Replica, Replica, Replica] {
  const started: [Replica, Replica, Replica] = [
    new Replica(file),
    new Replica(file),
    new Replica(file),
  ];
  advance(5 * SECOND);
  return started;
}

function expectActive(names: string): void {
  expect(replicas.map(({ active }) => active)).toEqual(replicas.map(() => names));
}

beforeEach(() => {
  nowMs = START;
  replicas = [];
  inFlight = [];
});

describe.each<[string, Plan]>([
  ['without an end', { kind: 'open' }],
  ['with an end', { kind: 'open', endsAtMs: START + 90 * DAY }],
  ['with a start and an end', { kind: 'once', startsAtMs: START, endsAtMs: START + 90 * DAY }],
  ['that recurs', { kind: 'intervals', names: ['daytime'] }],
])('a planned silence %s', (_title, plan) => {
  const silence = (name: string): PlannedSilence => {
    const matchers = [createMatcher('=', 'cluster', name)];
    return { name, matchers, plan, comment: name, createdBy: 'tocsin' };
  };
  const OLD = [silence('old')];
  const NEW = [silence('new')];

  it('expires at a restart without it, and returns at a restart with it', () => {
    const server = new Replica(OLD);
    advance(MINUTE);
    server.restart([]);
    expect([...server.records(), ...server.records('pending')]).toEqual([]);
    expect(server.audit).toContain('expire silence old');
    nowMs += 2 * DAY;
    server.restart(OLD);
    expectActive('old');
  });

  it.each(['restart', 'restart with an empty disk', 'reload'])(
    'is replaced without a gap by a rolling %s',
    (how) => {
      for (const each of cluster(OLD)) {
        if (how === 'reload') each.reload(NEW);
        else each.restart(NEW, how === 'restart' ? undefined : []);
        advance(SECOND);
        advance(200 * SECOND, () => {
          for (const { active } of replicas) expect(active).toContain('new');
        });
      }
      advance(5 * MINUTE, () => expectActive('new'));
    },
  );

  it('survives the restart of a replica that still has the old file', () => {
    const [first, second] = cluster([]);
    first.restart(NEW);
    advance(10 * SECOND);
    second.restart([]);
    advance(2 * SECOND);
    const audited = replicas.flatMap(({ audit }) => audit);
    advance(10 * MINUTE, () => expectActive('new'));
    expect(replicas.flatMap(({ audit }) => audit)).toEqual(audited);
  });

  it('expires once the last replica that plans it is gone', () => {
    const [first, second] = cluster(OLD);
    for (const each of [first, second]) each.restart([]);
    advance(5 * MINUTE);
    expectActive('old');
    replicas.pop();
    first.audit.length = 0;
    advance(90 * SECOND);
    expectActive('');
    advance(MINUTE);
    expect(first.audit).toContain('expire silence old');
  });

  it.each([0, 1, 30])('stays expired if a user expires it %i s after a retraction', async (s) => {
    const [first, second] = cluster([]);
    first.restart(NEW);
    advance(55 * SECOND + s * SECOND);
    await second.silences.expire(second.records()[0]?.id ?? '', nowMs);
    advance(2 * SECOND);
    for (const each of replicas) {
      each.restart(NEW);
      advance(2 * MINUTE, () => expectActive(''));
    }
  });

  it('that is named over HTTP survives restarts, and expires when deleted', async () => {
    const [first, second] = cluster(OLD);
    await first.reconciler.named.put(silence('named'), nowMs);
    first.plan();
    advance(SECOND);
    for (const each of replicas) {
      each.restart([], each === second ? [] : undefined);
      advance(2 * MINUTE);
    }
    expectActive('named');
    await second.reconciler.named.remove('named', nowMs);
    second.plan();
    advance(3 * MINUTE, () => expectActive(''));
  });

  it('does not expire a copy made by a user', async () => {
    const server = new Replica(OLD);
    const copy = { ...server.records()[0], id: '', comment: 'copy' };
    await server.silences.set(aSilence(copy), nowMs);
    server.restart([]);
    advance(3 * MINUTE, () => expectActive('copy'));
  });
});

it('expires a planned silence stored by an earlier release', () => {
  const stored = aRecord({
    id: '5c1e0f3a-7b2d-8e4f-9a6b-0c1d2e3f4a5b',
    matcherSets: [[equal('cluster', 'old')]],
    endsAtNs: msToNs(START + 90 * DAY),
    expiresAtNs: msToNs(START + 95 * DAY),
    annotations: { 'tocsin/planned': 'old' },
  });
  const server = new Replica([]);
  server.restart([], [stored]);
  expect(server.silences.get(stored.id, nowMs)?.state).toBe('expired');
});
