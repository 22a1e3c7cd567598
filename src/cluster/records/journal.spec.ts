import { beforeEach, describe, expect, it } from '@jest/globals';
import { ClockScheduler } from '../../base/scheduler.ts';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { MemoryLogger } from '../../base/testing/memory-logger.ts';
import { stub } from '../../base/testing/stub.ts';
import { ChangeQueue } from '../../state/change-queue.ts';
import type { RecordKind } from '../../state/records/record-kind.ts';
import type { RecordJournal } from '../../state/records/records.ts';
import { changeKey, type SharedChange } from '../../state/shared/shared-change.ts';
import type { Storage } from '../../state/storage.ts';
import { MemoryDisk, MemoryStore } from '../../state/testing/memory-store.ts';
import { createJournal } from './journal.ts';
import { aNote, type Note, NOTE_KIND } from './testing/note-kind.ts';

let clock: ManualClock;
let disk: MemoryDisk;
let inDatabase: string[];
let isUnreachable: boolean;

beforeEach(() => {
  clock = new ManualClock();
  disk = new MemoryDisk();
  inDatabase = [];
  isUnreachable = false;
});

function open(durability: RecordKind<Note>['durability']): RecordJournal<Note> {
  const store = new MemoryStore({ disk, clock, commitMs: () => 0 });
  const queue = new ChangeQueue(
    stub<Storage>({ store, opening: {} }),
    new ClockScheduler(clock, new MemoryLogger()),
    clock,
    new MemoryLogger(),
  );
  queue.start();
  const writeBehind = (changes: readonly SharedChange[]): void => {
    if (!isUnreachable) inDatabase.push(...changes.map(changeKey));
  };
  const write = async (changes: readonly SharedChange[]): Promise<boolean> => {
    writeBehind(changes);
    return !isUnreachable;
  };
  return createJournal({ ...NOTE_KIND, durability }, queue, { write, writeBehind });
}

const onDisk = (): string[] => disk.stored.records.map(({ id }) => id);

describe('a journal with a shared database', () => {
  it.each([
    ['database', false, true],
    ['database', true, false],
    ['disk', false, true],
    ['disk', true, true],
  ] as const)(
    'saves a kind with %s durability to disk (outage: %s; durable: %s)',
    async (durability, isOutage, isDurable) => {
      isUnreachable = isOutage;
      const saved = open(durability)
        .save([aNote('one')])
        .then((result) => [result, inDatabase, onDisk()]);
      await clock.advance(10);
      expect(await saved).toEqual([isDurable, isOutage ? [] : ['note one'], ['one']]);
    },
  );

  it('writes a record from a peer to both', async () => {
    open('database').keep(aNote('one'));
    await clock.advance(10);
    expect([inDatabase, onDisk()]).toEqual([['note one'], ['one']]);
  });

  it('writes a deferred record to disk with the next commit, or within a second', async () => {
    const journal = open('disk');
    await clock.advance(10);
    journal.defer(aNote('one'));
    await clock.advance(500);
    expect([inDatabase, onDisk()]).toEqual([['note one'], []]);
    journal.keep(aNote('two'));
    await clock.advance(10);
    expect(onDisk()).toEqual(['one', 'two']);
    journal.defer(aNote('three'));
    await clock.advance(1000);
    expect(onDisk()).toContain('three');
  });
});
