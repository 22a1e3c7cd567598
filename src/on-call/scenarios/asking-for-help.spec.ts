// Whom "Escalate now" and a takeover notify, with the steps of the on-call example.
import { describe, expect, it } from '@jest/globals';
import { Caller, type CallerOptions } from '../../api/access/caller.ts';
import { EscalationsController } from '../../api/ext/incident-actions/escalations.controller.ts';
import { ApiError } from '../../api/http/api-error.ts';
import { Engine } from '../../app/testing/engine.ts';
import { stub } from '../../base/testing/stub.ts';
import type { EscalationPreview } from '../../contract/incident-actions.ts';
import { recipientName } from '../../contract/recipient-names.ts';
import { isAnnouncement } from '../../receivers/announcement.ts';
import { announcementTexts } from '../../receivers/texts/announcement-texts.ts';
import { Acknowledgements } from '../acknowledgements/acknowledgements.ts';

const CHAT = "slack_configs: [{ api_url: 'http://slack.test/', send_resolved: true }]";
const MAIN = `
route:
  receiver: chat
  group_by: [alertname]
  group_wait: 30s
  group_interval: 1m
  routes: [{ receiver: chat, continue: true }, { receiver: ops }]
receivers: [{ name: chat, ${CHAT} }, { name: ops, ${CHAT} }]`;
const BACKUP = '{ after: 10m, by: email, to: backup }, { after: 0s, by: call, to: backup }';
const STEPS = `{ by: email }, { after: 0s, by: call, repeat_interval: 5m }, ${BACKUP}`;
const LATE_CALL = `{ by: email }, { after: 5m, by: call, repeat_interval: 5m }, ${BACKUP}`;

const CALLER = new Caller({
  request: {
    headers: {},
    socket: stub<CallerOptions['request']['socket']>({ remoteAddress: '::1' }),
  },
  identity: undefined,
  permissions: undefined,
  rules: undefined,
  reject: (status, message) => ApiError.withCode(status, message),
});

let engine: Engine;
let seen: number;

/** Fires the alerts at 02:00, and returns at 02:01. Alice is on call until 03:00, followed by bob and carol. */
async function start(steps = STEPS, alerts = 'A'): Promise<void> {
  const extensions = `
acknowledge: { announce_to: [chat] }
people: [{ name: alice, user: a.smith }, { name: bob }, { name: carol }]
contact_methods:
  - { name: email, ${CHAT} }
  - { name: call, webhook_configs: [{ url: 'http://calls.test/', send_resolved: false }] }
  - { name: sms, http_configs: [{ url: 'http://sms.test/', send_resolved: false, min_interval: 30s }] }
schedules:
  - { name: ops, location: UTC, rotations: [{ start: '2026-03-01T03:00', every: 1d, members: [alice, bob, carol] }] }
receivers: [{ name: ops, escalation: { schedule: ops, steps: [${steps}] } }]`;
  engine = await Engine.start({ main: MAIN, extensions }, '2026-03-02T02:00:00Z');
  seen = 0;
  engine.fire(alerts);
  await until('02:01:00');
}

/** Returns the notifications since the previous call, except those of the chat. */
async function until(time: string): Promise<readonly string[]> {
  await engine.until(time);
  const latest = engine.notified.slice(seen);
  seen = engine.notified.length;
  return latest.filter((line) => !line.includes(' chat ')).sort();
}

function fingerprints(): string[] {
  return [...engine.store.values()]
    .filter(({ labels }) => labels.get('alertname') === 'A')
    .map(({ labels }) => labels.fingerprint);
}

function preview(by: string | undefined): Promise<EscalationPreview> {
  const body = { alerts: fingerprints(), by };
  return engine.settle(engine.app.get(EscalationsController).preview(body, CALLER));
}

function confirm({ id }: EscalationPreview, by: string): Promise<void> {
  const body = { alerts: fingerprints(), preview: id, by };
  return engine.settle(engine.app.get(EscalationsController).escalate(body, CALLER));
}

/** Returns whom the preview named. */
async function escalate(by: string): Promise<readonly string[]> {
  const shown = await preview(by);
  await confirm(shown, by);
  return [...shown.recipients, ...(shown.restarted ?? [])].map(recipientName).sort();
}

async function takeOver(by: string): Promise<void> {
  const acknowledgements = engine.app.get(Acknowledgements);
  const request = { by, via: 'api', comment: '', takeOver: true, forMs: undefined } as const;
  for (const { id } of [...acknowledgements.all])
    await engine.settle(acknowledgements.update(id, request, engine.clock.now()));
}

describe('Escalate now', () => {
  const BOB = ['bob (call)', 'bob (email)'];
  const bobAt = (time: string, alert = 'A'): string[] => [
    `${time} bob/call ${alert}`,
    `${time} bob/email ${alert}`,
  ];

  it.each([
    ['alice', STEPS, true],
    ['Alice', STEPS, false],
    ['a.smith', LATE_CALL, true],
    ['alice (via bot)', LATE_CALL, false],
  ])('by %s pages only the backup (case %#)', async (by, steps, isAcknowledged) => {
    await start(steps);
    if (isAcknowledged) await engine.acknowledge('A');
    await until('02:02:00');
    expect(await escalate(by)).toEqual(BOB);
    expect(await until('02:30:00')).toEqual(bobAt('02:02:00'));
  });

  it('pages the requester for a new alert, and after the next acknowledgement expires', async () => {
    await start();
    await escalate('alice');
    await until('02:02:00');
    await engine.acknowledge('A', 600_000);
    engine.fire('B');
    expect(await until('02:03:00')).toEqual(['02:02:30 alice/call B', '02:02:30 alice/email B']);
    await engine.acknowledge('B');
    expect(await until('02:13:00')).toEqual(['02:12:00 alice/call A', '02:12:00 alice/email A']);
  });

  it('sends the resolution to the requester', async () => {
    await start();
    await escalate('alice');
    await until('02:02:10');
    engine.resolve('A');
    expect(await until('02:05:00')).toEqual(['02:02:30 alice/email -A', '02:03:00 bob/email -A']);
  });

  it("does not treat the requester's skipped steps as undelivered", async () => {
    await start("{ by: call }, { after: 10m, by: call, to: backup, matchers: ['alertname=A'] }");
    await engine.acknowledge('A');
    await until('02:02:00');
    await escalate('alice');
    expect(await until('02:30:00')).toEqual(['02:02:00 bob/call A']);
  });

  it('does not page a requester who came on call after the acknowledgement', async () => {
    await start();
    await engine.acknowledge('A');
    await until('03:05:00');
    expect(await escalate('bob')).toEqual(['carol (call)', 'carol (email)']);
    expect(await until('03:30:00')).toEqual(['03:05:00 carol/call A', '03:05:00 carol/email A']);
  });

  it('escalates the other alerts of the acknowledgement instead of paging the requester', async () => {
    await start(STEPS, 'A B');
    await engine.acknowledge('A B');
    await until('02:02:00');
    expect(await preview('alice')).toMatchObject({ otherAlerts: 1, restarted: [] });
    await escalate('alice');
    expect(await until('02:30:00')).toEqual(
      [...bobAt('02:02:00'), ...bobAt('02:02:00', 'B')].sort(),
    );
  });

  it('names the people whom the restart pages', async () => {
    await start();
    await engine.acknowledge('A');
    await until('02:02:00');
    expect(await escalate('carol')).toEqual(['alice (call)', 'alice (email)', ...BOB]);
    expect(await until('02:03:00')).toEqual([
      '02:02:00 alice/call A',
      '02:02:00 alice/email A',
      ...bobAt('02:02:00'),
    ]);
  });

  it.each([
    ['alice', 'bob'],
    ['bob', 'alice'],
  ])('lets %s ask %s for help after the last step', async (by, other) => {
    await start();
    await until('02:11:00');
    await engine.acknowledge('A');
    await until('02:12:00');
    expect(await escalate(by)).toEqual([`${other} (call)`, `${other} (email)`]);
    expect(await until('02:15:00')).toEqual([
      `02:12:00 ${other}/call A`,
      `02:12:00 ${other}/email A`,
    ]);
  });

  it('is rejected if only the requester is left', async () => {
    await start('{ by: email }, { after: 5m, by: call }');
    await expect(escalate('alice')).rejects.toThrow('no next step that notifies somebody else');
  });

  it("applies a preview without a name as it was shown, and rejects another user's", async () => {
    await start(LATE_CALL);
    await expect(confirm(await preview('alice'), 'carol')).rejects.toMatchObject({
      code: 'conflict',
    });
    await confirm(await preview(undefined), 'alice');
    expect(await until('02:02:00')).toEqual(['02:01:00 alice/call A']);
  });

  it('rejects a preview that omits a person whom the restart would page', async () => {
    await start();
    await engine.acknowledge('A');
    await until('02:02:00');
    await expect(confirm(await preview('alice'), 'carol')).rejects.toMatchObject({
      code: 'conflict',
    });
    await confirm(await preview(undefined), 'alice');
    expect(await until('02:05:00')).toEqual(bobAt('02:02:00'));
  });

  it('is announced as an escalation, unlike a later withdrawal', async () => {
    await start();
    await engine.acknowledge('A');
    await until('02:03:00');
    await escalate('alice');
    await until('02:05:00');
    const withdraw = await engine.acknowledge('A');
    await until('02:07:00');
    await withdraw();
    await until('02:09:00');
    const ends = engine.notifications
      .filter(isAnnouncement)
      .filter(({ event }) => event.kind === 'ended');
    const texts = ends.map((each) =>
      announcementTexts(each, { required: (text) => text }, '').message(''),
    );
    expect(texts.map((text) => text.split('\n').slice(0, 2))).toEqual([
      ['[ESCALATED] A by alice', 'alice escalated A, which ends the acknowledgement by ann.'],
      ['[UNACKNOWLEDGED] A', 'Still firing: A. The acknowledgement by ann was withdrawn.'],
    ]);
  });
});

describe('the resolution after a takeover', () => {
  it.each([
    ['a member who was not paged', 'carol', '02:02:00', ['alice', 'carol']],
    ['the member who has come on call', 'bob', '03:05:00', ['alice', 'bob']],
    ['a user outside the schedule', 'zoe', '02:02:00', ['alice']],
  ])('by %s', async (_owner, by, time, notified) => {
    await start();
    await engine.acknowledge('A');
    await until(time);
    await takeOver(by);
    await until('03:10:00');
    engine.resolve('A');
    expect(await until('03:20:00')).toEqual(notified.map((name) => `03:11:00 ${name}/email -A`));
  });

  it('is not repeated to an owner whom a later step has notified', async () => {
    await start();
    await until('02:11:00');
    await engine.acknowledge('A');
    await takeOver('bob');
    engine.resolve('A');
    expect(await until('02:20:00')).toEqual(['02:11:30 alice/email -A', '02:11:30 bob/email -A']);
  });

  it('does not page an owner whose contact method sends no resolutions', async () => {
    await start('{ by: sms }');
    await engine.acknowledge('A');
    await until('03:05:00');
    await takeOver('bob');
    engine.resolve('A');
    expect(await until('03:06:00')).toEqual([]);
    // Prometheus resends a resolution, and by then the log no longer lists Alice's page.
    engine.resolve('A');
    expect(await until('03:20:00')).toEqual([]);
  });

  it('is retried until the owner has it', async () => {
    await start();
    await engine.acknowledge('A');
    await takeOver('carol');
    engine.cut('carol/email');
    engine.resolve('A');
    expect(await until('02:05:00')).toEqual(['02:01:30 alice/email -A']);
    engine.cut('carol/email', false);
    expect(await until('02:20:00')).toEqual([expect.stringContaining('carol/email -A')]);
  });
});
