import {
  chmodSync,
  chownSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { MemoryLogger } from '../base/testing/memory-logger.ts';
import { encodeMeshSilence } from './records/wire/mesh-silence.ts';
import { writeStream } from './records/wire/stream.ts';
import { readAlertmanagerFiles, replaceFile } from './alertmanager-files.ts';
import { exportState } from './export-state.ts';
import { type AlertmanagerImport, importAlertmanagerFiles } from './import-alertmanager.ts';
import { msToNs, type SilenceRecord } from './records/records.ts';
import { aSilence } from './testing/changes.ts';
import { openTestState } from './testing/open-test-state.ts';

const golden = JSON.parse(
  readFileSync(new URL('./records/wire/wire-golden.json', import.meta.url), 'utf8'),
) as Readonly<Record<string, string>>;

const unread = (what: string): never => {
  throw new Error(what);
};

let directory: string;
let logger: MemoryLogger;
let numbers: Map<string, number>;
beforeEach(() => {
  numbers = new Map();
  logger = new MemoryLogger();
  directory = mkdtempSync(join(tmpdir(), 'tocsin-files-'));
});
afterEach(() => rmSync(directory, { recursive: true, force: true }));

const LAST_ALIVE_MS = Date.parse('2026-03-02T02:00:00Z');

/** Imports as a startup does, and stores the markers. */
function start(isSalvaged = false): AlertmanagerImport {
  const lives = [{ id: 1, beganMs: 0, aliveMs: LAST_ALIVE_MS, isClosed: true }];
  const found = importAlertmanagerFiles({ directory, numbers, lives, isSalvaged }, logger);
  for (const [name, value] of found.markers) numbers.set(name, value);
  return found;
}

function putFiles(release: '25' | '34'): void {
  for (const name of ['silences', 'nflog'])
    writeFileSync(join(directory, name), Buffer.from(golden[`${name}${release}`] ?? '', 'hex'));
}

describe.each(['25', '34'] as const)('the data directory of Alertmanager 0.%s', (release) => {
  it('is imported once and exported unchanged', async () => {
    putFiles(release);
    const found = start();
    expect(found.silences.length).toBeGreaterThan(0);
    expect(found.log.length).toBeGreaterThan(0);
    expect(start()).toEqual({ silences: [], log: [], rewritten: [], markers: found.markers });

    const { store } = await openTestState(directory);
    await store.commit([
      found.silences.map((record) => ({ kind: 'silence', record })),
      found.log.map((record) => ({ kind: 'notification', record })),
    ]);
    const to = mkdtempSync(join(directory, 'out-'));
    // The server is still running.
    const counts = await exportState({ from: directory, to, force: false, unread });
    expect(counts).toEqual({
      silences: found.silences.length,
      log: found.log.length,
      hasAccessControl: false,
    });
    const before = readAlertmanagerFiles(directory);
    const after = readAlertmanagerFiles(to);
    expect(new Set(after.silences)).toEqual(new Set(before.silences));
    expect(new Set(after.log)).toEqual(new Set(before.log));
    expect(readdirSync(to).sort()).toEqual(['nflog', 'silences']);
    await expect(exportState({ from: directory, to, force: false, unread })).rejects.toThrow(
      '--force overwrites it',
    );
    await exportState({ from: directory, to, force: true, unread });
    await store.close();
  });
});

it('imports a truncated file up to the truncation, and logs the file and offset', () => {
  putFiles('34');
  const file = join(directory, 'silences');
  const whole = readFileSync(file);
  const first = readAlertmanagerFiles(directory).silences.slice(0, 1);
  const oneLength = writeStream(first.map(encodeMeshSilence)).length;
  writeFileSync(file, whole.subarray(0, oneLength + 10));
  expect(start().silences).toEqual(first);
  const [line] = logger.lines.filter(({ level }) => level === 'error');
  expect(line?.fields['err']).toMatch(`${file}: at byte ${oneLength}: truncated message: `);
  expect(readFileSync(file).length).toBe(oneLength + 10);
});

describe('after the first import', () => {
  const NOW_NS = msToNs(LAST_ALIVE_MS);
  const [before, after] = [NOW_NS - 10n ** 9n, NOW_NS + 10n ** 9n].map((updatedAtNs, i) =>
    aSilence(`${i}`, { updatedAtNs }),
  ) as [SilenceRecord, SilenceRecord];
  const putSilences = (...records: readonly SilenceRecord[]): void =>
    writeFileSync(join(directory, 'silences'), writeStream(records.map(encodeMeshSilence)));
  const importedIds = (isSalvaged = false): string[] =>
    start(isSalvaged).silences.map(({ id }) => id);

  it('a file is imported again only if its own content has changed', () => {
    putFiles('34');
    putSilences(before);
    expect(importedIds()).toEqual([before.id]);
    rmSync(join(directory, 'silences'));
    expect(importedIds()).toEqual([]);
    putFiles('25');
    putSilences(before);
    expect(importedIds()).toEqual([]);
    putSilences(before, after);
    expect(importedIds()).toEqual([before.id, after.id]);
  });

  it('an export into the same directory is imported only into a new store', async () => {
    start();
    const { store } = await openTestState(directory);
    await store.commit([[{ kind: 'silence', record: before }]]);
    await store.close();
    await exportState({ from: directory, to: directory, force: false, unread });
    expect(importedIds()).toEqual([]);
    numbers.clear();
    expect(importedIds()).toEqual([before.id]);
  });

  it('by a release without checksums, only the records written since it last ran are imported', () => {
    numbers.set('imported', 1);
    putSilences(before, after);
    expect(importedIds()).toEqual([after.id]);
    expect(importedIds()).toEqual([]);
  });

  it('the loss of the checksums to corruption does not import old records again', () => {
    putSilences(before, after);
    expect(importedIds(true)).toEqual([after.id]);
  });

  it.each(['missing', 'unreadable'])('a file that was %s is imported whole', (state) => {
    if (state === 'unreadable') mkdirSync(join(directory, 'silences'));
    expect(importedIds()).toEqual([]);
    expect(logger.lines).toHaveLength(state === 'unreadable' ? 1 : 0);
    rmSync(join(directory, 'silences'), { recursive: true, force: true });
    putSilences(before);
    expect(importedIds()).toEqual([before.id]);
  });
});

it('fails to export from a directory without a store', async () => {
  const to = join(directory, 'out');
  const attempt = exportState({ from: directory, to, force: false, unread });
  await expect(attempt).rejects.toThrow('state store not found');
});

describe('replaceFile', () => {
  it('keeps a mode that the umask would restrict', async () => {
    const file = join(directory, 'silences');
    writeFileSync(file, 'old');
    chmodSync(file, 0o666);
    await replaceFile(file, Buffer.from('new'));
    expect([readFileSync(file, 'utf8'), statSync(file).mode & 0o777]).toEqual(['new', 0o666]);
  });

  (process.getuid?.() === 0 ? it : it.skip)("keeps another user's file theirs", async () => {
    const file = join(directory, 'silences');
    writeFileSync(file, 'old');
    chownSync(file, 1234, 5678);
    await replaceFile(file, Buffer.from('new'));
    expect(statSync(file)).toMatchObject({ uid: 1234, gid: 5678 });
  });
});
