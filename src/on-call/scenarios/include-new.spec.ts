import { describe, expect, it } from '@jest/globals';
import { AlertStore } from '../../alerts/alert-store.ts';
import { type Alert, isResolvedAt } from '../../alerts/alert.ts';
import type { Caller } from '../../api/access/caller.ts';
import { PagesService } from '../responding/incidents/pages.service.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../base/duration.ts';
import { stub } from '../../base/testing/stub.ts';
import { TRANSPORTS } from '../../cluster/link/testing/test-network.ts';
import { ReviewService } from '../../explain/review/review.service.ts';
import { TimelineService } from '../../explain/timeline/timeline.service.ts';
import { memoryHistory } from '../../history/memory-history.ts';
import { openInclusions } from '../acknowledgements/acknowledgement.ts';
import { Acknowledgements } from '../acknowledgements/acknowledgements.ts';
import { AnswerLinks } from '../acknowledgements/answer-links.ts';
import { MAX_INCLUDED_ALERTS } from '../acknowledgements/capacity.ts';
import { IncidentAcknowledgements } from '../messages/inclusions/incident-acknowledgements.ts';
import type { Application } from '../../app/lifecycle.ts';
import { Engine } from '../../app/testing/engine.ts';
import { type ClusterReplica, TestCluster } from '../../app/testing/test-cluster.ts';

const HOOK = `webhook_configs: [{ url: 'http://hook/' }]`;
const FILES = {
  main: `
route:
  receiver: chat
  group_by: [namespace]
  group_wait: 10s
  group_interval: 1m
  routes:
    - { receiver: db, matchers: [team=db], continue: true }
    - { receiver: chat, matchers: ['namespace!=quiet'] }
    - { receiver: plain }
receivers: [${['chat', 'phone', 'db', 'db-phone', 'plain'].map((name) => `{ name: ${name}, ${HOOK} }`).join(', ')}]
`,
  extensions: `
schedules:
  - name: ops
    location: UTC
    page_labels: { alertname: Crash, namespace: shop, severity: critical }
    rotations: [{ start: '2025-12-01T09:00', every: 1w, members: [plain] }]
receivers:
  - { name: chat, follow_ups: [{ unless: acknowledged, after: 3m, receiver: phone }] }
  - { name: db, follow_ups: [{ unless: acknowledged, after: 3m, receiver: db-phone }] }
`,
};
const SHOP = { namespace: 'shop', severity: 'critical' };
const pod = (name: string): Record<string, string> => ({ ...SHOP, pod: name });

function firingIn(app: Application, nowMs: number): readonly Alert[] {
  return [...app.get(AlertStore).values()].filter((alert) => !isResolvedAt(alert, nowMs));
}

/** Acknowledges `alerts` and includes new ones. Resolves to the ID. */
async function acknowledge(
  app: Application,
  alerts: readonly Alert[],
  nowMs: number,
  forMs = DAY_MS,
): Promise<string> {
  const inclusionsOf = app.get(IncidentAcknowledgements).planner();
  const request = { alerts, by: 'ann', via: 'api', comment: '', forMs, inclusionsOf } as const;
  return (await app.get(Acknowledgements).add(request, nowMs))?.id ?? '';
}

function acknowledgeAll(engine: Engine, forMs?: number): Promise<string> {
  const { app, clock } = engine;
  return engine.settle(acknowledge(app, firingIn(app, clock.now()), clock.now(), forMs));
}

/** Pod 1 fires at 02:00, and is acknowledged at 02:01. */
async function acknowledged(forMs?: number): Promise<{ engine: Engine; id: string }> {
  const engine = await Engine.start(FILES, '2026-03-02T02:00:00Z', { history: memoryHistory });
  engine.fire('Crash', pod('1'));
  await engine.until('02:01');
  const id = await acknowledgeAll(engine, forMs);
  await engine.until('02:01:05');
  return { engine, id };
}

function replace(engine: Engine, from: string, to: string): void {
  engine.resolve('Crash', pod(from));
  engine.fire('Crash', pod(to));
}

/** The firing pods that a receiver was notified of, in order and without duplicates. */
function podsSentTo({ notifications }: Engine, receiver: string): readonly string[] {
  const pods = notifications
    .filter((each) => each.receiver === receiver)
    .flatMap(({ alerts }) => alerts.filter(({ status }) => status === 'firing'))
    .map(({ alert }) => alert.labels.get('pod'));
  return [...new Set(pods)];
}

function isIncluding({ app, clock }: Engine, id: string): boolean {
  const found = app.get(Acknowledgements).get(id);
  return found !== undefined && openInclusions(found, clock.now()).length > 0;
}

describe('an acknowledgement that includes new alerts', () => {
  it('notifies the first step of each replacement, and never escalates', async () => {
    const { engine } = await acknowledged();
    for (let n = 1; n <= 5; n++) {
      replace(engine, `${n}`, `${n + 1}`);
      await engine.clock.advance(5 * MINUTE_MS);
    }
    expect(podsSentTo(engine, 'chat')).toEqual(['1', '2', '3', '4', '5', '6']);
    expect(podsSentTo(engine, 'phone')).toEqual([]);
  });

  it.each([
    ['another name', 'Down', {}, 'phone'],
    ['another severity', 'Crash', { severity: 'warning' }, 'phone'],
    ['another group', 'Crash', { namespace: 'bank' }, 'phone'],
    ["another team's route as well", 'Crash', { team: 'db' }, 'db-phone'],
  ])('does not cover an alert with %s', async (_name, alertname, labels, receiver) => {
    const { engine } = await acknowledged();
    engine.fire(alertname, { ...pod('2'), ...labels });
    await engine.until('02:10');
    expect(podsSentTo(engine, receiver)).toEqual(['2']);
  });

  it('does not cover a manual page', async () => {
    const { engine } = await acknowledged();
    const caller = stub<Caller>({
      identity: undefined,
      address: undefined,
      author: (name) => name,
      checkAlerts: () => undefined,
    });
    const page = { schedule: 'ops', id: 'p1', message: 'help', by: 'bob' };
    await engine.settle(engine.app.get(PagesService).page(page, undefined, caller));
    await engine.until('02:10');
    expect(engine.notified.filter((line) => line.includes('phone'))).toHaveLength(1);
  });

  it('does not cover an alert that was firing, but not selected', async () => {
    const engine = await Engine.start(FILES, '2026-03-02T02:00:00Z');
    for (const name of ['1', '2']) engine.fire('Crash', pod(name));
    await engine.until('02:01');
    const { app, clock } = engine;
    await engine.settle(acknowledge(app, firingIn(app, clock.now()).slice(0, 1), clock.now()));
    await engine.until('02:10');
    expect(podsSentTo(engine, 'phone')).toEqual(['2']);
  });

  it('is rejected for alerts that do not escalate', async () => {
    const engine = await Engine.start(FILES, '2026-03-02T02:00:00Z');
    engine.fire('Crash', { namespace: 'quiet' });
    await engine.until('02:01');
    await expect(acknowledgeAll(engine)).rejects.toThrow('none of these alerts is in a group');
  });

  it('continues through a gap between two flushes', async () => {
    const { engine } = await acknowledged();
    await engine.until('02:01:15');
    engine.resolve('Crash', pod('1'));
    await engine.until('02:02:05');
    engine.fire('Crash', pod('2'));
    await engine.until('02:20');
    expect(podsSentTo(engine, 'phone')).toEqual([]);
  });

  it.each([
    ['an alert with another name', 'Down', []],
    ['a silenced alert that it does not cover', 'Crash', ['old']],
  ])('ends with its alerts, although the group still has %s', async (_name, name, silenced) => {
    const engine = await Engine.start(FILES, '2026-03-02T02:00:00Z');
    for (const each of silenced) await engine.silence('pod', each, DAY_MS);
    engine.fire('Crash', pod('1'));
    const selected = firingIn(engine.app, engine.clock.now());
    engine.fire(name, pod('old'));
    await engine.until('02:01');
    await engine.settle(acknowledge(engine.app, selected, engine.clock.now()));
    engine.resolve('Crash', pod('1'));
    await engine.until('02:10');
    engine.fire('Crash', pod('2'));
    await engine.until('02:20');
    expect(podsSentTo(engine, 'phone')).toContain('2');
  });

  it.each([
    ['the acknowledged alert', '1', '2'],
    ['an included alert', '2', '1'],
  ])('ends when only %s is left, and is silenced', async (_name, silenced, resolved) => {
    const { engine } = await acknowledged();
    await engine.silence('pod', silenced, DAY_MS);
    engine.fire('Crash', pod('2'));
    await engine.until('02:05');
    engine.resolve('Crash', pod(resolved));
    await engine.until('02:10');
    engine.fire('Crash', pod('3'));
    await engine.until('02:20');
    expect(podsSentTo(engine, 'phone')).toEqual(['3']);
  });

  it.each(['1', '2'])('is withdrawn for pod %s alone, which starts over', async (name) => {
    const { engine, id } = await acknowledged();
    const { app, clock } = engine;
    engine.fire('Crash', pod('2'));
    await engine.until('02:10');
    for (const alert of firingIn(app, clock.now()))
      if (alert.labels.get('pod') === name) {
        await engine.settle(app.get(Acknowledgements).withdrawAlert(id, alert, clock.now()));
        const timeline = await engine.settle(app.get(TimelineService).timeline(alert.labels));
        const kinds = timeline?.events
          .map(({ kind }) => kind)
          .filter((kind) => kind.endsWith('acknowledged'));
        expect(kinds).toEqual(['acknowledged', 'unacknowledged']);
      }
    engine.fire('Crash', pod('3'));
    await engine.until('02:20');
    expect(engine.notified.filter((line) => line.includes('phone'))).toEqual([
      '02:13:00 phone Crash',
    ]);
    expect(podsSentTo(engine, 'phone')).toEqual([name]);
  });

  it('covers an acknowledged alert that fires again during the incident', async () => {
    const { engine } = await acknowledged();
    replace(engine, '1', '2');
    await engine.until('02:05');
    replace(engine, '2', '1');
    await engine.until('02:15');
    expect(podsSentTo(engine, 'phone')).toEqual([]);
  });

  it.each([
    ['', () => Promise.resolve()],
    [', even a muted one', (engine: Engine) => engine.silence('pod', '1', HOUR_MS)],
  ])('ends at a flush that finds nothing firing%s', async (_name, prepare) => {
    const { engine, id } = await acknowledged();
    await prepare(engine);
    engine.resolve('Crash', pod('1'));
    await engine.until('02:01:11');
    expect(isIncluding(engine, id)).toBe(false);
    engine.fire('Crash', pod('2'));
    await engine.until('02:10');
    expect(podsSentTo(engine, 'phone')).toEqual(['2']);
  });

  it('does not cover a new incident that begins during the last flush', async () => {
    const { engine } = await acknowledged();
    engine.slowDown('chat', 20_000);
    engine.resolve('Crash', pod('1'));
    await engine.until('02:01:15');
    engine.fire('Crash', pod('2'));
    await engine.until('02:10');
    expect(podsSentTo(engine, 'phone')).toEqual(['2']);
  });

  it.each([
    ['expires', 10 * MINUTE_MS],
    ['is withdrawn', DAY_MS],
  ])('pages for included alerts when it %s', async (_name, forMs) => {
    const { engine, id } = await acknowledged(forMs);
    replace(engine, '1', '2');
    await engine.until('02:11');
    await engine.settle(engine.app.get(Acknowledgements).withdraw(id, engine.clock.now()));
    await engine.until('02:13:30');
    expect(podsSentTo(engine, 'phone')).toEqual([]);
    await engine.until('02:14:30');
    expect(podsSentTo(engine, 'phone')).toEqual(['2']);
  });

  it('survives a restart and a route edit', async () => {
    const first = (await acknowledged()).engine;
    replace(first, '1', '2');
    await first.until('02:05');
    const engine = await first.crash(10_000);
    replace(engine, '2', '3');
    await engine.until('02:10');
    const main = FILES.main
      .replace('namespace!=quiet', 'namespace=~"shop|bank"')
      .replace('[namespace]', '[namespace, alertname]');
    await engine.reload({ main });
    await engine.until('02:15');
    replace(engine, '3', '4');
    await engine.until('02:25');
    expect(podsSentTo(engine, 'chat')).toEqual(['1', '2', '3', '4']);
    expect(podsSentTo(engine, 'phone')).toEqual([]);
  });

  it('is still offered as key 2 after a restart, once the acknowledged alert is gone', async () => {
    const first = await Engine.start(FILES, '2026-03-02T02:00:00Z');
    first.fire('Crash', pod('1'));
    await first.until('02:01');
    await first.acknowledge('Crash');
    replace(first, '1', '2');
    await first.until('02:05');
    const { app, clock, notifications } = await first.crash();
    const nowMs = clock.now();
    const groupKeys = notifications.slice(0, 1).map(({ groupKey }) => groupKey);
    const call = { recipient: 'ann', groupKeys, alerts: firingIn(app, nowMs), nowMs };
    expect(app.get(AnswerLinks).shouldOfferInclusion(call)).toBe(true);
  });

  it('keeps its group labels when a route edit merges incidents', async () => {
    const { engine } = await acknowledged();
    await engine.reload({ main: FILES.main.replace('[namespace]', '[severity]') });
    engine.fire('Crash', pod('2'));
    engine.fire('Crash', { ...pod('3'), namespace: 'bank' });
    await engine.until('02:10');
    expect(podsSentTo(engine, 'phone')).toEqual(['3']);
  });

  it('ends when a route edit dissolves its incident', async () => {
    const { engine, id } = await acknowledged();
    replace(engine, '1', '2');
    await engine.until('02:05');
    await engine.reload({ main: FILES.main.replace('[namespace]', '[pod]') });
    await engine.until('02:07');
    expect(isIncluding(engine, id)).toBe(false);
  });

  it('pages beyond its limit', async () => {
    const { engine, id } = await acknowledged();
    for (let n = 0; n <= MAX_INCLUDED_ALERTS; n++) engine.fire('Crash', pod(`new-${n}`));
    await engine.until('02:06');
    expect(podsSentTo(engine, 'phone')).toEqual([`new-${MAX_INCLUDED_ALERTS}`]);
    expect(isIncluding(engine, id)).toBe(false);
  });

  it('is extended by a repeated request, which keeps the included alerts', async () => {
    const { engine, id } = await acknowledged();
    const { app, clock } = engine;
    const selected = firingIn(app, clock.now());
    await engine.until('02:02');
    engine.fire('Crash', pod('2'));
    await engine.until('02:03');
    expect(await engine.settle(acknowledge(app, selected, clock.now()))).toBe(id);
    await engine.until('02:10');
    expect(podsSentTo(engine, 'phone')).toEqual([]);
  });

  it('counts each included firing as acknowledged in the review, but not toward the time to acknowledge', async () => {
    const { engine } = await acknowledged();
    const fromMs = engine.clock.now() - HOUR_MS;
    for (const [from, to] of ['12', '23', '32']) {
      await engine.clock.advance(5 * MINUTE_MS);
      replace(engine, from ?? '', to ?? '');
    }
    await engine.clock.advance(5 * MINUTE_MS);
    const period = { fromMs, toMs: engine.clock.now(), timeZone: 'UTC' };
    const workingHours = { weekdays: [], fromMinute: 0, toMinute: 0 };
    const query = {
      ...period,
      workingHours,
      countBy: [],
      conditions: [],
      receiver: null,
      sort: 'firings',
      limit: 1,
    } as const;
    const { total } = await engine.settle(engine.app.get(ReviewService).review(query));
    expect(total).toMatchObject({ firings: 4, acknowledged: 4, medianTimeToAcknowledgeMs: 60_000 });
  });

  it('appears in the timeline of an included alert when that fires', async () => {
    const { engine } = await acknowledged();
    await engine.until('02:05');
    replace(engine, '1', '2');
    await engine.until('02:10');
    const events: unknown[] = [];
    for (const { labels } of firingIn(engine.app, engine.clock.now())) {
      const timeline = await engine.settle(engine.app.get(TimelineService).timeline(labels));
      events.push(...(timeline?.events.filter(({ kind }) => kind === 'acknowledged') ?? []));
    }
    expect(events).toMatchObject([{ at: '2026-03-02T02:05:00.000Z', by: 'ann', included: true }]);
  });
});

describe.each(TRANSPORTS)('an acknowledgement that includes new alerts, with %s', (transport) => {
  it('survives the replacement of every replica by one with an empty disk', async () => {
    const cluster = new TestCluster(transport, FILES);
    const replicas: ClusterReplica[] = [];
    for (const name of ['a', 'b']) replicas.push(await cluster.start(name));
    const post = (name: string, lifetimeMs: number): void => {
      const { nowMs } = cluster;
      const labels = { alertname: 'Crash', ...pod(name) };
      replicas.at(-1)?.post({ labels, startsAtMs: nowMs, endsAtMs: nowMs + lifetimeMs });
    };
    const escalations = (): number =>
      cluster.pages.filter(({ receiver }) => receiver === 'phone').length;
    await cluster.advance(MINUTE_MS);
    post('0', DAY_MS);
    await cluster.advance(MINUTE_MS);
    for (const { parts, firing } of replicas.slice(0, 1))
      await Promise.all([acknowledge(parts.app, firing, cluster.nowMs), cluster.advance(1000)]);

    for (const [n, name] of ['c', 'd'].entries()) {
      await Promise.all([replicas.shift()?.kill(), cluster.advance(0)]);
      replicas.push(await cluster.start(name));
      await cluster.advance(MINUTE_MS);
      post(`${n + 1}`, DAY_MS);
      post(`${n}`, 0);
      await cluster.advance(5 * MINUTE_MS);
    }
    expect(escalations()).toBe(0);
    const [ours, theirs] = replicas.map(({ parts }) => [
      ...parts.app.get(Acknowledgements).records(),
    ]);
    expect(ours).toEqual(theirs);

    post('2', 0);
    await cluster.advance(2 * MINUTE_MS);
    post('3', DAY_MS);
    await cluster.advance(5 * MINUTE_MS);
    expect(escalations()).toBe(1);
  });
});
