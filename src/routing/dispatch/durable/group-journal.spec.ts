import { beforeEach, describe, expect, it, jest } from '@jest/globals';
import { fc } from '../../../base/testing/properties.ts';
import { AlertBuilder } from '../../../alerts/testing/builders.ts';
import { MemoryLogger } from '../../../base/testing/memory-logger.ts';
import { Pairs } from '../../../labels/pairs.ts';
import { MemoryDisk } from '../../../state/testing/memory-store.ts';
import { GroupJournal, type JournaledGroup } from './group-journal.ts';
import { groupOf, groupRow } from './group-rows.ts';
import type { SavedGroup, SavedGroups } from './saved-group.ts';

let logger: MemoryLogger;
let disk: MemoryDisk;
let journal: GroupJournal;
beforeEach(() => {
  logger = new MemoryLogger();
  disk = new MemoryDisk();
  journal = new GroupJournal(logger);
});

const aGroup = (name: string, over: Partial<SavedGroup> = {}): SavedGroup => ({
  route: `0 {}`,
  grouping: '["r"]',
  labels: Pairs.of({ alertname: name }),
  nextFlushAtMs: 5,
  isInGroupWait: over.report === undefined,
  hasIncident: false,
  report: undefined,
  ...over,
});

/** A group that the test can change. */
class Group implements JournaledGroup {
  now: SavedGroup | undefined;

  constructor(now: SavedGroup) {
    this.now = now;
  }

  saved(): SavedGroup | undefined {
    return this.now;
  }
}

/** Commits pending changes; the write can be made to fail. */
function write(from = journal, isWritten = true): void {
  for (const change of [...from.take()].flat()) if (isWritten) disk.apply(change, 1);
  from.settled(isWritten);
}
/** The state that a new process would restore. */
const restored = (): SavedGroups => new GroupJournal(logger).restore(disk.stored);

describe('GroupJournal', () => {
  it('keeps only the deletions of stored rows while writes fail', () => {
    const [stored, unwritten] = [new Group(aGroup('A')), new Group(aGroup('B'))];
    journal.changed(stored);
    write();
    journal.changed(unwritten);
    write(journal, false);
    for (const group of [stored, unwritten]) {
      group.now = undefined;
      journal.changed(group);
    }
    journal.compact();
    const saved = jest.spyOn(unwritten, 'saved');
    write(journal, false);
    expect([...journal.take()].flat()).toEqual([{ kind: 'group-gone', id: 1 }]);
    expect(saved).not.toHaveBeenCalled();
  });

  it('stores groups as of the time of the write', () => {
    const [a, b, c] = [new Group(aGroup('A')), new Group(aGroup('B')), new Group(aGroup('C'))];
    for (const group of [a, b, c]) journal.changed(group);
    write();
    expect(journal.hasPendingChanges).toBe(false);
    const muted = { by: 'mute_time_interval', ids: ['night'] } as const;
    a.now = aGroup('A', { nextFlushAtMs: 7, report: { nowMs: 6, muted } });
    b.now = undefined;
    for (const group of [a, b]) journal.changed(group);
    write();
    a.now = aGroup('A', { nextFlushAtMs: 100 });
    journal.changed(a);
    expect(restored().groups).toEqual([
      aGroup('A', { nextFlushAtMs: 7, report: { nowMs: 6, muted } }),
      aGroup('C'),
    ]);
  });

  it('replaces the restored rows at the first successful write', () => {
    for (const name of ['A', 'B']) journal.changed(new Group(aGroup(name)));
    write();
    const second = new GroupJournal(logger);
    second.changed(new Group(aGroup('B')));
    write(second, false);
    expect(restored().groups).toHaveLength(2);
    write(second);
    expect(restored().groups).toEqual([aGroup('B')]);
  });

  it('retries a failed write with the current state', () => {
    const [a, b] = [new Group(aGroup('A')), new Group(aGroup('B'))];
    for (const group of [a, b]) journal.changed(group);
    write();
    a.now = undefined;
    b.now = aGroup('B', { nextFlushAtMs: 8 });
    for (const group of [a, b]) journal.changed(group);
    write(journal, false);
    b.now = aGroup('B', { nextFlushAtMs: 9 });
    write();
    expect(restored().groups).toEqual([aGroup('B', { nextFlushAtMs: 9 })]);
  });

  it('tracks which routes have notified a resolution, until all have', () => {
    const alert = new AlertBuilder(0).alert();
    journal.partlyNotified(alert, 'a');
    write(journal, false);
    journal.partlyNotified(alert, 'b');
    write();
    const { fingerprint } = alert.labels;
    const part = { fingerprint, updatedAtMs: alert.updatedAtMs, routes: ['a', 'b'] };
    expect(restored().partlyNotified).toEqual(new Map([[fingerprint, part]]));
    journal.released([alert.labels]);
    write();
    expect(restored().partlyNotified).toEqual(new Map());
  });

  it('skips a corrupt group and logs its ID', () => {
    for (const name of ['A', 'B']) journal.changed(new Group(aGroup(name)));
    write();
    const [row] = disk.stored.groups;
    if (row !== undefined) disk.apply({ kind: 'group', row: { ...row, labels: '{' } }, 1);
    expect(restored().groups).toEqual([aGroup('B')]);
    expect(logger.lines).toMatchObject([{ level: 'error', fields: { id: 1 } }]);
  });
});

it('round-trips arbitrary labels through a group row', async () => {
  const texts = fc.dictionary(fc.string({ minLength: 1 }), fc.string({ unit: 'grapheme' }));
  await fc.assert(
    fc.property(texts, (labels) => {
      const group = aGroup('', { labels: Pairs.of(labels) });
      expect(groupOf(groupRow(1, group))).toEqual(group);
    }),
  );
});
