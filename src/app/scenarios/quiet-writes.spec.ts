// What a server writes while nothing changes, and what a crash then costs.
import { describe, expect, it } from '@jest/globals';
import { isResolvedAt } from '../../alerts/alert.ts';
import type { Clock } from '../../base/clock.ts';
import { HOUR_MS, MINUTE_MS } from '../../base/duration.ts';
import { TRANSPORTS } from '../../cluster/link/testing/test-network.ts';
import { HistoryStore } from '../../history/history-store.ts';
import { History } from '../../history/history.ts';
import { memoryHistory } from '../../history/memory-history.ts';
import { EVERY_FLUSH } from '../../history/testing/events.ts';
import { Engine, type Files } from '../testing/engine.ts';
import { TestCluster } from '../testing/test-cluster.ts';

const START = '2026-03-02T02:00:00Z';
/** Prometheus resends an alert every minute, with this lifetime. */
const LIFETIME_MS = 4 * MINUTE_MS;
const NAMES = Array.from({ length: 10 }, (_, index) => `A${index}`);

function filesOf({ groupBy = 'alertname', repeatInterval = '4h', extensions = '' } = {}): Files {
  const main = `
route: { receiver: chat, group_by: [${groupBy}], group_wait: 30s, group_interval: 5m, repeat_interval: ${repeatInterval} }
receivers:
  - { name: chat, webhook_configs: [{ url: http://chat }] }
  - { name: phone, webhook_configs: [{ url: http://phone }] }
  - { name: lead, webhook_configs: [{ url: http://lead }] }
`;
  return { main, extensions };
}

/** The second step is reached before the quiet hour, and the third after it. */
const ESCALATION = `
receivers:
  - { name: chat, follow_ups: [{ unless: acknowledged, after: 2m, receiver: phone }] }
  - { name: phone, follow_ups: [{ unless: acknowledged, after: 3h, receiver: lead }] }
`;

function countedHistory(clock: Clock, count: () => void): HistoryStore {
  const store = memoryHistory(clock);
  const append = store.append.bind(store);
  store.append = (parts) => {
    count();
    return append(parts);
  };
  return store;
}

/** Sends each alert once a minute, at a different second, so that the groups flush at different times. */
async function resend(
  minutes: number,
  post: (name: string) => void,
  advance: (ms: number) => Promise<void>,
): Promise<void> {
  for (let minute = 0; minute < minutes; minute++)
    for (const name of NAMES) {
      post(name);
      await advance(MINUTE_MS / NAMES.length);
    }
}

describe('a quiet hour', () => {
  const nothing = (): Promise<void> => Promise.resolve();
  const acknowledge = (engine: Engine) => engine.acknowledge(NAMES.join(' '));
  const silence = async (engine: Engine): Promise<void> => {
    for (const name of NAMES) await engine.silence('alertname', name, 2 * HOUR_MS);
  };

  /** Counts the writes of one hour, which begins after the notifications and `prepare`. */
  async function writesOf(
    files: Files,
    prepare: (engine: Engine) => Promise<unknown>,
  ): Promise<{ commits: Engine['commits']; appends: number }> {
    let appends = 0;
    const history = (clock: Clock): HistoryStore => countedHistory(clock, () => appends++);
    const engine = await Engine.start(files, START, { history });
    const startsAtMs = engine.clock.now();
    const run = (minutes: number): Promise<void> =>
      resend(
        minutes,
        (name) => engine.post(name, { startsAtMs, endsAtMs: engine.clock.now() + LIFETIME_MS }),
        (ms) => engine.clock.advance(ms),
      );
    await run(4);
    await prepare(engine);
    await run(11);
    const [commits, notified] = [engine.commits.length, engine.notified.length];
    appends = 0;
    await run(60);
    expect(engine.notified).toHaveLength(notified);
    return { commits: engine.commits.slice(commits), appends };
  }

  it.each([
    ['notified', filesOf(), nothing],
    ['escalated', filesOf({ extensions: ESCALATION }), nothing],
    ['escalated and silenced', filesOf({ extensions: ESCALATION }), silence],
    ['escalated and acknowledged', filesOf({ extensions: ESCALATION }), acknowledge],
  ])('has one commit a minute if the groups are %s', async (_, files, prepare) => {
    const { commits, appends } = await writesOf(files, prepare);
    expect(commits).toHaveLength(60);
    expect(appends).toBeGreaterThan(0);
    expect(appends).toBeLessThanOrEqual(60);
  });

  it('adds only the renewals of log entries if acknowledgements withhold repeats', async () => {
    const { commits } = await writesOf(filesOf({ repeatInterval: '50m' }), acknowledge);
    expect(commits.flat().filter(({ kind }) => kind === 'notification')).toHaveLength(NAMES.length);
    // Besides its renewal, each group has one flush with a new outcome: `acknowledged`.
    expect(commits.length).toBeLessThanOrEqual(60 + 2 * NAMES.length);
  });

  it.each(TRANSPORTS)('has one commit a minute on each replica (%s)', async (transport) => {
    const cluster = new TestCluster(transport, filesOf({ extensions: ESCALATION }));
    let appends = 0;
    const start = (name: string) =>
      cluster.start(name, { history: countedHistory(cluster.network.clock, () => appends++) });
    const [a, b] = [await start('a'), await start('b')];
    const startsAtMs = cluster.nowMs;
    const post = (alertname: string): void => {
      const times = { startsAtMs, updatedAtMs: cluster.nowMs };
      const alert = { labels: { alertname }, ...times, endsAtMs: cluster.nowMs + LIFETIME_MS };
      // Half of the alerts reach the second replica only through alert sharing.
      for (const replica of alertname < 'A5' ? [a, b] : [a]) replica.post(alert);
    };
    const commits = (): number => a.parts.storage.commits.length + b.parts.storage.commits.length;
    await resend(6, post, (ms) => cluster.advance(ms));
    const before = commits();
    appends = 0;
    // Two flushes of each group, and several renewals of each shared alert.
    await resend(10, post, (ms) => cluster.advance(ms));
    expect(cluster.pages).toHaveLength(2 * NAMES.length);
    expect(commits() - before).toBe(2 * 10);
    expect(appends).toBeLessThanOrEqual(2 * 10);
    await Promise.all([a.kill(), b.kill()]);
  });
});

/** A is notified at 02:00:30. The group's next flush, at 02:05:30, is not on disk by 02:06. */
async function afterRepeatedFlush(files = filesOf({ groupBy: 'team' })): Promise<Engine> {
  const engine = await Engine.start(files, START, { history: memoryHistory });
  engine.fire('A');
  await engine.until('02:05:20');
  // Postpones the idle commit to 02:06:20.
  await engine.silence('alertname', 'Other', HOUR_MS);
  await engine.until('02:05:25');
  const commits = engine.commits.length;
  await engine.until('02:06:00');
  expect(engine.commits).toHaveLength(commits);
  return engine;
}

describe('a crash after a repeated flush', () => {
  it('repeats no notification', async () => {
    const next = await (await afterRepeatedFlush()).crash(5000);
    await next.until('02:30:00');
    expect(next.notified).toEqual(['02:00:30 chat A']);
  });

  it.each([5000, 4 * MINUTE_MS])(
    'notifies a new alert on schedule after a downtime of %d ms',
    async (downtimeMs) => {
      const next = await (await afterRepeatedFlush()).crash(downtimeMs);
      await next.clock.advance(1000);
      next.fire('B');
      await next.until('02:11:00');
      next.fire('C');
      await next.until('02:30:00');
      expect(next.notified.slice(1)).toEqual(['02:10:30 chat A B', '02:15:30 chat A B C']);
    },
  );

  it('waits for a full group_interval if the flush at startup has notified', async () => {
    const next = await (
      await afterRepeatedFlush(filesOf({ groupBy: 'team', repeatInterval: '6m' }))
    ).crash(MINUTE_MS);
    await next.until('02:08:00');
    next.fire('B');
    await next.until('02:13:00');
    expect(next.notified.slice(1)).toEqual(['02:07:00 chat A', '02:12:00 chat A B']);
  });

  it('sends a repeat notification on schedule', async () => {
    const files = filesOf({ repeatInterval: '8m' });
    const next = await (await afterRepeatedFlush(files)).crash(5000);
    await next.until('02:15:00');
    expect(next.notified).toEqual(['02:00:30 chat A', '02:10:30 chat A']);
  });

  it('escalates on schedule', async () => {
    const extensions = ESCALATION.replace('2m', '7m');
    const next = await (await afterRepeatedFlush(filesOf({ extensions }))).crash(5000);
    await next.until('02:15:00');
    expect(next.notified).toEqual(['02:00:30 chat A', '02:07:30 phone A']);
  });

  it('reports a gap in the history that covers the lost flush', async () => {
    const next = await (await afterRepeatedFlush()).crash(5000);
    const gaps = await next.settle(next.app.get(History).gaps(Date.parse(START)));
    const crash = gaps.find(({ reason }) => reason === 'crash');
    expect(crash?.fromMs).toBeLessThan(Date.parse('2026-03-02T02:05:30Z'));
    expect(crash?.toMs).toBe(next.clock.now());
  });
});

describe('an alert that times out shortly before a crash', () => {
  it.each([
    ['sent once', 0],
    ['resent', 1],
  ])('does not fire again if it was %s', async (_, resends) => {
    const engine = await Engine.start(filesOf(), START);
    const startsAtMs = engine.clock.now();
    for (let sent = 0; sent <= resends; sent++) {
      engine.post('A', { startsAtMs, endsAtMs: engine.clock.now() + 15_000 });
      await engine.clock.advance(2000);
    }
    await engine.until('02:00:20');
    const next = await engine.crash(10_000);
    expect([...next.store.values()].map((each) => isResolvedAt(each, next.clock.now()))).toEqual([
      true,
    ]);
    await next.until('02:30:00');
    expect(next.notified).toEqual([]);
  });
});

describe('an alert that is sent once and outlasts a crash', () => {
  it.each(['02:00:55', '02:01:25'])(
    'does not escalate after its end (crash at %s)',
    async (time) => {
      const engine = await Engine.start(filesOf({ extensions: ESCALATION }), START);
      const startsAtMs = engine.clock.now();
      engine.post('A', { startsAtMs, endsAtMs: startsAtMs + 2 * MINUTE_MS });
      await engine.until(time);
      const next = await engine.crash(10_000);
      await next.until('02:05:00');
      expect(next.notified).toEqual(['02:00:30 chat A']);
    },
  );

  it('causes no further commits once it has timed out', async () => {
    const engine = await Engine.start(filesOf(), START);
    const startsAtMs = engine.clock.now();
    engine.post('A', { startsAtMs, endsAtMs: startsAtMs + 2 * MINUTE_MS });
    await engine.until('02:02:05');
    const commits = engine.commits.length;
    await engine.until('02:02:55');
    expect(engine.commits).toHaveLength(commits);
  });
});

describe('the history', () => {
  /** The stored flushes, newest first, without writing the queue. */
  async function stored(engine: Engine): Promise<readonly string[]> {
    const { rows } = await engine.app.get(HistoryStore).flushes(EVERY_FLUSH);
    return rows.map(({ atMs }) => new Date(atMs).toISOString().slice(11, 19));
  }

  it('stores a repeated flush within a minute', async () => {
    const engine = await afterRepeatedFlush();
    expect(await stored(engine)).toEqual(['02:00:30']);
    await engine.until('02:06:30');
    expect(await stored(engine)).toEqual(['02:05:30', '02:00:30']);
  });

  it('returns a repeated flush to a query immediately', async () => {
    const engine = await afterRepeatedFlush();
    const { rows } = await engine.settle(engine.app.get(History).flushes(EVERY_FLUSH));
    expect(rows).toHaveLength(2);
  });

  it('stores a newly muted flush within a second, as does the state', async () => {
    const engine = await afterRepeatedFlush();
    await engine.until('02:10:20');
    await engine.silence('alertname', 'A', HOUR_MS);
    await engine.until('02:10:29');
    const commits = engine.commits.length;
    await engine.until('02:10:32');
    expect(await stored(engine)).toContain('02:10:30');
    expect(engine.commits).toHaveLength(commits + 1);
  });

  it('stores the first flush of a new alert within a second, also if the group was muted before', async () => {
    const files = filesOf({ groupBy: 'team' });
    const main = `${files.main.replace('route: {', 'route: { routes: [{ mute_time_intervals: [always] }],')}
time_intervals: [{ name: always, time_intervals: [{ weekdays: [monday] }] }]`;
    const engine = await afterRepeatedFlush({ ...files, main });
    engine.fire('B');
    await engine.until('02:10:32');
    expect(await stored(engine)).toContain('02:10:30');
  });
});
