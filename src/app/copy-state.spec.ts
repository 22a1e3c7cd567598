import { mkdtempSync, readdirSync, rmSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { ID_ANNOTATION } from '../alerts/source-identity.ts';
import { pageAlert } from '../alerts/sources/manual-page.ts';
import { MemoryLogger } from '../base/testing/memory-logger.ts';
import { runTestCli } from '../cli/testing/run-cli.ts';
import { historyFile, SqliteHistory } from '../history/sqlite/sqlite-history.ts';
import { did } from '../history/testing/events.ts';
import { encodeAlertmanagerFiles, writeAlertmanagerFiles } from '../state/alertmanager-files.ts';
import type { AlertRow } from '../state/change.ts';
import { readRecords } from '../state/export-state.ts';
import { importAlertmanagerFiles } from '../state/import-alertmanager.ts';
import { readLiveAlerts } from '../state/sqlite/read-store.ts';
import { stateDirectory, stateFile } from '../state/state-files.ts';
import { anAlert, aSilence } from '../state/testing/changes.ts';
import { openTestState } from '../state/testing/open-test-state.ts';
import { copyState } from './copy-state.ts';

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'tocsin-copy-'));
});
afterEach(() => rmSync(root, { recursive: true }));

const path = (name: string): string => join(root, name);

/** Leaves the directory as a server with these silences would, and adds audit entries. */
async function serve(
  name: string,
  versions: Record<string, bigint>,
  ...actions: string[]
): Promise<void> {
  const { store } = await openTestState(path(name));
  const silences = Object.entries(versions).map(
    ([id, updatedAtNs]) => ({ kind: 'silence', record: aSilence(id, { updatedAtNs }) }) as const,
  );
  await store.commit([[{ kind: 'cleared' }, { kind: 'alive', atMs: 1 }, ...silences]]);
  await store.close();
  if (actions.length === 0) return;
  const limits = { retentionMs: Infinity, maxBytes: 2 ** 30, maxFlushes: 100 };
  const options = { path: historyFile(path(name)), limits, sliceMs: Infinity };
  const history = new SqliteHistory(options, new MemoryLogger());
  await history.append([actions.map((action) => did(action, 7))]);
  await history.close();
}

async function copy(from: string, to: string): Promise<string> {
  const args = ['state', 'copy', `--from=${path(from)}`, `--to=${path(to)}`];
  const { out, err } = await runTestCli(args, { copyState });
  return err + out;
}

function silencesOf(name: string): string[] {
  return Array.from(readRecords(path(name), () => undefined).silences, ({ id }) => id).sort();
}

describe('a backup', () => {
  it('replaces the previous one, so that a deleted silence stays deleted', async () => {
    await serve('data', { kept: 1n, deleted: 1n }, 'old');
    await copy('data', 'backup');
    rmSync(historyFile(path('data')));
    await serve('data', { kept: 1n }, 'new');
    await copy('data', 'backup');
    expect(await copy('backup', 'restored')).toContain('Found 1 history entries');
    expect(silencesOf('restored')).toEqual(['kept']);
  });

  it('of a server with history but no records can be restored', async () => {
    await serve('data', {}, 'reload');
    await copy('data', 'backup');
    expect(await copy('backup', 'restored')).toBe(
      'Found 0 records; copied 0\nFound 1 history entries; copied 1\n',
    );
  });

  it('that fails leaves the previous one intact, or none', async () => {
    await serve('data', { first: 1n }, 'reload');
    await copy('data', 'backup');
    await serve('data', { second: 1n });
    writeFileSync(historyFile(path('data')), 'not a database');
    expect(await copy('data', 'backup')).toContain('tocsin: error');
    expect(await copy('backup', 'restored')).toContain('Found 1 history entries');
    expect(silencesOf('restored')).toEqual(['first']);
    expect(readdirSync(stateDirectory(path('backup')))).not.toContain('partial');

    await copy('data', 'other');
    expect(await copy('other', 'restored')).toContain('state store not found');
  });

  const halve = (file: string): void => truncateSync(file, statSync(file).size / 2);
  it.each([
    ['without history.db', historyFile, rmSync, 'incomplete backup'],
    ['with a part of history.db', historyFile, halve, 'incomplete backup'],
    ['without state.db', stateFile, rmSync, 'state store not found'],
    ['with a part of state.db', stateFile, halve, 'is corrupt'],
  ])('%s is rejected before anything is restored', async (_name, fileOf, damage, error) => {
    await serve('data', { a: 1n }, 'reload');
    await copy('data', 'backup');
    damage(fileOf(path('backup')));
    expect(await copy('backup', 'restored')).toContain(error);
    expect(readdirSync(root)).not.toContain('restored');
  });

  it('can be taken of a restored server whose history has changed', async () => {
    await serve('data', { a: 1n }, 'reload');
    await copy('data', 'restored');
    await serve('restored', { a: 1n }, 'x'.repeat(100_000));
    expect(await copy('restored', 'backup')).toContain('Found 2 history entries');
  });
});

describe('a restore', () => {
  it("into a server's directory merges, and reports how many newer records it keeps", async () => {
    await serve('backup', { changed: 1n, same: 1n, outdated: 2n, lost: 1n });
    await serve('data', { changed: 2n, same: 1n, outdated: 1n, added: 1n });
    const restored = await copy('backup', 'data');
    expect(restored).toContain('Found 4 records; copied 2\n');
    expect(restored).toContain('Kept 1 newer record in the destination.');
    expect(silencesOf('data')).toEqual(['added', 'changed', 'lost', 'outdated', 'same']);
  });

  it('keeps the history of a server that has lost its state.db', async () => {
    await serve('backup', { a: 1n });
    await serve('data', {}, 'reload');
    rmSync(stateFile(path('data')));
    await copy('backup', 'data');
    expect(await copy('data', 'other')).toMatch(/Found 1 records.*Found 1 history entries/s);
  });

  it("is not followed by an import of Alertmanager's old files", async () => {
    await serve('backup', { a: 1n });
    await serve('data', {});
    await writeAlertmanagerFiles(path('data'), encodeAlertmanagerFiles([aSilence('expired')], []));
    rmSync(stateDirectory(path('data')), { recursive: true });
    await copy('backup', 'data');
    const stored = readRecords(path('data'), () => undefined);
    const options = { ...stored, directory: path('data'), isSalvaged: false };
    expect(importAlertmanagerFiles(options, new MemoryLogger()).silences).toEqual([]);
  });
});

describe('a manual page', () => {
  const { identity } = pageAlert({ schedule: 'ops', id: '1', message: 'Down', by: 'ann' }, {});
  const rowOf = (id: number, alertname: string, source?: string): AlertRow => ({
    ...anAlert(id).row,
    labels: JSON.stringify({ alertname }),
    annotations: JSON.stringify({ [ID_ANNOTATION]: source }),
  });
  const page = rowOf(1, 'ManualPage', identity);
  const [beforePageMs, afterPageMs] = [page.times.starts - 1, page.times.starts + 1];

  async function run(name: string, atMs: number, ...rows: AlertRow[]): Promise<void> {
    const { store } = await openTestState(path(name));
    const alerts = rows.map((row) => ({ kind: 'alert', row }) as const);
    await store.commit([[{ kind: 'cleared' }, { kind: 'alive', atMs }, ...alerts]]);
    await store.close();
  }

  const alertsOf = (name: string): AlertRow[] => [...readLiveAlerts(stateFile(path(name)))];

  beforeEach(async () => {
    await run('data', beforePageMs, page, rowOf(2, 'Resent'), rowOf(3, 'Zabbix', 'zabbix/id/9'));
    await copy('data', 'backup');
  });

  it('is the only alert that is restored', async () => {
    await copy('backup', 'restored');
    expect(alertsOf('restored')).toMatchObject([page]);
  });

  it('is added once to a server that has started on an empty disk since', async () => {
    const other = rowOf(page.id, 'Other');
    await run('replacement', afterPageMs, other);
    await copy('backup', 'replacement');
    await copy('backup', 'replacement');
    expect(alertsOf('replacement')).toMatchObject([other, { ...page, id: 2 }]);
  });

  it('stays resolved if the server has resolved it since the backup', async () => {
    await run('data', afterPageMs);
    await copy('backup', 'data');
    expect(alertsOf('data')).toEqual([]);
  });

  it('that is unreadable does not prevent a backup', async () => {
    {
      using db = new DatabaseSync(stateFile(path('data')));
      db.exec("UPDATE alert SET annotations = annotations || '}' WHERE id = 1");
    }
    expect(await copy('data', 'backup')).toMatch(/warning: .*manual pages.*Found 0 records/s);
  });
});
