import { describe, expect, it } from '@jest/globals';
import { AlertsService } from '../../api/ext/alerts/alerts.service.ts';
import { Acknowledgements } from '../acknowledgements/acknowledgements.ts';
import { isAnnouncement } from '../../receivers/announcement.ts';
import { Engine } from '../../app/testing/engine.ts';

const HOUR = 3_600_000;

const MAIN = `
global: { slack_api_url: http://slack }
route: { receiver: chat, group_by: [alertname], group_wait: 30s, group_interval: 5m, repeat_interval: 4h }
receivers:
  - { name: chat, slack_configs: [{}] }
  - { name: lead, slack_configs: [{}] }
  - { name: phone, pushover_configs: [{ user_key: u, token: t }] }
`;
const ESCALATION = `
receivers:
  - name: chat
    follow_ups:
      - { unless: acknowledged, after: 5m, receiver: phone }
      - { unless: acknowledged, after: 10m, receiver: lead }
`;
const ANNOUNCING = `${ESCALATION}acknowledge: { announce_to: [chat, lead, phone] }`;

async function start(extensions: string, names = 'A'): Promise<Engine> {
  const engine = await Engine.start({ main: MAIN, extensions }, '2026-03-02T02:00:00Z');
  engine.fire(names);
  await engine.until('02:01:01');
  return engine;
}

async function takeOver(engine: Engine, forMs?: number): Promise<void> {
  const acknowledgements = engine.app.get(Acknowledgements);
  const request = { by: 'bob', via: 'api', comment: '', takeOver: true, forMs } as const;
  for (const { id } of acknowledgements.all)
    await engine.settle(acknowledgements.update(id, request, engine.clock.now()));
}

/** Such as `chat: ann, bob`. */
function announced({ notifications }: Engine): readonly string[] {
  return notifications
    .filter(isAnnouncement)
    .map(
      ({ receiver, acknowledgements }) =>
        `${receiver}: ${acknowledgements.map(({ by }) => by).join(', ')}`,
    );
}

it('a takeover with an extension postpones escalation, and sends nothing by default', async () => {
  const engine = await start(ESCALATION);
  await engine.acknowledge('A', HOUR);
  await engine.until('02:50:00');
  await takeOver(engine, HOUR);
  await engine.until('03:49:00');
  expect(engine.notified).toEqual(['02:00:30 chat A']);
  await engine.until('04:02:00');
  expect(engine.notified).toContainEqual(expect.stringContaining('phone A'));
});

it('forecasts the page at an expiry, and no repeat for a step that awaits its turn', async () => {
  const engine = await start(ESCALATION);
  const [fingerprint = ''] = Array.from(engine.store.values(), ({ labels }) => labels.fingerprint);
  const repeats = async (): Promise<unknown> => {
    const { groups } = await engine.settle(engine.app.get(AlertsService).alert(fingerprint, false));
    return groups.map(({ integrations }) => integrations[0]?.nextRepeatAt?.slice(11, 16));
  };
  await engine.until('02:07:00');
  await engine.acknowledge('A', HOUR);
  expect(await repeats()).toEqual(['03:07', undefined]);
  await engine.until('03:08:00');
  expect(await repeats()).toEqual(['07:12', undefined]);
});

describe('an announcement', () => {
  it('goes only to the chats that were notified', async () => {
    const engine = await start(ANNOUNCING);
    await engine.acknowledge('A');
    await engine.until('02:30:00');
    expect(announced(engine)).toEqual(['chat: ann']);
  });

  it('reaches an escalation receiver but not a phone, also after a takeover', async () => {
    const engine = await start(ANNOUNCING);
    await engine.until('02:12:00');
    await engine.acknowledge('A');
    await engine.until('02:20:00');
    await takeOver(engine);
    await engine.until('02:30:00');
    expect(announced(engine)).toEqual(['chat: ann', 'lead: ann', 'chat: bob', 'lead: bob']);
  });

  it('is not sent for a withdrawn acknowledgement, or for one that a peer handled', async () => {
    const engine = await start(ANNOUNCING);
    const withdraw = await engine.acknowledge('A');
    const acknowledgements = engine.app.get(Acknowledgements);
    const records = [...acknowledgements.records()];
    await withdraw();
    await engine.until('02:02:00');
    for (const each of records) acknowledgements.merge({ ...each, id: 'peer' }, engine.clock.now());
    await engine.until('02:04:00');
    expect(announced(engine)).toEqual([]);
  });

  it('is sent after a restart if it was pending, and only then', async () => {
    let engine = await start(ANNOUNCING);
    for (const change of [() => engine.acknowledge('A'), () => takeOver(engine)]) {
      engine.cut('chat');
      await change();
      await engine.clock.advance(90_000);
      engine.cut('chat', false);
      for (let i = 0; i < 2; i++) {
        engine = await engine.crash();
        await engine.clock.advance(30_000);
      }
    }
    expect(announced(engine)).toEqual(['chat: ann', 'chat: bob']);
  });

  it('tells of an alert that is withdrawn from its acknowledgement', async () => {
    const engine = await start(ANNOUNCING, 'A B');
    await engine.acknowledge('A B');
    await engine.until('02:03:00');
    const store = engine.app.get(Acknowledgements);
    for (const { id } of store.all)
      for (const alert of [...engine.store.values()].slice(1))
        await engine.settle(store.withdrawAlert(id, alert, engine.clock.now()));
    await engine.until('02:04:00');
    expect(engine.notifications.filter(isAnnouncement).slice(1)).toMatchObject([
      { event: { kind: 'ended' }, acknowledgements: [{ alerts: [{ status: 'firing' }] }] },
    ]);
  });

  it('combines the acknowledgements of a storm into one message per minute', async () => {
    const names = Array.from({ length: 50 }, (_, i) => `A${i}`);
    const engine = await start(ANNOUNCING, names.join(' '));
    for (const name of names) {
      await engine.acknowledge(name);
      await engine.clock.advance(1000);
    }
    await engine.until('02:05:00');
    const messages = engine.notifications.filter(isAnnouncement);
    expect(messages).toHaveLength(2);
    expect(messages.flatMap(({ acknowledgements }) => acknowledgements)).toHaveLength(50);
  });

  it('waits until a page to the same destination is delivered', async () => {
    const engine = await start(ANNOUNCING);
    engine.slowDown('chat', 20_000);
    engine.fire('B');
    await engine.until('02:01:32');
    await engine.acknowledge('A');
    await engine.until('02:03:00');
    expect(engine.notified).toEqual(['02:00:30 chat A', '02:01:31 chat B', '02:01:55 chat A']);
  });
});
