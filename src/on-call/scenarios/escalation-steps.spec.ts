import { describe, expect, it } from '@jest/globals';
import { Engine } from '../../app/testing/engine.ts';

const START = '2026-03-02T02:00:00Z';
const HOOK = "webhook_configs: [{ url: 'http://hooks.test/' }]";

const MAIN = `
route: { receiver: ops, group_by: [team], group_wait: 30s, group_interval: 1m, repeat_interval: 4h }
receivers: [${['ops', 'chat', 'db', 'dave', 'dave-call'].map((name) => `{ name: ${name}, ${HOOK} }`).join()}]`;

const STEPS = [
  '{ by: email }',
  '{ after: 5m, by: call }',
  '{ after: 10m, by: call, to: backup }',
  '{ after: 15m, by: call, to: carol }',
];
const PEOPLE = [
  '{ name: alice, phone: 101 }',
  '{ name: bob, phone: 102 }',
  '{ name: carol, phone: 103 }',
];

function extensionsOf({
  steps = STEPS,
  people = PEOPLE,
  members = 'alice, bob',
  start = '2026-03-01T09:00',
} = {}): string {
  return `
people: [${people.join()}]
contact_methods:
  - { name: email, ${HOOK} }
  - { name: sms, ${HOOK} }
  - { name: call, webhook_configs: [{ url: 'http://calls.test/\${person.phone}' }] }
schedules:
  - { name: ops, location: UTC, rotations: [{ start: '${start}', every: 1w, members: [${members}] }] }
receivers:
  - { name: ops, escalation: { schedule: ops, steps: [${steps.join()}] } }
  - { name: db, escalation: { steps: [{ by: sms, to: carol }, { after: 1m, receiver: chat }] } }`;
}

async function fired(options?: Parameters<typeof extensionsOf>[0]): Promise<Engine> {
  const engine = await Engine.start({ main: MAIN, extensions: extensionsOf(options) }, START);
  engine.fire('A');
  return engine;
}

async function notifiedBy(engine: Engine): Promise<readonly string[]> {
  await engine.until('02:40:00');
  return engine.notified;
}

const PAGES = [
  '02:00:30 alice/email A',
  '02:05:30 alice/call A',
  '02:15:30 bob/call A',
  '02:30:30 carol/call A',
];

describe('escalation steps', () => {
  it('page the person on call, the backup and a named person', async () => {
    expect(await notifiedBy(await fired())).toEqual(PAGES);
  });

  it('send a step with after: 0s together with the previous one, and with its reason', async () => {
    const steps = [
      '{ by: email }, { after: 0s, by: call }',
      '{ after: 10m, by: email, to: backup }, { after: 0s, by: call, to: backup }',
    ];
    const engine = await fired({ steps });
    const pages = await notifiedBy(engine);
    const reasons = engine.notifications.map(({ routeLabels }) => routeLabels.get('follow_up'));
    expect(pages.map((page, i) => `${page} ${reasons[i]}`.trim()).sort()).toEqual([
      '02:00:30 alice/call A',
      '02:00:30 alice/email A',
      '02:10:30 bob/call A not acknowledged for 10m',
      '02:10:30 bob/email A not acknowledged for 10m',
    ]);
    expect(await engine.registry.getSingleMetricAsString('tocsin_follow_ups_total')).toContain(
      '{unless="acknowledged"} 1',
    );
  });

  it('page a member who is not in people through their receivers', async () => {
    const engine = await fired({ members: 'dave, bob' });
    expect(await notifiedBy(engine)).toEqual(PAGES.map((page) => page.replace('alice', 'dave')));
  });

  it("notify a receiver, and continue with another team's steps", async () => {
    const engine = await fired({ steps: ['{ receiver: dave }', '{ after: 2m, receiver: db }'] });
    expect(await notifiedBy(engine)).toEqual([
      '02:00:30 dave A',
      '02:02:30 carol/sms A',
      '02:03:30 chat A',
    ]);
  });
});

describe('an undeliverable step', () => {
  it("moves on after 45 seconds, and finally to the team's integrations", async () => {
    const engine = await fired();
    engine.rejectNotifications('alice/call');
    engine.cut('carol/call');
    expect(await notifiedBy(engine)).toEqual([
      '02:00:30 alice/email A',
      '02:06:15 bob/call A',
      '02:22:00 ops A',
    ]);
  });

  it('moves on if the person lacks a field', async () => {
    const engine = await fired({
      people: ['{ name: alice }', '{ name: bob, phone: 1 }', '{ name: carol }'],
    });
    expect(await notifiedBy(engine)).toEqual([
      '02:00:30 alice/email A',
      '02:06:15 bob/call A',
      '02:22:00 ops A',
    ]);
  });

  it("notifies the team's integrations immediately, and once, if nobody is on call", async () => {
    const start = '2027-01-01T00:00';
    expect(await notifiedBy(await fired({ start, steps: STEPS.slice(0, 3) }))).toEqual([
      '02:00:30 ops A',
    ]);
    expect(await notifiedBy(await fired({ start }))).toEqual([
      '02:00:30 ops A',
      '02:02:45 carol/call A',
    ]);
  });

  it("falls back to the team's integrations if the next step does not match the alert", async () => {
    const engine = await fired({
      steps: ['{ by: email }', '{ after: 5m, by: call, matchers: [severity=critical] }'],
    });
    engine.cut('alice/email');
    expect(await notifiedBy(engine)).toEqual(['02:01:15 ops A']);
  });
});

const BEFORE_FIRST = ['{ by: sms }', '{ after: 1m, by: email }', ...STEPS.slice(1)];

describe('a reload during an incident', () => {
  it.each([
    [
      'adds a person',
      '02:07:00',
      { people: ['{ name: aaron, phone: 1 }', ...PEOPLE], members: 'alice, bob, aaron' },
      [],
    ],
    ['changes a number', '02:07:00', { people: PEOPLE.with(0, '{ name: alice, phone: 9 }') }, []],
    [
      'inserts a step',
      '02:07:00',
      { steps: STEPS.toSpliced(1, 0, '{ after: 1m, by: sms }') },
      ['02:07:10 alice/sms A'],
    ],
    [
      'inserts an overdue step before a pending one',
      '02:04:00',
      { steps: STEPS.toSpliced(1, 1, '{ after: 1m, by: sms }', '{ after: 4m, by: call }') },
      ['02:04:10 alice/sms A'],
    ],
    ['inserts a first step', '02:03:00', { steps: BEFORE_FIRST }, ['02:03:00 alice/sms A']],
    ['removes the first step', '02:07:00', { steps: ['{ by: call }', ...STEPS.slice(2)] }, []],
  ])('that %s repeats no page and restarts no timer', async (_change, at, options, added) => {
    const engine = await fired();
    await engine.until(at);
    await engine.reload({ extensions: extensionsOf(options) });
    await engine.until('02:10:00');
    expect(await notifiedBy(await engine.crash())).toEqual([...PAGES, ...added].sort());
  });
});
