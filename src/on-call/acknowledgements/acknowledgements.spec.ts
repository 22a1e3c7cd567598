import { beforeEach, describe, expect, it } from '@jest/globals';
import { Registry } from '@prometheus-io/client';
import type { AlertStore } from '../../alerts/alert-store.ts';
import type { Alert } from '../../alerts/alert.ts';
import { AlertBuilder } from '../../alerts/testing/builders.ts';
import { ManualClock } from '../../base/testing/manual-clock.ts';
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
import { MAX_UPDATES } from './capacity.ts';

const HOUR = 3_600_000;
const ANN = { by: 'ann', via: 'api', comment: 'ich schau’s an', forMs: 12 * HOUR } as const;

let clock: ManualClock;
let builder: AlertBuilder;
let ids = 0;
beforeEach(() => {
  clock = new ManualClock(Date.parse('2026-03-01T02:00:00Z'));
  builder = new AlertBuilder(clock.now());
});
const alert = (instance: string, rest: Partial<Alert> = {}): Alert => ({
  ...builder.alert({ labels: { alertname: 'A', instance } }),
  endsAtMs: clock.now() + 24 * HOUR,
  ...rest,
});

/** A replica whose storage survives restarts. */
class Replica {
  readonly #disk = new Map<string, Acknowledgement>();
  all = this.#open();

  #open(): Acknowledgements {
    const keep = (record: Acknowledgement): void => void this.#disk.set(record.id, record);
    const save = (records: readonly Acknowledgement[]): Promise<boolean> => {
      records.forEach(keep);
      return Promise.resolve(true);
    };
    const all = new Acknowledgements(
      stubRecords({ save, keep, remove: () => undefined }),
      stub<AlertStore>({ size: 0 }),
      stub<UuidGenerator>({ next: () => `id-${++ids}` }),
      new AcknowledgementsMetrics(new Registry()),
      testFlags({ dataRetentionMs: 24 * HOUR }),
      new ClusterConnection(),
      stub<WatchedClock>({ onStep: () => undefined }),
      new MemoryLogger(),
    );
    all.restore(this.#disk.values(), clock.now());
    return all;
  }

  restart(): void {
    this.all = this.#open();
  }

  mergeFrom(peer: Replica): void {
    for (const record of peer.all.records()) this.all.merge(record, clock.now());
  }

  covers(each: Alert): boolean {
    return this.all.of(each, clock.now()) !== undefined;
  }
}

describe('an acknowledgement', () => {
  it('covers its alerts until it expires', async () => {
    const { all } = new Replica();
    await all.add({ ...ANN, alerts: [alert('1')] }, clock.now());
    const has = (instance: string): boolean => all.of(alert(instance), clock.now()) !== undefined;
    expect([has('1'), has('2')]).toEqual([true, false]);
    await clock.advance(12 * HOUR);
    expect(has('1')).toBe(false);
  });

  it('reports the alert that a new version no longer names', async () => {
    const [own, peer, withdrawn] = [new Replica(), new Replica(), alert('2')];
    await peer.all.add({ ...ANN, alerts: [alert('1'), withdrawn] }, clock.now());
    own.mergeFrom(peer);
    const id = own.all.of(withdrawn, clock.now())?.id ?? '';
    await peer.all.withdrawAlert(id, withdrawn, clock.now());
    const reported: string[] = [];
    own.all.onNewVersion((alerts) => reported.push(...alerts));
    for (const record of peer.all.records())
      if (record.id === id) own.all.merge(record, clock.now());
    expect(reported).toContain(withdrawn.labels.fingerprint);
  });

  it('does not cover an alert that resolved and fires again', async () => {
    const replica = new Replica();
    await replica.all.add({ ...ANN, forMs: 0, alerts: [alert('1')] }, clock.now());
    await clock.advance(HOUR);
    expect(replica.covers(alert('1'))).toBe(true);
    expect(replica.covers(alert('1', { startsAtMs: clock.now() }))).toBe(false);
  });

  it('covers an alert from a sender whose clock is ahead', async () => {
    const replica = new Replica();
    const early = alert('1', { startsAtMs: clock.now() + 5000 });
    await replica.all.add({ ...ANN, alerts: [early] }, clock.now());
    expect(replica.covers(early)).toBe(true);
  });

  it('is not created if no alert is firing', async () => {
    const over = alert('1', { endsAtMs: clock.now() });
    expect(await new Replica().all.add({ ...ANN, alerts: [over] }, clock.now())).toBeUndefined();
  });

  it('survives a restart', async () => {
    const replica = new Replica();
    await replica.all.add({ ...ANN, alerts: [alert('1')] }, clock.now());
    for (let start = 0; start < 2; start++) {
      expect([replica.covers(alert('1')), replica.covers(alert('2'))]).toEqual([true, false]);
      replica.restart();
    }
  });

  it('is deleted after the retention period, but outlives its alerts if it has no end time', async () => {
    const { all } = new Replica();
    await all.add({ ...ANN, alerts: [alert('1')] }, clock.now());
    await all.add({ ...ANN, forMs: 0, alerts: [alert('2')] }, clock.now());
    const left = (held: readonly Alert[]): number => {
      all.collect(clock.now(), held);
      return all.size;
    };
    await clock.advance(35 * HOUR);
    expect(left([alert('2')])).toBe(2);
    await clock.advance(HOUR);
    expect(left([alert('2')])).toBe(1);
    expect(left([alert('1')])).toBe(0);
  });
});

describe.each<[string, (maker: Replica) => Replica]>([
  [
    'when that is set right',
    (maker) => {
      maker.all.onClockStep({ beforeMs: clock.now() + 8 * HOUR, afterMs: clock.now() });
      return maker;
    },
  ],
  [
    'after a restart with the right time',
    (maker) => {
      maker.restart();
      return maker;
    },
  ],
  [
    'at a peer that has the right time',
    (maker) => {
      const peer = new Replica();
      peer.mergeFrom(maker);
      return peer;
    },
  ],
])('an acknowledgement by a clock that was eight hours ahead, %s,', (_when, withRightTime) => {
  let replica: Replica;
  let made: Acknowledgement | undefined;
  beforeEach(async () => {
    const maker = new Replica();
    made = await maker.all.add({ ...ANN, alerts: [alert('1')] }, clock.now() + 8 * HOUR);
    replica = withRightTime(maker);
  });

  it('lasts for the requested duration and reports the corrected times', async () => {
    expect(replica.all.all).toMatchObject([
      { atMs: clock.now(), untilMs: clock.now() + 12 * HOUR },
    ]);
    await clock.advance(12 * HOUR - 1);
    expect(replica.covers(alert('1'))).toBe(true);
    await clock.advance(1);
    expect(replica.covers(alert('1'))).toBe(false);
  });

  it('does not cover an alert that fires again', async () => {
    await clock.advance(HOUR);
    expect(replica.covers(alert('1', { startsAtMs: clock.now() }))).toBe(false);
  });

  it('is replicated unchanged', () => {
    const peer = new Replica();
    peer.mergeFrom(replica);
    expect([...peer.all.records()]).toEqual([made]);
  });
});

it.each([8, -8])(
  'restores the original times after a clock error of %i hours is corrected',
  async (hours) => {
    const { all } = new Replica();
    const [rightMs, wrongMs] = [clock.now(), clock.now() + hours * HOUR];
    const made = await all.add({ ...ANN, alerts: [alert('1')] }, rightMs);
    all.onClockStep({ beforeMs: rightMs, afterMs: wrongMs });
    all.onClockStep({ beforeMs: wrongMs, afterMs: rightMs });
    expect(all.of(alert('1'), rightMs)).toEqual(made);
  },
);

describe('an update', () => {
  const NOTE = { by: 'bob', via: 'api', comment: '', takeOver: false, forMs: undefined } as const;
  const firing = (): Alert => alert('a');

  async function cluster(): Promise<{ id: string; a: Replica; b: Replica }> {
    const [a, b] = [new Replica(), new Replica()];
    const made = await a.all.add({ ...ANN, alerts: [firing()] }, clock.now());
    b.mergeFrom(a);
    return { id: made?.id ?? '', a, b };
  }

  function converge(a: Replica, b: Replica): void {
    a.mergeFrom(b);
    b.mergeFrom(a);
    for (const replica of [a, b]) replica.restart();
    expect([...a.all.records()]).toEqual([...b.all.records()]);
  }

  it('extends an acknowledgement, but never shortens it', async () => {
    const { id, a } = await cluster();
    const { before, after } = (await a.all.update(id, { ...NOTE, forMs: HOUR }, clock.now())) ?? {};
    expect(after).toBe(before);
    await a.all.update(id, { ...NOTE, forMs: 13 * HOUR }, clock.now());
    expect(a.all.get(id)).toMatchObject({ by: 'ann', untilMs: clock.now() + 13 * HOUR });
  });

  it('is stored once if it is retried', async () => {
    const { id, a } = await cluster();
    const request = { ...NOTE, takeOver: true, comment: 'mine' };
    await a.all.update(id, request, clock.now());
    await a.all.update(id, request, clock.now() + 1000);
    expect(a.all.get(id)?.updates).toMatchObject([{ by: 'bob', takenOverFrom: 'ann' }]);
  });

  it('merges with concurrent updates on the same and on another replica', async () => {
    const { id, a, b } = await cluster();
    await Promise.all([
      a.all.update(id, { ...NOTE, forMs: 0 }, clock.now() + 1),
      a.all.update(id, { ...NOTE, by: 'eve', takeOver: true }, clock.now() + 3),
      b.all.update(id, { ...NOTE, takeOver: true }, clock.now() + 2),
    ]);
    await b.all.update(id, { ...NOTE, comment: 'disk ordered' }, clock.now() + 4);
    converge(a, b);
    const merged = a.all.get(id);
    expect([merged?.by, merged?.untilMs, merged?.updates?.length]).toEqual(['eve', undefined, 4]);
  });

  it('does not revive an acknowledgement that was withdrawn on another replica', async () => {
    const { id, a, b } = await cluster();
    await a.all.withdraw(id, clock.now());
    await b.all.update(id, { ...NOTE, comment: 'late' }, clock.now() + 1000);
    converge(a, b);
    expect([b.covers(firing()), b.all.get(id)?.updates?.length]).toEqual([false, 1]);
  });

  it('lasts as requested if the record came from a clock that is ahead', async () => {
    const [a, b] = [new Replica(), new Replica()];
    const { id = '' } = (await a.all.add({ ...ANN, alerts: [firing()] }, clock.now() + HOUR)) ?? {};
    b.mergeFrom(a);
    await b.all.update(id, { ...NOTE, forMs: 20 * HOUR }, clock.now());
    expect(b.all.get(id)?.untilMs).toBe(clock.now() + 20 * HOUR);
  });

  it('is rejected beyond the limit', async () => {
    const { id, a } = await cluster();
    const note = (i: number): Promise<unknown> =>
      a.all.update(id, { ...NOTE, comment: `${i}` }, clock.now());
    for (let i = 0; i < MAX_UPDATES; i++) await note(i);
    await expect(note(-1)).rejects.toThrow('too many updates');
  });
});
