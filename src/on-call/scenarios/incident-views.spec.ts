import { describe, expect, it } from '@jest/globals';
import { alertListQuery } from '../../api/ext/alerts/alert-list-query.ts';
import { AlertsService } from '../../api/ext/alerts/alerts.service.ts';
import { HOUR_MS, MINUTE_MS } from '../../base/duration.ts';
import { finish } from '../../base/time-slices.ts';
import { TRANSPORTS } from '../../cluster/link/testing/test-network.ts';
import { recipientNames } from '../../contract/recipient-names.ts';
import { ANY_FLUSH, HistoryService } from '../../explain/history/history.service.ts';
import { ANY_FIRING } from '../../explain/history/past-alerts.ts';
import { FiringsService } from '../../explain/timeline/firings.service.ts';
import { TimelineService } from '../../explain/timeline/timeline.service.ts';
import { LabelInterner } from '../../labels/interner.ts';
import { memoryHistory } from '../../history/memory-history.ts';
import type { Application } from '../../app/lifecycle.ts';
import { Engine } from '../../app/testing/engine.ts';
import { TestCluster } from '../../app/testing/test-cluster.ts';

const HOOK = `webhook_configs: [{ url: 'http://hook/' }]`;
const FILES = {
  main: `
route:
  receiver: chat
  group_by: [alertname]
  group_wait: 30s
  group_interval: 1m
  routes: [{ receiver: ops, matchers: [team=ops], continue: true }, { receiver: chat }]
receivers: [{ name: ops, ${HOOK} }, { name: chat, ${HOOK} }, { name: managers, ${HOOK} }]
`,
  extensions: `
people: [{ name: alice }, { name: bob }]
contact_methods: [{ name: email, ${HOOK} }, { name: call, ${HOOK} }]
schedules:
  - { name: ops, rotations: [{ start: '2025-12-01T09:00', every: 26w, members: [alice, bob] }], location: UTC }
receivers:
  - name: ops
    escalation:
      schedule: ops
      steps: [{ by: email }, { after: 5m, by: call }, { after: 5m, by: call, to: bob }]
  - name: chat
    follow_ups:
      - { unless: delivered, after: 5m, receiver: managers }
      - { unless: acknowledged, after: 5m, receiver: managers, matchers: [severity=critical] }
`,
};
const OPS = { team: 'ops' };

async function runUntil(time: string, labels: Record<string, string> = OPS): Promise<Engine> {
  const engine = await Engine.start(FILES, '2026-03-02T02:00:00Z', {
    history: (clock) => memoryHistory(clock),
  });
  engine.fire('DiskFull', labels);
  await engine.until(time);
  return engine;
}

const timeOf = (timestamp = ''): string => timestamp.slice(11, 16);

/** Such as `1 since 02:00: alice (email)`, for a row with all alerts. */
async function unansweredIn(app: Application): Promise<string | undefined> {
  const service = app.get(AlertsService);
  const query = alertListQuery.parse({ group_by: ['team'], state: ['active', 'silenced'] });
  const list = await service.cachedList(query);
  const { page } = finish(service.groupsPage(list, { limit: 10, offset: 0 }, 1));
  expect(page).toHaveLength(1);
  const found = page[0]?.unanswered;
  return (
    found &&
    `${found.alerts} since ${timeOf(found.since)}: ${recipientNames(found.paged).join(', ')}`
  );
}

async function firingsIn(app: Application): Promise<readonly Record<string, unknown>[]> {
  const { firings } = await app.get(FiringsService).list({ ...ANY_FIRING, limit: 25 });
  return firings.map(({ startsAt, endsAt, recipients, acknowledgements }) => ({
    period: `${timeOf(startsAt)}-${timeOf(endsAt)}`,
    sent: recipientNames(recipients.filter(({ state }) => state === 'sent')),
    acknowledged: acknowledgements.map(({ by, at }) => `${by} ${timeOf(at)}`),
  }));
}

const unanswered = (engine: Engine): Promise<string | undefined> =>
  engine.settle(unansweredIn(engine.app));

it("the first page of a person's firings skips 130 newer firings of others", async () => {
  const engine = await runUntil('02:01');
  for (let i = 0; i < 130; i++) engine.fire('Noise', { instance: String(i) });
  await engine.until('02:02');
  const { firings } = await engine.settle(
    engine.app.get(FiringsService).list({ ...ANY_FIRING, limit: 25 }, 'alice'),
  );
  expect(firings.map(({ labels }) => labels['alertname'])).toEqual(['DiskFull']);
});

describe('an unanswered page', () => {
  it('names everyone who was paged, and starts over when an acknowledgement expires', async () => {
    const engine = await runUntil('02:12');
    expect(await unanswered(engine)).toBe('1 since 02:00: alice (email, call), bob (call)');
    await engine.acknowledge('DiskFull', 10 * MINUTE_MS);
    expect(await unanswered(engine)).toBeUndefined();
    await engine.until('02:24');
    expect(await unanswered(engine)).toBe('1 since 02:22: alice (email)');
  });

  it('keeps the previous member after a handover', async () => {
    const engine = await runUntil('02:01');
    await engine.override('ops', 'bob', HOUR_MS);
    await engine.until('02:03');
    expect(await unanswered(engine)).toBe('1 since 02:00: alice (email), bob (email)');
  });

  it.each([
    ['matchers', '[team=ops]', '[team=ops, env!=test]'],
    ['group_by', '[alertname]', '[team]'],
  ])('names everyone who was paged before an edit of %s', async (_, before, after) => {
    const engine = await runUntil('02:01');
    await engine.override('ops', 'bob', MINUTE_MS);
    await engine.until('02:12');
    const paged = await unanswered(engine);
    expect(paged).toBe('1 since 02:00: bob (email, call), alice (email, call)');
    await engine.reload({ main: FILES.main.replace(before, after) });
    const seen = [await unanswered(engine)];
    for (const time of ['02:13', '02:20']) {
      await engine.until(time);
      seen.push(await unanswered(engine));
    }
    expect(seen).toEqual([paged, paged, paged]);
  });

  it('names everyone who was paged while a reverted route edit was in effect', async () => {
    const engine = await runUntil('02:01');
    await engine.reload({ main: FILES.main.replace('[team=ops]', '[team=ops, env!=test]') });
    await engine.until('02:12');
    await engine.reload(FILES);
    expect(await unanswered(engine)).toBe('1 since 02:00: alice (email, call), bob (call)');
  });

  it('omits a page that was not delivered', async () => {
    const engine = await runUntil('02:01');
    engine.cut('alice/call');
    await engine.until('02:06');
    expect(await unanswered(engine)).toBe('1 since 02:00: alice (email)');
  });

  it('counts neither acknowledged nor silenced alerts', async () => {
    const engine = await runUntil('02:12');
    engine.fire('Silenced New', OPS);
    await engine.acknowledge('DiskFull');
    await engine.silence('alertname', 'Silenced', HOUR_MS);
    await engine.until('02:13');
    expect(await unanswered(engine)).toBe('1 since 02:12: alice (email)');
  });

  it.each([
    ['critical', '1 since 02:00: chat, managers'],
    ['warning', undefined],
  ])('needs a matching `unless: acknowledged` rule: %s', async (severity, expected) => {
    expect(await unanswered(await runUntil('02:07', { severity }))).toBe(expected);
  });
});

it('tells restarted paging from a repeat in the history', async () => {
  const engine = await runUntil('02:01');
  await engine.acknowledge('DiskFull', 10 * MINUTE_MS);
  await engine.until('02:30');
  await engine.override('ops', 'bob', 10 * MINUTE_MS);
  await engine.until('07:00');
  const { flushes } = await engine.settle(
    engine.app.get(HistoryService).flushes({ ...ANY_FLUSH, outcomes: ['sent'], limit: 50 }),
  );
  const emails = flushes
    .flatMap(({ integrations }) => integrations)
    .filter(({ person, method }) => person === 'alice' && method === 'email');
  expect(emails.map(({ restartedBy, reason }) => restartedBy ?? reason).reverse()).toEqual([
    'first notification',
    'acknowledgement end',
    'handover',
    'repeat interval elapsed',
  ]);
});

it("does not attribute another group's page to an alert after the groups have merged", async () => {
  const engine = await runUntil('02:01');
  engine.fire('NodeDown', OPS);
  await engine.until('02:02');
  await engine.reload({ main: FILES.main.replace('[alertname]', '[team]') });
  await engine.until('02:04');
  const labels = engine.app.get(LabelInterner).intern({ alertname: 'DiskFull', ...OPS });
  const timeline = await engine.settle(engine.app.get(TimelineService).timeline(labels));
  const pages = timeline?.events.filter(
    ({ kind, person }) => kind === 'sent' && person === 'alice',
  );
  expect(pages?.map(({ at, count }) => [timeOf(at), count])).toEqual([['02:00', 1]]);
});

it('attributes pages and acknowledgements to their own firing', async () => {
  const engine = await runUntil('02:07');
  await engine.acknowledge('DiskFull');
  await engine.until('02:20');
  engine.resolve('DiskFull', OPS);
  await engine.until('03:00');
  engine.fire('DiskFull', OPS);
  await engine.until('03:02');
  expect(await unanswered(engine)).toBe('1 since 03:00: alice (email)');
  expect(await engine.settle(firingsIn(engine.app))).toEqual([
    { period: '03:00-', sent: ['alice (email)', 'chat'], acknowledged: [] },
    { period: '02:00-02:20', sent: ['alice (email, call)', 'chat'], acknowledged: ['ann 02:07'] },
  ]);
});

it('reports the same page and the same firing on three replicas', async () => {
  const cluster = new TestCluster(TRANSPORTS[0], FILES);
  const replicas = [];
  for (const name of ['a', 'b', 'c'])
    replicas.push(await cluster.start(name, { history: memoryHistory(cluster.network.clock) }));
  await cluster.advance(MINUTE_MS);
  const { nowMs } = cluster;
  replicas[0]?.post({
    labels: { alertname: 'DiskFull', ...OPS },
    startsAtMs: nowMs,
    endsAtMs: nowMs + HOUR_MS,
  });
  await cluster.advance(7 * MINUTE_MS);
  const views = Promise.all(
    replicas.map(({ parts: { app } }) => Promise.all([unansweredIn(app), firingsIn(app)])),
  );
  await cluster.advance(10_000);
  const start = timeOf(new Date(nowMs).toISOString());
  const expected = [
    `1 since ${start}: alice (email, call)`,
    [{ period: `${start}-`, sent: ['alice (email, call)', 'chat'], acknowledged: [] }],
  ];
  expect(await views).toEqual([expected, expected, expected]);
});

it('adds no history entry for the flushes of an acknowledged step that would repeat', async () => {
  const extensions = FILES.extensions.replace('by: call }', 'by: call, repeat_interval: 5m }');
  const engine = await Engine.start({ ...FILES, extensions }, '2026-03-02T02:00:00Z', {
    history: (clock) => memoryHistory(clock),
  });
  const entriesAt = async (time: string): Promise<number> => {
    await engine.until(time);
    const query = { ...ANY_FLUSH, limit: 100 };
    return (await engine.settle(engine.app.get(HistoryService).flushes(query))).flushes.length;
  };
  engine.fire('DiskFull', OPS);
  await engine.until('02:06');
  await engine.acknowledge('DiskFull');
  const before = await entriesAt('02:15');
  expect(await entriesAt('02:45')).toBe(before);
});

it('does not count a silence before the first page as unacknowledged time', async () => {
  const engine = await runUntil('02:00');
  await engine.silence('alertname', 'DiskFull', 5 * MINUTE_MS);
  await engine.until('02:06');
  expect(await unansweredIn(engine.app)).toBe('1 since 02:05: alice (email)');
});
