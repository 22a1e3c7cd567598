import { describe, expect, it } from '@jest/globals';
import { alertListQuery } from '../../api/ext/alerts/alert-list-query.ts';
import { AlertsService } from '../../api/ext/alerts/alerts.service.ts';
import { HOUR_MS } from '../../base/duration.ts';
import { finish } from '../../base/time-slices.ts';
import type { AlertGroup } from '../../contract/alerts.ts';
import {
  deliveryName,
  isFallback,
  onCallNames,
  recipientName,
} from '../../contract/recipient-names.ts';
import { personTimeline } from '../../contract/person-timeline.ts';
import type { Timeline } from '../../contract/timeline.ts';
import type { ReviewResponse } from '../../contract/review.ts';
import { ANY_FLUSH, HistoryService } from '../../explain/history/history.service.ts';
import { recipientQuery } from '../../explain/history/recipient-query.ts';
import { ReviewService } from '../../explain/review/review.service.ts';
import { TimelineService } from '../../explain/timeline/timeline.service.ts';
import type { RecipientCondition } from '../../history/history-store.ts';
import { memoryHistory } from '../../history/memory-history.ts';
import { LabelInterner } from '../../labels/interner.ts';
import { ActiveGroups } from '../readers/active-groups.ts';
import { isAnnouncement } from '../../receivers/announcement.ts';
import { Engine } from '../../app/testing/engine.ts';

const HOOK = `webhook_configs: [{ url: 'http://hook/' }]`;
const MAIN = `
route:
  receiver: ops
  group_by: [alertname]
  group_wait: 30s
  routes: [{ receiver: legacy, matchers: [team=legacy] }]
receivers:
  - { name: ops, ${HOOK} }
  - { name: legacy, ${HOOK} }
  - { name: managers, ${HOOK} }
  - { name: dave-phone, ${HOOK} }
`;
const STEPS = `{ by: email }, { after: 5m, by: call }, { after: 5m, by: call, to: backup },
  { after: 5m, by: call, to: 张伟 }, { after: 5m, receiver: managers }`.replace('\n', '');

const extensionsWith = (steps: string): string => `
acknowledge: { announce_to: [ops] }
people: [{ name: alice }, { name: bob }, { name: 张伟 }]
contact_methods:
  - { name: email, discord_configs: [{ webhook_url: 'http://hook/' }] }
  - { name: call, ${HOOK} }
schedules:
  - { name: ops, rotations: [{ start: '2026-03-01T09:00', every: 1d, members: [alice, bob] }], location: UTC }
  - { name: secondary, rotations: [{ start: '2026-03-01T09:00', every: 1d, members: [bob, alice] }], location: UTC }
  - { name: legacy, rotations: [{ start: '2026-03-01T09:00', members: [dave] }], location: UTC }
receivers:
  - { name: ops, escalation: { schedule: ops, steps: [${steps}] } }
  - { name: legacy, on_call: { schedule: legacy, suffix: -phone } }
`;

/** Starts on a Monday, and fires one alert for each team. */
async function runUntil(time: string, start = '02:00', steps = STEPS): Promise<Engine> {
  const files = { main: MAIN, extensions: extensionsWith(steps) };
  const engine = await Engine.start(files, `2026-03-02T${start}:00Z`, {
    history: (clock) => memoryHistory(clock),
  });
  engine.fire('DiskFull');
  engine.fire('Other', { team: 'legacy' });
  await engine.until(time);
  return engine;
}

async function history(engine: Engine, filter: RecipientCondition): Promise<readonly string[]> {
  const query = recipientQuery(filter, engine.app.get(ActiveGroups).current.recipients);
  const { flushes } = await engine.settle(
    engine.app
      .get(HistoryService)
      .flushes({ ...ANY_FLUSH, ...query, outcomes: ['sent'], limit: 50 }),
  );
  return flushes.map(recipientName).reverse();
}

function review(engine: Engine, filter: RecipientCondition): Promise<ReviewResponse> {
  const { receiver = null, recipients } = recipientQuery(
    filter,
    engine.app.get(ActiveGroups).current.recipients,
  );
  return engine.settle(
    engine.app.get(ReviewService).review({
      fromMs: engine.clock.now() - HOUR_MS,
      toMs: engine.clock.now(),
      conditions: [],
      receiver,
      recipients,
      countBy: ['alertname'],
      timeZone: 'UTC',
      workingHours: { weekdays: [1], fromMinute: 123, toMinute: 600 },
      sort: 'notifications',
      limit: 10,
    }),
  );
}

async function timelineOf(engine: Engine): Promise<Timeline> {
  const labels = engine.app.get(LabelInterner).intern({ alertname: 'DiskFull' });
  const found = await engine.settle(engine.app.get(TimelineService).timeline(labels));
  if (found === undefined) throw new Error('timeline not found');
  return found;
}

async function timeline(engine: Engine): Promise<Record<'sent' | 'deliveries', unknown>> {
  const found = await timelineOf(engine);
  expect(JSON.stringify(found)).not.toContain('ops/');
  return {
    sent: found.events
      .filter(({ kind }) => kind === 'sent')
      .map((each) => recipientName({ receiver: '', ...each })),
    deliveries: found.receivers.map(deliveryName),
  };
}

async function listed(engine: Engine, person: string): Promise<readonly AlertGroup[]> {
  const alerts = engine.app.get(AlertsService);
  const query = alertListQuery.parse({ person: [person], group_by: ['alertname'] });
  const list = await engine.settle(alerts.cachedList(query));
  return finish(alerts.groupsPage(list, { limit: 10, offset: 0 }, 1)).page;
}

const PAGED = ['alice (email)', 'alice (call)', 'bob (call)', '张伟 (call)', 'managers'];

describe('the views of an escalation', () => {
  it('name each person and method, also after the steps have been removed', async () => {
    const engine = await runUntil('02:25');
    expect(await timeline(engine)).toEqual({ sent: PAGED, deliveries: PAGED });
    await engine.reload({ extensions: '' });
    expect((await timeline(engine)).sent).toEqual([...PAGED, 'ops']);
    expect(await history(engine, { receiver: 'ops' })).toEqual([...PAGED, 'ops']);
  });

  it('distinguish the fallback from the steps', async () => {
    const engine = await runUntil('02:01', '02:00', '{ by: email }, { after: 5m, by: call }');
    engine.cut('alice/call');
    await engine.until('02:10');
    const labels = engine.app.get(LabelInterner).intern({ alertname: 'DiskFull' });
    const found = await engine.settle(engine.app.get(TimelineService).timeline(labels));
    expect(found?.events.filter(({ kind }) => kind === 'escalated').map(isFallback)).toEqual([
      false,
      true,
    ]);
  });

  it('keep the method of a page when another step becomes the first', async () => {
    const engine = await runUntil('02:02');
    await engine.reload({ extensions: extensionsWith('{ by: call }, { after: 5m, by: email }') });
    await engine.until('02:20');
    expect((await timeline(engine)).sent).toEqual(['alice (email)', 'alice (call)']);
  });

  it('filter the history and the review by person, member receiver or step receiver', async () => {
    const engine = await runUntil('02:25');
    for (const [filter, expected] of [
      [{ person: 'alice' }, ['alice (email)', 'alice (call)']],
      [{ person: '张伟', receiver: 'ops' }, ['张伟 (call)']],
      [{ person: 'dave' }, ['dave (legacy)']],
      [{ receiver: 'dave-phone' }, ['dave (legacy)']],
      [{ receiver: 'dave-phone', person: 'alice' }, []],
      [{ receiver: 'managers' }, ['managers']],
    ] as const) {
      expect(await history(engine, filter)).toEqual(expected);
      expect((await review(engine, filter)).total).toMatchObject({
        notifications: expected.length,
        firings: Math.min(1, expected.length),
      });
    }
  });

  it("count each person's pages, and those outside working hours", async () => {
    const { people = [] } = await review(await runUntil('02:25'), {});
    expect(people.map((each) => [each.person, each.notifications, each.offHours])).toEqual([
      ['alice', 2, 1],
      ['bob', 1, 0],
      ['dave', 1, 1],
      ['张伟', 1, 0],
    ]);
  });

  it('announce who was paged, also through a later step', async () => {
    const engine = await runUntil(
      '02:12',
      '02:00',
      '{ by: call }, { after: 5m, by: email, to: backup }',
    );
    await engine.acknowledge('DiskFull');
    await engine.until('02:13');
    expect(engine.notifications.filter(isAnnouncement)).toMatchObject([
      { receiver: 'ops', acknowledgements: [{ paged: ['alice (call)', 'bob (email)'] }] },
    ]);
  });

  it('forecast the person who will be on call when the next step is due', async () => {
    const [group] = await listed(await runUntil('08:59', '08:57'), 'alice');
    expect(group?.receivers.map(recipientName)).toEqual(['alice (email)']);
    expect(group?.followUps?.map(recipientName)).toEqual(['bob (call)']);
  });

  it("list a person's alerts, including those of an earlier shift", async () => {
    const engine = await runUntil('09:01', '08:57');
    for (const [person, names] of Object.entries({
      alice: ['DiskFull'],
      dave: ['Other'],
      张伟: [],
    }))
      expect((await listed(engine, person)).map(({ labels }) => labels['alertname'])).toEqual(
        names,
      );
  });
});

describe('the timeline of a past firing', () => {
  it('names the member who was on call for an alert that notified nobody', async () => {
    const engine = await runUntil('08:00', '08:00');
    await engine.silence('alertname', 'DiskFull', HOUR_MS / 2);
    await engine.until('08:05');
    engine.resolve('DiskFull');
    await engine.until('09:05');
    const found = await timelineOf(engine);
    expect(found.receivers.map((each) => [deliveryName(each), each.state])).toEqual([
      ['alice (email)', 'muted'],
    ]);
    expect(personTimeline(found, 'bob').receivers).toEqual([]);
    expect(onCallNames(found.onCall ?? [])).toEqual(['alice (ops)']);
  });

  it('names the schedule of a step that has its own', async () => {
    const steps = '{ by: email }, { after: 1m, by: call, schedule: secondary }';
    const found = await timelineOf(await runUntil('02:03', '02:00', steps));
    expect(onCallNames(found.onCall ?? [])).toEqual(['alice (ops)', 'bob (secondary)']);
  });

  it('gives each person their own verdict after a handover', async () => {
    const found = await timelineOf(await runUntil('09:01', '08:57', '{ by: email }'));
    const times = ({ receivers }: Timeline): unknown =>
      receivers
        .flatMap((each) => each.people ?? each)
        .map((each) => `${deliveryName(each)} ${each.notifiedAt?.slice(11, 16)}`);
    expect(times(found)).toEqual(['alice (email) 08:57', 'bob (email) 09:00']);
    expect(times(personTimeline(found, 'bob'))).toEqual(['bob (email) 09:00']);
  });

  it('lists no resolution after a reload enables send_resolved', async () => {
    const files = (sends: boolean): { extensions: string } => ({
      extensions: extensionsWith('{ by: call }').replace(
        HOOK,
        HOOK.replace(' }', `, send_resolved: ${sends} }`),
      ),
    });
    const engine = await runUntil('02:00', '02:00', '{ by: call }');
    await engine.reload(files(false));
    await engine.until('02:01');
    engine.resolve('DiskFull');
    await engine.until('02:06');
    await engine.reload(files(true));
    await engine.until('02:15');
    expect((await timeline(engine)).sent).toEqual(['alice (call)']);
  });
});
