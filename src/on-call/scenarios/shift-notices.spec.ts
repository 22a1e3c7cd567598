import { describe, expect, it } from '@jest/globals';
import type { Caller } from '../../api/access/caller.ts';
import { CheckConfirmations } from '../responding/answers/check-confirmations.ts';
import type { Audit } from '../../audit/audit.ts';
import { scheduleChecks, withChecks } from '../responding/schedules/check-views.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../base/duration.ts';
import { stub } from '../../base/testing/stub.ts';
import { finish } from '../../base/time-slices.ts';
import { ClusterConnection } from '../../cluster/cluster-connection.ts';
import type { DatabaseCluster } from '../../cluster/database/database-cluster.ts';
import { TRANSPORTS } from '../../cluster/link/testing/test-network.ts';
import { AckLinks, linkedGroup } from '../acknowledgements/links.ts';
import { RETRY_SCHEDULES } from '../../notify/delivery/retry-throttle.ts';
import type { Notifier } from '../../notify/notifier.ts';
import { SENT } from '../../notify/testing/pipeline-lab.ts';
import { isShiftNotice } from '../../receivers/shift-notice.ts';
import { ActiveRoster } from '../readers/active-roster.ts';
import { type ShiftCheck, ShiftNotices } from '../messages/notices/shift-notices.ts';
import { ChangePlanner } from '../schedules/change-planner.ts';
import { deleteEdit } from '../schedules/override-edits.ts';
import { Overrides } from '../schedules/overrides.ts';
import { planSwap } from '../schedules/plan-swap.ts';
import type { Application } from '../../app/lifecycle.ts';
import { Engine, type Files } from '../../app/testing/engine.ts';
import { TestCluster } from '../../app/testing/test-cluster.ts';

const MAIN = `
route: { receiver: ops, group_by: [alertname], group_wait: 0s }
receivers:
  - { name: ops, slack_configs: [{ api_url: http://slack }] }
  - { name: pager, pagerduty_configs: [{ routing_key: k }] }
inhibit_rules:
  - { source_matchers: [alertname=A], target_matchers: [alertname=OnCallShift] }
  - { source_matchers: [alertname=OnCallShift], target_matchers: [alertname=B] }
time_intervals:
  - { name: late, time_intervals: [{ times: [{ start_time: '07:55', end_time: '20:00' }] }] }
  - { name: evening, time_intervals: [{ times: [{ start_time: '18:00', end_time: '20:00' }], location: UTC }] }`;
const WEEKLY = "start: '2026-03-16T09:00', every: 1w, members: [alice, bob, carol]";
const REMINDER = '{ name: reminder, before: 3d, by: email }';
const HANDOVER = '{ name: handover, receiver: ops }';
const CHECK = '{ name: check, before: 10m, by: call, confirm: { within: 5m, otherwise: ops } }';
/** Bob's shift starts at 08:00 UTC. */
const MONDAY = '2026-03-23T07:48:00Z';

function filesOf(notices: readonly string[], rotation = WEEKLY, language = 'en'): Files {
  const extensions = `
acknowledge: { link_key_file: link.key }
page: { language: ${language} }
people: [{ name: alice }, { name: bob }, { name: carol }]
contact_methods:
  - { name: email, email_configs: [{ to: '\${person.name}@example.org', from: t@example.org, smarthost: 'mail:25' }] }
  - { name: call, http_configs: [{ url: http://phone, min_interval: 2m, form: { to: '\${person.name}' } }] }
schedules: [{ name: ops, location: Europe/Berlin, rotations: [{ ${rotation} }], notices: [${notices.join()}] }]
receivers: [{ name: ops, escalation: { schedule: ops, steps: [{ by: call }] } }]`;
  return { main: MAIN, extensions };
}

function textsOf({ notifications }: Engine): readonly string[] {
  return notifications
    .filter(isShiftNotice)
    .map(({ notice }) => [notice.title, ...notice.lines].join(' | '));
}

function checksOf(app: Application): readonly ShiftCheck[] {
  const notices = app.get(ShiftNotices);
  return notices.schedules.flatMap((schedule) => notices.checks(schedule));
}

async function confirm(app: Application): Promise<void> {
  for (const check of checksOf(app))
    await app.get(ShiftNotices).confirm(check, { by: 'bob', via: 'link' });
}

/** Swaps the shifts of Bob, from 23 March, and of Carol, from 30 March. */
async function swap(engine: Engine): Promise<void> {
  const roster = engine.app.get(ActiveRoster).current;
  const schedule = roster.schedules.get('ops');
  if (schedule === undefined) throw new Error('schedule not found');
  const [a = 0, b = 0, c = 0] = ['03-23T08', '03-30T07', '04-06T07'].map((at) =>
    Date.parse(`2026-${at}:00:00Z`),
  );
  const first = { member: 'bob', startsAtMs: a, endsAtMs: b };
  const second = { member: 'carol', startsAtMs: b, endsAtMs: c };
  const draft = { id: 's', first, second, createdBy: '', comment: '' };
  await engine.settle(
    engine.app
      .get(Overrides)
      .apply((snapshot) => finish(planSwap(new ChangePlanner(roster, snapshot), schedule, draft))),
  );
}

async function deleteOverrides(engine: Engine): Promise<void> {
  const overrides = engine.app.get(Overrides);
  await engine.settle(
    overrides.apply(({ nowMs }) => ({
      edits: overrides.pending().map((each) => deleteEdit(each, nowMs)),
    })),
  );
}

async function overdueMetric(engine: Engine): Promise<string | undefined> {
  const text = await engine.registry.getSingleMetricAsString('tocsin_shift_unconfirmed');
  return /\{schedule="ops"\} (\d+)/.exec(text)?.[1];
}

describe('shift notices', () => {
  it('are sent once despite restarts, with local times across a daylight saving change', async () => {
    let engine = await Engine.start(filesOf([REMINDER, HANDOVER, CHECK]), MONDAY);
    for (const time of ['07:52:00', '08:01:00']) {
      await engine.until(time);
      engine = await engine.crash();
    }
    await engine.until('08:05:00');
    expect(engine.notified).toEqual([
      '07:48:05 bob/email OnCallShift',
      '07:50:00 bob/call OnCallShift',
      '07:55:00 ops OnCallShiftUnconfirmed',
      '08:00:00 ops OnCallShift',
    ]);
    const shift =
      'bob is on call for ops from Monday 23 March 09:00 CET until Monday 30 March 09:00 CEST';
    expect(textsOf(engine)).toEqual([
      `${shift} | Handover from alice.`,
      `On-call check: ${shift} | Confirm by Monday 23 March 08:55 CET, or your team is notified.`,
      expect.stringMatching(
        /^bob has not confirmed the ops shift that starts on Monday 23 March 09:00 CET \| The check was sent/,
      ),
      'bob is now on call for ops until Monday 30 March 09:00 CEST | Handover from alice.',
    ]);
    expect(await overdueMetric(engine)).toBe('1');
    await engine.settle(confirm(engine.app));
    expect(await overdueMetric(engine)).toBe('0');
  });

  it('follow page.language', async () => {
    const engine = await Engine.start(filesOf([REMINDER], WEEKLY, 'zh'), MONDAY);
    await engine.until('07:49:00');
    expect(textsOf(engine)).toEqual([
      'bob 将从 3月23日周一 09:00 CET 起负责 ops 值班，至 3月30日周一 09:00 CEST | 交班人：alice。',
    ]);
  });

  it.each([
    [
      'skip a shift that began over an hour ago',
      [REMINDER, HANDOVER, CHECK],
      WEEKLY,
      '2026-03-23T09:01:00Z',
      [],
    ],
    ['skip paging services', ['{ name: n, before: 1h, receiver: pager }'], WEEKLY, MONDAY, []],
    [
      'wait for an active time interval',
      [REMINDER.replace('}', ', active_time_intervals: [late] }')],
      WEEKLY,
      MONDAY,
      ['07:55:00 bob/email'],
    ],
    [
      'wait no longer than the start of the shift',
      [REMINDER.replace('}', ', active_time_intervals: [evening] }')],
      WEEKLY,
      MONDAY,
      ['08:00:00 bob/email'],
    ],
    [
      'cover a week of evening shifts once',
      [REMINDER],
      `${WEEKLY}, active_time_intervals: [evening]`,
      '2026-03-21T07:48:00Z',
      ['07:48:05 bob/email'],
    ],
    [
      'cover only the next shift of each member',
      [REMINDER.replace('3d', '14d')],
      WEEKLY.replace('1w', '1d'),
      '2026-03-23T12:00:00Z',
      ['12:00:05 carol/email', '12:00:05 alice/email', '12:00:05 bob/email'],
    ],
    [
      'count the 23 hours of a daylight saving day as a day off',
      ['{ name: n, by: call }'],
      "start: '2026-03-27T09:00', every: 1d, members: [alice, bob]",
      '2026-03-29T06:55:00Z',
      ['07:00:00 alice/call'],
    ],
  ])('%s', async (_title, notices, rotation, at, expected) => {
    const engine = await Engine.start(filesOf(notices, rotation), at);
    await engine.clock.advance(15 * MINUTE_MS);
    expect(engine.notified).toEqual(expected.map((each) => `${each} OnCallShift`));
  });

  it('announce an override and the return from it, but remind only the substitute', async () => {
    const engine = await Engine.start(filesOf([REMINDER, HANDOVER]), '2026-03-24T12:00:00Z');
    await engine.until('12:01:00');
    await engine.override('ops', 'alice', 10 * MINUTE_MS);
    await engine.until('12:15:00');
    expect(engine.notified).toEqual([
      '12:01:05 alice/email OnCallShift',
      '12:01:05 ops OnCallShift',
      '12:11:00 ops OnCallShift',
    ]);
    expect(textsOf(engine).at(-1)).toMatch(/^bob is now on call/);
  });

  it.each([1, 6])(
    'correct the shift start notice when the rotation is edited on day %i',
    async (days) => {
      let engine = await Engine.start(filesOf([HANDOVER]), MONDAY);
      await engine.until('08:01:00');
      engine = await engine.crash(days * DAY_MS);
      await engine.reload(filesOf([HANDOVER], WEEKLY.replace('bob, carol', 'carol, bob')));
      await engine.until('08:05:00');
      expect(textsOf(engine).map((text) => text.split(' ')[0])).toEqual(['bob', 'carol']);
    },
  );

  it('correct it again when the edit is undone', async () => {
    const engine = await Engine.start(filesOf([HANDOVER]), MONDAY);
    for (const members of ['carol, bob', 'bob, carol']) {
      await engine.clock.advance(15 * MINUTE_MS);
      await engine.reload(filesOf([HANDOVER], WEEKLY.replace('bob, carol', members)));
    }
    await engine.clock.advance(15 * MINUTE_MS);
    expect(textsOf(engine).map((text) => text.split(' ')[0])).toEqual(['bob', 'carol', 'bob']);
  });

  it('are not corrected back by a replica that still has the previous file', async () => {
    const cluster = new TestCluster('gossip', filesOf([HANDOVER]));
    cluster.skip(Date.parse('2036-03-24T08:01:00Z') - cluster.nowMs);
    const edited = filesOf([HANDOVER], WEEKLY.replace('alice, bob, carol', 'bob, carol, alice'));
    await cluster.start('a');
    await cluster.advance(2 * MINUTE_MS);
    await cluster.start('b', { files: edited });
    await cluster.advance(10 * MINUTE_MS);
    expect(cluster.notified).toHaveLength(2);
  });

  it('reach a member who is on call every day once a week', async () => {
    const evenings = "start: '2036-03-24T09:00', members: [bob], active_time_intervals: [evening]";
    const cluster = new TestCluster('gossip', filesOf([REMINDER.replace('3d', '1h')], evenings));
    cluster.skip(Date.parse('2036-03-24T17:30:00Z') - cluster.nowMs);
    await cluster.start('a');
    const days: number[] = [];
    for (let day = 0; day < 15; day++) {
      await cluster.advance(MINUTE_MS);
      if (cluster.notified.splice(0).length > 0) days.push(day);
      cluster.skip(DAY_MS - MINUTE_MS);
    }
    expect(days).toEqual([0, 7, 14]);
  });

  it('are not alerts: they neither mute nor are muted, and confirming acknowledges nothing', async () => {
    const engine = await Engine.start(filesOf([CHECK]), MONDAY);
    await engine.silence('alertname', 'OnCallShift', HOUR_MS);
    engine.fire('A');
    await engine.until('07:51:00');
    engine.fire('B');
    await engine.settle(confirm(engine.app));
    await engine.until('08:01:00');
    expect(engine.notified).toEqual([
      '07:48:00 alice/call A',
      '07:50:00 bob/call OnCallShift',
      '07:51:00 alice/call B',
      '08:00:00 bob/call A',
      '08:00:00 bob/call B',
    ]);
    expect([...engine.store.values()]).toHaveLength(2);
  });
});

describe('the last reminder', () => {
  const SUNDAY = '2026-03-22T12:00:00Z';
  const FIRST = 'bob is on call for ops from Monday 23 March 09:00 CET until Monday 30 March';
  const toBob = (engine: Engine): readonly string[] =>
    textsOf(engine)
      .filter((text) => text.startsWith('bob'))
      .map((text) => text.replace(/ 09:00 CEST \|.*/, ''));

  async function swapAndUndo(engine: Engine): Promise<void> {
    for (const change of [swap, deleteOverrides]) {
      await engine.clock.advance(MINUTE_MS);
      await change(engine);
    }
    await engine.clock.advance(MINUTE_MS);
  }

  it.each([
    ['14d', 'bob is on call for ops from Monday 30 March 09:00 CEST until Monday 6 April'],
    ['3d', 'bob is no longer on call for ops on Monday 23 March 09:00 CET'],
  ])('is true after a swap and after its undoing, with before: %s', async (before, swapped) => {
    let engine = await Engine.start(filesOf([REMINDER.replace('3d', before)]), SUNDAY);
    await swapAndUndo(engine);
    engine = await engine.crash();
    await engine.clock.advance(5 * MINUTE_MS);
    expect(toBob(engine)).toEqual([FIRST, swapped, FIRST]);
  });

  it.each([
    [
      'an upcoming',
      0,
      'bob is on call for ops from Monday 23 March 09:00 CET until Monday 6 April',
    ],
    ['a current', 6, 'bob is now on call for ops until Monday 6 April 09:00 CEST'],
  ])('announces the extension of %s shift', async (_, days, extended) => {
    let engine = await Engine.start(filesOf([REMINDER]), SUNDAY);
    await engine.clock.advance(MINUTE_MS);
    engine = await engine.crash(days * DAY_MS);
    await engine.override('ops', 'bob', 15 * DAY_MS, 'carol');
    await engine.clock.advance(5 * MINUTE_MS);
    expect(toBob(engine)).toEqual([FIRST, extended]);
  });

  it.each([
    ['3d', 'is canceled', deleteOverrides],
    ['1h', 'is canceled', deleteOverrides],
    ['1h', 'is absent', (engine: Engine) => engine.override('ops', 'bob', DAY_MS, 'alice')],
    [
      '3d',
      'is removed from the file',
      (engine: Engine) => engine.reload(filesOf([REMINDER], WEEKLY.replace('alice', 'carol'))),
    ],
  ])(
    'with before: %s tells a member who is back because the cover %s',
    async (before, _, change) => {
      const files = filesOf([REMINDER.replace('3d', before)]);
      const engine = await Engine.start(files, '2026-03-24T12:00:00Z');
      await engine.override('ops', 'alice', 2 * DAY_MS);
      await engine.clock.advance(5 * MINUTE_MS);
      const count = toBob(engine).length;
      await change(engine);
      await engine.clock.advance(5 * MINUTE_MS);
      expect(toBob(engine).slice(count)).toEqual([expect.stringMatching(/^bob is now on call/)]);
    },
  );

  it('is corrected at most six times', async () => {
    const engine = await Engine.start(filesOf([REMINDER]), SUNDAY);
    for (let i = 0; i < 5; i++) await swapAndUndo(engine);
    expect(toBob(engine)).toHaveLength(7);
  });
});

describe('a check', () => {
  it.each([
    ['03:00', '19:55:00'],
    ['08:00', '19:55:00'],
    ['09:00', '07:55:00'],
    ['12:00', '10:50:00'],
  ])('for a shift from %s CET is sent within its time interval, at %s UTC', async (start, at) => {
    const check = CHECK.replace('confirm', 'active_time_intervals: [late], confirm');
    const files = filesOf([check], WEEKLY.replace('09:00', start));
    const engine = await Engine.start(files, '2026-03-22T19:00:00Z');
    await engine.until('11:30:00');
    expect(engine.notified.filter((line) => line.includes('bob'))).toEqual([
      `${at} bob/call OnCallShift`,
    ]);
  });

  it('stays confirmed after a restart, until the shift ends', async () => {
    let engine = await Engine.start(filesOf([CHECK]), MONDAY);
    await engine.until('07:51:00');
    await engine.settle(confirm(engine.app));
    engine = await engine.crash(6 * DAY_MS);
    expect(checksOf(engine.app)).toMatchObject([{ status: 'confirmed' }]);
    engine = await engine.crash(2 * DAY_MS);
    expect(checksOf(engine.app)).toEqual([]);
  });

  it('stays confirmed when its member covers the preceding shift, unlike a reminder, which is corrected', async () => {
    const engine = await Engine.start(filesOf([REMINDER, CHECK]), MONDAY);
    await engine.until('07:51:00');
    await engine.settle(confirm(engine.app));
    await engine.override('ops', 'bob', 9 * MINUTE_MS);
    await engine.until('08:05:00');
    expect(engine.notified).toEqual([
      '07:48:05 bob/email OnCallShift',
      '07:50:00 bob/call OnCallShift',
      '07:51:05 bob/email OnCallShift',
    ]);
    const cover = { member: 'bob', startsAt: '2026-03-23T07:51:00.000Z' };
    const confirmed = [{ ...cover, check: { status: 'confirmed' } }];
    const checks = checksOf(engine.app);
    expect(scheduleChecks(checks).checks).toMatchObject(confirmed);
    expect(withChecks([{ ...cover, endsAt: '2026-03-23T08:00:00.000Z' }], checks)).toMatchObject(
      confirmed,
    );
  });

  it('is repeated before the rest of a shift whose start another member covers', async () => {
    const engine = await Engine.start(filesOf([CHECK]), MONDAY);
    await engine.until('07:51:00');
    await engine.settle(confirm(engine.app));
    await engine.override('ops', 'alice', 39 * MINUTE_MS);
    await engine.until('08:21:00');
    expect(engine.notified).toEqual([
      '07:50:00 bob/call OnCallShift',
      '08:20:00 bob/call OnCallShift',
    ]);
  });

  it('audits only the first of simultaneous confirmations', async () => {
    const engine = await Engine.start(filesOf([CHECK]), MONDAY);
    await engine.until('07:51:00');
    const { app, clock } = engine;
    const authors: unknown[] = [];
    const confirmations = new CheckConfirmations(
      app.get(ShiftNotices),
      app.get(AckLinks),
      stub<Audit>({ record: async (_caller, { claimedUser }) => void authors.push(claimedUser) }),
      clock,
    );
    const results = checksOf(app).flatMap((check) =>
      ['bob', 'carol'].map((name) =>
        confirmations.confirm(check, 'link', stub<Caller>({ author: () => name })),
      ),
    );
    await engine.settle(Promise.all(results));
    expect(authors).toEqual(['bob']);
    expect(checksOf(app)).toMatchObject([{ record: { confirmation: { by: 'bob' } } }]);
  });

  it('moves to the other member after a swap, and its old link becomes obsolete', async () => {
    const engine = await Engine.start(filesOf([CHECK]), MONDAY);
    await engine.until('07:51:00');
    await swap(engine);
    await engine.until('07:59:00');
    expect(engine.notified).toEqual([
      '07:50:00 bob/call OnCallShift',
      '07:51:05 carol/call OnCallShift',
      '07:56:05 ops OnCallShiftUnconfirmed',
    ]);
    const groups = new Set([linkedGroup(engine.notifications[0]?.groupKey ?? '')]);
    expect(engine.app.get(ShiftNotices).linkedCheck(groups)).toBe('obsolete');
  });

  it('is reported as unsent, even after a long outage of the chat, and is retried', async () => {
    const engine = await Engine.start(filesOf([CHECK]), MONDAY);
    engine.cut('bob/call');
    engine.cut('ops');
    await engine.until('08:40:30');
    engine.cut('ops', false);
    await engine.until('08:42:30');
    engine.cut('bob/call', false);
    await engine.until('08:45:00');
    expect(engine.notified).toEqual([
      '08:41:00 ops OnCallShiftUnconfirmed',
      '08:43:00 bob/call OnCallShift',
    ]);
    expect(textsOf(engine)[0]).toContain('could not be sent, or the service did not respond');
  });

  it('is neither sent nor reported until a replica with an empty disk has read the shared database', async () => {
    const engine = await Engine.start(filesOf([CHECK]), MONDAY);
    const state = { readAtMs: -Infinity };
    Object.assign(engine.app.get(ClusterConnection), {
      database: stub<DatabaseCluster>({ state }),
    });
    await engine.until('07:56:00');
    state.readAtMs = engine.clock.monotonic();
    await engine.until('07:58:00');
    expect(engine.notified).toEqual(['07:56:05 bob/call OnCallShift']);
  });

  it('is sent by a replica that restarts while the shared database is unreachable', async () => {
    const first = await Engine.start(filesOf([REMINDER, CHECK]), MONDAY);
    await first.until('07:49:00');
    const engine = await first.crash();
    Object.assign(engine.app.get(ClusterConnection), {
      database: stub<DatabaseCluster>({ state: { readAtMs: -Infinity } }),
    });
    await engine.until('07:52:00');
    expect(engine.notified.slice(1)).toEqual(['07:50:00 bob/call OnCallShift']);
  });

  it('is not sent more than an hour late', async () => {
    let engine = await Engine.start(filesOf([CHECK]), MONDAY);
    engine.cut('bob/call');
    await engine.until('07:51:00');
    engine = await engine.crash(HOUR_MS);
    engine.cut('bob/call', false);
    await engine.until('08:53:00');
    expect(engine.notified).toEqual(['08:51:05 ops OnCallShiftUnconfirmed']);
  });

  it.each([
    ['loseResponses', 2],
    ['rejectNotifications', 1],
  ] as const)('limits its attempts after %s', async (fault, attempts) => {
    const engine = await Engine.start(filesOf([CHECK]), MONDAY);
    engine[fault]('bob/call');
    await engine.until('07:59:00');
    const metric = await engine.registry.getSingleMetricAsString('tocsin_shift_notices_total');
    expect(metric).toContain(`{outcome="failed"} ${attempts}`);
  });
});

describe('a notice to a failing destination', () => {
  /** The handover is due a minute after the start. Pages share its destination. */
  async function start(shouldFail: (alertname: string) => boolean) {
    const rotation = "start: '2025-12-25T01:01', every: 1w, members: [alice, bob]";
    const cluster = new TestCluster(TRANSPORTS[0], filesOf([HANDOVER], rotation));
    const sent: string[] = [];
    const notifier: Notifier = {
      destinationOf: () => ({ key: 'chat', readBy: 'people' }),
      notify: async ({ groupLabels }) => {
        const name = groupLabels.get('alertname');
        if (shouldFail(name))
          return { kind: 'failed', retry: true, reason: 'serverError', message: '503' };
        sent.push(name);
        return SENT;
      },
    };
    return { cluster, sent, replica: await cluster.start('a', { notifier }) };
  }

  it('is sent after enough failures to start the retry throttle', async () => {
    let attempts = 0;
    const { cluster, sent } = await start(() => ++attempts <= RETRY_SCHEDULES);
    await cluster.advance((RETRY_SCHEDULES + 3) * MINUTE_MS);
    expect(sent).toEqual(['OnCallShift']);
  });

  it('waits while a page is being retried', async () => {
    const { cluster, sent, replica } = await start((name) => name === 'A');
    const { nowMs } = cluster;
    replica.post({ labels: { alertname: 'A' }, startsAtMs: nowMs, endsAtMs: nowMs + HOUR_MS });
    await cluster.advance(3 * MINUTE_MS);
    expect(sent).toEqual([]);
  });
});

describe.each(TRANSPORTS)('a check on three replicas over %s', (transport) => {
  /** Bob's check is due two minutes after the start. Everyone shares one phone. */
  async function start() {
    const rotation = "start: '2025-12-25T01:12', every: 1w, members: [alice, bob]";
    const { main, extensions } = filesOf([CHECK], rotation);
    const withOnePhone = extensions.replace(/form: \{ to: '.+?'/, 'form: { to: team');
    const cluster = new TestCluster(transport, { main, extensions: withOnePhone });
    const startMs = cluster.nowMs;
    const calls: string[] = [];
    const notifier: Notifier = {
      destinationOf: () => ({
        key: 'phone',
        readBy: 'people',
        rateLimit: { burst: 1, everyMs: 2 * MINUTE_MS },
      }),
      notify: async ({ alerts }) => {
        const names = alerts.map(({ alert }) => alert.labels.get('alertname'));
        calls.push(`${Math.round((cluster.nowMs - startMs) / MINUTE_MS)}m ${names.join()}`);
        return SENT;
      },
    };
    const add = (name: string) => cluster.start(name, { notifier });
    const replicas = [await add('a'), await add('b'), await add('c')] as const;
    return { cluster, replicas, calls, add };
  }

  it.each([
    ['does not start min_interval', 140_000, ['2m OnCallShift', '2m A']],
    ['waits for the min_interval of a page', 60_000, ['1m A', '3m OnCallShift']],
  ])('%s', async (_title, firesAtMs, expected) => {
    const { cluster, replicas, calls } = await start();
    await cluster.advance(firesAtMs);
    for (const replica of replicas)
      replica.post({
        labels: { alertname: 'A' },
        startsAtMs: cluster.nowMs,
        endsAtMs: cluster.nowMs + HOUR_MS,
      });
    await cluster.advance(3 * MINUTE_MS);
    expect(calls).toEqual(expected);
  });

  it('can be confirmed although the write fails', async () => {
    const { cluster, replicas } = await start();
    await cluster.advance(3 * MINUTE_MS);
    const { app, storage } = replicas[0].parts;
    storage.refuses = () => true;
    await Promise.all([confirm(app), cluster.advance(1000)]);
    expect(checksOf(app)).toMatchObject([{ status: 'confirmed' }]);
  });

  it('stays confirmed when every replica is replaced by one with an empty disk', async () => {
    const { cluster, replicas, calls, add } = await start();
    await cluster.advance(3 * MINUTE_MS);
    await Promise.all([confirm(replicas[1].parts.app), cluster.advance(1000)]);
    for (const [index, replica] of replicas.entries()) {
      const { parts } = await add(`new${index}`);
      await cluster.advance(MINUTE_MS);
      await Promise.all([replica.kill(), cluster.advance(40_000)]);
      expect(checksOf(parts.app)).toMatchObject([{ status: 'confirmed' }]);
    }
    expect(calls).toEqual(['2m OnCallShift']);
  });
});
