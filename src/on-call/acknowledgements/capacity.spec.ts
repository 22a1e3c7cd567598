import { beforeEach, describe, expect, it } from '@jest/globals';
import { Registry } from '@prometheus-io/client';
import type { AlertStore } from '../../alerts/alert-store.ts';
import type { Alert } from '../../alerts/alert.ts';
import { AlertBuilder } from '../../alerts/testing/builders.ts';
import { MemoryLogger } from '../../base/testing/memory-logger.ts';
import { stub } from '../../base/testing/stub.ts';
import { testFlags } from '../../base/testing/test-flags.ts';
import type { UuidGenerator } from '../../base/uuid-generator.ts';
import type { WatchedClock } from '../../base/time/watched-clock.ts';
import { ClusterConnection } from '../../cluster/cluster-connection.ts';
import { stubRecords } from '../../cluster/testing/stub-records.ts';
import type { Acknowledgement } from './acknowledgement.ts';
import { AcknowledgementsMetrics } from './acknowledgements.metrics.ts';
import { Acknowledgements } from './acknowledgements.ts';
import { LIMIT_EXCEEDED, LIMITS } from './capacity.ts';
import type { Weight } from './weight.ts';

const HOUR = 3_600_000;
const NOW = Date.parse('2026-03-01T02:00:00Z');
const builder = new AlertBuilder(NOW);
const alert = (instance: string): Alert => ({
  ...builder.alert({ labels: { alertname: '磁盘已满', instance } }),
  endsAtMs: NOW + 100 * HOUR,
});
const [A, B, C, D] = [alert('a'), alert('b'), alert('c'), alert('d')];
const PODS = Array.from({ length: 100 }, (_, i) => alert(`pod-${i}`));
const ANN = { by: 'ann', via: 'api', comment: '', forMs: 12 * HOUR, alerts: [A, B] } as const;

/** The alerts in the store. */
let firing: readonly Alert[];
/** Of the replica that was opened last. */
let logger: MemoryLogger;
let registry: Registry;

function open(limits: Partial<Weight> = {}, storeSize = 0): Acknowledgements {
  [logger, registry] = [new MemoryLogger(), new Registry()];
  let ids = 0;
  const journal = {
    save: () => Promise.resolve(true),
    keep: () => undefined,
    remove: () => undefined,
  };
  return new Acknowledgements(
    stubRecords(journal),
    stub<AlertStore>({ values: () => firing.values(), size: storeSize }),
    stub<UuidGenerator>({ next: () => `id-${++ids}` }),
    new AcknowledgementsMetrics(registry),
    testFlags({ dataRetentionMs: 120 * HOUR }),
    new ClusterConnection(),
    stub<WatchedClock>({ onStep: () => undefined }),
    logger,
    { ...LIMITS, ...limits },
  );
}

function stored(
  id: string,
  alerts: readonly Alert[],
  over: Partial<Acknowledgement> = {},
): Acknowledgement {
  return {
    id,
    alerts: alerts.map(({ labels }) => labels.fingerprint).sort(),
    firedBeforeMs: NOW,
    by: 'bob',
    via: 'api',
    comment: '',
    atMs: NOW - HOUR,
    changedAtMs: NOW - HOUR,
    ...over,
  };
}

let all: Acknowledgements;
beforeEach(() => {
  firing = [A, B, C, D, ...PODS];
  all = open();
});

it('has room to acknowledge every stored alert once, whatever the heap share', async () => {
  const storm = { ...ANN, alerts: PODS };
  await expect(open({ bytes: 2000 }).add(storm, NOW)).rejects.toThrow('heap limit');
  expect((await open({ bytes: 2000 }, PODS.length).add(storm, NOW))?.alerts).toHaveLength(100);
});

describe('more acknowledgements from before startup than the heap share holds', () => {
  const bytes = 50_000;
  const active = PODS.map((pod, i) => stored(`old-${i}`, [pod]));
  const ended = active.map((each) => ({ ...each, untilMs: NOW - 1 }));

  it.each([
    ['active ones on disk', active, []],
    ['ended ones on disk', ended, []],
    ['ended ones of a peer', [], ended],
  ])('are all kept, and leave room for a new one: %s', async (_title, onDisk, ofPeer) => {
    all = open({ bytes });
    all.restore(onDisk, NOW);
    for (const each of ofPeer) all.merge(each, NOW);
    all.collect(NOW, firing);
    await all.add(ANN, NOW);
    all.collect(NOW, firing);
    expect([all.size, logger.lines]).toEqual([101, []]);
  });

  it('give way to many new ones, which is logged and counted', async () => {
    all = open({ bytes });
    all.restore(ended, NOW);
    for (const pod of PODS.slice(0, 50)) await all.add({ ...ANN, alerts: [pod] }, NOW);
    all.collect(NOW, firing);
    expect(all.size).toBe(103);
    expect(await registry.metrics()).toContain('tocsin_acknowledgements_deleted_early_total 47');
    expect(logger.lines).toMatchObject([{ level: 'warn', fields: { share: 'acknowledgements' } }]);
  });
});

describe('a repeated acknowledgement', () => {
  it('extends the existing one, at peers too', async () => {
    const peer = open();
    all.onChange((each) => peer.merge(each, each.changedAtMs));
    for (let minute = 0; minute <= 300; minute++) await all.add(ANN, NOW + minute * 60_000);
    for (const replica of [all, peer]) {
      expect(replica.size).toBe(1);
      expect(replica.of(B, NOW + 16 * HOUR)).toMatchObject({ atMs: NOW, untilMs: NOW + 17 * HOUR });
    }
  });

  it('never shortens it, and can remove its end', async () => {
    await all.add(ANN, NOW);
    expect((await all.add({ ...ANN, forMs: HOUR }, NOW + 1))?.untilMs).toBe(NOW + 12 * HOUR);
    await all.add({ ...ANN, forMs: 0 }, NOW + 2);
    expect(all.of(A, NOW + 50 * HOUR)).toBeDefined();
    expect(all.size).toBe(1);
  });

  it.each([
    ['author', { by: 'bob' }],
    ['comment', { comment: 'rolling back' }],
    ['set of alerts', { alerts: [A, C] }],
  ])('is a separate one with another %s', async (_title, over) => {
    await all.add(ANN, NOW);
    await all.add({ ...ANN, ...over }, NOW + HOUR);
    expect(all.size).toBe(2);
  });

  it('is a separate one after a withdrawal', async () => {
    const first = await all.add(ANN, NOW);
    await all.withdraw(first?.id ?? '', NOW + 1);
    const second = await all.add(ANN, NOW + 2);
    expect(second?.id).not.toBe(first?.id);
    expect(all.of(A, NOW + 3)).toBe(second);
  });
});

const storedIds = (): readonly string[] => Array.from(all.records(), ({ id }) => id);

describe('the limits', () => {
  const INCLUSION = { sample: {}, equal: [], joinedAfterMs: NOW, alerts: {} };

  it('reject a new acknowledgement, but allow extensions and records from peers', async () => {
    all = open({ alerts: 4 });
    all.restore([stored('large', PODS.slice(0, 2))], NOW);
    await all.add(ANN, NOW);
    await expect(all.add({ ...ANN, alerts: [C] }, NOW)).rejects.toMatchObject({
      code: LIMIT_EXCEEDED,
      message: expect.stringContaining('too many acknowledged alerts: 5 (limit: 4)'),
    });
    expect(all.merge(stored('peer', [D]), NOW)).toBe(true);
    expect((await all.add(ANN, NOW + HOUR))?.untilMs).toBe(NOW + 13 * HOUR);
    await all.withdraw('large', NOW + HOUR);
    await expect(all.add({ ...ANN, alerts: [C] }, NOW + HOUR)).resolves.toBeDefined();
  });

  it('count concurrent requests', async () => {
    all = open({ acknowledgements: 1 });
    const results = await Promise.allSettled(
      [A, B].map((each) => all.add({ ...ANN, alerts: [each] }, NOW)),
    );
    expect(results.map(({ status }) => status)).toEqual(['fulfilled', 'rejected']);
  });

  it('do not count an acknowledgement whose alerts have resolved or fired again', async () => {
    all = open({ acknowledgements: 1 });
    all.restore([stored('resolved', [C]), stored('fired again', [D])], NOW);
    firing = [A, B, { ...C, endsAtMs: NOW }, { ...D, startsAtMs: NOW + HOUR }];
    await all.add(ANN, NOW + HOUR);
    expect(storedIds()).toEqual(['id-1']);
  });

  it('let a growing group be acknowledged again and again', async () => {
    all = open({ alerts: PODS.length });
    for (let count = 1; count <= PODS.length; count++)
      await all.add({ ...ANN, alerts: PODS.slice(0, count) }, NOW + count);
    expect(storedIds()).toEqual(['id-100']);
  });

  it.each([
    ['lasts longer', stored('old', [A])],
    ['covers another alert', stored('old', [A, C], { untilMs: NOW + HOUR })],
    ['includes new alerts', stored('old', [], { untilMs: NOW + HOUR, inclusions: [INCLUSION] })],
  ])('keep an older acknowledgement that %s', async (_title, old) => {
    all = open({ acknowledgements: 1 });
    all.restore([old], NOW);
    await expect(all.add(ANN, NOW)).rejects.toThrow('too many acknowledgements: 2 (limit: 1)');
    expect(storedIds()).toEqual(['old']);
  });

  it('evict the least useful acknowledgement first', () => {
    const records = [
      stored('active', [A], { atMs: NOW }),
      stored('withdrawn and firing', [B], { endedAtMs: NOW }),
      stored('expired and firing', [C], { untilMs: NOW }),
      stored('covered by a newer one', [A]),
      stored('withdrawn and resolved', [alert('gone')], { endedAtMs: NOW }),
      stored('resolved', [alert('gone')], { atMs: NOW }),
    ];
    for (let limit = 0; limit <= records.length; limit++) {
      all = open({ acknowledgements: limit });
      for (const each of records) all.merge(each, NOW);
      all.collect(NOW, firing);
      expect(storedIds()).toEqual(records.slice(0, Math.max(limit, 1)).map(({ id }) => id));
    }
  });

  it.each([
    ['count', { acknowledgements: 40 }, 'too many acknowledgements: 41 (limit: 40)'],
    ['heap share', { bytes: 100_000 }, 'raise the memory limit'],
  ])('leave room for others after a script has reached the %s', async (_title, limits, error) => {
    all = open(limits);
    const script = { ...ANN, by: 'script', comment: '告'.repeat(1000) };
    const flood = async (): Promise<void> => {
      for (const pod of PODS) await all.add({ ...script, alerts: [pod] }, NOW);
    };
    await expect(flood()).rejects.toThrow(error);
    await expect(all.add({ ...script, by: 'ann' }, NOW)).resolves.toBeDefined();
    await expect(all.add({ ...script, alerts: [C] }, NOW)).rejects.toThrow('too many');
  });

  it('reject notes at the heap share, after deleting ended acknowledgements', async () => {
    all = open({ bytes: 20_000 });
    all.restore([stored('active', [A]), stored('resolved', [alert('gone')])], NOW);
    const note = { by: 'ann', via: 'api', takeOver: false, forMs: undefined } as const;
    const flood = async (): Promise<void> => {
      for (let n = 0; n < 20; n++)
        await all.update('active', { ...note, comment: `${n}`.padEnd(1000) }, NOW);
    };
    await expect(flood()).rejects.toThrow('heap limit');
    expect(storedIds()).toEqual(['active']);
  });

  it('let new alerts be included in the room of ended acknowledgements, and no further', () => {
    all = open({ alerts: 3 });
    const resolved = stored('resolved', [alert('gone'), alert('gone too')]);
    all.restore([resolved, stored('including', [A], { inclusions: [INCLUSION] })], NOW);
    const alerts = Object.fromEntries([B, C, D].map(({ labels }) => [labels.fingerprint, NOW]));
    all.include('including', 0, { alerts }, NOW);
    expect([B, C, D].map((each) => all.of(each, NOW)?.id)).toEqual([
      'including',
      'including',
      undefined,
    ]);
  });
});
