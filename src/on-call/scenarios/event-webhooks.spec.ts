import { describe, expect, it } from '@jest/globals';
import {
  ACKNOWLEDGEMENTS,
  DOWN,
  EventLab,
  extensionsOf,
  MAIN,
  ON_CALL,
} from '../../app/testing/event-lab.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../base/duration.ts';
import { heapShareBytes } from '../../base/memory/heap-shares.ts';
import { TRANSPORTS } from '../../cluster/link/testing/test-network.ts';
import { loadConfig } from '../../config/load.ts';
import { Acknowledgements } from '../acknowledgements/acknowledgements.ts';
import { EventQueue } from '../messages/events/event-queue.ts';

describe.each(TRANSPORTS)('three replicas with %s and different clocks', (transport) => {
  it('send an acknowledgement, a takeover and a withdrawal once, in order', async () => {
    const lab = new EventLab(ACKNOWLEDGEMENTS, transport);
    const [a, b, c] = await lab.startThree();
    const id = await lab.acknowledge(a, 'DiskFull', 25);
    await lab.cluster.advance(1000);
    const takeover = {
      by: 'bob',
      via: 'api',
      comment: '',
      takeOver: true,
      forMs: undefined,
    } as const;
    await lab.complete(b.parts.app.get(Acknowledgements).update(id, takeover, b.parts.clock.now()));
    await lab.cluster.advance(1000);
    await lab.complete(c.parts.app.get(Acknowledgements).withdraw(id, c.parts.clock.now()));
    await lab.cluster.advance(5 * MINUTE_MS);
    const common = { receiver: 'sync', acknowledgement: id, truncatedAlerts: 5 };
    expect(lab.received).toMatchObject([
      { ...common, type: 'acknowledged', by: '李雷', comment: 'on it', until: expect.any(String) },
      { ...common, type: 'acknowledged', by: 'bob', previous: '李雷' },
      { ...common, type: 'unacknowledged', previous: 'bob' },
    ]);
    expect(lab.received[0]?.alerts?.[19]).toMatchObject({ labels: { alertname: 'DiskFull' } });
    expect(new Set(lab.received.map((each) => each.id)).size).toBe(3);
  });

  it('send each change of the person on call once, also when a cover begins and ends', async () => {
    const lab = new EventLab(ON_CALL, transport);
    const [a, , c] = await lab.startThree();
    await lab.cover(c, 'carol', 10 * MINUTE_MS);
    await lab.cluster.advance(15 * MINUTE_MS);
    await lab.kill(a);
    await lab.cluster.advance(50 * MINUTE_MS);
    expect(lab.members).toEqual([
      'nobody > alice',
      'alice > carol',
      'carol > alice',
      'alice > bob',
    ]);
  });

  it('deliver the event of a replica that has died, with the same ID', async () => {
    const lab = new EventLab(ACKNOWLEDGEMENTS, transport);
    const [, b] = await lab.startThree();
    lab.respond = () => DOWN;
    await lab.acknowledge(b, 'DiskFull');
    await lab.cluster.advance(200);
    await lab.kill(b);
    await lab.cluster.advance(3 * MINUTE_MS);
    lab.respond = () => undefined;
    await lab.cluster.advance(3 * MINUTE_MS);
    expect(lab.received).toMatchObject([{ type: 'acknowledged' }]);
    expect(new Set(lab.attempts.map(({ id }) => id)).size).toBe(1);
  });
});

it('sends a backlog of 200 events once, and as fast as the webhook responds', async () => {
  const lab = new EventLab(ACKNOWLEDGEMENTS);
  const [a] = await lab.startThree();
  for (let i = 0; i < 200; i++) await lab.acknowledge(a, `Alert${i}`);
  await lab.cluster.advance(MINUTE_MS);
  expect(lab.received).toHaveLength(200);
  await lab.cluster.advance(MINUTE_MS);
  expect(lab.attempts).toHaveLength(200);
});

describe('one server', () => {
  it('replaces what was pending at a crash with the change that it has missed', async () => {
    const lab = new EventLab(ON_CALL);
    const first = await lab.start('a');
    await lab.cluster.advance(MINUTE_MS);
    lab.respond = () => DOWN;
    await lab.cover(first, 'carol', 30 * MINUTE_MS);
    await lab.cluster.advance(MINUTE_MS);
    await lab.kill(first);
    lab.respond = () => undefined;
    lab.cluster.skip(2 * HOUR_MS);
    await lab.start('a', first);
    await lab.cluster.advance(2 * MINUTE_MS);
    expect(lab.members).toEqual(['nobody > alice', 'alice > bob']);
  });

  it.each([
    ['retries a lost response', { ...DOWN, isOutcomeUnknown: true } as const, 3],
    ['does not retry a rejection', { ...DOWN, retry: false }, 1],
  ])('%s, and sends other events meanwhile', async (_, failure, attempts) => {
    const lab = new EventLab(ACKNOWLEDGEMENTS);
    const server = await lab.start('a');
    await lab.cluster.advance(MINUTE_MS);
    const failing = await lab.acknowledge(server, 'A');
    lab.respond = ({ acknowledgement }) => (acknowledgement === failing ? failure : undefined);
    const other = await lab.acknowledge(server, 'B');
    await lab.cluster.advance(2.5 * MINUTE_MS);
    expect(lab.received).toMatchObject([{ acknowledgement: other }]);
    expect(lab.attempts).toHaveLength(attempts + 1);
  });

  it('drops an event after 24 hours', async () => {
    const lab = new EventLab(ACKNOWLEDGEMENTS);
    lab.respond = () => DOWN;
    await lab.acknowledge(await lab.start('a'), 'A');
    await lab.cluster.advance(MINUTE_MS);
    lab.cluster.skip(DAY_MS);
    lab.respond = () => undefined;
    await lab.cluster.advance(2 * MINUTE_MS);
    expect([lab.attempts.length > 0, lab.received]).toEqual([true, []]);
  });

  it('drops the oldest events of the longest backlog when their heap share is full', async () => {
    const lab = new EventLab(ACKNOWLEDGEMENTS + ', { receiver: pager, types: [acknowledged] }');
    const queue = (await lab.start('a')).parts.app.get(EventQueue);
    const comment = 'x'.repeat(heapShareBytes('webhookEvents') / 15.5);
    for (const [i, receiver] of ['pager', ...Array<string>(16).fill('sync')].entries()) {
      const fields = { type: 'acknowledged', by: `${i}`, comment } as const;
      queue.add({ identity: [i], subject: 's', atMs: lab.cluster.nowMs + i, fields }, [
        { receiver },
      ]);
    }
    await lab.cluster.advance(MINUTE_MS);
    const lost = Array.from({ length: 17 }, (_, i) => `${i}`).filter(
      (i) => !lab.received.some(({ by }) => by === i),
    );
    expect(lost).toEqual(['1', '2']);
  });

  it('does not send a change of the person on call after a later one', async () => {
    const lab = new EventLab(ON_CALL);
    const queue = (await lab.start('a')).parts.app.get(EventQueue);
    const atMs = lab.cluster.nowMs - 1;
    await lab.cluster.advance(MINUTE_MS);
    const fields = { type: 'on_call_changed', schedule: 'ops', member: 'carol' } as const;
    queue.add({ identity: ['from a partition'], subject: 'schedule ops', atMs, fields });
    await lab.cluster.advance(MINUTE_MS);
    expect(lab.members).toEqual(['nobody > alice']);
  });

  it('pages on time while an event to the same webhook has no response', async () => {
    const lab = new EventLab('{ receiver: pager, types: [on_call_changed] }');
    lab.responseMs = HOUR_MS;
    const server = await lab.start('a');
    await lab.cluster.advance(MINUTE_MS);
    const { nowMs } = lab.cluster;
    server.post({ labels: { alertname: 'A' }, startsAtMs: nowMs, endsAtMs: nowMs + HOUR_MS });
    await lab.cluster.advance(MINUTE_MS);
    expect([lab.attempts.length, lab.pagedAtMs]).toEqual([1, [nowMs + 1000]]);
  });

  it('omits labels that would not fit into a record', async () => {
    const lab = new EventLab(ACKNOWLEDGEMENTS);
    await lab.acknowledge(await lab.start('a'), 'x'.repeat(5000));
    await lab.cluster.advance(MINUTE_MS);
    expect(lab.received[0]?.alerts).toEqual([{ fingerprint: expect.any(String), labels: {} }]);
  });

  it('sends nothing to a webhook that has not opted in', async () => {
    const lab = new EventLab('');
    await lab.acknowledge(await lab.start('a'), 'A');
    await lab.cluster.advance(2 * MINUTE_MS);
    expect(lab.attempts).toEqual([]);
  });
});

it.each([
  ['{ receiver: sync }', 'missing required field "types"'],
  ['{ receiver: sync, types: [resolved] }', 'invalid type "resolved"'],
  ['{ receiver: alice, types: [acknowledged] }', 'expected one with webhook_configs'],
  ['{ receiver: sync, types: [on_call_changed], schedules: [x] }', 'undefined schedule "x"'],
  ['{ receiver: sync, types: [acknowledged], schedules: [ops] }', 'invalid schedules'],
])('rejects the subscription %s', (subscription, message) => {
  const extensions = { file: 'extensions.yml', text: extensionsOf(subscription, Date.now()) };
  expect(() => loadConfig({ text: MAIN, file: 'main.yml', mode: 'fallback', extensions })).toThrow(
    message,
  );
});
