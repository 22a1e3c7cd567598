import { beforeEach, describe, expect, it } from '@jest/globals';
import { Registry } from '@prometheus-io/client';
import type { AlertStore } from '../../alerts/alert-store.ts';
import type { Alert } from '../../alerts/alert.ts';
import { AlertBuilder } from '../../alerts/testing/builders.ts';
import { stub } from '../../base/testing/stub.ts';
import { testFlags } from '../../base/testing/test-flags.ts';
import type { UuidGenerator } from '../../base/uuid-generator.ts';
import type { WatchedClock } from '../../base/watched-clock.ts';
import { ClusterConnection } from '../../cluster/cluster-connection.ts';
import { stubRecords } from '../../cluster/testing/stub-records.ts';
import type { Acknowledgement } from './acknowledgement.ts';
import { AcknowledgementsMetrics } from './acknowledgements.metrics.ts';
import { Acknowledgements } from './acknowledgements.ts';
import { LIMIT_EXCEEDED, MAX_ACKNOWLEDGED_ALERTS, MAX_ACKNOWLEDGEMENTS } from './capacity.ts';

const HOUR = 3_600_000;
const NOW = Date.parse('2026-03-01T02:00:00Z');
const builder = new AlertBuilder(NOW);
const alert = (instance: string): Alert => ({
  ...builder.alert({ labels: { alertname: '磁盘已满', instance } }),
  endsAtMs: NOW + 100 * HOUR,
});
const [A, B] = [alert('a'), alert('b')];
const ANN = { by: 'ann', via: 'api', comment: '', forMs: 12 * HOUR, alerts: [A, B] } as const;

function open(): Acknowledgements {
  let ids = 0;
  const journal = {
    save: () => Promise.resolve(true),
    keep: () => undefined,
    remove: () => undefined,
  };
  return new Acknowledgements(
    stubRecords(journal),
    stub<AlertStore>({}),
    stub<UuidGenerator>({ next: () => `id-${++ids}` }),
    new AcknowledgementsMetrics(new Registry()),
    testFlags({ dataRetentionMs: 120 * HOUR }),
    new ClusterConnection(),
    stub<WatchedClock>({ onStep: () => undefined }),
  );
}

function stored(id: string, alerts: number, over: Partial<Acknowledgement> = {}): Acknowledgement {
  return {
    id,
    alerts: Array.from({ length: alerts }, (_, i) => i.toString(16).padStart(16, '0')),
    firedBeforeMs: NOW - HOUR,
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
  all = open();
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
    ['set of alerts', { alerts: [A, alert('c')] }],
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

describe('the limits', () => {
  it('reject a new acknowledgement, but allow extensions and records from peers', async () => {
    all.restore([stored('large', MAX_ACKNOWLEDGED_ALERTS - 2)], NOW);
    await all.add(ANN, NOW);
    await expect(all.add({ ...ANN, by: 'eve' }, NOW)).rejects.toMatchObject({
      code: LIMIT_EXCEEDED,
      message: expect.stringContaining('too many acknowledged alerts: 100002 (limit: 100000)'),
    });
    expect(all.merge(stored('peer', 5), NOW)).toBe(true);
    expect((await all.add(ANN, NOW + HOUR))?.untilMs).toBe(NOW + 13 * HOUR);
    await all.withdraw('large', NOW + HOUR);
    await expect(all.add({ ...ANN, by: 'eve' }, NOW + HOUR)).resolves.toBeDefined();
  });

  it('count concurrent requests', async () => {
    all.restore(
      Array.from({ length: MAX_ACKNOWLEDGEMENTS - 1 }, (_, i) => stored(`old-${i}`, 1)),
      NOW,
    );
    const results = await Promise.allSettled(
      ['ann', 'eve'].map((by) => all.add({ ...ANN, by }, NOW)),
    );
    expect(results.map(({ status }) => status)).toEqual(['fulfilled', 'rejected']);
  });

  it('evict expired acknowledgements before withdrawn ones, and none in effect', async () => {
    const large = MAX_ACKNOWLEDGED_ALERTS * 0.4;
    all.merge(stored('in effect', large), NOW);
    all.merge(stored('withdrawn', large, { endedAtMs: NOW - HOUR }), NOW);
    all.merge(stored('expired', large, { untilMs: NOW, changedAtMs: NOW - 1 }), NOW);
    all.collect(NOW, []);
    expect(Array.from(all.records(), ({ id }) => id)).toEqual(['in effect', 'withdrawn']);
    all.merge(stored('peer', MAX_ACKNOWLEDGED_ALERTS * 0.2), NOW);
    await all.add(ANN, NOW);
    expect(Array.from(all.records(), ({ id }) => id)).toEqual(['in effect', 'peer', 'id-1']);
  });
});
