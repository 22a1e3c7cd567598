import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { HOUR_MS } from '../../base/duration.ts';
import { sizeOf } from '../../state/sqlite/database-files.ts';
import type { HistoryEvent } from '../history-event.ts';
import type { Deletion } from '../history-store.ts';
import { did, ends, EVERY_AUDIT, fires, flushed } from '../testing/events.ts';
import { HistoryFile } from './history-file.ts';
import type { VolumeUsage } from './volume.ts';

const MIB = 1024 * 1024;
const PADDING = JSON.stringify({ text: 'x'.repeat(50_000) });

let directory: string;
let path: string;
let file: HistoryFile;
let nowMs: number;
let deleted: Deletion[];
/** In MiB. */
let volume: { capacity: number; state: number; stateUsed?: number; others: number };

function measure(): VolumeUsage {
  const [capacityBytes, state] = [volume.capacity * MIB, volume.state * MIB];
  const historyJournal = sizeOf(`${path}-journal`);
  const used = state + volume.others * MIB + sizeOf(path) + historyJournal;
  const freeBytes = Math.max(0, capacityBytes - used);
  return { capacityBytes, freeBytes, state, stateJournal: 0, historyJournal };
}

function restart(): void {
  const limits = { retentionMs: 1e10, maxBytes: 512 * MIB, maxFlushes: 1e6 };
  const clock = { now: () => nowMs, monotonic: () => 0 };
  file = new HistoryFile({ path, limits, measure }, clock, () => undefined);
}

function append(events: readonly HistoryEvent[]): void {
  const stateUsedBytes = (volume.stateUsed ?? volume.state) * MIB;
  deleted.push(...file.append({ index: 0, events, stateUsedBytes }).deleted);
}

/** Writes a MiB of flushes per hour. */
function write(mib: number): void {
  for (let i = 0; i < mib; i += 2)
    append(
      Array.from({ length: 42 }, () =>
        flushed('g', (nowMs += HOUR_MS / 20), [], { detail: PADDING }),
      ),
    );
}

const audit = (): void => append([did('ack', ++nowMs)]);
const audited = (): number => file.audit({ ...EVERY_AUDIT, limit: 1e6 }).rows.length;
const historyMib = (): number => sizeOf(path) / MIB;
const freeMib = (): number => measure().freeBytes / MIB;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'tocsin-history-'));
  path = join(directory, 'history.db');
  nowMs = 0;
  deleted = [];
  // What ext4 leaves of 50 MiB.
  volume = { capacity: 39, state: 1, others: 0 };
  restart();
});
afterEach(() => {
  file.close();
  rmSync(directory, { recursive: true, force: true });
});

describe('the history on a small volume', () => {
  it('keeps the newest entries, leaves 16 MiB free and reports why', () => {
    write(30);
    expect(freeMib()).toBeGreaterThanOrEqual(16);
    expect(file.size().flushes * PADDING.length).toBeGreaterThan(19 * MIB);
    expect(file.size()).toMatchObject({ volumeBytes: 21 * MIB, pruned: { cause: 'volume' } });
  });

  it('shrinks with the next write when the state grows, leaving space for its journal', () => {
    volume.capacity = 50;
    write(34);
    for (const [state, free, kept] of [
      [12, 12, 23],
      [20, 20, 5],
    ] as const) {
      volume.state = state;
      audit();
      expect(freeMib()).toBeGreaterThanOrEqual(free);
      expect(historyMib()).toBeGreaterThan(kept);
    }
  });

  it('deletes a storm in small batches if a large rollback journal would not fit', () => {
    const alert = (): HistoryEvent => fires(++nowMs, nowMs, { text: 'x'.repeat(500) });
    append(Array.from({ length: 4000 }, alert));
    volume.others = freeMib();
    while (deleted.length === 0) append([alert()]);
    expect(deleted[0]?.count).toBeLessThan(100);
  });

  it('lets a small storm use the reserve', () => {
    write(24);
    const { flushes } = file.size();
    volume.state = 8;
    append([]);
    expect(file.size().flushes).toBe(flushes);
  });

  it('keeps and continues the audit log while the state needs the whole volume, and then grows again', () => {
    append(Array.from({ length: 3000 }, () => did('ack', ++nowMs)));
    write(4);
    volume.state = 20;
    audit();
    expect(audited()).toBe(3001);
    expect(historyMib()).toBeLessThan(2);
    const { flushes } = file.size();
    expect(flushes).toBeGreaterThan(10);
    expect(deleted).toEqual([{ kind: 'flush', limit: 'volume', count: 2 * 42 - flushes }]);
    volume.stateUsed = 1;
    write(12);
    expect(file.size().flushes).toBe(flushes + 6 * 42);
  });

  it('deletes the alerts of a storm before earlier flushes', () => {
    write(2);
    volume.state = 16;
    const annotations = JSON.stringify({ text: 'x'.repeat(1000) });
    append(Array.from({ length: 6000 }, (_, i) => ({ ...fires(i, nowMs), annotations })));
    expect(file.size().flushes).toBe(42);
    expect(deleted).toMatchObject([{ kind: 'firing', limit: 'volume' }]);
    expect(freeMib()).toBeGreaterThanOrEqual(16);
  });

  it.each([
    ['less than the reserve free', { state: 5 }],
    ['a capacity that is smaller than its files', { capacity: 2 }],
  ])('deletes nothing at startup on a volume with %s', (_, change) => {
    write(24);
    const { flushes } = file.size();
    file.close();
    volume = { ...volume, ...change };
    restart();
    append([]);
    expect(file.size().flushes).toBe(flushes);
  });

  it('shrinks at startup until the state can commit', () => {
    write(24);
    file.close();
    volume.state = 16;
    restart();
    audit();
    expect(freeMib()).toBeGreaterThanOrEqual(16);
    expect(audited()).toBe(1);
  });

  it('deletes nothing when other files fill the disk, even if that reduces its capacity', () => {
    write(8);
    volume.capacity = historyMib() + volume.state;
    append([]);
    expect(deleted).toEqual([]);
  });

  it('regains its size each time that the state shrinks on a disk that other files have filled', () => {
    write(8);
    const before = historyMib();
    volume.others = 24;
    for (let round = 0; round < 3; round++) {
      volume.state = 3;
      audit();
      expect(historyMib()).toBeLessThan(before - 1);
      volume.state = 1;
      write(4);
      expect(historyMib()).toBeCloseTo(before, 0);
    }
  });

  it('does not regain the space that other files have taken meanwhile', () => {
    write(8);
    volume.others = 24;
    audit();
    volume.state = 5;
    audit();
    volume = { ...volume, state: 1, others: 31 };
    write(4);
    expect(freeMib()).toBeGreaterThanOrEqual(volume.state);
  });

  it('stops growing but keeps its size when other files fill the disk, also after a restart', () => {
    write(8);
    const { flushes } = file.size();
    const before = historyMib();
    volume.others = 39;
    file.close();
    restart();
    audit();
    expect(file.size().flushes).toBeGreaterThan(0.85 * flushes);
    write(10);
    expect(historyMib()).toBeCloseTo(before, 1);
  });

  it('gives way to the state on a volume that it shares with other files', () => {
    volume = { capacity: 1000, state: 1, others: 970 };
    write(16);
    volume.state = 12;
    audit();
    expect(freeMib()).toBeGreaterThanOrEqual(12);
  });

  it('keeps writing when the firing alerts alone exceed its space', () => {
    volume.capacity = 20;
    const storm = Array.from({ length: 100 }, (_, i) => i);
    append(storm.map((i) => ({ ...fires(i, 1), annotations: PADDING })));
    expect(freeMib()).toBeGreaterThanOrEqual(16);
    append(storm.map((i) => ends(i, 2)));
    nowMs = 3;
    audit();
    expect(file.audit(EVERY_AUDIT).rows).toHaveLength(1);
  });
});
