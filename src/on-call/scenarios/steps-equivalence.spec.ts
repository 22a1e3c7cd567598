import { expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { MINUTE_MS } from '../../base/duration.ts';
import { Engine, type Files } from '../../app/testing/engine.ts';

/** Ten minutes before a handover. */
const START = '2026-03-02T08:50:00Z';
const PEOPLE = ['alice', 'bob', 'carol'];
const METHODS = ['email', 'call'];
const ROUTE = { receiver: 'ops', group_by: ['team'], group_interval: '2m', repeat_interval: '15m' };
const SCHEDULES = [
  {
    name: 'ops',
    location: 'UTC',
    rotations: [{ start: '2026-03-01T09:00', every: '1d', members: PEOPLE }],
  },
];

interface Step {
  readonly by: string;
  readonly to: string | undefined;
  readonly after: string;
  readonly repeat_interval: string | undefined;
}

const ACTIONS = ['fire', 'resolve', 'acknowledge', 'silence', 'override', 'fail', 'crash'] as const;

interface Event {
  readonly action: (typeof ACTIONS)[number];
  readonly waitSeconds: number;
  readonly alert: string;
  readonly person: string;
  readonly method: string;
}

const anyStep = fc.record<Step>({
  by: fc.constantFrom(...METHODS),
  to: fc.constantFrom(undefined, 'backup', 'carol'),
  after: fc.constantFrom('30s', '2m', '5m'),
  repeat_interval: fc.constantFrom(undefined, '3m'),
});

const anyEvent = fc.record<Event>({
  action: fc.constantFrom(...ACTIONS, 'fail', 'fail'),
  waitSeconds: fc.nat(240),
  alert: fc.constantFrom('A', 'B'),
  person: fc.constantFrom(...PEOPLE),
  method: fc.constantFrom(...METHODS),
});

function receiverOf(name: string, method = 'email'): object {
  return {
    name,
    webhook_configs: [{ url: 'http://hooks.test/', send_resolved: method === 'email' }],
  };
}

function filesOf(receivers: readonly object[], extensions: object): Files {
  return {
    main: JSON.stringify({ route: ROUTE, receivers }),
    extensions: JSON.stringify({ schedules: SCHEDULES, ...extensions }),
  };
}

/** `aliases` maps each receiver that copies the integrations of another to that receiver. */
interface Setup {
  readonly files: Files;
  readonly aliases: ReadonlyMap<string, string>;
}

function shorthand(given: readonly Step[]): Setup {
  const steps = given.map((step, i) => (i === 0 ? { by: step.by, to: step.to } : step));
  const files = filesOf([receiverOf('ops')], {
    people: PEOPLE.map((name) => ({ name })),
    contact_methods: METHODS.map((method) => receiverOf(method, method)),
    receivers: [{ name: 'ops', escalation: { schedule: 'ops', steps } }],
  });
  return { files, aliases: new Map() };
}

function handWritten(steps: readonly Step[]): Setup {
  const nameOf = (i: number): string => (i === 0 ? 'ops' : `step-${i}`);
  const followUpsTo = (i: number): readonly object[] => {
    const next = steps[i];
    if (next === undefined) return [{ unless: 'delivered', after: '45s', receiver: 'mailbox' }];
    const rule = { receiver: nameOf(i), repeat_interval: next.repeat_interval };
    return [
      { ...rule, unless: 'acknowledged', after: next.after },
      { ...rule, unless: 'delivered', after: '45s' },
    ];
  };
  const receivers = steps.map(({ by, to }, i) => ({
    name: nameOf(i),
    on_call:
      to === 'carol' ? undefined : { schedule: 'ops', suffix: `/${by}`, next: to === 'backup' },
    follow_ups: followUpsTo(i + 1),
  }));
  const declared = [
    receiverOf('mailbox'),
    ...steps.map(({ by }, i) => receiverOf(nameOf(i), by)),
    ...PEOPLE.flatMap((person) =>
      METHODS.map((method) => receiverOf(`${person}/${method}`, method)),
    ),
  ];
  const named = steps.flatMap(({ by, to }, i) =>
    to === 'carol' ? [[nameOf(i), `carol/${by}`] as const] : [],
  );
  return {
    files: filesOf(declared, { receivers }),
    aliases: new Map([['mailbox', 'ops'], ...named]),
  };
}

/** Gives hand-written rules the one behaviour of steps that `follow_ups` has no key for. */
function withHandoverRestarts(engine: Engine): Engine {
  const { escalator, directory } = engine.router.generation;
  if (directory.steps.size > 0) return engine;
  for (const rule of [...(escalator?.view.rules.values() ?? [])].flat())
    Object.assign(rule, { restartsAtHandover: true });
  return engine;
}

async function notifiedBy(
  { files, aliases }: Setup,
  events: readonly Event[],
): Promise<readonly string[]> {
  let engine = withHandoverRestarts(await Engine.start(files, START));
  engine.fire('A');
  for (const { action, waitSeconds, alert, person, method } of events) {
    await engine.clock.advance(waitSeconds * 1000);
    if (action === 'fire' || action === 'resolve') engine[action](alert);
    else if (action === 'acknowledge') await engine.acknowledge(alert, 4 * MINUTE_MS);
    else if (action === 'silence') await engine.silence('alertname', alert, 4 * MINUTE_MS);
    else if (action === 'override') await engine.override('ops', person, 6 * MINUTE_MS);
    else if (action === 'crash') engine = withHandoverRestarts(await engine.crash());
    else {
      const contact = `${person}/${method}`;
      const copies = [...aliases.keys()].filter((name) => aliases.get(name) === contact);
      for (const name of [contact, ...copies]) engine.rejectNotifications(name);
    }
  }
  await engine.clock.advance(15 * MINUTE_MS);
  return engine.notified
    .map((line) => line.replace(/(?<= )\S+/, (name) => aliases.get(name) ?? name))
    .sort();
}

it('notifies the same people at the same times with steps as with on_call and follow_ups', async () => {
  const property = fc.property(
    fc.array(anyStep, { minLength: 1, maxLength: 4 }),
    fc.array(anyEvent, { minLength: 2, maxLength: 7 }),
    async (steps, events) => {
      expect(await notifiedBy(shorthand(steps), events)).toEqual(
        await notifiedBy(handWritten(steps), events),
      );
    },
  );
  await fc.assert(property, { seed: 1, numRuns: 20 });
}, 120_000);
