import { describe, expect, it } from '@jest/globals';
import { PastDuties } from '../responding/schedules/past-duties.ts';
import { reportCsv, toHours } from '../../api/ext/schedules/report-csv.ts';
import { shiftViews } from '../responding/schedules/schedule-views.ts';
import type { Application } from '../../app/lifecycle.ts';
import { Engine, type Files } from '../../app/testing/engine.ts';
import { TestCluster } from '../../app/testing/test-cluster.ts';
import { Clock } from '../../base/clock.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '../../base/duration.ts';
import { stub } from '../../base/testing/stub.ts';
import { WatchedClock } from '../../base/time/watched-clock.ts';
import { finish } from '../../base/time-slices.ts';
import { ClusterConnection } from '../../cluster/cluster-connection.ts';
import type { DatabaseCluster } from '../../cluster/database/database-cluster.ts';
import { TRANSPORTS } from '../../cluster/link/testing/test-network.ts';
import type { OnCallReport } from '../../contract/on-call-report.ts';
import { dutyReport } from '../../explain/on-call/duty-report.ts';
import { ActiveRoster } from '../readers/active-roster.ts';
import { ShiftRecorder } from '../messages/shift-recorder.ts';
import { ChangePlanner } from '../schedules/change-planner.ts';
import { Overrides } from '../schedules/overrides.ts';
import { planAbsence } from '../schedules/plan-absence.ts';
import { ShiftLog } from '../schedules/record/shift-log.ts';
import { MAX_PAUSE_MS } from '../schedules/record/uptime.ts';

const MAIN = `
route: { receiver: ops, group_by: [alertname], group_wait: 0s, group_interval: 5s }
receivers: [{ name: ops, webhook_configs: [{ url: http://ops }] }]`;
const WORKING_HOURS = { weekdays: [1, 2, 3, 4, 5], fromMinute: 9 * 60, toMinute: 18 * 60 };
const WEEKLY = "{ start: '2026-01-05T09:00', every: 1w, members: [alice, bob, carol] }";

function filesOf(rotations = WEEKLY, people = 'alice bob carol'): Files {
  const extensions = `
people: [${people.replace(/\w+/g, '{ name: $& },')}]
contact_methods: [{ name: push, webhook_configs: [{ url: 'http://push/\${person.name}' }] }]
schedules: [{ name: ops, location: Europe/Berlin, rotations: [${rotations}] }]
receivers: [{ name: ops, escalation: { schedule: ops, steps: [{ by: push }, { after: 5s, by: push, to: backup }] } }]`;
  return { main: MAIN, extensions };
}

/** Skips the timers of idle minutes, in steps that are too short for downtime. */
async function runUntil(engine: Engine, at: string | number): Promise<void> {
  const { clock } = engine;
  const endMs = new Date(at).getTime();
  await engine.settle(engine.app.get(ShiftRecorder).update());
  while (clock.now() < endMs) {
    clock.step(Math.min(MAX_PAUSE_MS, endMs - clock.now()));
    engine.app.get(WatchedClock).checkForStep();
    await engine.settle(engine.app.get(ShiftRecorder).update());
  }
}

function reportOf(app: Application, from: string | number, to: string | number): OnCallReport {
  const period = { startsAtMs: new Date(from).getTime(), endsAtMs: new Date(to).getTime() };
  const query = { ...period, workingHours: WORKING_HOURS, schedule: undefined };
  return finish(dutyReport(app.get(ShiftLog), query));
}

/** The columns up to `pages`. */
function csvOf(report: OnCallReport): readonly string[] {
  const lines = reportCsv(report, 'UTC').replaceAll('"', '').trimEnd().split('\r\n').slice(1);
  return lines.map((line) => line.split(',', 10).join());
}

/** The shifts of the last hours, as **Past** lists them. */
async function pastOf(engine: Engine, hours: number): Promise<readonly string[]> {
  const { app, clock } = engine;
  const period = { startsAtMs: clock.now() - hours * HOUR_MS, endsAtMs: clock.now() };
  const duties = new PastDuties(app.get(ShiftLog), app.get(ShiftRecorder), app.get(Clock));
  const past = await engine.settle(duties.of('ops', period));
  const roster = app.get(ActiveRoster).current;
  return [...roster.schedules.values()]
    .flatMap((schedule) => finish(shiftViews(roster, schedule, period, period.endsAtMs, past)))
    .map(({ startsAt, member = 'nobody', unknown, computed }) =>
      [startsAt.slice(5, 16), unknown ? 'unknown' : member, computed ?? []].flat().join(' '),
    );
}

function absence(engine: Engine, person: string, forMs: number): Promise<unknown> {
  const roster = engine.app.get(ActiveRoster).current;
  const period = { startsAtMs: undefined, endsAtMs: engine.clock.now() + forMs };
  const draft = { id: 'away', person, coveredBy: [], createdBy: '', comment: '', ...period };
  return engine.settle(
    engine.app
      .get(Overrides)
      .apply((all) => finish(planAbsence(new ChangePlanner(roster, all), draft))),
  );
}

/** Fires an alert until it has escalated, and returns whom it paged. */
async function probe(engine: Engine): Promise<readonly string[]> {
  const before = engine.notified.length;
  engine.fire('Probe');
  await engine.clock.advance(7 * SECOND_MS);
  engine.resolve('Probe');
  await engine.clock.advance(9 * SECOND_MS);
  return engine.notified.slice(before).flatMap((line) => /(\w+)\/push Probe/.exec(line)?.[1] ?? []);
}

describe('the report', () => {
  // Columns: working hours, nights and weekends on call, the same as the backup, computed hours, pages.
  it.each([
    [
      '2026-03-23T08:00:00Z',
      '2026-03-30T07:00:00Z',
      'carol,ops,45,75,47',
      'alice,ops,0,0,0,45,75,47',
    ],
    [
      '2026-10-19T07:00:00Z',
      '2026-10-26T08:00:00Z',
      'carol,ops,45,75,49',
      'alice,ops,0,0,0,45,75,49',
    ],
  ])(
    'counts the elapsed hours of the week from %s, in which the clocks change',
    async (from, to, onCall, backup) => {
      const engine = await Engine.start(filesOf(), from);
      await runUntil(engine, to);
      expect(csvOf(reportOf(engine.app, from, to))).toEqual([
        `${backup},0,0`,
        `${onCall},0,0,0,0,0`,
      ]);
    },
  );

  it('gives the hours of an override and of an absence to those who took them', async () => {
    const [from, to] = ['2026-01-05T08:00:00Z', '2026-01-12T08:00:00Z'];
    const engine = await Engine.start(filesOf(), from);
    // Tuesday from 16:00 to 22:00, with Bob as the backup.
    await runUntil(engine, '2026-01-06T15:00:00Z');
    await engine.override('ops', 'carol', 6 * HOUR_MS);
    // From Friday 12:00 to Saturday 12:00, Bob is on call and Carol is the backup.
    await runUntil(engine, '2026-01-09T11:00:00Z');
    await absence(engine, 'alice', DAY_MS);
    await runUntil(engine, to);
    expect(csvOf(reportOf(engine.app, from, to))).toEqual([
      'alice,ops,37,65,36,0,0,0,0,0',
      'bob,ops,6,6,12,39,69,36,0,0',
      'carol,ops,2,4,0,6,6,12,0,0',
    ]);
  });

  it('of a quarter with a join, a leave and a deleted person equals who was paged', async () => {
    const [fromMs, toMs] = [Date.parse('2026-01-05T08:00:00Z'), Date.parse('2026-04-06T07:00:00Z')];
    const joined = `${WEEKLY.replace(' }', ", end: '2026-01-26T09:00' }")},
      { start: '2026-01-26T09:00', every: 1w, members: [alice, bob, carol, dave] }`;
    const remaining = "{ start: '2026-02-23T09:00', every: 1w, members: [alice, carol, dave] }";
    const left = `${joined.replace('dave] }', "dave], end: '2026-02-23T09:00' }")}, ${remaining}`;
    let engine = await Engine.start(filesOf(), new Date(fromMs).toISOString());
    const events: Readonly<Record<number, () => Promise<unknown>>> = {
      10: () => engine.override('ops', 'carol', 30 * HOUR_MS),
      17: () => engine.reload(filesOf(joined, 'alice bob carol dave')),
      29: () => absence(engine, 'bob', 4 * DAY_MS),
      45: () => engine.reload(filesOf(left, 'alice bob carol dave')),
      55: () => engine.reload(filesOf(remaining, 'alice carol dave')),
      60: async () => (engine = await engine.crash()),
      66: () =>
        engine.reload(
          filesOf(remaining.replace('alice, carol', 'carol, alice'), 'alice carol dave'),
        ),
    };
    const local = new Intl.DateTimeFormat('en-GB', {
      timeZone: 'Europe/Berlin',
      weekday: 'short',
      hour: 'numeric',
    });
    const observed = new Map<string, number>();
    const count = (key: string): unknown => observed.set(key, (observed.get(key) ?? 0) + 1);
    let paged: readonly string[] = [];
    for (let atMs = fromMs; atMs < toMs; atMs += HOUR_MS) {
      const hour = Number(/\d+/.exec(local.format(atMs))?.[0]);
      // Every handover and event is at a multiple of three hours.
      if (hour % 3 === 0) {
        await runUntil(engine, atMs);
        await events[(atMs - fromMs) / DAY_MS]?.();
        paged = await probe(engine);
        for (const person of paged) count(`${person} pages`);
      }
      const weekdayType = hour >= 9 && hour < 18 ? 'workingMs' : 'nightMs';
      const type = local.format(atMs).startsWith('S') ? 'weekendMs' : weekdayType;
      for (const [step, person] of paged.entries())
        count(`${person} ${['onCall', 'backup'][step]} ${type}`);
    }
    await runUntil(engine, toMs);
    const reported = reportOf(engine.app, fromMs, toMs).rows.flatMap(
      ({ person, pages, ...row }) => [
        [`${person} pages`, pages] as const,
        ...(['onCall', 'backup'] as const).flatMap((duty) =>
          Object.entries(row[duty]).map(
            ([type, ms]) => [`${person} ${duty} ${type}`, toHours(ms)] as const,
          ),
        ),
      ],
    );
    expect(observed.size).toBe(4 * 7);
    expect(new Map(reported)).toEqual(observed);
  }, 300_000);
});

describe('past shifts', () => {
  const MONDAY = '2026-01-12T06:00:00Z';

  it('keep a person who is deleted from the configuration', async () => {
    const engine = await Engine.start(filesOf(), MONDAY);
    await runUntil(engine, '2026-01-12T10:00:00Z');
    await engine.reload(filesOf(WEEKLY.replace('alice, ', ''), 'bob carol'));
    await runUntil(engine, '2026-01-12T12:00:00Z');
    expect(await pastOf(engine, 5)).toEqual([
      '01-12T07:00 alice',
      '01-12T08:00 bob',
      '01-12T10:00 carol',
    ]);
  });

  it('are computed for downtime, and unknown before the first start', async () => {
    let engine = await Engine.start(filesOf(), MONDAY);
    await runUntil(engine, '2026-01-12T07:00:00Z');
    await engine.override('ops', 'carol', 10 * MINUTE_MS);
    await engine.clock.advance(20 * MINUTE_MS);
    engine = await engine.crash(8 * DAY_MS);
    await engine.clock.advance(HOUR_MS);
    expect(await pastOf(engine, 14 * 24)).toEqual([
      '01-06T08:20 unknown',
      '01-12T06:00 alice',
      '01-12T07:00 carol',
      '01-12T07:10 alice part',
      '01-12T08:00 bob all',
      '01-19T08:00 carol part',
    ]);
  });

  it.each([
    [[], 'alice'],
    [['--on-call.retention=8760h'], 'unknown'],
  ])('with the flags %j are %s after 399 days', async (flags, expected) => {
    let engine = await Engine.start(filesOf(), MONDAY, { flags });
    await engine.clock.advance(HOUR_MS);
    engine.kill();
    engine.clock.step(399 * DAY_MS);
    engine = await engine.crash();
    expect((await pastOf(engine, 399 * 24 + 0.5))[0]).toMatch(`01-12T06:30 ${expected}`);
    expect(await pastOf(engine, 70 * 24)).toContainEqual(expect.stringMatching(/unknown$/));
  });

  it('end with their schedule', async () => {
    const engine = await Engine.start(filesOf(), MONDAY);
    await engine.clock.advance(HOUR_MS);
    await engine.reload({
      extensions: filesOf().extensions.replace(
        /(schedules: \[\{ name|schedule): ops/g,
        '$1: infra',
      ),
    });
    await engine.clock.advance(HOUR_MS);
    const { rows } = reportOf(engine.app, MONDAY, engine.clock.now());
    expect(rows.slice(0, 2).map((row) => [row.schedule, toHours(row.onCall.nightMs)])).toEqual([
      ['infra', 1],
      ['ops', 1],
    ]);
  });

  it('are not written until the shared database has been read', async () => {
    const engine = await Engine.start(filesOf(), MONDAY);
    Object.assign(engine.app.get(ClusterConnection), {
      database: stub<DatabaseCluster>({ state: { readAtMs: -Infinity } }),
    });
    await engine.clock.advance(MINUTE_MS);
    expect(engine.app.get(ShiftLog).revision).toBe(0);
  });

  it('cost a quiet server one small record every five minutes', async () => {
    const engine = await Engine.start(filesOf(), MONDAY);
    await engine.clock.advance(MINUTE_MS);
    const before = engine.commits.length;
    await engine.clock.advance(HOUR_MS);
    const kinds = engine.commits
      .slice(before)
      .flat()
      .flatMap((each) => (each.kind === 'record' ? each.record.kind : []));
    expect(kinds).toEqual(Array<string>(12).fill('shift-uptime'));
  });
});

describe.each(TRANSPORTS)('the record of three replicas over %s', (transport) => {
  /** Bob takes over two minutes after the start. */
  const ROTATION = "{ start: '2025-12-25T01:02', every: 1w, members: [alice, bob] }";

  async function start() {
    const cluster = new TestCluster(transport, filesOf(ROTATION));
    const fromMs = cluster.nowMs;
    const replicas = [await cluster.start('a'), await cluster.start('b'), await cluster.start('c')];
    const summaryOf = ({ parts }: (typeof replicas)[number]): readonly string[] =>
      reportOf(parts.app, fromMs, fromMs + 5 * MINUTE_MS).rows.map(
        ({ person, onCall, pages }) =>
          `${person} ${Math.round(onCall.nightMs / MINUTE_MS)}m ${pages}`,
      );
    await cluster.advance(3 * MINUTE_MS);
    for (const replica of replicas)
      replica.post({
        labels: { alertname: 'A' },
        startsAtMs: cluster.nowMs,
        endsAtMs: cluster.nowMs + HOUR_MS,
      });
    await cluster.advance(3 * MINUTE_MS);
    return { cluster, replicas, summaryOf };
  }
  const EXPECTED = ['alice 2m 1', 'bob 3m 1'];

  it('counts each shift and page once, and survives a rollout onto empty disks', async () => {
    const { cluster, replicas, summaryOf } = await start();
    expect(replicas.map(summaryOf)).toEqual([EXPECTED, EXPECTED, EXPECTED]);
    for (const [index, replica] of replicas.entries()) {
      await Promise.all([replica.kill(), cluster.advance(40_000)]);
      const replacement = await cluster.start(`new${index}`);
      await cluster.advance(MINUTE_MS);
      expect(summaryOf(replacement)).toEqual(EXPECTED);
    }
  });

  it('is not rewritten by a replica that starts alone, with an empty disk and other rotations', async () => {
    const { cluster, replicas, summaryOf } = await start();
    cluster.network.isolated.add('d');
    const files = filesOf("{ start: '2026-01-01T01:00', members: [carol] }");
    const late = await cluster.start('d', { files });
    await cluster.advance(3 * MINUTE_MS);
    expect(summaryOf(late)).toEqual([]);
    cluster.network.isolated.delete('d');
    await cluster.advance(5 * MINUTE_MS);
    expect([...replicas, late].map(summaryOf)).toEqual(Array(4).fill(EXPECTED));
  });
});
