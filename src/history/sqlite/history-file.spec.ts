import { mkdtempSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { did, EVERY_AUDIT } from '../testing/events.ts';
import { HistoryFile } from './history-file.ts';

let directory: string;
let path: string;
let nowMs: number;
let file: HistoryFile;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'tocsin-history-'));
  path = join(directory, 'history.db');
  nowMs = 0;
  const limits = { retentionMs: 1e9, maxBytes: 1e9, maxFlushes: 10 };
  file = new HistoryFile(
    { path, limits },
    { now: () => nowMs, monotonic: () => 0 },
    () => undefined,
  );
});
afterEach(() => {
  file.close();
  rmSync(directory, { recursive: true, force: true });
});

function append(): boolean {
  file.begin();
  file.add([did('ack', ++nowMs)]);
  return file.append().isNew;
}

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

it('continues in a new file if its own is moved away, and reports the gap', () => {
  expect([append(), append()]).toEqual([true, false]);
  renameSync(path, join(directory, 'moved'));
  expect(append()).toBe(true);
  file.close();
  expect(file.audit(EVERY_AUDIT).rows).toMatchObject([{ atMs: 3 }]);
});
