// Who is notified when an acknowledgement or a shift ends while an alert fires.
import { describe, expect, it } from '@jest/globals';
import { DAY_MS, MINUTE_MS } from '../../base/duration.ts';
import { ConfigReloader } from '../../config/reloader.ts';
import { Acknowledgements } from '../acknowledgements/acknowledgements.ts';
import type { Notifier } from '../../notify/notifier.ts';
import { failing } from '../../notify/testing/pipeline-lab.ts';
import { isAnnouncement } from '../../receivers/announcement.ts';
import { ActiveRoster } from '../readers/active-roster.ts';
import { Overrides } from '../schedules/overrides.ts';
import { type ClusterReplica, TestCluster } from '../../app/testing/test-cluster.ts';

const TIMEOUT_MS = 120_000;
const CHAT = 'slack_configs: [{ send_resolved: true }]';
const CALL = "webhook_configs: [{ url: 'http://calls.test/' }]";
const PEOPLE = ['alice', 'bob', 'carol'];

const MAIN = `
global: { slack_api_url: 'http://slack.test/' }
route:
  receiver: chat
  group_by: [alertname]
  group_wait: 1s
  group_interval: 7m
  repeat_interval: 4h
  routes: [{ receiver: ops, continue: true }, { receiver: chat }]
receivers:
${['chat', 'ops', 'phone', 'backup'].map((name) => `  - { name: ${name}, ${CHAT} }`).join('\n')}
${PEOPLE.map((name) => `  - { name: ${name}-chat, ${CHAT} }\n  - { name: ${name}-call, ${CALL} }`).join('\n')}`;

const STYLES = {
  follow_ups: `
receivers:
  - name: ops
    on_call: { schedule: ops, suffix: -chat }
    follow_ups:
      - { unless: acknowledged, after: 5m, receiver: phone }
      - { unless: delivered, after: 45s, receiver: phone }
  - name: phone
    on_call: { schedule: ops, suffix: -call }
    follow_ups: [{ unless: acknowledged, after: 10m, receiver: backup, repeat_interval: 20m }]
  - { name: backup, on_call: { schedule: ops, suffix: -call, next: true } }`,
  steps: `
people: [${PEOPLE.map((name) => `{ name: ${name} }`).join()}]
contact_methods: [{ name: chat, ${CHAT} }, { name: call, ${CALL} }, { name: sms, ${CALL} }]
receivers:
  - name: ops
    escalation:
      schedule: ops
      steps: [{ by: chat }, { after: 5m, by: call }, { after: 10m, by: call, to: backup, repeat_interval: 20m }]`,
};

/** Alice is on call and bob is the backup, until bob and carol take over. Times are minutes since the alerts fired. */
class Team {
  readonly files = { main: MAIN, extensions: '' };
  readonly unreachable = new Set<string>();
  readonly #cluster = new TestCluster('gossip', this.files);
  readonly #startMs = (Math.ceil(this.#cluster.nowMs / MINUTE_MS) + 1) * MINUTE_MS;
  readonly #replicas: ClusterReplica[] = [];
  readonly #messages: string[] = [];

  static async start(
    style: keyof typeof STYLES,
    size: number,
    { handover = 600, alerts = ['A'] } = {},
  ): Promise<Team> {
    const team = new Team();
    const start = new Date(team.#startMs + handover * MINUTE_MS - DAY_MS)
      .toISOString()
      .slice(0, 16);
    team.files.extensions = `${STYLES[style]}
acknowledge: { announce_to: [chat] }
schedules: [{ name: ops, location: UTC, rotations: [{ start: '${start}', every: 1d, members: [${PEOPLE.join()}] }] }]`;
    for (let i = 0; i < size; i++) await team.#startReplica(i);
    await team.until(0);
    for (const name of alerts) team.post(name, DAY_MS);
    return team;
  }

  /** Returns the messages since the previous call, such as `05 alice-call firing`. */
  async until(minute: number): Promise<readonly string[]> {
    await this.#cluster.advance(this.#startMs + minute * MINUTE_MS - this.#cluster.nowMs);
    return this.#messages.splice(0).sort();
  }

  post(alertname: string, forMs: number): void {
    const times = { startsAtMs: this.#startMs, endsAtMs: this.#cluster.nowMs + forMs };
    for (const each of this.#replicas) each.post({ labels: { alertname }, ...times });
  }

  async acknowledge(minutes: number): Promise<void> {
    for (const { parts, firing: alerts } of this.#replicas.slice(0, 1)) {
      const request = {
        alerts,
        by: 'alice',
        via: 'api',
        comment: '',
        forMs: minutes * MINUTE_MS,
      } as const;
      await this.#settle(parts.app.get(Acknowledgements).add(request, this.#cluster.nowMs));
    }
  }

  async withdraw(): Promise<void> {
    for (const { parts } of this.#replicas.slice(-1)) {
      const acknowledgements = parts.app.get(Acknowledgements);
      for (const { id } of acknowledgements.all)
        await this.#settle(acknowledgements.withdraw(id, this.#cluster.nowMs));
    }
  }

  async reload(): Promise<void> {
    for (const { parts } of this.#replicas)
      await this.#settle(parts.app.get(ConfigReloader).reload());
  }

  async restart(downtimeMinutes = 0): Promise<void> {
    for (const each of this.#replicas) await each.kill();
    await this.#cluster.advance(downtimeMinutes * MINUTE_MS);
    for (const i of this.#replicas.keys()) await this.#startReplica(i);
  }

  async override(member: string): Promise<void> {
    for (const { parts } of this.#replicas.slice(0, 1)) {
      const period = { startsAtMs: undefined, endsAtMs: this.#startMs + DAY_MS };
      const draft = { id: 'cover', member, createdBy: member, comment: '', ...period };
      for (const schedule of parts.app.get(ActiveRoster).current.schedules.values())
        await this.#settle(parts.app.get(Overrides).put(schedule, draft));
    }
  }

  /** A rollout onto empty disks, which takes 20 seconds per replica. */
  async replace(): Promise<void> {
    for (const [i, replica] of this.#replicas.entries()) {
      await replica.kill();
      await this.#startReplica(i, { keepsDisk: false });
      await this.#cluster.advance(20_000);
    }
  }

  #settle(work: Promise<unknown>): Promise<unknown> {
    return this.#cluster.network.clock.complete(work);
  }

  async #startReplica(i: number, { keepsDisk = true } = {}): Promise<void> {
    const disk = keepsDisk && this.#replicas[i]?.parts.disk;
    const notifierOf = (receiver: string): Notifier => this.#notifier(receiver.replace('/', '-'));
    this.#replicas[i] = await this.#cluster.start(`r${i}`, { ...(disk && { disk }), notifierOf });
  }

  #notifier(receiver: string): Notifier {
    return {
      notify: (notification) => {
        if (this.unreachable.has(receiver)) return Promise.resolve(failing(true));
        const minute = Math.floor((this.#cluster.nowMs - this.#startMs) / MINUTE_MS);
        const content = isAnnouncement(notification)
          ? `${notification.event.kind} (${notification.acknowledgements.flatMap(({ alerts }) => alerts).length})`
          : notification.alerts.map(({ status }) => status).join();
        this.#messages.push(`${String(minute).padStart(2, '0')} ${receiver} ${content}`);
        return Promise.resolve({ kind: 'sent' });
      },
    };
  }
}

/** All steps are notified, then the alerts are acknowledged from minute 17 to 30. */
async function acknowledged(...options: Parameters<typeof Team.start>): Promise<Team> {
  const team = await Team.start(...options);
  expect(await team.until(17)).toContain('15 bob-call firing');
  await team.acknowledge(13);
  await team.until(18);
  return team;
}

describe.each([
  ['follow_ups', 1],
  ['steps', 1],
  ['steps', 3],
] as const)('with %s on %i replicas', (style, size) => {
  it(
    'an expiry pages each step in its turn, across restarts',
    async () => {
      const team = await acknowledged(style, size);
      await team.restart();
      expect(await team.until(32)).toEqual(['30 alice-chat firing', '30 chat ended (1)']);
      await team.restart();
      expect(await team.until(38)).toEqual(['35 alice-call firing']);
      await team.restart();
      expect(await team.until(47)).toEqual(['45 bob-call firing']);
      await team.restart();
      expect(await team.until(75)).toEqual([expect.stringMatching(/^6[5-9] bob-call firing/)]);
    },
    TIMEOUT_MS,
  );

  it(
    'a withdrawal before the next flush restarts all timers',
    async () => {
      const team = await Team.start(style, size);
      await team.until(9);
      await team.acknowledge(60);
      await team.until(10);
      await team.withdraw();
      expect(await team.until(27)).toEqual([
        '10 alice-chat firing',
        '10 chat ended (1)',
        '15 alice-call firing',
        '25 bob-call firing',
      ]);
    },
    TIMEOUT_MS,
  );

  it(
    'a handover sends one message for all acknowledged groups, and no page',
    async () => {
      const team = await acknowledged(style, size, { handover: 20, alerts: ['A', 'B'] });
      expect(await team.until(22)).toEqual(['20 bob-chat handover (2)']);
      await team.restart();
      expect(await team.until(29)).toEqual([]);
      expect([...new Set(await team.until(47))]).toEqual([
        '30 bob-chat firing',
        '30 chat ended (2)',
        '35 bob-call firing',
        '45 carol-call firing',
      ]);
    },
    TIMEOUT_MS,
  );
});

describe.each(['follow_ups', 'steps'] as const)('with %s', (style) => {
  it('an expiry during downtime pages at startup', async () => {
    const team = await acknowledged(style, 1);
    await team.until(29.9);
    await team.restart(1.1);
    expect(await team.until(37)).toEqual([
      '31 alice-chat firing',
      '31 chat ended (1)',
      '36 alice-call firing',
    ]);
  });

  it('a step that awaits its turn gets the resolution', async () => {
    const team = await acknowledged(style, 1);
    await team.until(31);
    team.post('A', 0);
    const messages = (await team.until(50)).map((each) => each.slice(3)).sort();
    expect(messages).toEqual(
      ['alice-call', 'alice-chat', 'bob-call', 'chat'].map((name) => `${name} resolved`),
    );
  });

  it('a delivery from before the acknowledgement does not count', async () => {
    const team = await acknowledged(style, 1);
    team.unreachable.add('alice-chat');
    expect(await team.until(32)).toEqual(['30 alice-call firing', '30 chat ended (1)']);
  });

  it('a handover message survives downtime and a receiver outage', async () => {
    const team = await acknowledged(style, 1, { handover: 20 });
    team.unreachable.add('bob-chat');
    await team.restart(3);
    await team.until(24);
    team.unreachable.clear();
    expect(await team.until(29)).toEqual(['24 bob-chat handover (1)']);
  });

  it('a handover restarts the timer of an unanswered alert only for steps', async () => {
    const team = await Team.start(style, 1, { handover: 14 });
    await team.until(13);
    expect(await team.until(26)).toEqual([
      '14 bob-call firing',
      '14 bob-chat firing',
      `${style === 'steps' ? 24 : 15} carol-call firing`,
    ]);
  });
});

it('deleting the person on call hands over their acknowledged alert without a page', async () => {
  const team = await Team.start('steps', 1);
  await team.until(2);
  await team.acknowledge(12 * 60);
  await team.until(3);
  team.files.extensions = team.files.extensions
    .replace('{ name: alice },', '')
    .replace('alice,bob,carol', 'bob');
  await team.reload();
  expect(await team.until(5)).toEqual(['03 bob-chat handover (1)']);
  await team.restart();
  // A log entry expires after twice the repeat_interval of four hours.
  expect(await team.until(10 * 60)).toEqual([]);
});

it('inserting a first step is no handover', async () => {
  const team = await Team.start('steps', 1);
  await team.until(3);
  team.files.extensions = team.files.extensions.replace(
    '{ by: chat }',
    '{ by: sms }, { after: 1m, by: chat }',
  );
  await team.reload();
  expect(await team.until(6)).toContain('05 alice-call firing');
});

it(
  'keeps the timer of a step when new replicas fetch an override',
  async () => {
    const team = await Team.start('steps', 2);
    await team.override('carol');
    await team.until(3);
    await team.replace();
    expect(await team.until(10)).toEqual(['05 carol-call firing']);
  },
  TIMEOUT_MS,
);
