import { beforeEach, describe, expect, it } from '@jest/globals';
import { Registry } from '@prometheus-io/client';
import type { Logger } from '../../base/logger.ts';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { steplessClock } from '../../base/testing/stepless-clock.ts';
import { stub } from '../../base/testing/stub.ts';
import { testFlags } from '../../base/testing/test-flags.ts';
import { PeerClocks } from '../../cluster/link/peer-clocks.ts';
import type { ClusterMember } from '../../cluster/membership.ts';
import { stubRecords } from '../../cluster/testing/stub-records.ts';
import { type LogRecord, type LogRecordId, msToNs } from '../../state/records/records.ts';
import {
  decodeMeshEntry,
  encodeMeshEntry,
  logRecordKey,
} from '../../state/records/wire/mesh-entry.ts';
import { NotificationLog } from './notification-log.ts';
import type { LogJournal, ReceiverLog, SentNotification } from './receiver-log.ts';
import { NotificationLogMetrics } from './notification-log.metrics.ts';

const RETENTION = 100;
const NOW = 1000;
const RECEIVER = { groupName: 'r', integration: 'webhook', index: 0 };

/** A journal with slow writes. */
class Journal implements LogJournal {
  readonly records = new Map<string, LogRecord>();
  failing = false;
  finish: () => void = () => undefined;
  slow = false;

  async save(records: readonly LogRecord[]): Promise<boolean> {
    if (this.slow) await new Promise<void>((resolve) => (this.finish = resolve));
    if (!this.failing) for (const record of records) this.keep(record);
    return !this.failing;
  }

  keep(record: LogRecord): void {
    this.records.set(logRecordKey(record), record);
  }

  defer(record: LogRecord): void {
    this.keep(record);
  }

  remove(ids: readonly LogRecordId[]): void {
    for (const id of ids) this.records.delete(logRecordKey(id));
  }
}

let journal: Journal;
let registry: Registry;
beforeEach(() => {
  journal = new Journal();
  registry = new Registry();
});
const open = (shareBytes?: number): NotificationLog =>
  new NotificationLog(
    stubRecords(journal),
    new NotificationLogMetrics(registry),
    testFlags({ dataRetentionMs: RETENTION }),
    steplessClock(new ManualClock()),
    shareBytes,
  );
const record = (
  log: ReceiverLog,
  nowMs: number,
  firing: bigint[] = [1n],
  rest: Partial<SentNotification> = {},
): Promise<void> =>
  log.record('g', { firing, resolved: [], expiryMs: 0, receiverData: new Map(), ...rest }, nowMs);
const aRecord = (over: Partial<LogRecord> = {}): LogRecord => ({
  groupKey: 'g',
  receiver: RECEIVER,
  timestampNs: msToNs(NOW) + 5n,
  firing: BigUint64Array.of(1n),
  resolved: BigUint64Array.of(),
  receiverData: new Map(),
  expiresAtNs: msToNs(NOW + RETENTION),
  ...over,
});

describe('an entry from a skewed clock', () => {
  it('is converted once, when the skew is first measured', () => {
    const clock = new ManualClock();
    const clocks = new PeerClocks({ clock, logger: stub<Logger>({}), maxRequestWaitMs: () => 0 });
    const log = new NotificationLog(
      Object.assign(stubRecords(journal), { clocks }),
      new NotificationLogMetrics(registry),
      testFlags({}),
      steplessClock(clock),
    );
    const peer = stub<ClusterMember>({ name: 'peer', endpoint: { host: '10.0.0.2', port: 9094 } });
    const receiverData = new Map([['tocsin_clock', '10.0.0.2:9094']]);
    log.restore(
      [aRecord({ timestampNs: msToNs(clock.now() - 50_000), receiverData })],
      clock.now(),
    );
    const ageMs = (): number => clock.now() - (log.of(RECEIVER).query('g')?.timestampMs ?? NaN);

    clocks.observe(peer, clock.now() - 45_000);
    expect(ageMs()).toBe(5000);
    expect(log.of(RECEIVER).lastNotification(true)?.atMs).toBe(clock.now() - 5000);
    // The peer's clock is corrected later.
    clocks.observe(peer, clock.now());
    expect(ageMs()).toBe(5000);
  });
});

describe("an integration's last notification", () => {
  it('is the latest of the restored, merged and recorded entries', async () => {
    const log = open().of(RECEIVER);
    const sentAt = (atMs: number) => aRecord({ groupKey: `${atMs}`, timestampNs: msToNs(atMs) });
    log.restore(sentAt(NOW - 20), NOW);
    log.restore(sentAt(NOW - 30), NOW);
    expect(log.lastNotification(true)?.atMs).toBe(NOW - 20);
    log.merge(sentAt(NOW - 10), msToNs(NOW));
    expect(log.lastNotification(true)?.atMs).toBe(NOW - 10);
    await record(log, NOW);
    expect(log.lastNotification(true)?.atMs).toBe(NOW);
  });

  it('ignores empty, inherited and renewed entries', async () => {
    const log = open().of(RECEIVER);
    await record(log, NOW);
    await log.renew('g', 0, NOW + 1);
    await record(log, NOW + 2, []);
    const inheritance = { inheritedFrom: 'other', isCombined: false };
    await record(log, NOW + 3, [1n], {
      notes: { inheritance },
    });
    expect(log.lastNotification(true)?.atMs).toBe(NOW);
  });

  it('is unknown without send_resolved, if a resolved group may have been notified later', async () => {
    const log = open().of(RECEIVER);
    const lists = { firing: BigUint64Array.of(), resolved: BigUint64Array.of(2n) };
    log.restore(aRecord({ groupKey: 'resolved', ...lists }), NOW);
    log.restore(aRecord({ timestampNs: msToNs(NOW - 20) }), NOW);
    expect(log.lastNotification(false)).toBeUndefined();
    await record(log, NOW + 1);
    expect(log.lastNotification(false)?.atMs).toBe(NOW + 1);
  });

  it('keeps its age across a clock step', async () => {
    const log = open().of(RECEIVER);
    await record(log, NOW);
    log.onClockStep(-500);
    expect(log.lastNotification(true)?.atMs).toBe(NOW - 500);
  });
});

describe('the notification log', () => {
  it('keeps the last notification per group and integration', async () => {
    const log = open();
    await record(log.of(RECEIVER), NOW);
    await record(log.of(RECEIVER), NOW + 1, [3n, 0xffff_ffff_ffff_ffffn, 2n]);
    expect(log.of({ ...RECEIVER }).query('g')).toMatchObject({
      timestampMs: NOW + 1,
      timestampNs: msToNs(NOW + 1),
      firing: BigUint64Array.of(2n, 3n, 0xffff_ffff_ffff_ffffn),
    });
    expect(log.of(RECEIVER).query('other')).toBeUndefined();
    for (const other of [{ groupName: 's' }, { integration: 'email' }, { index: 1 }]) {
      expect(log.of({ ...RECEIVER, ...other }).query('g')).toBeUndefined();
    }
  });

  it.each<[what: string, aheadMs: number]>([
    ['of a clock that goes ahead of ours', 1],
    ['of one that goes ahead by a day', 24 * 3_600_000],
  ])('supersedes an entry %s, also on peers', async (_what, aheadMs) => {
    const log = open();
    const known = aRecord({
      timestampNs: msToNs(NOW + aheadMs),
      expiresAtNs: msToNs(NOW + 2 * aheadMs),
    });
    log.merge(known, msToNs(NOW));
    await record(log.of(RECEIVER), NOW, [2n]);
    expect(log.of(RECEIVER).query('g')).toMatchObject({
      timestampNs: known.timestampNs + 1n,
      firing: BigUint64Array.of(2n),
    });
    expect(log.merge(known, msToNs(NOW))).toBe(false);
    const [ours] = log.entries();
    registry = new Registry();
    const peer = open();
    peer.merge(known, msToNs(NOW));
    expect(ours && peer.merge(ours, msToNs(NOW))).toBe(true);
  });

  it('ignores the timestamp of a broken clock', async () => {
    const log = open();
    const year = 365 * 24 * 3_600_000;
    log.merge(
      aRecord({ timestampNs: msToNs(NOW + year), expiresAtNs: msToNs(NOW + 2 * year) }),
      msToNs(NOW),
    );
    await record(log.of(RECEIVER), NOW, [2n]);
    expect(log.of(RECEIVER).query('g')).toMatchObject({
      timestampMs: NOW,
      firing: BigUint64Array.of(2n),
    });
  });

  it('calls listeners synchronously for local entries only', async () => {
    const log = open();
    journal.slow = true;
    const received: LogRecord[] = [];
    log.onRecord((record) => received.push(record));
    log.merge(aRecord({ groupKey: 'h' }), msToNs(NOW));
    void record(log.of(RECEIVER), NOW);
    expect(received).toEqual([log.of(RECEIVER).query('g')]);
  });

  it('orders two entries of the same millisecond, also on peers', async () => {
    const log = open();
    await record(log.of(RECEIVER), NOW, [1n]);
    const [first] = log.entries();
    await record(log.of(RECEIVER), NOW, [2n]);
    expect(first && log.merge(first, msToNs(NOW))).toBe(false);
    expect(log.of(RECEIVER).query('g')?.firing).toEqual(BigUint64Array.of(2n));
  });

  it.each([
    ['as asked', 50, 50],
    ['at most as long as the retention', 1000, RETENTION],
    ['as long as the retention when nothing is asked', 0, RETENTION],
  ])('keeps an entry %s, in memory and on disk', async (_name, expiryMs, lastsMs) => {
    const log = open();
    await record(log.of(RECEIVER), NOW, [1n], { expiryMs });
    expect(log.collect(NOW + lastsMs - 1)).toBe(0);
    expect(journal.records.size).toBe(1);
    expect(log.collect(NOW + lastsMs)).toBe(1);
    expect(log.of(RECEIVER).size).toBe(0);
    expect(journal.records.size).toBe(0);
  });

  it('extends the expiry of an entry without changing it, also on peers', async () => {
    const log = open();
    await record(log.of(RECEIVER), NOW, [1n], { expiryMs: 40 });
    const [before] = log.entries();
    registry = new Registry();
    const peer = open();
    peer.merge(before ?? aRecord(), msToNs(NOW));
    log.of(RECEIVER).prolong('g', 40, NOW + 19);
    expect(log.of(RECEIVER).query('g')).toBe(before);
    log.of(RECEIVER).prolong('g', 40, NOW + 30);
    const [after] = log.entries();
    expect(after).toEqual({ ...before, expiresAtMs: NOW + 70, expiresAtNs: msToNs(NOW + 70) });
    expect(peer.merge(after ?? aRecord(), msToNs(NOW + 30))).toBe(true);
  });
});

describe('a renewed entry', () => {
  it('keeps the real send time across processes until the next notification', async () => {
    const log = open();
    await record(log.of(RECEIVER), NOW);
    await log.of(RECEIVER).renew('g', 0, NOW + 20);
    const [renewed] = log.entries();
    expect(renewed).toMatchObject({ timestampMs: NOW + 20, notifiedAtMs: NOW });
    registry = new Registry();
    const peer = open();
    peer.merge(decodeMeshEntry(encodeMeshEntry(renewed ?? aRecord())), msToNs(NOW + 20));
    expect(peer.of(RECEIVER).query('g')?.notifiedAtMs).toBe(NOW);
    // Alertmanager preserves the receiver data.
    const { receiverData = new Map() } = renewed ?? {};
    peer.merge(aRecord({ timestampNs: msToNs(NOW + 30), receiverData }), msToNs(NOW + 30));
    expect(peer.of(RECEIVER).query('g')?.notifiedAtMs).toBeUndefined();
  });
});

describe('an entry being saved', () => {
  it('is visible immediately, but resolves only when on disk', async () => {
    const log = open().of(RECEIVER);
    journal.slow = true;
    let recorded = false;
    const recording = record(log, NOW).then(() => (recorded = true));
    expect(log.query('g')).toBeDefined();
    await new Promise((resolve) => setImmediate(resolve));
    expect(recorded).toBe(false);
    journal.finish();
    await recording;
    expect(journal.records.size).toBe(1);
  });

  it('stays in memory if the write fails, which is counted', async () => {
    const log = open().of(RECEIVER);
    journal.failing = true;
    await record(log, NOW);
    expect(log.query('g')).toBeDefined();
    expect(await registry.metrics()).toContain('tocsin_notification_log_save_errors_total 1');
  });
});

describe('a restart', () => {
  it('restores every entry with its receiver data', async () => {
    const before = open();
    const receiverData = new Map<string, string | bigint | number>([
      ['threadTs', '1.2'],
      ['n', 5n],
    ]);
    await record(before.of(RECEIVER), NOW, [1n], { receiverData });
    await record(before.of({ ...RECEIVER, index: 1 }), NOW);
    registry = new Registry();
    const after = open();
    after.restore(journal.records.values(), NOW);
    expect([...after.entries()]).toEqual([...before.entries()]);
    expect(after.of(RECEIVER).query('g')?.receiverData).toEqual(receiverData);
  });

  it('drops expired entries at the next garbage collection', () => {
    const log = open();
    const expired = aRecord({ expiresAtNs: msToNs(NOW) });
    journal.records.set(logRecordKey(expired), expired);
    log.restore(journal.records.values(), NOW);
    expect(log.size).toBe(1);
    log.collect(NOW);
    expect(journal.records.size).toBe(0);
  });
});

describe('merging records from peers', () => {
  const held = aRecord();
  it.each<[string, Partial<LogRecord>, taken: boolean]>([
    ['a later entry', { timestampNs: held.timestampNs + 1n }, true],
    ['an earlier entry', { timestampNs: held.timestampNs - 1n }, false],
    ['the same entry', {}, false],
    ['one of the same instant that lasts longer', { expiresAtNs: held.expiresAtNs + 1n }, true],
    ['one of the same instant that ends earlier', { expiresAtNs: held.expiresAtNs - 1n }, false],
    ['an entry about another group', { groupKey: 'h' }, true],
    [
      'a later one that has expired',
      { timestampNs: held.timestampNs + 1n, expiresAtNs: 0n },
      false,
    ],
  ])('handles %s', (_name, over, taken) => {
    const log = open();
    expect(log.merge(held, msToNs(NOW))).toBe(true);
    const record = aRecord(over);
    expect(log.merge(record, msToNs(NOW))).toBe(taken);
    const now = log.of(RECEIVER).query(record.groupKey);
    expect(now?.timestampNs).toBe(taken ? record.timestampNs : held.timestampNs);
  });

  it('converges in either order if two records differ only in content', () => {
    const a = aRecord({ receiverData: new Map([['x', '1']]) });
    const b = aRecord({ firing: BigUint64Array.of(2n) });
    const results = [
      [a, b],
      [b, a],
    ].map((order) => {
      registry = new Registry();
      const log = open();
      for (const record of order) log.merge(record, msToNs(NOW));
      return [...log.entries()];
    });
    expect(results[0]).toEqual(results[1]);
  });

  it('saves the record', async () => {
    open().merge(held, msToNs(NOW));
    await new Promise((resolve) => setImmediate(resolve));
    expect([...journal.records.keys()]).toEqual(['g:r/webhook/0']);
  });
});

describe('beyond the heap share', () => {
  const HOUR = 3_600_000;
  const at = (groupKey: string, hour: number, isFiring = false): LogRecord =>
    aRecord({
      groupKey,
      timestampNs: msToNs(hour * HOUR),
      expiresAtNs: msToNs(100 * HOUR),
      ...(!isFiring && { firing: BigUint64Array.of(), resolved: BigUint64Array.of(1n) }),
    });
  const trimmed = (shareBytes: number): NotificationLog => {
    const log = open(shareBytes);
    for (const each of [at('firing', 1, true), at('b', 3), at('a', 2), at('recent', 9.5)])
      log.merge(each, msToNs(10 * HOUR));
    log.collect(10 * HOUR);
    return log;
  };
  const keys = (log: NotificationLog): string[] => [...log.entries()].map((each) => each.groupKey);

  it('deletes the oldest entries of resolved groups, also from the disk', () => {
    expect(keys(trimmed(2000))).toEqual(['firing', 'b', 'recent']);
    expect(journal.records.size).toBe(3);
  });

  it('keeps firing groups and the last hour', () => {
    expect(keys(trimmed(0))).toEqual(['firing', 'recent']);
  });

  it('ignores the stale entry of a peer that missed the resolution', () => {
    const log = trimmed(0);
    const merged = [at('a', 1, true), at('a', 4, true)].map((each) => log.merge(each, 0n));
    expect(merged).toEqual([false, true]);
  });
});
