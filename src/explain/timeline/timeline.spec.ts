import { describe, expect, it } from '@jest/globals';
import type { GroupReceiver } from '../../contract/alerts.ts';
import type { ExplainedRoute } from '../../contract/explain.ts';
import type { Timeline, TimelineEvent } from '../../contract/timeline.ts';
import { alertListQuery } from '../../api/ext/alerts/alert-list-query.ts';
import { AlertsService } from '../../api/ext/alerts/alerts.service.ts';
import { HOUR_MS } from '../../base/duration.ts';
import { ExplainService } from '../explain.service.ts';
import { HistoryService, ANY_FLUSH } from '../history/history.service.ts';
import { TimelineService } from './timeline.service.ts';
import { finish } from '../../base/time-slices.ts';
import type { HistoryLimits, HistoryStore } from '../../history/history-store.ts';
import { memoryHistory } from '../../history/memory-history.ts';
import { LabelInterner } from '../../labels/interner.ts';
import { ReceiverMonitor } from '../../generation/receiver-monitor.ts';
import { Engine } from '../../app/testing/engine.ts';

const HOOK = `webhook_configs: [{ url: 'http://hook/' }]`;
const RECEIVERS = `
receivers:
  - { name: pager, ${HOOK} }
  - { name: chat, ${HOOK} }
  - { name: firing-only, webhook_configs: [{ url: 'http://hook/', send_resolved: false }] }
`;
const SIBLINGS = 'routes: [{ receiver: pager, continue: true }, { receiver: chat }]';

function configWith(route: string): string {
  return `route: { group_wait: 30s, group_interval: 5m, repeat_interval: 1h, ${route} }${RECEIVERS}`;
}

function start(
  route = 'receiver: pager',
  { extensions = '', limits = {} }: { extensions?: string; limits?: Partial<HistoryLimits> } = {},
): Promise<Engine> {
  return Engine.start({ main: configWith(route), extensions }, '2026-03-02T02:00:00Z', {
    history: (clock) => memoryHistory(clock, limits),
  });
}

async function timelineOf(engine: Engine, alertname: string, at?: string): Promise<Timeline> {
  const labels = engine.app.get(LabelInterner).intern({ alertname });
  const atMs = at === undefined ? undefined : Date.parse(at);
  const timeline = await engine.settle(engine.app.get(TimelineService).timeline(labels, atMs));
  if (timeline === undefined) throw new Error(`no timeline for ${alertname}`);
  return timeline;
}

const timeOf = (at: string | undefined): string | undefined => at?.slice(11, 19);
const words = (...parts: readonly unknown[]): string => parts.filter(Boolean).join(' ');

function lineOf({ at, kind, receiver, status, muted, by, until }: TimelineEvent): string {
  const end = kind === 'muted' && until !== undefined && `until ${timeOf(until) ?? ''}`;
  return words(timeOf(at), kind, receiver, status === 'resolved' && status, muted?.by, by, end);
}

async function eventsOf(engine: Engine, alertname: string): Promise<readonly string[]> {
  return (await timelineOf(engine, alertname)).events.map(lineOf);
}

async function skippedOf(
  engine: Engine,
  alertname: string,
): Promise<readonly string[] | undefined> {
  return (await timelineOf(engine, alertname)).skipped?.map(lineOf);
}

async function statesOf(engine: Engine, alertname: string): Promise<readonly string[]> {
  const { receivers } = await timelineOf(engine, alertname);
  return receivers.map(({ receiver, state, notifiedAt, cause, skipCause }) =>
    words(receiver, state, timeOf(notifiedAt), cause, skipCause),
  );
}

async function rowReceivers(
  engine: Engine,
  filter: string[] = [],
): Promise<readonly GroupReceiver[]> {
  const alerts = engine.app.get(AlertsService);
  const list = await engine.settle(alerts.cachedList({ ...alertListQuery.parse({}), filter }));
  return finish(alerts.groupsPage(list, { limit: 10, offset: 0 }, 10)).page[0]?.receivers ?? [];
}

async function rowStates(engine: Engine): Promise<readonly string[]> {
  return (await rowReceivers(engine)).map(({ receiver, state, partlySent }) =>
    words(receiver, state, partlySent && 'partly sent'),
  );
}

describe('the timeline of an alert', () => {
  it('shows gaps and handovers, and owes an acknowledged alert to no later member', async () => {
    const extensions = `
schedules:
  - name: db
    location: UTC
    rotations:
      - { start: '2026-03-02T02:10', members: [pager] }
      - { start: '2026-03-02T02:20', members: [firing-only] }
receivers: [{ name: chat, on_call: { schedule: db } }]`;
    const engine = await start('receiver: chat', { extensions });
    engine.fire('A');
    await engine.until('02:15:00');
    await engine.acknowledge('A');
    await engine.until('02:30:00');
    const { handovers = [] } = await timelineOf(engine, 'A');
    expect(handovers.map((each) => [timeOf(each.at), each.previousMember, each.member])).toEqual([
      ['02:00:30', undefined, undefined],
      ['02:10:00', undefined, 'pager'],
      ['02:20:00', 'pager', 'firing-only'],
    ]);
    expect(await statesOf(engine, 'A')).toEqual(['chat sent 02:00:30']);
    expect(await rowStates(engine)).toEqual(['chat sent']);
  });

  it('lists notifications, escalation, acknowledgement and resolution in order', async () => {
    const extensions =
      'receivers: [{ name: chat, follow_ups: [{ unless: acknowledged, after: 10m, receiver: pager }] }]';
    const engine = await start('receiver: chat', { extensions });
    engine.fire('A');
    await engine.until('02:15:00');
    const unacknowledge = await engine.acknowledge('A');
    await engine.until('02:16:00');
    await unacknowledge();
    await engine.until('02:17:00');
    engine.resolve('A');
    await engine.until('03:00:00');
    expect(await eventsOf(engine, 'A')).toEqual([
      '02:00:00 fired',
      '02:00:30 sent chat',
      '02:10:30 escalated pager',
      '02:10:30 sent pager',
      '02:15:00 acknowledged ann',
      '02:16:00 unacknowledged',
      '02:16:00 sent chat',
      '02:17:00 resolved',
      '02:21:00 sent chat resolved',
      '02:21:00 sent pager resolved',
    ]);
    expect(await statesOf(engine, 'A')).toEqual(['chat sent 02:00:30', 'pager sent 02:10:30']);
    const query = { ...ANY_FLUSH, receiver: 'pager', limit: 1 };
    const { flushes } = await engine.settle(engine.app.get(HistoryService).flushes(query));
    expect(flushes[0]?.escalation).toEqual({
      from: 'chat',
      unless: 'acknowledged',
      afterMs: 600_000,
    });
  });

  it('reports each of two sibling receivers, during and after a failure', async () => {
    const engine = await start(`receiver: chat, ${SIBLINGS}`);
    engine.cut('pager');
    engine.fire('A');
    expect(await statesOf(engine, 'A')).toEqual(['pager pending', 'chat pending']);
    await engine.until('02:01:00');
    expect(await statesOf(engine, 'A')).toEqual(['pager failed', 'chat sent 02:00:30']);
    expect(await rowStates(engine)).toEqual(['pager failed', 'chat sent']);
    engine.resolve('A');
    await engine.until('02:20:00');
    expect(await statesOf(engine, 'A')).toEqual(['pager failed', 'chat sent 02:00:30']);
    engine.cut('pager', false);
    await engine.until('02:30:00');
    expect((await statesOf(engine, 'A'))[0]).toMatch(/^pager resolved only 02:2/);
    const failures = (await timelineOf(engine, 'A')).events.filter(({ kind }) => kind === 'failed');
    expect(failures.map(({ status, error }) => [status, error])).toEqual([
      ['firing', 'no answer'],
      ['resolved', 'no answer'],
    ]);
  });

  it('does not count an alert that resolved within group_wait as sent', async () => {
    const engine = await start('receiver: firing-only');
    engine.fire('Brief Lasting');
    await engine.until('02:00:10');
    engine.resolve('Brief');
    await engine.until('02:10:00');
    expect(engine.notified).toEqual(['02:00:30 firing-only Lasting']);
    expect(await statesOf(engine, 'Brief')).toEqual(['firing-only not sent resolved before flush']);
    expect(await eventsOf(engine, 'Brief')).toEqual(['02:00:00 fired', '02:00:10 resolved']);
  });

  it('keeps a notification after the alert was silenced or its group grew', async () => {
    const engine = await start();
    engine.fire('A B');
    await engine.until('02:01:00');
    await engine.silence('alertname', 'A', HOUR_MS);
    engine.fire('C');
    expect(await statesOf(engine, 'B')).toEqual(['pager sent 02:00:30']);
    await engine.until('02:12:00');
    engine.resolve('A');
    await engine.until('02:30:00');
    expect(await statesOf(engine, 'A')).toEqual(['pager sent 02:00:30']);
    expect(await eventsOf(engine, 'A')).toEqual([
      '02:00:00 fired',
      '02:00:30 sent pager',
      '02:05:30 muted silence',
      '02:12:00 resolved',
    ]);
  });

  it('shows the end of a silence once for all receivers', async () => {
    const engine = await start(`receiver: chat, ${SIBLINGS}`);
    engine.fire('A');
    await engine.until('02:01:00');
    await engine.silence('alertname', 'A', 600_000);
    await engine.until('02:30:00');
    expect((await eventsOf(engine, 'A')).slice(3)).toEqual([
      '02:05:30 muted silence until 02:15:30',
    ]);
  });

  it('does not count an alert that the notification omitted as sent', async () => {
    const engine = await start();
    engine.limitAlerts('pager', 1);
    engine.fire('A B');
    await engine.until('02:12:00');
    expect(await statesOf(engine, 'A')).toEqual(['pager sent 02:00:30']);
    expect(await statesOf(engine, 'B')).toEqual(['pager not sent omitted']);
    expect(await eventsOf(engine, 'B')).toEqual(['02:00:00 fired']);
    expect(await skippedOf(engine, 'B')).toEqual(['02:00:30 omitted pager']);
    engine.resolve('A B');
    await engine.until('02:20:00');
    expect(await statesOf(engine, 'B')).toEqual(['pager not sent omitted']);
  });

  it('names the silence of every muted alert in a large group, even before the first flush', async () => {
    const engine = await start();
    const names = Array.from({ length: 30 }, (_, i) => `M${i}`);
    for (const name of names) await engine.silence('alertname', name, HOUR_MS);
    engine.fire([...names, 'Unmuted'].join(' '));
    const [before] = (await timelineOf(engine, 'M9')).receivers;
    expect(before).toMatchObject({ state: 'muted', muted: { by: 'silence', names: ['ann'] } });
    await engine.until('02:01:00');
    engine.resolve(names.join(' '));
    await engine.until('02:10:00');
    const states = await Promise.all(names.map((name) => statesOf(engine, name)));
    expect(new Set(states.flat())).toEqual(new Set(['pager muted']));
    expect((await timelineOf(engine, 'M9')).receivers[0]?.muted).toEqual(before?.muted);
  });

  it('shows a request that timed out as unknown', async () => {
    const engine = await start('receiver: firing-only');
    engine.loseResponses('firing-only');
    engine.fire('A');
    await engine.until('02:01:00');
    expect(await statesOf(engine, 'A')).toEqual(['firing-only unknown']);
    engine.resolve('A');
    await engine.until('02:30:00');
    expect(await statesOf(engine, 'A')).toEqual(['firing-only unknown']);
    expect(await eventsOf(engine, 'A')).toContain('02:00:30 unknown firing-only');
  });

  it('folds repeats into one event', async () => {
    const engine = await start();
    engine.fire('A');
    await engine.until('06:00:00');
    const { events } = await timelineOf(engine, 'A');
    expect(events.slice(1).map(({ count, reason }) => [count, reason])).toEqual([
      [1, 'first notification'],
      [3, 'repeat interval elapsed'],
    ]);
  });

  it('covers one firing, and links to the others', async () => {
    const engine = await start();
    engine.fire('A');
    await engine.until('02:01:00');
    engine.resolve('A');
    await engine.until('03:00:00');
    engine.rejectNotifications('pager');
    engine.fire('A');
    await engine.until('03:01:00');
    const latest = await timelineOf(engine, 'A');
    expect(latest.events.map(lineOf)).toEqual(['03:00:00 fired', '03:00:30 failed pager']);
    const first = await timelineOf(engine, 'A', latest.previousStartsAt);
    expect([first.receivers[0]?.state, first.events.length, first.nextStartsAt]).toEqual([
      'sent',
      4,
      latest.startsAt,
    ]);
  });

  it('finds notifications of a route that a reload has replaced', async () => {
    const engine = await start('receiver: pager, group_by: [alertname]');
    engine.fire('A');
    await engine.until('02:01:00');
    engine.resolve('A');
    await engine.until('02:30:00');
    await engine.reload({ main: configWith('receiver: chat') });
    expect(await statesOf(engine, 'A')).toEqual(['chat not sent', 'pager sent 02:00:30']);
  });

  it('reports pruned history instead of denying a notification', async () => {
    const engine = await start('receiver: pager, group_by: [alertname]', {
      limits: { maxFlushes: 2 },
    });
    engine.fire('A');
    await engine.until('02:01:00');
    engine.resolve('A');
    await engine.until('02:10:00');
    expect((await timelineOf(engine, 'A')).gaps).toEqual([]);
    engine.fire('B C');
    await engine.until('02:11:00');
    expect((await timelineOf(engine, 'A')).gaps).toEqual([
      { reason: 'pruned', to: '2026-03-02T02:05:30.000Z' },
    ]);
    expect(await statesOf(engine, 'A')).toEqual(['pager unknown incomplete history']);
    expect((await timelineOf(engine, 'B')).gaps).toEqual([]);
  });
});

describe('an alert that fires again with its old start', () => {
  it("is not shown as escalated by the first firing's last flush", async () => {
    const extensions =
      'receivers: [{ name: chat, follow_ups: [{ unless: acknowledged, after: 10m, receiver: pager }] }]';
    const engine = await start('receiver: chat', { extensions });
    engine.fire('A');
    await engine.until('02:12:00');
    engine.slowDown('pager', 60_000);
    engine.resolve('A');
    await engine.until('02:16:00');
    engine.resend('A');
    await engine.until('02:18:00');
    const { startsAt, events } = await timelineOf(engine, 'A');
    expect(timeOf(startsAt)).toBe('02:16:00');
    expect(events.map(({ kind }) => kind)).not.toContain('escalated');
  });

  it('has a timeline of its own, without the notifications of the first firing', async () => {
    const engine = await start();
    engine.fire('A');
    await engine.until('02:02:00');
    engine.resolve('A');
    await engine.until('02:10:00');
    engine.rejectNotifications('pager');
    engine.resend('A');
    await engine.until('02:11:00');
    const whileFiring = await timelineOf(engine, 'A');
    engine.resolve('A');
    await engine.until('02:16:00');
    for (const { startsAt, previousStartsAt, receivers } of [
      whileFiring,
      await timelineOf(engine, 'A'),
    ]) {
      expect([previousStartsAt, startsAt].map(timeOf)).toEqual(['02:00:00', '02:10:00']);
      expect(receivers.map(({ state }) => state)).toEqual(['failed']);
    }
  });
});

describe('an alert that fires again after a muted resolution', () => {
  async function refire(
    extensions = 'receivers: [{ name: pager, mute_action: ignore }]',
  ): Promise<Engine> {
    const engine = await start('receiver: pager', { extensions });
    engine.fire('A');
    await engine.until('02:01:00');
    await engine.silence('alertname', 'A', 280_000);
    engine.resolve('A');
    await engine.until('02:06:00');
    return engine;
  }
  const NOT_SENT = ['pager not sent 02:00:30 previous firing'];

  it('is not reported as notified until the repeat', async () => {
    const engine = await refire();
    engine.fire('A');
    expect(await statesOf(engine, 'A')).toEqual(NOT_SENT);
    await engine.until('02:20:00');
    expect(engine.notified).toEqual(['02:00:30 pager A']);
    expect(await statesOf(engine, 'A')).toEqual(NOT_SENT);
    expect(await rowStates(engine)).toEqual(['pager not sent']);
    await engine.until('03:02:00');
    expect(await statesOf(engine, 'A')).toEqual(['pager sent 03:01:30']);
    expect(await rowStates(engine)).toEqual(['pager sent']);
    expect(await eventsOf(engine, 'A')).toEqual(['02:06:00 fired', '03:01:30 sent pager']);
    expect(await skippedOf(engine, 'A')).toEqual(['02:06:30 deduplicated pager']);
  });

  it('is not reported as notified if it started soon after the notification', async () => {
    const engine = await refire();
    const nowMs = engine.clock.now();
    engine.post('A', { startsAtMs: nowMs - 240_000, endsAtMs: nowMs + HOUR_MS });
    await engine.until('02:07:00');
    expect(await statesOf(engine, 'A')).toEqual(NOT_SENT);
    expect(await rowStates(engine)).toEqual(['pager not sent']);
  });

  it('is not reported as notified after a restart', async () => {
    const before = await refire();
    before.fire('A');
    await before.until('02:07:00');
    const engine = await before.crash();
    expect(await statesOf(engine, 'A')).toEqual(NOT_SENT);
    expect(await rowStates(engine)).toEqual(['pager not sent']);
  });

  it.each([
    ['by default', ''],
    [
      'with send_resolved_when_muted',
      'receivers: [{ name: pager, mute_action: send_resolved_when_muted }]',
    ],
  ])('is notified %s', async (_, extensions) => {
    const engine = await refire(extensions);
    engine.fire('A');
    await engine.until('02:07:00');
    expect(await statesOf(engine, 'A')).toEqual(['pager sent 02:06:30']);
    expect(await eventsOf(engine, 'A')).toEqual(['02:06:00 fired', '02:06:30 sent pager']);
  });

  describe('gets advice', () => {
    const MUTE_ACTION = (receiver: string): string =>
      `receivers: [{ name: ${receiver}, mute_action: send_resolved_when_muted }]`;

    async function adviceOf(engine: Engine): Promise<object> {
      const { receivers, skipped } = await timelineOf(engine, 'A');
      const { skipCause, betweenFlushes, missingSettings } = receivers[0] ?? {};
      expect([skipCause, skipped?.[0]?.betweenFlushes]).toEqual([
        'previous firing',
        betweenFlushes,
      ]);
      return { betweenFlushes, missingSettings };
    }

    // B keeps the group firing, so the log entry still lists A after its resolution.
    it.each([
      ['pager', '', true, ['mute_action']],
      ['pager', MUTE_ACTION('pager'), true, []],
      ['firing-only', '', true, ['send_resolved', 'mute_action']],
      ['firing-only', MUTE_ACTION('firing-only'), true, ['send_resolved']],
      ['firing-only', '', false, ['send_resolved']],
    ])(
      'on only the missing settings of %s with "%s" (resolution muted: %s)',
      async (receiver, extensions, isMuted, missingSettings) => {
        const engine = await start(`receiver: ${receiver}`, { extensions });
        engine.fire('A');
        engine.fire('B');
        await engine.until('02:01:00');
        if (isMuted) await engine.silence('alertname', 'A', 280_000);
        engine.resolve('A');
        await engine.until('02:06:00');
        engine.fire('A');
        await engine.until('02:11:00');
        expect(await adviceOf(engine)).toEqual({ missingSettings });
      },
    );

    it('on no setting that a reload has set', async () => {
      const engine = await refire();
      engine.fire('A');
      await engine.until('02:07:00');
      await engine.reload({ extensions: MUTE_ACTION('pager') });
      expect(await adviceOf(engine)).toEqual({ missingSettings: [] });
    });

    it('on the muted resolution if the sender dates the start before that flush', async () => {
      const engine = await refire();
      const nowMs = engine.clock.now();
      engine.post('A', { startsAtMs: nowMs - 240_000, endsAtMs: nowMs + HOUR_MS });
      await engine.until('02:07:00');
      expect(await adviceOf(engine)).toEqual({ missingSettings: ['mute_action'] });
    });

    it('without a claim about the flushes if the history has a gap there', async () => {
      const before = await start('receiver: pager');
      before.fire('A');
      await before.until('02:01:00');
      before.resolve('A');
      await before.until('02:01:30');
      const engine = await before.crash(10_000);
      await engine.until('02:02:00');
      engine.fire('A');
      await engine.until('02:06:00');
      expect(await adviceOf(engine)).toEqual({ missingSettings: [] });
    });

    it.each(['pager', 'firing-only'])(
      'on no setting of %s if it resolved and fired again between two flushes',
      async (receiver) => {
        const engine = await start(`receiver: ${receiver}`);
        engine.fire('A');
        await engine.until('02:01:00');
        engine.resolve('A');
        await engine.until('02:02:00');
        engine.fire('A');
        await engine.until('02:06:00');
        expect(await adviceOf(engine)).toEqual({ betweenFlushes: true, missingSettings: [] });
      },
    );
  });

  it('is not confused with an alert from a sender whose clock is ahead', async () => {
    const engine = await start();
    for (const [sent, checked, resolved] of [
      ['02:00:30', '02:06:00', '02:20:00'],
      ['02:20:30', '02:26:00', '02:40:00'],
    ] as const) {
      const startsAtMs = engine.clock.now() + 120_000;
      engine.post('A', { startsAtMs, endsAtMs: startsAtMs + HOUR_MS });
      await engine.until(checked);
      expect(await statesOf(engine, 'A')).toEqual([`pager sent ${sent}`]);
      expect(await rowStates(engine)).toEqual(['pager sent']);
      engine.resolve('A');
      await engine.until(resolved);
    }
  });
});

describe('after a reload', () => {
  async function routeOf(engine: Engine): Promise<ExplainedRoute | undefined> {
    const explained = engine.app.get(ExplainService).explain({ labels: { alertname: 'A' } });
    return (await engine.settle(explained)).routes[0];
  }
  const failingSince = async (engine: Engine): Promise<string | undefined> =>
    timeOf((await routeOf(engine))?.group?.integrations[0]?.failing?.since);

  it('does not list the flushes of the previous receiver under the new one', async () => {
    const engine = await start();
    engine.fire('A');
    await engine.until('02:01:00');
    engine.resolve('A');
    await engine.until('02:10:00');
    expect((await routeOf(engine))?.flushes).toHaveLength(2);
    await engine.reload({ main: configWith('receiver: chat') });
    expect(await routeOf(engine)).toMatchObject({ receiver: 'chat', flushes: [] });
  });

  it('keeps the time of the first failure', async () => {
    const engine = await start();
    engine.cut('pager');
    engine.fire('A');
    await engine.until('02:02:00');
    await engine.reload({});
    await engine.until('02:03:00');
    expect(await failingSince(engine)).toBe('02:00:30');
  });

  it.each(['receiver: chat', 'receiver: pager, group_by: [alertname]'])(
    'forgets the failures of a group that is replaced by "%s"',
    async (route) => {
      const engine = await start();
      engine.cut('pager');
      engine.fire('A');
      await engine.until('02:02:00');
      await engine.reload({ main: configWith(route) });
      await engine.until('02:03:00');
      await engine.reload({ main: configWith('receiver: pager') });
      await engine.until('02:04:00');
      expect(await failingSince(engine)).toMatch(/^02:03/);
    },
  );
});

describe('after a crash', () => {
  it.each([
    ['02:15:00', ['crash']],
    ['02:30:00', []],
  ])('at %s, the timeline of an alert that resolved at 02:01 has the gaps %j', async (at, gaps) => {
    const before = await start();
    before.fire('A B');
    await before.until('02:01:00');
    before.resolve('A');
    await before.until('02:06:00');
    // Prometheus resends the resolution, so the group's last notification lists it again.
    const [startsAtMs, endsAtMs] = [
      Date.parse('2026-03-02T02:00Z'),
      Date.parse('2026-03-02T02:01Z'),
    ];
    before.post('A', { startsAtMs, endsAtMs });
    before.resolve('B');
    await before.until(at);
    expect(before.notified.at(-1)).toBe('02:10:30 pager -A -B');
    const timeline = await timelineOf(await before.crash(10_000), 'A');
    expect(timeline.gaps.map(({ reason }) => reason)).toEqual(gaps);
  });

  it('keeps the timeline, the list rows and the receiver health', async () => {
    const before = await start(`receiver: chat, ${SIBLINGS}`);
    before.rejectNotifications('pager');
    before.fire('A');
    await before.until('02:07:00');
    const { events } = await timelineOf(before, 'A');
    const engine = await before.crash(10_000);
    const timeline = await timelineOf(engine, 'A');
    // The restart repeats the failed notification.
    const repeated = { count: 3, lastAt: '2026-03-02T02:07:10.000Z' };
    expect([timeline.events, timeline.gaps.map(({ reason }) => reason)]).toEqual([
      events.map((each) => (each.kind === 'failed' ? { ...each, ...repeated } : each)),
      ['crash'],
    ]);
    expect(await rowStates(engine)).toEqual(['pager failed', 'chat sent']);
    const [pager] = finish(engine.app.get(ReceiverMonitor).receiverHealth());
    expect(pager?.failingSinceMs).toBe(Date.parse('2026-03-02T02:00:30Z'));
    expect(pager?.lastError).toContain('no such channel');
  });
});

describe('the next repeat', () => {
  async function nextRepeat(engine: Engine): Promise<string | undefined> {
    const explained = engine.app.get(ExplainService).explain({ labels: { alertname: 'A' } });
    const { routes } = await engine.settle(explained);
    return timeOf(routes[0]?.group?.integrations[0]?.nextRepeatAt);
  }

  it('waits until an acknowledgement of the group expires', async () => {
    const engine = await start();
    engine.fire('A B');
    await engine.until('02:01:00');
    await engine.acknowledge('A', 0);
    expect(await nextRepeat(engine)).toBe('03:05:30');
    await engine.acknowledge('B', 12 * HOUR_MS);
    expect(await nextRepeat(engine)).toBe('14:05:30');
    await engine.until('14:06:00');
    expect(engine.notified.at(-1)).toBe('14:05:30 pager A B');
    await engine.acknowledge('B', 0);
    expect(await nextRepeat(engine)).toBeUndefined();
  });
});

describe('the timeline of an escalated alert', () => {
  const extensions =
    'receivers: [{ name: chat, follow_ups: [{ unless: acknowledged, after: 10m, receiver: pager }] }]';

  it('does not date the escalation by a later flush if the history was lost', async () => {
    const stores: HistoryStore[] = [];
    const files = { main: configWith('receiver: chat'), extensions };
    const first = await Engine.start(files, '2026-03-02T02:00:00Z', {
      history: (clock) => (stores[0] = memoryHistory(clock)),
    });
    first.fire('A');
    await first.until('02:12:00');
    await first.acknowledge('A');
    await first.until('02:13:00');
    for (const store of stores) Object.assign(store, memoryHistory(first.clock));
    const engine = await first.crash();
    engine.resend('A');
    await engine.until('02:30:00');
    expect(await eventsOf(engine, 'A')).toEqual([
      '02:00:00 fired',
      '02:00:30 sent chat',
      '02:10:30 sent pager',
      '02:12:00 acknowledged ann',
    ]);
  });

  it('shows the escalation to a receiver that a route has already notified', async () => {
    const routes =
      'routes: [{ receiver: pager, matchers: [alertname=A], continue: true }, { receiver: chat }]';
    const engine = await start(`receiver: chat, ${routes}`, { extensions });
    engine.fire('A');
    await engine.until('02:12:00');
    expect(await eventsOf(engine, 'A')).toContain('02:10:30 escalated pager');
  });

  it.each(['expiry', 'withdrawal'])(
    'lists the notifications after the %s of an acknowledgement separately',
    async (end) => {
      const engine = await start('receiver: chat', { extensions });
      engine.fire('A');
      await engine.until('03:20:00');
      const withdraw = await engine.acknowledge('A', end === 'expiry' ? 600_000 : 900_000);
      expect((await eventsOf(engine, 'A')).at(-1)).toBe('03:20:00 acknowledged ann');
      await engine.until('03:30:00');
      if (end === 'withdrawal') await withdraw();
      await engine.until('04:36:00');
      const { events } = await timelineOf(engine, 'A');
      const lines = events.map((each) =>
        words(lineOf(each), each.expired && 'expired', each.resumed && 'resumed'),
      );
      expect(lines.slice(-5)).toEqual([
        '03:20:00 acknowledged ann',
        words('03:30:00 unacknowledged', end === 'expiry' && 'expired'),
        '03:30:00 sent chat resumed',
        '03:40:00 sent pager resumed',
        '04:35:00 sent chat',
      ]);
    },
  );

  it('omits the expiry of an acknowledgement whose firing has ended', async () => {
    const engine = await start('receiver: chat', { extensions });
    engine.fire('A');
    await engine.until('02:12:00');
    await engine.acknowledge('A', HOUR_MS);
    await engine.until('02:13:00');
    engine.resolve('A');
    await engine.until('02:40:00');
    engine.fire('A');
    await engine.until('03:20:00');
    expect(await eventsOf(engine, 'A')).not.toContain('03:12:00 unacknowledged');
  });
});

describe('the pending escalations of an alert', () => {
  async function escalationsOf(engine: Engine, alertname: string): Promise<readonly string[]> {
    const explained = engine.app.get(ExplainService).explain({ labels: { alertname } });
    const { routes, fingerprint } = await engine.settle(explained);
    const { groups } = await engine.settle(engine.app.get(AlertsService).alert(fingerprint, false));
    const followUps = routes[0]?.group?.followUps;
    expect(groups[0]?.followUps).toEqual(followUps);
    return (followUps ?? []).map(({ receiver, dueAt }) => words(receiver, timeOf(dueAt)));
  }

  it('are those of its incident, unless it is acknowledged', async () => {
    const extensions =
      'receivers: [{ name: chat, follow_ups: [{ unless: acknowledged, after: 10m, receiver: pager }] }]';
    const engine = await start('receiver: chat', { extensions });
    engine.fire('A B');
    await engine.until('02:01:00');
    await engine.acknowledge('A');
    engine.fire('C');
    await engine.until('02:06:00');
    expect(await escalationsOf(engine, 'A')).toEqual([]);
    expect(await escalationsOf(engine, 'B')).toEqual(['pager 02:10:30']);
    expect(await escalationsOf(engine, 'C')).toEqual(['pager 02:10:30']);
  });
});

describe('a resolved alert', () => {
  it('keeps its start if the sender never set startsAt', async () => {
    const engine = await start();
    const postEndingAt = (endsAtMs: number): void =>
      engine.post('A', { startsAtMs: endsAtMs, endsAtMs });
    postEndingAt(engine.clock.now() + HOUR_MS);
    await engine.until('02:01:00');
    postEndingAt(engine.clock.now());
    await engine.until('02:01:01');
    const explained = engine.app.get(ExplainService).explain({ labels: { alertname: 'A' } });
    const { fingerprint } = await engine.settle(explained);
    const alert = await engine.settle(engine.app.get(AlertsService).alert(fingerprint, true));
    expect([alert.startsAt, alert.endsAt].map(timeOf)).toEqual(['02:00:00', '02:01:00']);
  });
});

describe('a list row', () => {
  it('does not deny an earlier delivery when a later notification fails', async () => {
    const engine = await start(`receiver: chat, ${SIBLINGS}`);
    engine.rejectNotifications('pager');
    engine.fire('A');
    await engine.until('02:01:00');
    engine.rejectNotifications('chat');
    await engine.until('03:06:00');
    expect(await rowStates(engine)).toEqual(['pager failed', 'chat failed partly sent']);
  });

  it('counts the alerts that every notification has omitted, also after a restart', async () => {
    const first = await start();
    first.limitAlerts('pager', 1);
    first.fire('B C');
    await first.until('02:01:00');
    // B was listed, and is omitted from now on.
    first.fire('A');
    await first.until('02:06:00');
    const engine = await first.crash();
    const { fingerprint } = await timelineOf(engine, 'C');
    expect(await rowReceivers(engine)).toEqual([
      { receiver: 'pager', state: 'not sent', omitted: 1, fingerprint },
    ]);
    expect(await rowReceivers(engine, ['alertname=B'])).toEqual([
      { receiver: 'pager', state: 'sent' },
    ]);
    engine.resolve('A B');
    engine.limitAlerts('pager', 3);
    await engine.until('02:12:00');
    expect(await rowStates(engine)).toEqual(['pager sent']);
  });

  it('agrees with receiver health and the timeline from the first failed attempt', async () => {
    const engine = await start();
    engine.fire('A');
    await engine.until('02:01:00');
    engine.cut('pager');
    engine.fire('B C');
    await engine.until('02:05:31');
    const error = 'no answer';
    const { fingerprint, receivers } = await timelineOf(engine, 'B');
    expect(receivers).toMatchObject([{ state: 'failed', error }]);
    expect(await rowReceivers(engine)).toMatchObject([{ undelivered: 2, error, fingerprint }]);
    const [health] = finish(engine.app.get(ReceiverMonitor).receiverHealth());
    expect(health).toMatchObject({ failingSinceMs: undefined, lastError: error });
    expect(health?.undelivered.size).toBe(2);
    const { routes } = await engine.settle(engine.app.get(ExplainService).explain({ fingerprint }));
    expect(routes[0]?.group?.integrations).toMatchObject([{ undelivered: 2 }]);
  });

  it('does not blame an alert for the rejection of a notification that lacked it', async () => {
    const engine = await start();
    engine.rejectNotifications('pager');
    engine.fire('B');
    await engine.until('02:01:00');
    engine.fire('A');
    await engine.until('02:02:00');
    const [delivery] = (await timelineOf(engine, 'A')).receivers;
    expect(delivery).toMatchObject({ state: 'pending', groupError: 'no such channel' });
    expect(delivery?.error).toBeUndefined();
    const { fingerprint } = await timelineOf(engine, 'B');
    expect(await rowReceivers(engine)).toMatchObject([{ undelivered: 2, fingerprint }]);
  });
});
