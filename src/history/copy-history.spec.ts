import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { expect, it } from '@jest/globals';
import { copyContract } from '../../test/support/history-copy-contract.ts';
import { copyHistory } from './copy-history.ts';
import { FileTables } from './sqlite/file-tables.ts';
import { openFile } from './testing/engines.ts';

copyContract('from one SQLite file to another', openFile, openFile);

it('refuses to read or write a file of a newer release', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'tocsin-history-'));
  const path = join(directory, 'history.db');
  const db = new DatabaseSync(path);
  db.exec('CREATE TABLE audit(id); PRAGMA user_version = 99');
  db.close();
  const [later, none] = [new FileTables(path), new FileTables(join(directory, 'none.db'))];
  const row = { id: 1, at: 1, who: '', action: '', target: '', detail: '' };
  const reason = `${path}: written by a newer release; use that release to copy it`;
  await expect(copyHistory(later, none, () => undefined)).rejects.toThrow(reason);
  await expect(later.add('audit', [row])).rejects.toThrow(reason);
  await later.close();
  rmSync(directory, { recursive: true });
});
