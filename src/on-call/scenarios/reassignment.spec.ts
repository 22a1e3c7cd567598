// Reassigning an incident to another team or person, through the API.
import { describe, expect, it } from '@jest/globals';
import { Permissions } from '../../access/permissions.ts';
import { Caller, type CallerOptions } from '../../api/access/caller.ts';
import { AcknowledgementsController } from '../../api/ext/acknowledgements/acknowledgements.controller.ts';
import { AlertsService } from '../../api/ext/alerts/alerts.service.ts';
import { EscalationsController } from '../../api/ext/incident-actions/escalations.controller.ts';
import { ApiError } from '../../api/http/api-error.ts';
import { Engine } from '../../app/testing/engine.ts';
import { HOUR_MS } from '../../base/duration.ts';
import { stub } from '../../base/testing/stub.ts';
import { WatchedClock } from '../../base/time/watched-clock.ts';
import type { EscalationPreview } from '../../contract/incident-actions.ts';
import { recipientName } from '../../contract/recipient-names.ts';
import { TimelineService } from '../../explain/timeline/timeline.service.ts';
import { memoryHistory } from '../../history/memory-history.ts';
import { createMatcher } from '../../labels/matchers/matcher.ts';
import { escalationOf } from '../../receivers/texts/escalation-text.ts';
import { isEvent } from '../../receivers/webhook-event.ts';

const HOOK = "webhook_configs: [{ url: 'http://hook.test/' }]";
const MAIN = `
route:
  receiver: ops
  group_by: [alertname]
  group_wait: 30s
  group_interval: 5m
  routes: [{ receiver: db, matchers: [team=db] }, { receiver: web, matchers: [team=web] }]
receivers: [{ name: ops, ${HOOK} }, { name: db, ${HOOK} }, { name: web, ${HOOK} }]`;
const rotation = (members: string): string =>
  `location: UTC, rotations: [{ start: '2026-03-01T09:00', every: 1w, members: [${members}] }]`;
const DB_TEAM = `
  - name: db
    escalation:
      schedule: db
      steps: [{ by: push }, { after: 2m, by: call }, { after: 6m, by: push, to: backup }]`;
const EXTENSIONS = `
people: [{ name: alice }, { name: bob }, { name: dave }, { name: erin }, { name: wendy }]
contact_methods:
  - { name: push, ${HOOK} }
  - { name: call, webhook_configs: [{ url: 'http://calls.test/', send_resolved: false }] }
schedules:
  - { name: ops, ${rotation('alice, bob')} }
  - { name: db, ${rotation('dave, erin')} }
receivers:
  - { name: ops, escalation: { schedule: ops, steps: [{ by: push }, { after: 5m, by: push, to: backup }] } }
  - { name: web, escalation: { steps: [{ by: push, to: wendy }] } }${DB_TEAM}`;

let engine: Engine;
let seen: number;

/** With `scope`, the person is signed in, and may respond only to the alerts of that team. */
function callerOf(person: string, scope?: string): Caller {
  const grant = {
    role: 'responder',
    to: ['all'],
    matchers: [createMatcher('=', 'team', scope ?? '')],
  } as const;
  return new Caller({
    request: {
      headers: {},
      socket: stub<CallerOptions['request']['socket']>({ remoteAddress: '::1' }),
    },
    identity:
      scope === undefined
        ? undefined
        : stub<Caller['identity'] & object>({ kind: 'basic', id: person, name: person, person }),
    permissions: scope === undefined ? undefined : new Permissions([grant], ['all']),
    rules: undefined,
    reject: (status, message) => ApiError.withCode(status, message),
  });
}

/** Fires alert A at 02:00, which pages alice, and returns at 02:01. */
async function start(extensions = EXTENSIONS, main = MAIN): Promise<void> {
  engine = await Engine.start({ main, extensions }, '2026-03-02T02:00:00Z', {
    history: memoryHistory,
  });
  seen = 0;
  engine.fire('A');
  expect(await until('02:01:00')).toEqual(['02:00:30 alice/push A']);
}

/** Returns the notifications since the previous call. */
async function until(time: string): Promise<readonly string[]> {
  await engine.until(time);
  const latest = engine.notified.slice(seen);
  seen = engine.notified.length;
  return latest.sort();
}

const fingerprints = (): string[] =>
  Array.from(engine.store.values(), ({ labels }) => labels.fingerprint);

function preview(by: string, to?: string): Promise<EscalationPreview> {
  const body = { alerts: fingerprints(), by, to };
  return engine.settle(engine.app.get(EscalationsController).preview(body, callerOf(by)));
}

function confirm({ id }: EscalationPreview, by: string, to?: string, note?: string): Promise<void> {
  const body = { alerts: fingerprints(), preview: id, by, to, note };
  return engine.settle(engine.app.get(EscalationsController).escalate(body, callerOf(by)));
}

/** Returns whom the preview named. */
async function reassign(by: string, to: string, note?: string): Promise<readonly string[]> {
  const shown = await preview(by, to);
  await confirm(shown, by, to, note);
  return [...shown.recipients, ...(shown.restarted ?? [])].map(recipientName);
}

function lastReason(): string | undefined {
  const last = engine.notifications.at(-1);
  return last && escalationOf(last);
}

describe('a reassignment to a team', () => {
  it("pages by that team's steps, and starts over with the own team when they have run out", async () => {
    await start();
    expect(await reassign('alice', 'db', 'replica lag @everyone')).toEqual(['dave (push)']);
    expect(await until('02:02:00')).toEqual(['02:01:00 dave/push A']);
    expect(lastReason()).toBe(
      'Escalated from ops: reassigned by alice: replica lag @\u200beveryone',
    );
    expect(await until('02:20:00')).toEqual([
      '02:03:00 dave/call A',
      '02:09:00 erin/push A',
      '02:19:00 alice/push A',
    ]);
    expect(lastReason()).toBe(
      'Escalated from db: returned without an acknowledgement. No answer from dave, erin',
    );
    expect(await until('03:00:00')).toEqual(['02:24:00 bob/push A']);
  });

  it('tells an event webhook, also when the alerts return', async () => {
    await start(`${EXTENSIONS}\nevent_webhooks: [{ receiver: web, types: [reassigned] }]`);
    await reassign('alice', 'db', 'replica lag');
    await until('02:20:00');
    await reassign('alice', 'db');
    await until('02:21:00');
    const events = engine.notifications.filter(isEvent).map(({ event }) => event);
    const alerts = [{ labels: { alertname: 'A' } }];
    expect(events).toMatchObject([
      { type: 'reassigned', team: 'db', by: 'alice', comment: 'replica lag', alerts },
      { type: 'reassigned', previous: 'db', alerts },
      { type: 'reassigned', team: 'db', by: 'alice', alerts },
    ]);
    expect(events[1]).not.toHaveProperty('team');
  });

  it('sends the resolution to everyone who was paged, and the next firing to the own team', async () => {
    await start();
    await reassign('alice', 'db');
    await until('02:02:00');
    await engine.acknowledge('A');
    engine.resolve('A');
    expect(await until('02:10:00')).toEqual(['02:05:30 alice/push -A', '02:06:00 dave/push -A']);
    engine.fire('A');
    expect(await until('02:15:00')).toEqual(['02:10:30 alice/push A']);
  });

  it("ends the requester's acknowledgement, and pages the target when its own expires", async () => {
    await start();
    await engine.acknowledge('A');
    await until('02:02:00');
    expect(await reassign('alice', 'db')).toEqual(['dave (push)']);
    expect(await until('02:03:00')).toEqual(['02:02:00 dave/push A']);
    await engine.acknowledge('A', 6 * 3_600_000);
    expect(await until('08:04:00')).toEqual(['08:03:00 dave/push A']);
  });

  it('leaves a new alert of the group with the own team', async () => {
    await start();
    await reassign('alice', 'db');
    await until('02:02:00');
    await engine.acknowledge('A');
    engine.fire('A', { instance: 'other' });
    expect(await until('02:11:00')).toEqual(['02:05:30 alice/push A A', '02:10:30 bob/push A']);
  });

  it('has no further effect when it is repeated, even after the return', async () => {
    await start();
    const shown = await preview('alice', 'db');
    await Promise.all([confirm(shown, 'alice', 'db'), confirm(shown, 'alice', 'db')]);
    expect(await until('02:02:00')).toEqual(['02:01:00 dave/push A']);
    expect(await preview('alice', 'db')).toMatchObject({ obstacle: 'current', recipients: [] });
    await until('02:20:00');
    await confirm(shown, 'alice', 'db');
    expect(await until('02:23:00')).toEqual([]);
  });

  it('is rejected if a colleague has reassigned the alert since the preview', async () => {
    await start();
    const shown = await preview('alice', 'db');
    await reassign('bob', 'web');
    await expect(confirm(shown, 'alice', 'db')).rejects.toThrow('changed after the preview');
  });

  it('can be handed on, given back and made again', async () => {
    await start();
    await reassign('alice', 'db');
    await until('02:02:00');
    expect(await reassign('dave', 'web')).toEqual(['wendy (push)']);
    expect(await until('02:10:00')).toEqual(['02:02:00 wendy/push A']);
    expect(lastReason()).toBe('Escalated from db: reassigned by dave');
    expect(await reassign('wendy', 'ops', 'not ours')).toEqual(['alice (push)']);
    expect(await until('02:11:00')).toEqual(['02:10:00 alice/push A']);
    expect(lastReason()).toBe('Escalated from web: reassigned by wendy: not ours');
    await reassign('alice', 'db');
    expect(await until('02:14:00')).toEqual(['02:11:00 dave/push A', '02:13:00 dave/call A']);
    engine.resolve('A');
    expect((await until('02:30:00')).map((line) => line.slice(9)).sort()).toEqual([
      'alice/push -A',
      'dave/push -A',
      'wendy/push -A',
    ]);
  });

  it('lets the target escalate by its own steps, and cancels earlier requests', async () => {
    await start();
    await confirm(await preview('alice'), 'alice');
    expect(await until('02:02:00')).toEqual(['02:01:00 bob/push A']);
    await reassign('bob', 'db');
    await until('02:03:00');
    await confirm(await preview('dave'), 'dave');
    expect(await until('02:14:00')).toEqual(['02:03:00 erin/push A', '02:13:00 alice/push A']);
  });

  it('returns soon if no step can be delivered', async () => {
    await start();
    for (const each of ['dave/push', 'dave/call', 'erin/push']) engine.cut(each);
    await reassign('alice', 'db');
    expect(await until('02:05:00')).toEqual(['02:03:15 db A', '02:04:00 alice/push A']);
  });

  it('does not return while a time interval mutes the own team', async () => {
    const main = `${MAIN.replace('matchers: [team=web] }', '$&, { receiver: ops, mute_time_intervals: [off] }')}
time_intervals: [{ name: off, time_intervals: [{ times: [{ start_time: '02:10', end_time: '08:00' }] }] }]`;
    await start(EXTENSIONS, main);
    await reassign('alice', 'db');
    await until('02:10:00');
    expect(await until('07:59:00')).toContainEqual(expect.stringMatching(/^06:.* dave\/push A$/));
    expect(await until('08:10:00')).toContainEqual(expect.stringContaining('alice/push A'));
  });

  it('does not return while the alert is silenced', async () => {
    await start();
    await reassign('alice', 'web');
    await until('02:02:00');
    await engine.silence('alertname', 'A', 3_600_000);
    expect(await until('03:01:00')).toEqual([]);
    expect(await until('03:13:00')).toEqual([expect.stringMatching(/ alice\/push A$/)]);
  });

  it.each([
    ['nobody is on call', 'alice', EXTENSIONS.replace(/(name: db, .*)2026-03-01/, '$12027-03-01')],
    ['the requester is on call', 'dave', EXTENSIONS],
  ])('is rejected if %s', async (_case, by, extensions) => {
    await start(extensions);
    await expect(reassign(by, 'db')).rejects.toThrow('db has nobody else to page now');
    expect(await until('02:06:00')).toEqual(['02:05:30 bob/push A']);
  });

  it('is rejected for an unknown name', async () => {
    await start();
    await expect(preview('alice', 'dba')).rejects.toThrow('unknown target "dba"');
  });

  it('pages once for 1,000 alerts, and adds routes only for the pair of teams in use', async () => {
    await start();
    for (let i = 1; i < 1000; i++) engine.fire('A', { instance: `${i}` });
    const { allRoutes } = engine.router.generation.dispatcher;
    const before = allRoutes.length;
    await preview('alice', 'web');
    await reassign('alice', 'db');
    await until('02:02:00');
    expect(engine.notifications.slice(1).map(({ alerts }) => alerts.length)).toEqual([1000]);
    expect(allRoutes.slice(before).map(({ reassignedTo }) => reassignedTo)).toEqual(
      Array(4).fill('team:db'),
    );
  });
});

describe('a reassignment to a person', () => {
  it("pages them as their team's steps would, and then their team", async () => {
    await start();
    expect(await reassign('alice', 'erin')).toEqual(['erin (push)']);
    expect(await until('02:14:00')).toEqual([
      '02:01:00 erin/push A',
      '02:03:00 erin/call A',
      '02:13:00 dave/push A',
    ]);
  });

  it('returns after a colleague of the own team has not responded', async () => {
    await start();
    await reassign('alice', 'person:bob');
    expect(await until('02:12:00')).toEqual(['02:01:00 bob/push A', '02:11:00 alice/push A']);
  });
});

describe('a reassigned incident', () => {
  const editedRoute = MAIN.replace('group_by: [alertname]', 'group_by: [alertname, team]').replace(
    'routes: [',
    'routes: [{ receiver: ops, matchers: [alertname=A] }, ',
  );
  const INTERRUPTIONS: Readonly<Record<string, () => Promise<unknown>>> = {
    'a crash': async () => (engine = await engine.crash()),
    'a reload': () => engine.reload({}),
    'a route edit': () => engine.reload({ main: editedRoute }),
  };

  describe.each(Object.entries(INTERRUPTIONS))('after %s', (_name, interrupt) => {
    it.each([
      ['db', ['02:03:00 dave/call A', '02:09:00 erin/push A']],
      ['erin', ['02:03:00 erin/call A', '02:13:00 dave/push A']],
    ])('keeps its progress with %s', async (to, expected) => {
      await start();
      await reassign('alice', to);
      await until('02:02:00');
      await interrupt();
      expect(await until('02:14:00')).toEqual(expected);
    });
  });

  it.each(['a crash', 'a reload'])(
    'sends a resolution that only the target is still owed after %s',
    async (name) => {
      await start();
      await reassign('alice', 'web');
      await until('02:02:00');
      engine.resolve('A');
      expect(await until('02:05:45')).toEqual(['02:05:30 alice/push -A']);
      await INTERRUPTIONS[name]?.();
      expect(await until('02:30:00')).toEqual(['02:06:00 wendy/push -A']);
    },
  );

  describe('when the clock is set back by an hour', () => {
    async function reassignAndSetBack(): Promise<void> {
      await start();
      await reassign('alice', 'db');
      await until('02:02:00');
      engine.clock.step(-HOUR_MS);
    }

    it('pages each step once, and returns on time', async () => {
      await reassignAndSetBack();
      engine.app.get(WatchedClock).checkForStep();
      expect(await until('01:30:00')).toEqual([
        '01:03:00 dave/call A',
        '01:09:00 erin/push A',
        '01:19:00 alice/push A',
        '01:24:00 bob/push A',
      ]);
    });

    it('leaves the next firing with the own team', async () => {
      await reassignAndSetBack();
      engine.app.get(WatchedClock).checkForStep();
      engine.resolve('A');
      await until('01:10:00');
      engine.fire('A');
      expect(await until('01:12:00')).toEqual(['01:10:30 alice/push A']);
    });

    it('pages each step once after a reboot', async () => {
      await reassignAndSetBack();
      engine = await engine.crash();
      expect((await until('01:30:00')).map((line) => line.slice(9))).toEqual([
        'dave/call A',
        'erin/push A',
        'alice/push A',
        'bob/push A',
      ]);
    });
  });

  it('returns immediately when a reload deletes its target', async () => {
    await start();
    await reassign('alice', 'db');
    await until('02:02:00');
    await engine.reload({ extensions: EXTENSIONS.replace(DB_TEAM, '') });
    expect(await until('02:08:00')).toEqual(['02:02:00 alice/push A', '02:07:00 bob/push A']);
  });

  it('can be acknowledged outside their scope by the target, and by nobody else', async () => {
    await start();
    const acknowledge = (person: string, scope: string, includeNew = false): Promise<unknown> =>
      engine.settle(
        engine.app
          .get(AcknowledgementsController)
          .create({ alerts: fingerprints(), includeNew }, callerOf(person, scope)),
      );
    await expect(acknowledge('dave', 'db')).rejects.toThrow('outside your scope');
    await reassign('alice', 'db');
    await expect(acknowledge('wendy', 'web')).rejects.toThrow('outside your scope');
    await expect(acknowledge('dave', 'db', true)).rejects.toThrow('outside your scope');
    await expect(acknowledge('erin', 'db')).resolves.toMatchObject({ by: 'erin' });
  });

  it('shows the reassignment on the alert and in its timeline', async () => {
    await start();
    await reassign('alice', 'db', 'replica lag');
    await until('02:02:00');
    const [alert] = engine.store.values();
    if (alert === undefined) throw new Error('no alert');
    const to = { kind: 'team', name: 'db' };
    const detail = await engine.settle(
      engine.app.get(AlertsService).alert(alert.labels.fingerprint, false),
    );
    expect(detail.reassigned).toMatchObject({
      to,
      by: 'alice',
      note: 'replica lag',
      people: ['dave', 'erin'],
    });
    const timeline = await engine.settle(
      engine.app.get(TimelineService).timeline(alert.labels, Infinity),
    );
    expect(timeline?.events.slice(-2)).toMatchObject([
      { kind: 'escalated', by: 'alice', reassignedTo: to, comment: 'replica lag', person: 'dave' },
      { kind: 'sent', receiver: 'db', person: 'dave' },
    ]);
  });
});
