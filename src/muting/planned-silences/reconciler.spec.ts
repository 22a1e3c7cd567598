import { setImmediate } from 'node:timers/promises';
import { beforeEach, describe, expect, it } from '@jest/globals';
import { AlertBuilder } from '../../alerts/testing/builders.ts';
import { resultOf } from '../../base/testing/run-steps.ts';
import { testFlags } from '../../base/testing/test-flags.ts';
import { UTC } from '../../go/zones/location.ts';
import { Zones } from '../../go/zones/zones.ts';
import { loadConfig } from '../../config/load.ts';
import { msToNs } from '../../state/records/records.ts';
import type { Silences } from '../silences/silences.ts';
import { aRecord, equal, openSilences } from '../silences/testing/a-silence.ts';
import { type Planned, PlannedSilenceReconciler } from './reconciler.ts';
import { recurrenceOf } from './recurrence.ts';
import { UNTIL_ANNOTATION } from './until-resolved.ts';

const HOUR = 3_600_000;
const at = (text: string): number => Date.parse(text);

const MAIN = `
route: { receiver: r }
receivers: [{ name: r }]
time_intervals:
  - name: nights
    time_intervals:
      - { times: [{ start_time: "23:00", end_time: "24:00" }, { start_time: "00:00", end_time: "02:00" }], location: Europe/Berlin }
  - name: always
    time_intervals: [{}]
`;

function planned(silences: string, main = MAIN): Planned {
  const { config } = loadConfig({
    text: main,
    file: 'a.yml',
    mode: 'utf8',
    extensions: { file: 'b.yml', text: `silences:\n  - ${silences}\n` },
  });
  return {
    silences: config.extensions?.silences ?? [],
    recurrence: recurrenceOf(config.timeIntervals, new Zones(() => UTC)),
  };
}

let silences: Silences;
let reconciler: PlannedSilenceReconciler;

const newReconciler = (of: Silences): PlannedSilenceReconciler =>
  new PlannedSilenceReconciler(
    of,
    testFlags({ dataRetentionMs: 120 * HOUR }),
    openSilences().logger,
  );

beforeEach(() => {
  silences = openSilences({ retentionMs: 120 * HOUR }).silences;
  reconciler = newReconciler(silences);
});

function write(text: string, now: string, by = reconciler): void {
  by.replace(planned(text));
  resultOf(by.write(at(now)));
}

const seen = (now: string, of = silences): readonly (readonly string[])[] =>
  Array.from(of.records(), ({ id, startsAtNs, endsAtNs }) => [
    new Date(Number(startsAtNs / 1_000_000n)).toISOString().slice(5, 16),
    new Date(Number(endsAtNs / 1_000_000n)).toISOString().slice(5, 16),
    of.get(id, at(now))?.state ?? '',
  ]);

const NIGHTS = '{ name: backup, matchers: [job="db"], time_intervals: [nights] }';

describe('a recurring silence', () => {
  it('is created a day ahead in its time zone, with adjacent intervals merged', () => {
    write(NIGHTS, '2026-03-01T10:00:00Z');
    expect(seen('2026-03-01T10:00:00Z')).toEqual([['03-01T22:00', '03-02T01:00', 'pending']]);
    write(NIGHTS, '2026-03-01T23:30:00Z');
    expect(seen('2026-03-01T23:30:00Z')).toEqual([
      ['03-01T22:00', '03-02T01:00', 'active'],
      ['03-02T22:00', '03-03T01:00', 'pending'],
    ]);
  });

  it('has the same record on all replicas, whenever they plan', () => {
    const other = openSilences().silences;
    write(NIGHTS, '2026-03-01T10:00:00Z');
    write(NIGHTS, '2026-03-01T22:41:00Z', newReconciler(other));
    expect([...other.records()][0]).toEqual([...silences.records()][0]);
  });

  it('stays expired if a user expires it', async () => {
    write(NIGHTS, '2026-03-01T10:00:00Z');
    const [record] = silences.records();
    await silences.expire(record?.id ?? '', at('2026-03-01T11:00:00Z'));
    write(NIGHTS, '2026-03-01T12:00:00Z', newReconciler(silences));
    expect(seen('2026-03-01T23:00:00Z').map(([, , state]) => state)).toEqual(['expired']);
  });

  it('with an endless interval is split into stable segments', () => {
    const text = '{ name: x, matchers: [a="b"], time_intervals: [always] }';
    write(text, '2026-03-01T10:00:00Z');
    write(text, '2026-03-02T10:00:00Z');
    expect(silences.size).toBe(1);
  });
});

describe.each([
  ['recurring', NIGHTS],
  [
    'one-time',
    '{ name: x, matchers: [job="db"], starts_at: 2026-03-01T22:00:00Z, ends_at: 2026-03-02T01:00:00Z }',
  ],
  ['immediate', '{ name: x, matchers: [job="db"], ends_at: 2026-03-02T01:00:00Z }'],
])('a %s window that a user has extended', (_kind, text) => {
  const [during, overrun] = ['2026-03-02T00:30:00Z', '2026-03-02T01:30:00Z'];
  const endsAtMs = at('2026-03-02T02:00:00Z');
  let id: string;

  beforeEach(async () => {
    write(text, during);
    const [record = aRecord()] = silences.records();
    id = await silences.set({ ...record, endsAtNs: msToNs(endsAtMs) }, at(during));
  });

  it('stays active after its planned end, also across a restart', () => {
    write(text, overrun);
    write(text, overrun, newReconciler(silences));
    expect(silences.get(id, at(overrun))?.state).toBe('active');
    expect(reconciler.plannedEndMs(id)).toBe(at('2026-03-02T01:00:00Z'));
  });

  it.each([during, overrun])('is listed with the new end at %s', (now) => {
    write(text, now);
    const [upcoming] = resultOf(reconciler.upcoming(at(now)));
    expect(upcoming?.next[0]).toMatchObject({ id, endsAtMs, state: 'active' });
  });

  it('expires when its plan changes', () => {
    write(text, overrun);
    write(text.replace('{', '{ comment: changed,'), overrun);
    expect(silences.get(id, at(overrun) + 1)?.state).toBe('expired');
  });
});

describe('across daylight saving transitions', () => {
  const DST = MAIN.replace(
    'time_intervals:',
    `time_intervals:
  - name: early
    time_intervals: [{ times: [{ start_time: "02:00", end_time: "03:00" }], location: Europe/Berlin }]
  - name: morning
    time_intervals: [{ times: [{ start_time: "06:00", end_time: "08:00" }], location: Europe/Berlin }]`,
  );
  it.each([
    ['the day before in spring', 'morning', '03-28', [['03-28T05:00', '03-28T07:00']]],
    ['in spring', 'morning', '03-29', [['03-29T04:00', '03-29T06:00']]],
    ['in autumn', 'morning', '10-25', [['10-25T05:00', '10-25T07:00']]],
    ['in spring, in the hour that is not there', 'early', '03-29', []],
    ['in autumn, in the hour that comes twice', 'early', '10-25', [['10-25T00:00', '10-25T02:00']]],
  ])('a silence follows local time: %s', (_when, interval, day, expected) => {
    const text = `{ name: x, matchers: [a="b"], time_intervals: [${interval}] }`;
    reconciler.replace(planned(text, DST));
    const midnight = at(`2026-${day}T00:00:00Z`);
    // Select the first night: the next one already exists too.
    resultOf(reconciler.write(midnight - HOUR));
    const found = seen(`2026-${day}T00:00:00Z`).filter(([start = '']) => start.startsWith(day));
    expect(found.map((each) => each.slice(0, 2))).toEqual(expected);
  });
});

it('starts and ends a silence at any exact minute', () => {
  const odd = MAIN.replace('"23:00"', '"22:07"').replace('"02:00"', '"01:59"');
  reconciler.replace(planned(NIGHTS, odd));
  resultOf(reconciler.write(at('2026-03-01T23:30:31Z')));
  expect(seen('2026-03-01T23:30:31Z')[0]?.slice(0, 2)).toEqual(['03-01T21:07', '03-02T00:59']);
});

describe('a silence without an end', () => {
  const OPEN = '{ name: old, matchers: [cluster="old"] }';

  it('is extended while it is in the file, and expires when removed', async () => {
    write(OPEN, '2026-03-01T10:20:00Z');
    expect(seen('2026-03-01T10:20:00Z')).toEqual([['03-01T10:00', '03-02T11:00', 'active']]);
    write(OPEN, '2026-03-04T08:00:00Z');
    expect(seen('2026-03-04T08:00:00Z')).toEqual([['03-01T10:00', '03-05T09:00', 'active']]);
    write(NIGHTS, '2026-03-04T09:00:00Z');
    await setImmediate();
    const old = seen('2026-03-04T09:00:01Z').filter(([start]) => start === '03-01T10:00');
    expect(old.map(([, , state]) => state)).toEqual(['expired']);
  });

  it.each(['2026-03-01T12:00:00Z', '2026-03-02T10:00:00Z', '2026-03-03T12:00:00Z'])(
    'ends at %s if a user sets that end',
    async (end) => {
      write(OPEN, '2026-03-01T10:20:00Z');
      const [record = aRecord()] = silences.records();
      await silences.set({ ...record, endsAtNs: msToNs(at(end)) }, at('2026-03-01T10:30:00Z'));
      const [upcoming] = resultOf(reconciler.upcoming(at('2026-03-01T10:31:00Z')));
      expect(upcoming?.next).toMatchObject([{ endsAtMs: at(end) }]);
      for (const now of ['2026-03-01T11:00:00Z', '2026-03-04T08:00:00Z']) write(OPEN, now);
      expect(seen(end)).toEqual([['03-01T10:00', end.slice(5, 16), 'expired']]);
    },
  );

  it.each(['2026-03-01T10:30:00Z', '2026-03-01T11:00:30Z'])(
    'is still extended if a user changes only its comment at %s',
    async (now) => {
      write(OPEN, '2026-03-01T10:20:00Z');
      const [record = aRecord()] = silences.records();
      await silences.set({ ...record, comment: 'new' }, at(now));
      write(OPEN, '2026-03-01T12:00:00Z');
      expect(seen(now)).toEqual([['03-01T10:00', '03-02T13:00', 'active']]);
    },
  );

  it('is still extended after an export from an earlier hour is imported', async () => {
    write(OPEN, '2026-03-01T10:20:00Z');
    const [exported = aRecord()] = silences.records();
    write(OPEN, '2026-03-01T11:00:00Z');
    await silences.set(exported, at('2026-03-01T11:30:00Z'));
    write(OPEN, '2026-03-01T12:00:00Z');
    expect(seen('2026-03-01T12:00:00Z')).toEqual([['03-01T10:00', '03-02T13:00', 'active']]);
  });

  it('is extended again if it is added back hours after a user expired it', async () => {
    write(OPEN, '2026-03-01T10:20:00Z');
    const [record = aRecord()] = silences.records();
    await silences.expire(record.id, at('2026-03-01T10:30:00Z'));
    write('{ name: other, matchers: [a="b"], ends_at: 2026-01-01 }', '2026-03-01T10:40:00Z');
    for (const now of ['2026-03-01T15:20:00Z', '2026-03-01T16:00:00Z']) write(OPEN, now);
    expect(seen('2026-03-01T16:00:00Z')).toEqual([['03-01T15:00', '03-02T17:00', 'active']]);
  });

  it('is active again after it is removed and added back', async () => {
    for (const text of [
      OPEN,
      '{ name: once, matchers: [a="b"], starts_at: 2026-03-01, ends_at: 2026-03-02 }',
    ]) {
      const id = (): string => [...silences.records()].at(-1)?.id ?? '';
      write(text, '2026-03-01T10:20:00Z');
      const made = id();
      write(NIGHTS, '2026-03-01T10:30:00Z');
      await setImmediate();
      expect(silences.get(made, at('2026-03-01T10:31:00Z'))?.state).toBe('expired');
      write(text, '2026-03-01T10:40:00Z');
      expect(silences.get(made, at('2026-03-01T10:41:00Z'))?.state).toBe('active');
    }
  });
});

describe('a planned silence that a user expired', () => {
  it.each([
    ['without an end', '{ name: old, matchers: [cluster="old"] }'],
    ['that lasts for weeks', '{ name: x, matchers: [a="b"], time_intervals: [always] }'],
  ])('stays expired indefinitely: one %s', async (_what, text) => {
    write(text, '2026-03-13T10:20:00Z');
    const [record] = silences.records();
    await silences.expire(record?.id ?? '', at('2026-03-13T10:30:00Z'));
    for (let hour = 0; hour < 14 * 24; hour++) {
      const now = at('2026-03-13T10:45:00Z') + hour * HOUR;
      resultOf(reconciler.write(now));
      silences.collect(now);
      expect(silences.countByState(now)).toMatchObject({ active: 0, pending: 0, expired: 1 });
    }
  });

  it('stays expired on a replica that receives the expiry hours later', async () => {
    const other = openSilences({ retentionMs: 120 * HOUR }).silences;
    const apart = newReconciler(other);
    const OPEN = '{ name: old, matchers: [cluster="old"] }';
    write(OPEN, '2026-03-05T10:20:00Z');
    write(OPEN, '2026-03-05T10:20:00Z', apart);
    const [record] = silences.records();
    await silences.expire(record?.id ?? '', at('2026-03-05T10:30:00Z'));
    const later = at('2026-03-05T14:10:00Z');
    for (const each of [reconciler, apart]) resultOf(each.write(later));
    for (const each of silences.records()) other.merge(each, later);
    expect(other.countByState(later)).toMatchObject({ active: 0, expired: 1 });
  });
});

it.each([
  ['{ name: a, matchers: [] }', 'at least one matcher must not match the empty string'],
  [
    '{ name: a, matchers: [a="b"], time_intervals: [weekends] }',
    'undefined time interval "weekends"',
  ],
  [
    '{ name: a, matchers: [a="b"], ends_at: tomorrow }',
    'invalid timestamp "tomorrow": expected RFC 3339',
  ],
  ['{ name: a, matchers: [a="b"], ends_at: 2027-04-31 }', '"2027-04-31"'],
  [
    '{ name: a, matchers: [a="b"], starts_at: 2026-03-02T00:00:00Z, ends_at: 2026-03-01T00:00:00Z }',
    'ends_at must be after starts_at',
  ],
])('is refused: %s', (text, message) => {
  expect(() => planned(text)).toThrow(message);
});

it('never activates an occurrence that was skipped in advance', async () => {
  const text = '{ name: x, matchers: [a="b"], time_intervals: [later] }';
  const later = `time_intervals:\n  - { name: later, time_intervals: [{ days_of_month: ["28"] }] }`;
  reconciler.replace(planned(text, MAIN.replace('time_intervals:', later)));
  const start = at('2026-03-01T10:00:00Z');
  const all = resultOf(reconciler.upcoming(start));
  expect(await reconciler.skip(all[0]?.next[0]?.id ?? '', all, start)).toBe(true);
  for (let hour = 0; hour < 30 * 24; hour++) {
    resultOf(reconciler.write(start + hour * HOUR));
    silences.collect(start + hour * HOUR);
    expect(silences.countByState(start + hour * HOUR)).toMatchObject({ active: 0, pending: 0 });
  }
});

describe('the search for upcoming occurrences', () => {
  const now = at('2026-03-01T10:00:00Z');
  const yearly = (location: string): string => `${MAIN}
  - name: yearly
    time_intervals:
      - { months: [february], days_of_month: ["20"], times: [{ start_time: "00:01", end_time: "23:59" }], location: ${location} }
`;
  const plans = (count: number): string =>
    Array.from(
      { length: count },
      (_, i) => `{ name: p${i}, matchers: [a="b"], time_intervals: [yearly] }`,
    ).join('\n  - ');

  /** How often `upcoming` evaluates a time interval. */
  function evaluations(text: string, name?: string): number {
    const { silences: all, recurrence } = planned(text, yearly('UTC'));
    let count = 0;
    const counting: Planned['recurrence'] = (names) => {
      const inner = recurrence(names);
      const isInside = (ms: number): boolean => {
        count++;
        return inner.isInside(ms);
      };
      return { ...inner, isInside };
    };
    reconciler.replace({ silences: all, recurrence: counting });
    resultOf(reconciler.upcoming(now, name));
    return count;
  }

  it.each([
    ['UTC', '2027-02-20T00:01:00Z'],
    ['Pacific/Kiritimati', '2027-02-19T10:01:00Z'],
    ['America/St_Johns', '2027-02-20T03:31:00Z'],
  ])('finds a yearly window in %s', (location, start) => {
    reconciler.replace(planned(plans(1), yearly(location)));
    expect(resultOf(reconciler.upcoming(now))[0]?.next).toMatchObject([
      { startsAtMs: at(start), endsAtMs: at(start) + 24 * HOUR - 120_000 },
    ]);
  });

  it('skips the days without an occurrence', () => {
    expect(evaluations(plans(1))).toBeLessThan(3 * 24 * 60);
  });

  it('runs once for plans with the same time intervals', () => {
    expect(evaluations(plans(5))).toBe(evaluations(plans(1)));
  });

  it('ignores other plans if it is for one name', () => {
    expect(evaluations(`${plans(1)}\n  - { name: x, matchers: [a="b"] }`, 'x')).toBe(0);
  });
});

describe('a named silence', () => {
  const now = at('2026-03-01T10:20:00Z');
  const [wanted] = planned('{ name: x, matchers: [a="b"] }').silences;

  it('is replicated, and can be deleted on any replica', async () => {
    if (wanted === undefined) throw new Error('it is not read');
    const other = openSilences({ retentionMs: 120 * HOUR }).silences;
    const second = newReconciler(other);
    silences.onChange((record) => other.merge(record, now));
    other.onChange((record) => silences.merge(record, now));
    expect(await reconciler.named.put(wanted, now)).toBeUndefined();
    for (const each of [reconciler, second]) resultOf(each.write(now));
    expect([silences.countByState(now).active, other.countByState(now).active]).toEqual([1, 1]);
    expect(await second.named.put(wanted, now + 1)).toMatchObject({ putAtMs: now });
    expect(await second.named.remove('x', now + 2)).toMatchObject({ name: 'x' });
    for (const each of [reconciler, second]) resultOf(each.write(now + 3));
    await setImmediate();
    expect([silences.countByState(now + 4).active, other.countByState(now + 4).active]).toEqual([
      0, 0,
    ]);
    expect(reconciler.named.all()).toEqual([]);
  });

  it('yields to a plan in the file, and ignores copies of its record', async () => {
    if (wanted === undefined) throw new Error('it is not read');
    await reconciler.named.put(wanted, now);
    const [record] = silences.records();
    if (record !== undefined) silences.merge({ ...record, id: 'copy' }, now);
    expect(reconciler.named.all()).toHaveLength(1);
    write('{ name: x, matchers: [a="file"] }', '2026-03-01T10:20:00Z');
    const written = silences.query({ states: new Set(['active', 'expired']), filter: [] }, now);
    expect(written.map((each) => each.record.matcherSets[0]?.[0]?.value)).toEqual(['file']);
  });
});

describe('a silence until resolved', () => {
  it('is extended while its alert fires, and then expires', () => {
    const now = '2026-03-01T10:02:00Z';
    const annotations = { [UNTIL_ANNOTATION.name]: UNTIL_ANNOTATION.value };
    const record = aRecord({
      matcherSets: [[equal('a', 'b')]],
      startsAtNs: msToNs(at(now)),
      updatedAtNs: msToNs(at(now)),
      endsAtNs: msToNs(at('2026-03-01T10:10:00Z')),
      expiresAtNs: msToNs(at('2026-03-09T10:10:00Z')),
      annotations,
    });
    silences.merge(record, at(now));
    const endsAtMs = at('2026-03-01T10:21:00Z');
    const alert = new AlertBuilder(at(now)).alert({ labels: { a: 'b' }, endsAtMs });
    for (let minute = 3; minute < 60; minute++)
      resultOf(
        reconciler.extendUntilResolved([alert], at('2026-03-01T10:00:00Z') + minute * 60_000),
      );
    expect(seen('2026-03-01T10:59:00Z')).toEqual([['03-01T10:02', '03-01T10:35', 'expired']]);
  });

  it('is not extended beyond silence_rules.max_duration', () => {
    const now = at('2026-03-01T10:02:00Z');
    reconciler.replace({ ...planned('{ name: n, matchers: [x=y] }'), maxDurationMs: HOUR / 2 });
    const record = aRecord({
      matcherSets: [[equal('a', 'b')]],
      startsAtNs: msToNs(now),
      updatedAtNs: msToNs(now),
      endsAtNs: msToNs(now + HOUR / 6),
      expiresAtNs: msToNs(now + 120 * HOUR),
      annotations: { [UNTIL_ANNOTATION.name]: UNTIL_ANNOTATION.value },
    });
    silences.merge(record, now);
    const alert = new AlertBuilder(now).alert({ labels: { a: 'b' }, endsAtMs: now + 2 * HOUR });
    for (let minute = 1; minute < 60; minute++)
      resultOf(reconciler.extendUntilResolved([alert], now + minute * 60_000));
    expect(seen('2026-03-01T10:59:00Z')).toEqual([['03-01T10:02', '03-01T10:32', 'expired']]);
  });

  it('is extended identically by two replicas', () => {
    const other = openSilences().silences;
    const now = at('2026-03-01T10:02:00Z');
    const record = aRecord({
      matcherSets: [[equal('a', 'b')]],
      startsAtNs: msToNs(now),
      updatedAtNs: msToNs(now),
      endsAtNs: msToNs(now + HOUR / 6),
      expiresAtNs: msToNs(now + 120 * HOUR),
      annotations: { [UNTIL_ANNOTATION.name]: UNTIL_ANNOTATION.value },
    });
    const alert = new AlertBuilder(now).alert({ labels: { a: 'b' }, endsAtMs: now + HOUR });
    for (const each of [silences, other]) each.merge(record, now);
    resultOf(reconciler.extendUntilResolved([alert], now + 4 * 60_000));
    resultOf(newReconciler(other).extendUntilResolved([alert], now + 7 * 60_000));
    expect([...other.records()]).toEqual([...silences.records()]);
    expect(silences.size).toBe(1);
  });
});
