import { describe, expect, it } from '@jest/globals';
import type { Caller } from '../../api/access/caller.ts';
import { EscalationsService } from '../responding/incidents/escalations.service.ts';
import { Engine } from '../../app/testing/engine.ts';
import { ALICE, BOB, ExampleTeam } from '../../app/testing/example-team.ts';
import { HOUR_MS, MINUTE_MS } from '../../base/duration.ts';
import { stub } from '../../base/testing/stub.ts';
import { finish } from '../../base/time-slices.ts';
import { deliveryName, recipientName } from '../../contract/recipient-names.ts';
import { ExplainService } from '../../explain/explain.service.ts';
import { ActiveRoster } from '../readers/active-roster.ts';
import { memoryHistory } from '../../history/memory-history.ts';
import { ChangePlanner } from '../schedules/change-planner.ts';
import { Overrides, type OverrideSnapshot } from '../schedules/overrides.ts';
import { planAbsence } from '../schedules/plan-absence.ts';

const HOOK = "webhook_configs: [{ url: 'http://hooks.test/' }]";
const MAIN = `
route: { receiver: ops, group_by: [team], group_wait: 30s, group_interval: 1m }
receivers: [{ name: ops, ${HOOK} }, { name: chat, ${HOOK} }]`;

const LAST = '{ by: email }, { after: 5m, by: call, to: everyone }';
const ROTATION = `{ start: '2026-03-01T09:00', every: 1w, members: [alice, bob, carol] }`;

/** alice is on call. */
function extensionsOf({ steps = LAST, rotations = ROTATION, other = 'erin' } = {}): string {
  return `
people: [{ name: alice }, { name: bob }, { name: carol }, { name: dave }, { name: ${other} }]
contact_methods: [{ name: email, ${HOOK} }, { name: call, ${HOOK} }]
schedules: [{ name: ops, location: UTC, rotations: [${rotations}], substitutes: [dave] }]
receivers: [{ name: ops, escalation: { schedule: ops, steps: [${steps}] } }]`;
}

async function start(extensions = extensionsOf()): Promise<Engine> {
  return Engine.start({ main: MAIN, extensions }, '2026-03-02T02:00:00Z', {
    history: memoryHistory,
  });
}

async function pages(engine: Engine): Promise<readonly string[]> {
  engine.fire('A');
  await engine.until('02:20');
  return engine.notified.toSorted();
}

const calls = (time: string, ...people: string[]) => people.map((each) => `${time} ${each}/call A`);
const EMAIL = '02:00:30 alice/email A';

describe('a step to everyone', () => {
  it('pages the members together, and no substitute', async () => {
    expect(await pages(await start())).toEqual([
      EMAIL,
      ...calls('02:05:30', 'alice', 'bob', 'carol'),
    ]);
  });

  it.each(['bob', 'carol'])('skips %s, who is absent, without a fallback', async (absent) => {
    const engine = await start();
    await engine.override('ops', 'alice', HOUR_MS, absent);
    const present = ['alice', 'bob', 'carol'].filter((each) => each !== absent);
    expect(await pages(engine)).toEqual([EMAIL, ...calls('02:05:30', ...present)]);
  });

  it('lets a member without a shift or backup duty record an absence', async () => {
    const engine = await start();
    const draft = { id: 'holiday', person: 'carol', coveredBy: [], createdBy: '', comment: '' };
    const period = { startsAtMs: undefined, endsAtMs: engine.clock.now() + HOUR_MS };
    const roster = engine.app.get(ActiveRoster).current;
    const planOf = (snapshot: OverrideSnapshot) =>
      finish(planAbsence(new ChangePlanner(roster, snapshot), { ...draft, ...period }));
    await engine.settle(engine.app.get(Overrides).apply(planOf));
    expect(await pages(engine)).toEqual([EMAIL, ...calls('02:05:30', 'alice', 'bob')]);
  });

  it('skips former and future members', async () => {
    const rotations = [
      `{ start: '2026-02-01T09:00', end: '2026-03-01T09:00', every: 1w, members: [carol, alice] }`,
      `{ start: '2026-03-01T09:00', end: '2026-04-01T09:00', every: 1w, members: [alice, bob] }`,
      `{ start: '2026-04-01T09:00', every: 1w, members: [alice, bob, erin] }`,
    ].join();
    expect(await pages(await start(extensionsOf({ rotations })))).toEqual([
      EMAIL,
      ...calls('02:05:30', 'alice', 'bob'),
    ]);
  });

  it('is delivered if one person is reached, and the next step then waits', async () => {
    const engine = await start(extensionsOf({ steps: `${LAST}, { after: 5m, receiver: chat }` }));
    for (const person of ['alice', 'carol']) engine.cut(`${person}/call`);
    expect(await pages(engine)).toEqual([EMAIL, '02:05:30 bob/call A', '02:10:30 chat A']);
  });

  it('leads to the fallback if nobody is reached', async () => {
    const engine = await start();
    for (const person of ['alice', 'bob', 'carol']) engine.cut(`${person}/call`);
    expect(await pages(engine)).toEqual([EMAIL, '02:06:15 ops A']);
  });

  it('applies its conditions and its repeat_interval to all members', async () => {
    const step = `{ after: 5m, by: call, to: everyone, repeat_interval: 10m, matchers: [alertname="A"] }`;
    const engine = await start(extensionsOf({ steps: `{ by: email }, ${step}` }));
    engine.cut('alice/call');
    engine.fire('B', { team: 'other' });
    const notified = (await pages(engine)).filter((line) => !line.includes('email'));
    expect(notified.map((line) => line.slice(9))).toEqual(
      ['bob', 'carol', 'bob', 'carol'].map((each) => `${each}/call A`),
    );
  });

  it('pages each person once as the first step, whoever is absent', async () => {
    const engine = await start(extensionsOf({ steps: '{ by: call, to: everyone }' }));
    await engine.override('ops', 'carol', HOUR_MS, 'alice');
    expect(await pages(engine)).toEqual(calls('02:00:30', 'bob', 'carol'));
  });

  it('stops with one acknowledgement, and sends everyone the resolution', async () => {
    const engine = await start(extensionsOf({ steps: `${LAST}, { after: 5m, receiver: chat }` }));
    engine.fire('A');
    await engine.until('02:06');
    await engine.acknowledge('A');
    await engine.until('02:20');
    engine.resolve('A');
    await engine.until('02:30');
    const later = engine.notified.slice(4).map((line) => line.slice(9));
    expect(later.toSorted()).toEqual(
      ['alice/call', 'alice/email', 'bob/call', 'carol/call'].map((each) => `${each} -A`),
    );
  });

  it('keeps its timer, and pages only the new member, when a reload adds one', async () => {
    const engine = await start();
    const withMembers = (members: string) => ({
      extensions: extensionsOf({ rotations: ROTATION.replace('alice, bob, carol', members) }),
    });
    engine.fire('A');
    await engine.until('02:03');
    await engine.reload(withMembers('alice, carol'));
    await engine.until('02:10');
    await engine.reload(withMembers('alice, erin, carol'));
    await engine.until('02:20');
    expect(engine.notified.toSorted()).toEqual([
      EMAIL,
      ...calls('02:05:30', 'alice', 'carol'),
      expect.stringMatching(/^02:10:.. erin\/call A$/),
    ]);
  });

  it('means a person of that name, who needs no schedule', async () => {
    const extensions = extensionsOf({ other: 'everyone', steps: '{ by: call, to: everyone }' });
    const engine = await start(extensions.replace('schedule: ops, steps', 'steps'));
    expect(await pages(engine)).toEqual(calls('02:00:30', 'everyone'));
  });

  it('needs a schedule otherwise', async () => {
    const extensions = extensionsOf({ steps: '{ by: call, to: everyone }' });
    await expect(start(extensions.replace('schedule: ops, steps', 'steps'))).rejects.toThrow(
      'missing schedule',
    );
  });

  it('skips the user who escalates to it, who does not count as reached', async () => {
    const engine = await start();
    await engine.override('ops', 'alice', HOUR_MS, 'carol');
    engine.cut('bob/call');
    engine.fire('A');
    await engine.until('02:01');
    const service = engine.app.get(EscalationsService);
    const alerts = engine.store.snapshot();
    const { id, recipients } = await engine.settle(service.preview(alerts, 'alice'));
    expect(recipients.map(recipientName)).toEqual(['bob (call)']);
    const request = { preview: id, by: 'alice', authorize: () => undefined };
    const caller = stub<Caller>({ identity: undefined, address: undefined });
    await engine.settle(service.escalate(alerts, request, caller));
    await engine.until('02:04');
    expect(engine.notified).toEqual([EMAIL, '02:01:45 ops A']);
  });

  it('is forecast as a whole, and explained without its absent members', async () => {
    const engine = await start();
    const explain = async (time: string) => {
      await engine.until(time);
      return engine.settle(engine.app.get(ExplainService).explain({ labels: { alertname: 'A' } }));
    };
    await engine.override('ops', 'bob', HOUR_MS, 'alice');
    engine.fire('A');
    const { routes } = await explain('02:02');
    expect(routes[0]?.group?.followUps?.map(recipientName)).toEqual(['everyone (call)']);
    const { timeline } = await explain('02:08');
    expect(timeline?.receivers.map(deliveryName)).toEqual([
      'bob (email)',
      'bob (call)',
      'carol (call)',
    ]);
  });

  it('pages a member whose absence ends while nobody has answered', async () => {
    const engine = await start();
    await engine.override('ops', 'alice', 10 * MINUTE_MS, 'bob');
    expect(await pages(engine)).toEqual([
      EMAIL,
      ...calls('02:05:30', 'alice', 'carol'),
      expect.stringMatching(/^02:10:.. bob\/call A$/),
    ]);
  });
});

describe('a call to everyone on three replicas', () => {
  const steps = `steps: &steps [{ by: email }, { after: 1m, by: call, to: everyone }, { after: 1h, by: call, to: erin }]\n`;
  const edit = (text: string): string =>
    text.replace(/steps: &steps\n(?: {8}- .*\n)+/, steps).replace(', carol, dave]', ']');

  it.each([
    ['is delivered if one phone rings', 'hang up', 2],
    ['moves on if no phone rings', 'failed', 3],
  ] as const)('%s', async (_, behavior, people) => {
    const team = await ExampleTeam.start({ edit });
    team.twilio.behaviors.set(ALICE, behavior).set(BOB, 'failed');
    team.fire('Outage');
    await team.cluster.advance(4 * MINUTE_MS);
    expect(new Set(team.twilio.calls.map(({ to }) => to)).size).toBe(people);
  });
});
