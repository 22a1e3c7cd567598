import { describe, expect, it } from '@jest/globals';
import { HOUR_MS } from '../../base/duration.ts';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { stub } from '../../base/testing/stub.ts';
import { RecordCollection } from '../../cluster/records/record-collection.ts';
import { recordsWith } from '../../cluster/testing/stub-records.ts';
import { OVERRIDE_KIND } from './override-kind.ts';
import { type OverrideDraft, Overrides } from './overrides.ts';
import type { Schedule } from './schedule.ts';

const START_MS = Date.parse('2027-01-04T09:00:00Z');
const SCHEDULE = stub<Schedule>({
  config: stub<Schedule['config']>({ name: 'db' }),
  membersAt: () => ['alice', 'bob', 'leaver'],
  replaceableAt: () => ['alice', 'bob'],
  leavesAtMs: (member) => (member === 'leaver' ? START_MS + HOUR_MS : Infinity),
});

function setUp(save = (): Promise<boolean> => Promise.resolve(true)) {
  const clock = new ManualClock(START_MS);
  const journal = { save, keep: () => undefined, remove: () => undefined };
  const records = new RecordCollection(OVERRIDE_KIND, journal, () => undefined);
  const overrides = new Overrides(recordsWith(records), clock);
  const put = (fields: Partial<OverrideDraft> = {}) =>
    overrides.put(SCHEDULE, {
      id: 'swap',
      member: 'bob',
      startsAtMs: undefined,
      endsAtMs: START_MS + 8 * HOUR_MS,
      createdBy: 'ann',
      comment: '',
      ...fields,
    });
  return { clock, records, overrides, put };
}

describe('Overrides', () => {
  it('never rewrites the past', async () => {
    const { clock, put } = setUp();
    expect((await put({ startsAtMs: 0 })).after.startsAtMs).toBe(START_MS);
    await clock.advance(HOUR_MS);
    expect((await put({ endsAtMs: START_MS + 9 * HOUR_MS })).after.startsAtMs).toBe(START_MS);
    expect((await put({ member: 'alice' })).after.startsAtMs).toBe(START_MS + HOUR_MS);
  });

  it('keeps the precedence of an override that is put again unchanged', async () => {
    const { clock, put } = setUp();
    const first = await put();
    const second = await put({ id: 'other', member: 'alice' });
    await clock.advance(HOUR_MS);
    expect((await put()).after).toBe(first.after);
    expect(second.after.createdAtMs).toBeGreaterThan(first.after.createdAtMs);
  });

  it('keeps the precedence of an edited override', async () => {
    const { put } = setUp();
    await put();
    const newer = await put({ id: 'other', member: 'alice' });
    const edited = await put({ comment: 'corrected', endsAtMs: START_MS + 9 * HOUR_MS });
    expect(edited.after.createdAtMs).toBeLessThan(newer.after.createdAtMs);
  });

  it.each([
    [{ replaces: 'bob' }, 'invalid replaces "bob"'],
    [{ replaces: 'unknown' }, 'invalid replaces "unknown"'],
    [{ member: 'leaver' }, 'the last rotation of "leaver" ends at'],
    [{ member: 'alice', replaces: 'bob' }, 'delete override holiday'],
    [{ replaces: 'alice', endsAtMs: START_MS + 367 * 24 * HOUR_MS }, 'at most 366 days'],
  ])('rejects %j during a long absence', async (fields, message) => {
    const { put } = setUp();
    await put({ id: 'holiday', replaces: 'alice', endsAtMs: START_MS + 366 * 24 * HOUR_MS });
    await expect(put(fields)).rejects.toThrow(message);
  });

  it('stores both overrides of a swap in one write, or neither', async () => {
    let writes = 0;
    const { overrides } = setUp(() => {
      writes++;
      return Promise.resolve(true);
    });
    const swap = (startHour: number, endHour: number) =>
      overrides.swap(SCHEDULE, {
        id: 'swap',
        first: { member: 'alice', startsAtMs: undefined, endsAtMs: START_MS + HOUR_MS },
        second: {
          member: 'bob',
          startsAtMs: START_MS + startHour * HOUR_MS,
          endsAtMs: START_MS + endHour * HOUR_MS,
        },
        createdBy: '',
        comment: '',
      });
    await expect(swap(0.5, 2)).rejects.toThrow('do not overlap');
    await expect(swap(3, 2)).rejects.toThrow('invalid endsAt');
    expect(overrides.of('db')).toEqual([]);
    await swap(1, 2);
    await swap(1, 2);
    expect(writes).toBe(1);
    expect(overrides.pending('db')).toMatchObject([
      { id: 'swap.1', member: 'bob', replaces: 'alice' },
      { id: 'swap.2', member: 'alice', replaces: 'bob' },
    ]);
  });

  it('does not revive a shortened and deleted override from a stale peer', async () => {
    const { clock, records, overrides, put } = setUp();
    const { after: original } = await put({ endsAtMs: START_MS + 1000 * HOUR_MS });
    await put();
    await overrides.delete('db', 'swap');
    await clock.advance(900 * HOUR_MS);
    records.collect(clock.now());
    records.merge(original, clock.now());
    expect(overrides.pending('db')).toEqual([]);
  });

  it('takes effect although the write fails', async () => {
    const { overrides, put } = setUp(() => Promise.resolve(false));
    const { after } = await put();
    expect(overrides.of('db')).toEqual([after]);
  });

  it('limits new overrides, but not changes to existing ones', async () => {
    const { clock, records, put } = setUp();
    const { after } = await put();
    for (let i = 1; i < 1000; i++) records.merge({ ...after, id: String(i) }, clock.now());
    await expect(put({ id: 'new' })).rejects.toThrow('too many overrides');
    expect((await put({ member: 'alice' })).after.member).toBe('alice');
  });
});
