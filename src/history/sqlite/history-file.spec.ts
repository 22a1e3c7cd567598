import { mkdtempSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { did, EVERY_AUDIT } from '../testing/events.ts';
import { HistoryFile, type Notice } from './history-file.ts';

let directory: string;
let path: string;
let nowMs: number;
let file: HistoryFile;
let notices: Notice[];
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'tocsin-history-'));
  path = join(directory, 'history.db');
  nowMs = 0;
  notices = [];
  const limits = { retentionMs: 1e9, maxBytes: 1e9, maxFlushes: 10 };
  file = new HistoryFile({ path, limits }, { now: () => nowMs, monotonic: () => nowMs }, (notice) =>
    notices.push(notice),
  );
});
afterEach(() => {
  file.close();
  rmSync(directory, { recursive: true, force: true });
});

function append(): boolean {
  return file.append({ index: 0, events: [did('ack', ++nowMs)] }).isNew;
}

it('rejects a batch whose first part went to an earlier thread', () => {
  expect(() => file.append({ index: 1, events: [] })).toThrow('history batch incomplete');
});

it('discards the parts of an abandoned batch', () => {
  file.add({ index: 0, events: [did('abandoned', ++nowMs)] });
  file.add({ index: 0, events: [did('first', ++nowMs)] });
  file.append({ index: 1, events: [did('last', ++nowMs)] });
  const filters = { by: undefined, actions: undefined, target: undefined };
  const { rows } = file.audit({
    ...filters,
    fromMs: 0,
    toMs: nowMs + 1,
    before: undefined,
    limit: 10,
  });
  expect(rows).toHaveLength(2);
});

it('keeps the first copy of a corrupt file and the latest two', () => {
  for (let round = 0; round < 5; round++) {
    writeFileSync(path, 'corrupt'.repeat(1000));
    expect(append()).toBe(true);
    file.close();
  }
  const copies = readdirSync(directory).filter((name) => name.endsWith('Z'));
  expect(copies.sort()).toEqual(
    [1, 4, 5].map((ms) => `history.db.damaged-1970-01-01T00:00:00.00${ms}Z`),
  );
});

it('writes and reads while an index cannot be built, and builds it later', () => {
  append();
  file.close();
  using db = new DatabaseSync(path);
  db.exec('DROP INDEX firing_span; CREATE TABLE firing_span(blocks_the_name)');
  append();
  append();
  expect(file.audit(EVERY_AUDIT).rows).toHaveLength(3);
  expect(notices).toMatchObject([{ kind: 'unindexed' }]);
  db.exec('DROP TABLE firing_span');
  nowMs += 600_000;
  append();
  expect(db.prepare("SELECT type FROM sqlite_schema WHERE name = 'firing_span'").get()).toEqual({
    type: 'index',
  });
});

it('continues in a new file if its own is moved away, and reports the gap', () => {
  expect([append(), append()]).toEqual([true, false]);
  renameSync(path, join(directory, 'moved'));
  expect(append()).toBe(true);
  file.close();
  expect(file.audit(EVERY_AUDIT).rows).toMatchObject([{ atMs: 3 }]);
});
