import { describe, expect, it } from '@jest/globals';
import { msToNs } from '../../state/records/records.ts';
import { MemoryDisk } from '../../state/testing/memory-store.ts';
import { Engine, type Files } from '../../app/testing/engine.ts';

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;

const MAIN = `
route: { receiver: chat, group_by: [team], group_wait: 30s, group_interval: 5m, repeat_interval: 4h }
time_intervals: [{ name: from-three, time_intervals: [{ times: [{ start_time: '03:00', end_time: '24:00' }] }] }]
receivers:
  - { name: chat, webhook_configs: [{ url: http://chat }] }
  - { name: phone, webhook_configs: [{ url: http://phone }] }
  - { name: lead, webhook_configs: [{ url: http://lead }] }
  - { name: mail, webhook_configs: [{ url: http://mail }] }
`;

const next = (receiver: string, after = '15m', more = ''): string =>
  `{ unless: acknowledged, after: ${after}, receiver: ${receiver}${more} }`;
const fallback = (receiver: string, after = '3m'): string =>
  `{ unless: delivered, after: ${after}, receiver: ${receiver} }`;
/** Builds the configuration files from each receiver's escalation steps. */
function files(followUps: Readonly<Record<string, readonly string[]>>): Files {
  const receivers = Object.entries(followUps).map(
    ([name, items]) => `  - { name: ${name}, follow_ups: [${items.join(', ')}] }\n`,
  );
  return { main: MAIN, extensions: `receivers:\n${receivers.join('')}` };
}
const CHAIN = files({ chat: [next('phone')], phone: [next('lead', '30m')] });
const start = (all: Files): Promise<Engine> => Engine.start(all, '2026-03-02T02:00:00Z');

interface Case {
  readonly files: Files;
  readonly run: (engine: Engine) => Promise<unknown>;
  readonly notified: readonly string[];
}

/** Each case runs from 02:00 to 04:00. */
const CASES: Readonly<Record<string, Case>> = {
  'escalates an unacknowledged alert step by step, and sends resolved to every receiver': {
    files: CHAIN,
    run: async (engine) => {
      engine.fire('A');
      await engine.until('03:10:00');
      engine.resolve('A');
    },
    notified: [
      '02:00:30 chat A',
      '02:15:30 phone A',
      '02:45:30 lead A',
      '03:10:30 chat -A',
      '03:10:30 phone -A',
      '03:10:30 lead -A',
    ],
  },
  'does not escalate an alert that resolves in time, and restarts the timer when it fires again': {
    files: CHAIN,
    run: async (engine) => {
      engine.fire('A');
      await engine.until('02:10:00');
      engine.resolve('A');
      await engine.until('02:20:00');
      engine.fire('A');
      await engine.until('02:40:00');
      engine.resolve('A');
    },
    notified: [
      '02:00:30 chat A',
      '02:10:30 chat -A',
      '02:20:30 chat A',
      '02:35:30 phone A',
      '02:40:30 chat -A',
      '02:40:30 phone -A',
    ],
  },
  'starts over when an alert is resent after the escalation receiver has seen it time out': {
    files: files({ chat: [next('phone', '7m')] }),
    run: async (engine) => {
      engine.fire('A');
      await engine.until('02:11:00');
      engine.resolve('A');
      await engine.until('02:13:00');
      engine.resend('A');
    },
    notified: [
      '02:00:30 chat A',
      '02:07:30 phone A',
      '02:12:30 phone -A',
      '02:15:30 chat A',
      '02:22:30 phone A',
    ],
  },
  'escalates an alert that joins a group with the running timer': {
    files: files({ chat: [next('phone', '7m')] }),
    run: async (engine) => {
      engine.fire('A');
      await engine.until('02:03:00');
      engine.fire('B');
    },
    notified: ['02:00:30 chat A', '02:05:30 chat A B', '02:07:30 phone A B'],
  },
  'restarts the timer when an alert is unacknowledged': {
    files: files({ chat: [next('phone')] }),
    run: async (engine) => {
      engine.fire('A');
      await engine.until('02:12:00');
      const withdraw = await engine.acknowledge('A');
      await engine.until('02:34:00');
      await withdraw();
    },
    notified: ['02:00:30 chat A', '02:34:00 chat A', '02:49:00 phone A'],
  },
  'cancels an undelivered escalation on acknowledgement, and restarts the timer afterwards': {
    files: CHAIN,
    run: async (engine) => {
      engine.cut('phone');
      engine.fire('A');
      await engine.until('02:17:00');
      await engine.acknowledge('A', 20 * MINUTE);
      await engine.until('02:18:00');
      engine.cut('phone', false);
      await engine.until('03:00:00');
    },
    notified: ['02:00:30 chat A', '02:37:00 chat A', '02:52:00 phone A', '03:22:00 lead A'],
  },
  'restarts the timer when an acknowledgement expires': {
    files: files({ chat: [next('phone')] }),
    run: async (engine) => {
      engine.fire('A');
      await engine.until('02:12:00');
      await engine.acknowledge('A', HOUR);
    },
    notified: ['02:00:30 chat A', '03:12:00 chat A', '03:27:00 phone A'],
  },
  'does not escalate immediately when a silence ends': {
    files: files({ chat: [next('phone')] }),
    run: async (engine) => {
      await engine.silence('team', 'db', HOUR);
      engine.fire('A', { team: 'db' });
    },
    notified: ['03:00:30 chat A', '03:15:30 phone A'],
  },
  'pauses the timer while an alert is muted': {
    files: files({ chat: [next('phone')] }),
    run: async (engine) => {
      engine.fire('A', { team: 'db' });
      await engine.until('02:10:00');
      await engine.silence('team', 'db', HOUR);
    },
    notified: ['02:00:30 chat A', '03:15:30 phone A'],
  },
  'notifies the fallback while the primary receiver is unreachable, and the primary once it recovers':
    {
      files: files({ chat: [fallback('mail')] }),
      run: async (engine) => {
        engine.cut('chat');
        engine.fire('A');
        await engine.until('02:20:00');
        engine.cut('chat', false);
        await engine.until('02:40:00');
        engine.resolve('A');
      },
      notified: ['02:03:30 mail A', '02:20:30 chat A', '02:40:30 chat -A', '02:43:30 mail -A'],
    },
  'skips the fallback if the primary receiver is notified in time': {
    files: files({ chat: [fallback('mail')] }),
    run: async (engine) => {
      engine.cut('chat');
      engine.fire('A');
      await engine.until('02:02:00');
      engine.cut('chat', false);
    },
    notified: [expect.stringMatching(/^02:0[23]:\d\d chat A$/) as unknown as string],
  },
  'notifies the fallback if the primary receiver fails permanently': {
    files: files({ chat: [fallback('mail')] }),
    run: async (engine) => {
      engine.rejectNotifications('chat');
      engine.fire('A');
    },
    notified: ['02:03:30 mail A'],
  },
  'treats an acknowledged alert with a changed label as a new alert': {
    files: files({ chat: [next('phone')] }),
    run: async (engine) => {
      engine.fire('A', { pod: 'db-1' });
      await engine.until('02:10:00');
      await engine.acknowledge('A');
      engine.fire('A', { pod: 'db-2' });
    },
    notified: ['02:00:30 chat A', '02:10:30 chat A A', '02:25:30 phone A'],
  },
  'merges two escalation paths to one receiver into one group': {
    files: files({ chat: [fallback('phone'), next('phone')] }),
    run: async (engine) => {
      engine.cut('chat');
      engine.fire('A');
      await engine.until('02:04:00');
      engine.cut('chat', false);
      await engine.until('02:14:00');
      engine.fire('B');
      await engine.until('02:50:00');
      engine.resolve('A B');
    },
    notified: [
      '02:03:30 phone A',
      expect.stringMatching(/^02:0[45]:\d\d chat A$/) as unknown as string,
      '02:15:30 chat A B',
      '02:30:30 phone A B',
      '02:50:30 chat -A -B',
      '02:50:30 phone -A -B',
    ],
  },
  'applies matchers, time intervals and repeat_interval as a route does': {
    files: files({
      chat: [
        next('phone', '15m', `, matchers: ['severity="critical"'], repeat_interval: 30m`),
        next('lead', '15m', ', active_time_intervals: [from-three]'),
      ],
    }),
    run: async (engine) => {
      engine.fire('A', { severity: 'critical' });
      engine.fire('B', { severity: 'warning' });
    },
    notified: [
      '02:00:30 chat A B',
      '02:15:30 phone A',
      '02:50:30 phone A',
      '03:00:00 lead A B',
      '03:25:30 phone A',
    ],
  },
  'keeps timers and pending resolved notifications across a restart': {
    files: CHAIN,
    run: async (engine) => {
      engine.fire('A');
      await engine.until('02:14:00');
      const second = await engine.crash(30_000);
      await second.until('02:44:00');
      const third = await second.crash(30_000);
      await third.until('03:00:00');
      const fourth = await third.crash();
      fourth.resolve('A');
      await fourth.until('04:00:00');
    },
    notified: [
      '02:00:30 chat A',
      '02:15:30 phone A',
      '02:45:30 lead A',
      '03:00:30 chat -A',
      '03:00:30 phone -A',
      '03:00:30 lead -A',
    ],
  },
  'sends escalations that became due during downtime at startup': {
    files: CHAIN,
    run: async (engine) => {
      engine.fire('A');
      await engine.until('02:14:00');
      const second = await engine.crash(10 * MINUTE);
      await second.until('02:55:00');
    },
    notified: ['02:00:30 chat A', '02:24:10 phone A', '02:54:10 lead A'],
  },
  'sends resolved to the escalation receiver for a muted alert, even if it fired again': {
    files: {
      main: MAIN,
      extensions: `receivers: [{ name: chat, follow_ups: [${next('phone')}] }, { name: phone, mute_action: send_resolved_when_muted }]`,
    },
    run: async (engine) => {
      engine.fire('A B');
      await engine.until('02:17:00');
      await engine.silence('alertname', 'A', 2 * HOUR);
      engine.fire('C');
      await engine.until('02:40:00');
      engine.resolve('A');
      engine.fire('A');
      await engine.until('02:41:00');
      engine.resolve('A B C');
    },
    notified: [
      '02:00:30 chat A B',
      '02:15:30 phone A B',
      '02:20:30 chat B C',
      '02:35:30 phone B C',
      '02:45:30 chat -B -C',
      '02:45:30 phone -A -B -C',
    ],
  },
  'keeps pending resolved notifications of escalation receivers across a reload': {
    files: CHAIN,
    run: async (engine) => {
      engine.fire('A B');
      await engine.until('02:17:00');
      engine.cut('phone');
      engine.resolve('A');
      await engine.until('02:22:00');
      await engine.reload({ main: `${MAIN}# the same\n` });
      await engine.until('02:27:00');
      engine.resolve('B');
      await engine.until('02:32:00');
      await engine.reload({ main: MAIN });
      await engine.until('02:37:00');
      engine.cut('phone', false);
    },
    notified: [
      '02:00:30 chat A B',
      '02:15:30 phone A B',
      '02:20:30 chat -A B',
      '02:30:30 chat -B',
      expect.stringMatching(/^02:3[78]:\d\d phone -A -B$/) as unknown as string,
    ],
  },
  'escalates an alert that fires again only after the full delay': {
    files: files({ chat: [next('phone', '17m')] }),
    run: async (engine) => {
      engine.fire('A');
      await engine.until('02:21:00');
      engine.resolve('A');
      await engine.until('02:23:00');
      engine.fire('A');
      await engine.until('02:50:00');
      engine.resolve('A');
    },
    // `chat` is never notified that the alert resolved at 02:21, but is paged for the new firing.
    notified: [
      '02:00:30 chat A',
      '02:17:30 phone A',
      '02:22:30 phone -A',
      '02:25:30 chat A',
      '02:42:30 phone A',
      '02:50:30 chat -A',
      '02:52:30 phone -A',
    ],
  },
  'starts the whole chain over if an alert fires again after a muted resolution': {
    files: files({ chat: [next('phone', '17m')], phone: [next('lead', '30m')] }),
    run: async (engine) => {
      engine.fire('A');
      await engine.until('02:20:00');
      await engine.silence('alertname', 'A', 10 * MINUTE);
      engine.resolve('A');
      await engine.until('02:33:00');
      engine.fire('A');
    },
    notified: [
      '02:00:30 chat A',
      '02:17:30 phone A',
      '02:20:30 chat -A',
      '02:22:30 phone -A',
      '02:33:30 chat A',
      '02:50:30 phone A',
      '03:20:30 lead A',
    ],
  },
  'does not postpone an escalation that is due just after a reload': {
    files: CHAIN,
    run: async (engine) => {
      engine.fire('A');
      await engine.until('02:15:28');
      await engine.reload({ main: `${MAIN}# the same\n` });
      await engine.until('02:17:00');
      engine.resolve('A');
    },
    notified: ['02:00:30 chat A', '02:15:30 phone A', '02:20:30 chat -A', '02:20:30 phone -A'],
  },
  'applies new receivers and delays on reload, and keeps the timers': {
    files: CHAIN,
    run: async (engine) => {
      engine.fire('A');
      await engine.until('02:16:00');
      await engine.reload(files({ chat: [next('phone')], phone: [next('mail', '20m')] }));
      await engine.until('02:50:00');
      engine.resolve('A');
    },
    notified: [
      '02:00:30 chat A',
      '02:15:30 phone A',
      '02:35:30 mail A',
      '02:50:30 chat -A',
      '02:50:30 phone -A',
      '02:50:30 mail -A',
    ],
  },
};

describe('escalation', () => {
  it.each(Object.entries(CASES))('%s', async (_title, { files: all, run, notified }) => {
    const engine = await start(all);
    await run(engine);
    if (engine.clock.now() < Date.parse('2026-03-02T04:00:00Z')) await engine.until('04:00:00');
    expect(engine.notified).toEqual(notified);
  });

  it('includes the reason and the preceding receiver in the message', async () => {
    const engine = await start(files({ chat: [next('phone'), fallback('mail')] }));
    engine.cut('chat');
    engine.fire('A');
    await engine.until('02:20:00');
    expect(
      engine.notifications.map(({ receiver, groupKey, routeLabels }) => [
        receiver,
        groupKey,
        routeLabels.toRecord(),
      ]),
    ).toEqual([
      ['mail', '{}:{}', { follow_up: 'not delivered for 3m', follow_up_of: 'chat' }],
      ['phone', '{}:{}', { follow_up: 'not acknowledged for 15m', follow_up_of: 'chat' }],
    ]);
    const { registry } = engine;
    expect(await registry.getSingleMetricAsString('tocsin_follow_ups_total')).toContain(
      'tocsin_follow_ups_total{unless="acknowledged"} 1',
    );
  });

  it('counts from the next flush if the timers are lost', async () => {
    const engine = await start(CHAIN);
    engine.fire('A');
    await engine.until('02:10:00');
    const disk = new MemoryDisk();
    const second = await engine.crash(0, disk);
    second.fire('A');
    await second.until('03:00:00');
    expect(second.notified.filter((line) => line.includes('phone'))).toEqual(['02:25:30 phone A']);
  });

  it('retains an alert that is resent as resolved after the first receiver was notified', async () => {
    const engine = await start(files({ chat: [next('phone', '7m')] }));
    const { log, clock, store } = engine;
    engine.fire('A');
    await engine.until('02:09:00');
    engine.resolve('A');
    const [alert] = store.values();
    const isHeld = (): boolean =>
      alert !== undefined && engine.router.generation.dispatcher.holds(alert.labels);
    await engine.until('02:11:00');
    // Another replica has notified the second one.
    const known = [...log.entries()].find(({ receiver }) => receiver.groupName === 'phone');
    const over = { timestampNs: msToNs(clock.now()), firing: new BigUint64Array() };
    if (known !== undefined) log.merge({ ...known, ...over, resolved: known.firing }, 0n);
    engine.resolve('A');
    await engine.until('02:12:00');
    expect(isHeld()).toBe(true);
    await engine.until('02:13:00');
    expect(isHeld()).toBe(false);
    expect(engine.notified).toEqual(['02:00:30 chat A', '02:07:30 phone A', '02:10:30 chat -A']);
  });
});
