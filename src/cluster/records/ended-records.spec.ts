import { expect, it } from '@jest/globals';
import { HOUR_MS } from '../../base/duration.ts';
import { MemoryLogger } from '../../base/testing/memory-logger.ts';
import { msToNs } from '../../state/records/records.ts';
import { EndedRecords } from './ended-records.ts';
import { RecordCollection } from './record-collection.ts';
import { aNote, type Note, NOTE_KIND } from './testing/note-kind.ts';

const NOW = 10 * HOUR_MS;

const ended = (id: string, hour: number): Note => aNote(id, hour * HOUR_MS, 'ended');
const open = (id: string, hour: number): Note => aNote(id, hour * HOUR_MS, 'open');
const idsOf = (notes: RecordCollection<Note>): string[] =>
  Array.from(notes.values(), ({ id }) => id);

/** Two kinds that share the space of two ended records. */
function setUp() {
  const logger = new MemoryLogger();
  const share = new EndedRecords(200, logger);
  const removed: string[] = [];
  const journal = {
    save: () => Promise.resolve(true),
    keep: () => undefined,
    remove: (keys: readonly string[]) => void removed.push(...keys),
  };
  const rule = { isEnded: ({ text }: Note) => text === 'ended', bytesOf: () => 100 };
  const collection = (name: string): RecordCollection<Note> => {
    const kind = { ...NOTE_KIND, name, versionNs: ({ version }: Note) => msToNs(version) };
    return new RecordCollection(kind, journal, () => undefined, { rule, share });
  };
  return { notes: collection('note'), memos: collection('memo'), share, removed, logger };
}

it('deletes the oldest ended records of all kinds, and logs and counts that', () => {
  const { notes, memos, share, removed, logger } = setUp();
  notes.restore([open('open', 0), ended('a', 1), ended('c', 3), ended('d', 4)], NOW);
  memos.restore([ended('b', 2)], NOW);
  expect(removed).toEqual([]);
  notes.collect(NOW);
  expect([idsOf(notes), idsOf(memos), removed]).toEqual([['open', 'c', 'd'], [], ['a', 'b']]);
  expect(Object.fromEntries(share.deletedByKind)).toEqual({ note: 1, memo: 1 });
  expect(logger.lines).toMatchObject([{ level: 'warn', fields: { share: 'endedRecords' } }]);
});

it('keeps the records of the last hour, however many they are', () => {
  const { notes } = setUp();
  for (const id of ['a', 'b', 'c']) notes.put(ended(id, 9.5), NOW);
  notes.collect(NOW);
  expect(notes.size).toBe(3);
});

it('does not take a deleted record back from a peer, but merges an old one that is open or ends a known one', () => {
  const { notes } = setUp();
  notes.restore([open('known', 0), ended('a', 2), ended('b', 3), ended('c', 4)], NOW);
  notes.collect(NOW);
  const received = [ended('a', 2), open('unknown', 1), ended('known', 1)];
  expect(received.map((note) => notes.merge(note, NOW))).toEqual([false, true, true]);
});
