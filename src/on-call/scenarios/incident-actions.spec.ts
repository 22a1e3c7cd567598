// "Escalate now" and "Page a team" on three replicas.
import { beforeEach, describe, expect, it, jest } from '@jest/globals';
import { Permissions } from '../../access/permissions.ts';
import { SourceIntake } from '../../alerts/sources/source-intake.ts';
import { Caller, type CallerOptions } from '../../api/access/caller.ts';
import { readForm } from '../../api/ack/form.ts';
import { LinkEscalations } from '../../api/ack/link-escalations.ts';
import type { LinkedAlerts } from '../responding/answers/linked-alerts.ts';
import { EscalationsController } from '../../api/ext/incident-actions/escalations.controller.ts';
import { PagesController } from '../../api/ext/incident-actions/pages.controller.ts';
import { ApiError } from '../../api/http/api-error.ts';
import { DAY_MS, MINUTE_MS } from '../../base/duration.ts';
import { stub } from '../../base/testing/stub.ts';
import type { EscalationPreview, PageRequest } from '../../contract/incident-actions.ts';
import { recipientName } from '../../contract/recipient-names.ts';
import { createMatcher } from '../../labels/matchers/matcher.ts';
import { Acknowledgements } from '../acknowledgements/acknowledgements.ts';
import { Silences } from '../../muting/silences/silences.ts';
import type { Notifier } from '../../notify/notifier.ts';
import { failing } from '../../notify/testing/pipeline-lab.ts';
import { msToNs } from '../../state/records/records.ts';
import { type ClusterReplica, TestCluster } from '../../app/testing/test-cluster.ts';

const HOOK = "webhook_configs: [{ url: 'http://hook.test/' }]";
const ROTATION = "location: UTC, rotations: [{ start: '2001-01-01T09:00', members: [alice] }]";
const FILES = {
  main: `
route:
  receiver: nobody
  group_by: [alertname]
  group_wait: 1m
  group_interval: 7m
  routes: [{ receiver: ops, matchers: [team=ops] }, { receiver: db, matchers: [team=db] }]
receivers: [{ name: nobody }, ${['ops', 'db', 'lead', 'director'].map((name) => `{ name: ${name}, ${HOOK} }`).join()}]`,
  extensions: `
people: [{ name: alice }, { name: bob }, { name: carol }]
contact_methods: [{ name: sms, ${HOOK} }, { name: call, ${HOOK} }]
schedules:
  - { name: ops, page_labels: { team: ops }, ${ROTATION} }
  - { name: open, page_labels: { team: ops }, any_responder_can_page: true, ${ROTATION} }
  - { name: unrouted, page_labels: { team: web }, ${ROTATION} }
  - { name: unlabeled, ${ROTATION} }
receivers:
  - name: ops
    escalation:
      schedule: ops
      steps: [{ by: sms }, { after: 10m, by: call, to: bob }, { after: 10m, by: call, to: carol }]
  - name: db
    follow_ups:
      - { unless: delivered, after: 2m, receiver: nobody }
      - { unless: acknowledged, after: 5m, receiver: nobody, matchers: [severity=low] }
      - { unless: acknowledged, after: 30m, receiver: director }
      - { unless: acknowledged, after: 10m, receiver: lead }`,
};

type Name = 'a' | 'b' | 'c';
const NAMES: readonly Name[] = ['a', 'b', 'c'];

jest.setTimeout(120_000);
let cluster: TestCluster;
let replicas: Record<Name, ClusterReplica>;
let startMs: number;
let messages: string[];
let isReceiverDown: boolean;

const settle = <T>(work: Promise<T>): Promise<T> => cluster.network.clock.complete(work);

function notifierOf(receiver: string): Notifier {
  return {
    notify: ({ alerts, routeLabels }) => {
      if (isReceiverDown) return Promise.resolve(failing(true));
      const minute = Math.floor((cluster.nowMs - startMs) / MINUTE_MS);
      const statuses = alerts.map(({ status }) => status).join();
      messages.push(`${minute} ${receiver} ${statuses} ${routeLabels.get('follow_up')}`.trim());
      return Promise.resolve({ kind: 'sent' });
    },
  };
}

/** Returns the messages since the previous call. */
async function until(minute: number): Promise<readonly string[]> {
  await cluster.advance(startMs + minute * MINUTE_MS - cluster.nowMs);
  return messages.splice(0).sort();
}

async function restart(): Promise<void> {
  for (const name of NAMES) await replicas[name].kill();
  for (const name of NAMES)
    replicas[name] = await cluster.start(name, { disk: replicas[name].parts.disk, notifierOf });
}

function post(labels: Record<string, string> = {}, forMs = DAY_MS): void {
  const times = {
    startsAtMs: forMs === 0 ? startMs : cluster.nowMs,
    endsAtMs: cluster.nowMs + forMs,
  };
  for (const name of NAMES)
    replicas[name].post({ labels: { alertname: 'Down', team: 'ops', ...labels }, ...times });
}

function responderOf(team?: string): Caller {
  const matchers = team === undefined ? [] : [createMatcher('=', 'team', team)];
  return new Caller({
    request: {
      headers: {},
      socket: stub<CallerOptions['request']['socket']>({ remoteAddress: '::1' }),
    },
    identity: undefined,
    permissions: new Permissions([{ to: ['anyone'], role: 'responder', matchers }], ['anyone']),
    rules: undefined,
    reject: (status, message) => ApiError.withCode(status, message),
  });
}

/** Previews the escalation of the first alert that was posted. */
function preview(name: Name): Promise<EscalationPreview> {
  const alerts = replicas.a.firing.slice(0, 1).map(({ labels }) => labels.fingerprint);
  return settle(
    replicas[name].parts.app.get(EscalationsController).preview({ alerts }, responderOf()),
  );
}

function confirm(name: Name, { id, alerts }: EscalationPreview, team?: string): Promise<void> {
  const body = { alerts: [...alerts], preview: id, by: 'ada' };
  return replicas[name].parts.app.get(EscalationsController).escalate(body, responderOf(team));
}

async function escalate(name: Name): Promise<readonly string[]> {
  const seen = await preview(name);
  await settle(confirm(name, seen));
  return seen.recipients.map(recipientName);
}

async function acknowledge(forMs = 0): Promise<void> {
  const request = {
    alerts: replicas.a.firing,
    by: 'alice',
    via: 'api',
    comment: '',
    forMs,
  } as const;
  await settle(replicas.a.parts.app.get(Acknowledgements).add(request, cluster.nowMs));
}

async function silence(): Promise<void> {
  const times = { startsAtNs: msToNs(cluster.nowMs), endsAtNs: msToNs(cluster.nowMs + DAY_MS) };
  const matcherSets = [[{ name: 'team', operator: '=', value: 'ops' }]] as const;
  const draft = { id: '', matcherSets, annotations: {}, createdBy: 'ada', comment: '', ...times };
  await settle(replicas.a.parts.app.get(Silences).set(draft, cluster.nowMs));
}

beforeEach(async () => {
  cluster = new TestCluster('gossip', FILES);
  messages = [];
  isReceiverDown = false;
  const start = (name: Name): Promise<ClusterReplica> => cluster.start(name, { notifierOf });
  replicas = { a: await start('a'), b: await start('b'), c: await start('c') };
  await cluster.advance(MINUTE_MS);
  startMs = cluster.nowMs;
});

describe('Escalate now', () => {
  it('advances one alert by one step, however often and wherever it is confirmed', async () => {
    post();
    post({ instance: 'other' });
    await until(2);
    const seen = await preview('a');
    await settle(Promise.all([confirm('b', seen), confirm('c', seen)]));
    expect(await until(3)).toEqual(['2 bob/call firing requested by ada']);
    await restart();
    await until(4);
    await settle(confirm('a', seen));
    expect(await until(13)).toEqual([
      '11 bob/call firing,firing not acknowledged for 10m',
      '12 carol/call firing,firing not acknowledged for 10m',
    ]);
  });

  it('ends the acknowledgement, and notifies the step after the furthest one reached', async () => {
    post();
    await until(12);
    await acknowledge();
    await until(13);
    expect(await escalate('c')).toEqual(['carol (call)']);
    expect(await until(14)).toEqual([
      '13 alice/sms firing',
      '13 carol/call firing requested by ada',
    ]);
    expect((await preview('b')).recipients).toEqual([]);
  });

  it.each(NAMES)(
    'does not page the requester on any replica, if %s takes the request',
    async (name) => {
      post();
      await until(2);
      await acknowledge();
      await until(3);
      const { id, alerts } = await preview(name);
      const body = { alerts: [...alerts], preview: id, by: 'alice' };
      await settle(
        replicas[name].parts.app.get(EscalationsController).escalate(body, responderOf()),
      );
      expect(await until(5)).toEqual(['3 bob/call firing requested by alice']);
      await restart();
      expect(await until(12)).toEqual([]);
    },
  );

  it('does not apply again when a later acknowledgement ends', async () => {
    post();
    await until(2);
    const seen = await preview('a');
    await settle(confirm('a', seen));
    await until(3);
    expect((await preview('c')).requested.map(recipientName)).toEqual(['bob (call)']);
    await acknowledge(2 * MINUTE_MS);
    await settle(confirm('a', seen));
    expect(await until(6)).toEqual(['5 alice/sms firing']);
    await settle(confirm('b', seen));
    expect(await until(7)).toEqual([]);
    expect((await preview('c')).requested).toEqual([]);
    await escalate('b');
    expect(await until(8)).toEqual(['7 bob/call firing requested by ada']);
  });

  it('is delivered after all replicas crash right after the response', async () => {
    post();
    await until(2);
    isReceiverDown = true;
    await escalate('b');
    await restart();
    isReceiverDown = false;
    expect(await until(4)).toEqual(['2 bob/call firing requested by ada']);
  });

  it('does not apply to the next firing', async () => {
    post();
    await until(2);
    const seen = await preview('a');
    await settle(confirm('a', seen));
    await until(3);
    post({}, 0);
    await until(10);
    post();
    expect(await until(12)).toEqual(['11 alice/sms firing']);
    await expect(settle(confirm('b', seen))).rejects.toThrow('changed after the preview');
  });

  it('rejects a preview that a timer, an acknowledgement or a silence has outdated', async () => {
    post();
    await until(2);
    for (const change of [() => until(12), acknowledge, silence]) {
      const seen = await preview('a');
      await change();
      await expect(settle(confirm('a', seen))).rejects.toMatchObject({ code: 'conflict' });
    }
    expect(await until(14)).toEqual([]);
  });

  it('takes matching follow-ups in the order of their delays, and skips fallbacks', async () => {
    post({ team: 'db' });
    await until(2);
    expect([await escalate('a'), await escalate('a')]).toEqual([['lead'], ['director']]);
    expect(await until(3)).toEqual([
      '2 director firing requested by ada',
      '2 lead firing requested by ada',
    ]);
  });

  it('does not let a link end the acknowledgement of other alerts', async () => {
    post();
    post({ alertname: 'Other' });
    await until(2);
    await acknowledge();
    const links = replicas.a.parts.app.get(LinkEscalations);
    const link = stub<LinkedAlerts>({
      alerts: replicas.a.firing.slice(0, 1),
      muted: new Map(),
      responder: { kind: 'recipient', groupKeys: [] },
    });
    const { id, alerts } = await settle(links.preview(link, 'ada'));
    const form = readForm(`by=ada&alert=${alerts.join('')}`, (name) => name);
    expect(await settle(links.submit(id, link, form, responderOf()))).toEqual({
      error: 'notEscalated',
    });
    expect(await until(3)).toEqual([]);
  });

  it('requires the scope of every alert whose acknowledgement ends', async () => {
    post();
    post({ team: 'db' });
    await until(2);
    await expect(settle(confirm('a', await preview('a'), 'db'))).rejects.toMatchObject({
      status: 403,
    });
    await acknowledge();
    const seen = await preview('a');
    expect(seen.acknowledgements).toMatchObject([{ by: 'alice', otherAlerts: 1 }]);
    await expect(settle(confirm('a', seen, 'ops'))).rejects.toMatchObject({ status: 403 });
  });
});

describe('Page a team', () => {
  /** The response waits for the peers, which takes virtual time. */
  const replicated = (work: Promise<unknown>): Promise<unknown> =>
    Promise.allSettled([work, cluster.advance(1000)]).then(() => work);

  function page(
    name: Name,
    {
      schedule = 'ops',
      team = 'ops',
      ...body
    }: Partial<PageRequest & Record<'schedule' | 'team', string>> = {},
  ): Promise<unknown> {
    const request = { id: 'first', message: '结账失败', by: 'ada', ...body };
    return replicated(
      replicas[name].parts.app.get(PagesController).page(schedule, request, responderOf(team)),
    );
  }

  it('notifies once without group_wait, and escalates across a restart until it is resolved', async () => {
    await page('c');
    await page('b');
    expect(await until(2)).toEqual(['0 alice/sms firing']);
    await restart();
    expect(await until(11)).toEqual(['10 bob/call firing not acknowledged for 10m']);
    for (const alert of replicas.a.firing)
      await replicated(replicas.a.parts.app.get(SourceIntake).resolve(alert));
    await until(12);
    await page('b');
    expect((await until(22)).map((each) => each.split(' ')[2])).toEqual(['resolved', 'resolved']);
  });

  it('notifies a second page without group_interval, although the first is acknowledged', async () => {
    await page('a');
    await until(1);
    await acknowledge();
    await page('b', { id: 'second' });
    expect(await until(2)).toEqual(['1 alice/sms firing,firing']);
    await expect(page('c', { message: 'Other' })).rejects.toThrow('another message');
  });

  it('admits a responder of another team if the schedule allows it', async () => {
    await page('a', { schedule: 'open', team: 'db' });
    expect(await until(1)).toEqual(['0 alice/sms firing']);
  });

  it('rejects a page that is out of scope, unrouted, outdated or silenced', async () => {
    await expect(page('a', { team: 'db' })).rejects.toMatchObject({ status: 403 });
    await expect(page('a', { schedule: 'unlabeled' })).rejects.toThrow('set its page_labels');
    await expect(page('a', { schedule: 'unrouted', team: 'web' })).rejects.toThrow(
      'no integration',
    );
    await expect(page('a', { preview: 'outdated' })).rejects.toThrow('recipients changed');
    await silence();
    await expect(page('a')).rejects.toThrow('muted (silence)');
    expect(replicas.a.firing).toEqual([]);
  });
});
