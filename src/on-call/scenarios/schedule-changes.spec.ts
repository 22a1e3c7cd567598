import { describe, expect, it } from '@jest/globals';
import type { Caller } from '../../api/access/caller.ts';
import type { Audit } from '../../audit/audit.ts';
import type { FeedLinks } from '../responding/schedules/feed-links.ts';
import { PastDuties } from '../responding/schedules/past-duties.ts';
import { ScheduleChangesService } from '../responding/schedules/schedule-changes.service.ts';
import { SchedulesService } from '../responding/schedules/schedules.service.ts';
import { ErrorFilter } from '../../api/http/error.filter.ts';
import { MemoryLogger } from '../../base/testing/memory-logger.ts';
import { Engine } from '../../app/testing/engine.ts';
import { DAY_MS, HOUR_MS } from '../../base/duration.ts';
import { SeededRandom } from '../../base/testing/seeded-random.ts';
import { stub } from '../../base/testing/stub.ts';
import { toTimestamp } from '../../base/time/time-format.ts';
import { TimeSlices } from '../../base/time-slices.ts';
import type { OverridePreview } from '../../contract/schedules.ts';
import { ActiveRoster } from '../readers/active-roster.ts';
import { ShiftNotices } from '../messages/notices/shift-notices.ts';
import { ShiftRecorder } from '../messages/shift-recorder.ts';
import { Overrides } from '../schedules/overrides.ts';
import { ShiftLog } from '../schedules/record/shift-log.ts';

const PEOPLE = ['alice', 'bob', 'carol', 'dave'];
const SCHEDULES = ['ops', 'db'];
/** One receiver for each schedule and duty. */
const RECEIVERS = SCHEDULES.flatMap((name) => [`${name}-onCall`, `${name}-backup`]);
const hook = (name: string): object => ({
  name,
  webhook_configs: [{ url: `http://${name}`, send_resolved: false }],
});
const MAIN = JSON.stringify({
  route: {
    receiver: 'ops-onCall',
    group_by: ['alertname'],
    group_wait: '0s',
    routes: RECEIVERS.map((receiver) => ({ receiver, continue: true })),
  },
  receivers: [...RECEIVERS, ...PEOPLE].map(hook),
});
const EXTENSIONS = `
schedules:
  - { name: ops, location: UTC, rotations: [{ start: '2026-03-01T09:00', every: 1d, members: [alice, bob, carol, dave] }] }
  - { name: db, location: UTC, substitutes: [dave], rotations: [{ start: '2026-03-01T15:00', every: 2d, members: [bob, alice] }] }
receivers:
  - { name: ops-onCall, on_call: { schedule: ops } }
  - { name: ops-backup, on_call: { schedule: ops, next: true } }
  - { name: db-onCall, on_call: { schedule: db } }
  - { name: db-backup, on_call: { schedule: db, next: true } }`;
const caller = stub<Caller>({
  author: (name) => name,
  mayOverride: () => true,
  checkOverride: () => undefined,
});

async function start(flags: readonly string[] = []) {
  const engine = await Engine.start(
    { main: MAIN, extensions: EXTENSIONS },
    '2026-03-02T04:00:00Z',
    { flags },
  );
  return { engine, ...servicesOf(engine) };
}

function servicesOf({ app, clock }: Engine) {
  const [roster, overrides] = [app.get(ActiveRoster), app.get(Overrides)];
  const [notices, slices] = [app.get(ShiftNotices), app.get(TimeSlices)];
  const past = new PastDuties(app.get(ShiftLog), app.get(ShiftRecorder), clock);
  const audit = stub<Audit>({ record: () => Promise.resolve() });
  return {
    overrides,
    changes: new ScheduleChangesService(roster, overrides, audit, slices),
    schedules: new SchedulesService(
      roster,
      overrides,
      stub<FeedLinks>({}),
      notices,
      clock,
      slices,
      past,
    ),
  };
}

/** Fires an alert, and returns whom each receiver pages. Undefined is its own integration. */
async function page(engine: Engine): Promise<Record<string, string | undefined>> {
  const from = engine.notified.length;
  const name = `A${from}`;
  engine.fire(name);
  await engine.clock.advance(1000);
  engine.resolve(name);
  await engine.clock.advance(1000);
  return Object.fromEntries(
    engine.notifications.slice(from).map(({ receiver }, index) => {
      const to = engine.notified[from + index]?.split(' ')[1];
      return [receiver, to === receiver ? undefined : to];
    }),
  );
}

const statusOf = (error: Error): number =>
  new ErrorFilter(new MemoryLogger()).toApiError(error).status;

describe('random covers, swaps, absences and cancellations', () => {
  type Change = (isPreview: boolean) => Promise<OverridePreview>;

  async function randomChange(
    { engine, changes, schedules, overrides }: Awaited<ReturnType<typeof start>>,
    below: (limit: number) => number,
    id: string,
  ): Promise<readonly [type: string, change: Change]> {
    const nowMs = engine.clock.now();
    const person = (): string => PEOPLE[below(4)] ?? '';
    const name = SCHEDULES[below(2)] ?? '';
    const startsAtMs = nowMs + (below(3) === 0 ? below(12) * HOUR_MS : 0);
    const period = {
      startsAt: toTimestamp(startsAtMs),
      endsAt: toTimestamp(startsAtMs + (1 + below(20)) * HOUR_MS),
    };
    const type = ['cover', 'swap', 'absence', 'cancel'][below(4)] ?? '';
    if (type === 'cover') {
      const body = { member: person(), replaces: PEOPLE[below(6)], ...period };
      return [type, (isPreview) => changes.override(name, id, body, { caller, isPreview })];
    }
    if (type === 'absence') {
      const body = { person: person(), coveredBy: below(2) === 0 ? [] : [person()], ...period };
      return [type, (isPreview) => changes.absence(id, body, { caller, isPreview })];
    }
    if (type === 'cancel') {
      const pending = overrides.pending(name);
      const target = pending[below(pending.length)]?.id.replace(/\.[12]$/, '') ?? id;
      return [type, (isPreview) => changes.cancel(name, target, { caller, isPreview })];
    }
    const { shifts } = await engine.settle(schedules.shifts(name));
    const shift = (index: number) => {
      const { member = '', startsAt, endsAt } = shifts[index] ?? { ...period, member: '' };
      return { member, startsAt, endsAt };
    };
    const body = { first: shift(0), second: shift(1 + below(2)) };
    return [type, (isPreview) => changes.swap(name, id, body, { caller, isPreview })];
  }

  it.each([1, 2, 3])('page whom the confirmations named (seed %d)', async (seed) => {
    const random = new SeededRandom(seed);
    const below = (limit: number): number => Math.floor(random.next() * limit);
    const lab = await start();
    const { engine } = lab;
    const confirmed: OverridePreview['changes'][number][] = [];
    const accepted = new Set<string>();
    for (let i = 0; i < 60; i++) {
      const before = await page(engine);
      const [type, change] = await randomChange(lab, below, `change-${i}`);
      const attempt = (isPreview: boolean): Promise<OverridePreview | Error> =>
        engine.settle(change(isPreview).catch((error: unknown) => error as Error));
      const [preview, result] = [await attempt(true), await attempt(false)];
      expect(result).toEqual(preview);
      if (result instanceof Error) expect(statusOf(result)).toBeLessThan(500);
      else accepted.add(type);
      const changes = result instanceof Error ? [] : result.changes;
      confirmed.push(...changes);
      const nowMs = engine.clock.now();
      const named = (list: typeof changes): Record<string, string | undefined> =>
        Object.fromEntries(
          list
            .filter((each) => Date.parse(each.startsAt) <= nowMs && nowMs < Date.parse(each.endsAt))
            .map(({ schedule, duty, after }) => [`${schedule}-${duty}`, after]),
        );
      const paged = await page(engine);
      expect(Object.keys(paged)).toHaveLength(RECEIVERS.length);
      expect(paged).toEqual({ ...before, ...named(changes) });
      // Earlier confirmations hold too, until a later one names somebody else.
      expect(paged).toEqual({ ...paged, ...named(confirmed) });
      // Each round shifts the time within the hour, so that no period starts or ends during a later round.
      await engine.clock.advance(Number(below(3) === 0) * HOUR_MS + 20_000);
    }
    expect([...accepted].sort()).toEqual(['absence', 'cancel', 'cover', 'swap']);
  });
});

describe('an override', () => {
  it('is reported and can be deleted after its schedule is renamed', async () => {
    const { engine, schedules, changes } = await start();
    await engine.override('ops', 'carol', DAY_MS, 'alice');
    await engine.reload({ extensions: EXTENSIONS.replace(/: ops([, ])/g, ': infra$1') });
    const metric = (): Promise<string> =>
      engine.registry.getSingleMetricAsString('tocsin_overrides_ineffective');
    const { orphanedOverrides = [] } = await engine.settle(schedules.list(caller));
    expect(orphanedOverrides).toMatchObject([{ schedule: 'ops', problem: 'scheduleNotFound' }]);
    expect(await metric()).toContain('{schedule="ops"} 1');
    await engine.settle(changes.cancel('ops', orphanedOverrides[0]?.id ?? '', { caller }));
    expect(await metric()).not.toContain('"ops"');
  });

  it.each(['cancel', 'delete'] as const)('can be removed twice with %s', async (method) => {
    const { engine, changes, overrides } = await start();
    await engine.override('ops', 'carol', DAY_MS);
    const remove = (id: string): Promise<unknown> =>
      engine.settle<unknown>(
        method === 'cancel'
          ? changes.cancel('ops', id, { caller })
          : changes.delete('ops', id, caller),
      );
    const id = overrides.pending()[0]?.id ?? '';
    await remove(id);
    await remove(id);
    expect(overrides.pending()).toEqual([]);
    await expect(remove('unknown')).rejects.toMatchObject({ code: 'not_found' });
  });

  it('is known from the start of a new installation, before the first record', async () => {
    const { engine, schedules } = await start();
    const atMs = engine.clock.now();
    await engine.override('ops', 'carol', HOUR_MS);
    await engine.until('04:00:02');
    const { shifts } = await engine.settle(schedules.shifts('ops', atMs, atMs + HOUR_MS));
    expect(shifts.map(({ member }) => member)).toEqual(['carol']);
  });

  it('is kept in the record of shifts, after which its period is unknown', async () => {
    let { engine } = await start(['--on-call.retention=156h']);
    const atMs = engine.clock.now();
    await engine.override('ops', 'carol', HOUR_MS);
    // Without a record, the restart would look like a new installation.
    await engine.settle(engine.app.get(ShiftRecorder).update());
    const report = async (downtimeMs: number): Promise<unknown> => {
      engine = await engine.crash(downtimeMs);
      const { schedules } = servicesOf(engine);
      const [ops] = (await engine.settle(schedules.list(caller, atMs))).schedules;
      const { shifts } = await engine.settle(schedules.shifts('ops', atMs, atMs + HOUR_MS));
      return [ops, ...shifts].map((each) => (each?.unknown ? 'unknown' : each?.member));
    };
    expect(await report(6 * DAY_MS)).toEqual(['carol', 'carol']);
    expect(await report(DAY_MS)).toEqual(['unknown', 'unknown']);
  });
});
