import { beforeEach, describe, expect, it } from '@jest/globals';
import { randomUUID } from 'node:crypto';
import { Registry } from '@prometheus-io/client';
import type { AlertStore } from '../../alerts/alert-store.ts';
import type { Alert } from '../../alerts/alert.ts';
import { AlertBuilder } from '../../alerts/testing/builders.ts';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { stub } from '../../base/testing/stub.ts';
import { testFlags } from '../../base/testing/test-flags.ts';
import type { UuidGenerator } from '../../base/uuid-generator.ts';
import type { WatchedClock } from '../../base/watched-clock.ts';
import { ClusterConnection } from '../../cluster/cluster-connection.ts';
import { stubRecords } from '../../cluster/testing/stub-records.ts';
import { AcknowledgementsMetrics } from '../../on-call/acknowledgements/acknowledgements.metrics.ts';
import { Acknowledgements } from '../../on-call/acknowledgements/acknowledgements.ts';
import { AcknowledgementGossip, REPEAT_INTERVAL_MS } from './acknowledgement-gossip.ts';

const HOUR = 3_600_000;
const ANN = { by: 'ann', via: 'api', comment: 'ich schau’s an', forMs: 12 * HOUR } as const;

let clock: ManualClock;
let builder: AlertBuilder;
beforeEach(() => {
  clock = new ManualClock(Date.parse('2026-03-01T02:00:00Z'));
  builder = new AlertBuilder(clock.now());
});
const alert = (instance: string): Alert => ({
  ...builder.alert({ labels: { alertname: 'A', instance } }),
  endsAtMs: clock.now() + 24 * HOUR,
});

class Replica {
  readonly all = new Acknowledgements(
    stubRecords(),
    stub<AlertStore>({}),
    stub<UuidGenerator>({ next: randomUUID }),
    new AcknowledgementsMetrics(new Registry()),
    testFlags({ dataRetentionMs: 24 * HOUR }),
    new ClusterConnection(),
    stub<WatchedClock>({ onStep: () => undefined }),
  );
  readonly sent: Uint8Array[] = [];
  readonly gossip = new AcknowledgementGossip(this.all, clock, (data) => this.sent.push(data));

  covers(each: Alert): boolean {
    return this.all.of(each, clock.now()) !== undefined;
  }

  deliverTo(...peers: readonly Replica[]): void {
    for (const data of this.sent.splice(0)) for (const { gossip } of peers) gossip.receive(data);
  }
}

describe('legacy acknowledgement gossip', () => {
  it('reassembles a large acknowledgement from reordered fragments', async () => {
    const [one, other] = [new Replica(), new Replica()];
    const alerts = Array.from({ length: 3000 }, (_, i) => alert(`${i}`));
    const made = await one.all.add({ ...ANN, alerts }, clock.now());
    expect(Math.max(...one.sent.map(({ length }) => length))).toBeLessThan(700);
    const areNew = [...one.sent].reverse().map((each) => other.gossip.receive(each));
    expect(areNew.every(Boolean)).toBe(true);
    expect(other.all.record(made?.id ?? '')).toEqual(made);
    expect(one.sent.map((each) => other.gossip.receive(each)).some(Boolean)).toBe(false);
  });

  it('is repeated every minute by one member only', async () => {
    const [one, two, late] = [new Replica(), new Replica(), new Replica()];
    await one.all.add({ ...ANN, alerts: [alert('1')] }, clock.now());
    one.deliverTo(two);
    await clock.advance(REPEAT_INTERVAL_MS);
    one.gossip.repeat();
    one.deliverTo(two, late);
    two.gossip.repeat();
    expect([late.covers(alert('1')), two.sent.length]).toEqual([true, 0]);
  });

  it('corrects a member that missed the end of an acknowledgement', async () => {
    const [one, other] = [new Replica(), new Replica()];
    const id = (await one.all.add({ ...ANN, alerts: [alert('1')] }, clock.now()))?.id ?? '';
    one.deliverTo(other);
    expect(await one.all.withdraw(id, clock.now())).toBeDefined();
    expect(one.covers(alert('1'))).toBe(false);
    one.deliverTo();
    await clock.advance(REPEAT_INTERVAL_MS);
    other.gossip.repeat();
    other.deliverTo(one);
    one.deliverTo(other);
    expect(other.covers(alert('1'))).toBe(false);
    expect(await other.all.withdraw(id, clock.now())).toBeUndefined();
  });

  it('rejects malformed fragments', () => {
    const { gossip } = new Replica();
    for (const bytes of [Buffer.from('x'), Buffer.alloc(48), Buffer.alloc(5000)])
      expect(() => gossip.receive(bytes)).toThrow('invalid acknowledgement fragment');
  });
});
