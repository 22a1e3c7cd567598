import { Registry } from '@prometheus-io/client';
import { describe, expect, it } from '@jest/globals';
import { ConfigReloader } from '../../config/reloader.ts';
import {
  ACKNOWLEDGEMENTS,
  DOWN,
  EventLab,
  ON_CALL,
  SCHEDULES,
} from '../../app/testing/event-lab.ts';
import type { ClusterReplica } from '../../app/testing/test-cluster.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../base/duration.ts';
import { heapShareBytes } from '../../base/memory/heap-shares.ts';
import { TRANSPORTS } from '../../cluster/link/testing/test-network.ts';
import {
  ClusterReceiverHealth,
  type HealthSummary,
} from '../../generation/cluster-receiver-health.ts';
import type { SendFailure } from '../../notify/notifier.ts';
import { EventQueue } from '../messages/events/event-queue.ts';

const REJECTED: SendFailure = { kind: 'failed', retry: false, reason: 'authError', message: '401' };
const INVALID: SendFailure = { ...REJECTED, reason: 'clientError', isContentRejected: true };

async function healthAt(
  lab: EventLab,
  { parts }: ClusterReplica,
): Promise<HealthSummary | undefined> {
  const health = parts.app.get(ClusterReceiverHealth).read();
  await lab.cluster.advance(1000);
  const { integrations } = await health;
  return integrations.find(({ receiver }) => receiver === 'sync');
}

describe.each(TRANSPORTS)('three replicas with %s', (transport) => {
  it('report a rejected handover until one of them has delivered it', async () => {
    const lab = new EventLab(ON_CALL, transport);
    const replicas = await lab.startThree();
    lab.respond = () => REJECTED;
    await lab.cover(replicas[0], 'carol', HOUR_MS);
    await lab.cluster.advance(MINUTE_MS);
    const failing = { failingSinceMs: expect.any(Number), lastError: '401' };
    expect(await healthAt(lab, replicas[2])).toMatchObject(failing);
    const registry = replicas[0].parts.app.get(Registry);
    expect(await registry.getSingleMetricAsString('tocsin_event_webhooks_failing')).toContain(
      '{receiver="sync"} 1',
    );
    lab.respond = () => undefined;
    await lab.cluster.advance(6 * MINUTE_MS);
    expect(lab.members).toEqual(['nobody > alice', 'alice > carol']);
    expect((await healthAt(lab, replicas[2]))?.failingSinceMs).toBeUndefined();
  });
});

describe('the member on call', () => {
  it.each([REJECTED, INVALID])(
    'is retried slowly after $reason, and at once after a reload',
    async (failure) => {
      const lab = new EventLab(ON_CALL);
      lab.respond = () => failure;
      const server = await lab.start('a');
      await lab.cluster.advance(12 * MINUTE_MS);
      expect(lab.attempts).toHaveLength(3);
      lab.respond = () => undefined;
      await lab.complete(server.parts.app.get(ConfigReloader).reload());
      await lab.cluster.advance(10_000);
      expect(lab.members).toEqual(['nobody > alice']);
    },
  );

  it('replaces a rejected one without waiting for it', async () => {
    const lab = new EventLab(ON_CALL);
    const server = await lab.start('a');
    await lab.cluster.advance(MINUTE_MS);
    lab.respond = ({ member }) => (member === 'carol' ? INVALID : undefined);
    await lab.cover(server, 'carol', HOUR_MS);
    await lab.cluster.advance(10_000);
    await lab.cover(server, 'bob', HOUR_MS);
    await lab.cluster.advance(10_000);
    expect(lab.members).toEqual(['nobody > alice', 'alice > bob']);
    await lab.cluster.advance(10 * MINUTE_MS);
    expect(lab.attempts).toHaveLength(3);
  });

  it('never names one person as both the member and the previous one', async () => {
    const lab = new EventLab(ON_CALL);
    const server = await lab.start('a');
    await lab.cluster.advance(MINUTE_MS);
    lab.respond = ({ member }) => (member === 'carol' ? DOWN : undefined);
    await lab.cover(server, 'carol', MINUTE_MS);
    await lab.cluster.advance(5 * MINUTE_MS);
    expect(lab.members).toEqual(['nobody > alice', 'carol > alice']);
  });

  it('is sent once after an outage of days and a restart', async () => {
    const lab = new EventLab(ON_CALL, 'gossip', 7);
    lab.respond = () => DOWN;
    const first = await lab.start('a');
    await lab.cluster.advance(2 * HOUR_MS);
    await lab.kill(first);
    lab.cluster.skip(3 * DAY_MS);
    lab.respond = () => undefined;
    await lab.start('a', first);
    await lab.cluster.advance(20 * MINUTE_MS);
    expect(lab.members).toEqual(['nobody > bob']);
  });

  it('is not overwritten by a replica that returns with an event of last week', async () => {
    const lab = new EventLab(ON_CALL, 'gossip', 7);
    lab.respond = () => DOWN;
    const [a, b] = [await lab.start('a'), await lab.start('b')];
    await lab.cluster.advance(MINUTE_MS);
    await lab.kill(b);
    lab.respond = () => undefined;
    await lab.cover(a, 'carol', 7 * DAY_MS);
    await lab.cluster.advance(5 * MINUTE_MS);
    lab.cluster.skip(3 * DAY_MS);
    await lab.cluster.advance(30 * MINUTE_MS);
    await lab.start('b', b);
    await lab.cluster.advance(10 * MINUTE_MS);
    expect(lab.received.map(({ member }) => member)).toEqual(['carol']);
  });

  it('is kept when other events fill the heap share', async () => {
    const lab = new EventLab(`${ON_CALL}, ${ACKNOWLEDGEMENTS}`);
    lab.respond = () => DOWN;
    const queue = (await lab.start('a')).parts.app.get(EventQueue);
    await lab.cluster.advance(MINUTE_MS);
    const comment = 'x'.repeat(heapShareBytes('webhookEvents') / 15.5);
    const fields = { type: 'acknowledged', comment } as const;
    for (let i = 0; i < 17; i++)
      queue.add({ identity: [i], subject: 's', atMs: lab.cluster.nowMs + i, fields });
    await lab.cluster.advance(MINUTE_MS);
    lab.respond = () => undefined;
    await lab.cluster.advance(2 * MINUTE_MS);
    expect(lab.received.filter(({ member }) => member === 'alice')).toHaveLength(1);
  });

  it.each([REJECTED, DOWN])('is sent while every other schedule gets $message', async (failure) => {
    const lab = new EventLab('{ receiver: sync, types: [on_call_changed] }');
    lab.respond = () => failure;
    const server = await lab.start('a');
    await lab.cluster.advance(MINUTE_MS);
    expect(new Set(lab.attempts.map(({ schedule }) => schedule))).toEqual(new Set(SCHEDULES));
    lab.respond = ({ member }) => (member === 'carol' ? undefined : failure);
    await lab.cover(server, 'carol', HOUR_MS);
    await lab.cluster.advance(MINUTE_MS);
    expect(lab.received).toMatchObject([{ schedule: 'ops', member: 'carol' }]);
  });

  it('is not retried in a gap that the webhook cannot represent, which is no failure', async () => {
    const lab = new EventLab(ON_CALL);
    const server = await lab.start('a');
    await lab.cluster.advance(MINUTE_MS);
    lab.respond = () => INVALID;
    const fields = { type: 'on_call_changed', schedule: 'ops', previous: 'alice' } as const;
    const gap = { identity: ['gap'], subject: 'schedule ops', atMs: lab.cluster.nowMs, fields };
    server.parts.app.get(EventQueue).add(gap);
    await lab.cluster.advance(10 * MINUTE_MS);
    expect(lab.attempts).toHaveLength(2);
    expect((await healthAt(lab, server))?.failingSinceMs).toBeUndefined();
  });
});
