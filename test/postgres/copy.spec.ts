import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import type { Acknowledgement } from '../../src/on-call/acknowledgements/acknowledgement.ts';
import { ACKNOWLEDGEMENT_KIND } from '../../src/on-call/acknowledgements/acknowledgement-kind.ts';
import { copyState } from '../../src/app/copy-state.ts';
import { ReplacedFile } from '../../src/base/node/replaced-file.ts';
import { MemoryLogger } from '../../src/base/testing/memory-logger.ts';
import { runTestCli } from '../../src/cli/testing/run-cli.ts';
import { SqliteHistory, historyFile } from '../../src/history/sqlite/sqlite-history.ts';
import { did, EVERY_AUDIT, EVERY_FLUSH, fires, flushed } from '../../src/history/testing/events.ts';
import { aNotification, aSilence } from '../../src/state/testing/changes.ts';
import { openTestState, takeAll } from '../../src/state/testing/open-test-state.ts';
import { Postgres } from '../support/postgres.ts';
import { withPostgres } from '../support/with-postgres.ts';

jest.setTimeout(60_000);

const ACKNOWLEDGEMENT: Acknowledgement = {
  id: 'ack',
  alerts: ['00000000000000ff'],
  firedBeforeMs: 5,
  by: 'Zoë',
  via: 'page',
  comment: '',
  atMs: 5,
  changedAtMs: 5,
};

withPostgres(() => {
  let postgres: Postgres;
  let directory: string;
  const path = (name: string): string => join(directory, name);

  const historyOf = (name: string): SqliteHistory =>
    new SqliteHistory(
      {
        path: historyFile(path(name)),
        limits: { retentionMs: Infinity, maxBytes: 2 ** 30, maxFlushes: 100 },
        sliceMs: Infinity,
      },
      new MemoryLogger(),
    );

  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), 'tocsin-copy-'));
    postgres = await Postgres.start();
    const { store } = await openTestState(path('old'));
    const silences = Array.from({ length: 1200 }, (_, i) => aSilence(`s${i}`));
    const changes = silences.map((record) => ({ kind: 'silence', record }) as const);
    await store.commit([
      changes,
      [
        { kind: 'notification', record: aNotification('g') },
        { kind: 'alive', atMs: 5 },
      ],
    ]);
    await store.close();
    // As release ac3e5e2 stores it.
    const file = new ReplacedFile(join(path('old'), 'tocsin', 'acknowledgements'));
    await file.write(`${Buffer.from(ACKNOWLEDGEMENT_KIND.encode(ACKNOWLEDGEMENT)).toString()}\n`);
    const history = historyOf('old');
    await history.append([[fires(1, 5), flushed('a', 6, [1]), did('reload', 7)]]);
    await history.close();
  });
  afterAll(async () => {
    await postgres.stop();
    rmSync(directory, { recursive: true });
  });

  const copy = async (from: string, to: string): Promise<string> => {
    const args = ['state', 'copy', `--from=${from}`, `--to=${to}`];
    const { code, out, err } = await runTestCli(args, { copyState });
    return `${code} ${err}${out}`.trim();
  };

  describe('tocsin state copy', () => {
    it('copies a store to a database and back without changes', async () => {
      const url = postgres.url('moved');
      const all = `0 Found 1202 records; copied 1202
Found 3 history entries; copied 3`;
      expect(await copy(path('old'), url)).toBe(all);
      expect(await copy(url, path('new'))).toBe(all);
      const { opening, store } = await openTestState(path('new'));
      const { silences, notifications, records } = takeAll(opening);
      await store.close();
      expect(silences).toHaveLength(1200);
      expect(silences.find(({ id }) => id === 's7')).toEqual(aSilence('s7'));
      expect(notifications).toEqual([aNotification('g')]);
      expect(records.map(({ body }) => ACKNOWLEDGEMENT_KIND.decode(body))).toEqual([
        ACKNOWLEDGEMENT,
      ]);
      expect(postgres.sql('SELECT count(*) FROM tocsin.replica', 'moved')).toBe('0');
      const history = historyOf('new');
      expect((await history.flushes(EVERY_FLUSH)).rows).toMatchObject([
        { groupId: 'a', alerts: [{ labels: '{"alertname":"A1"}' }] },
      ]);
      expect((await history.audit(EVERY_AUDIT)).rows).toMatchObject([{ action: 'reload' }]);
      await history.close();
    });

    it('keeps newer records in the destination', async () => {
      const url = postgres.url('later');
      const { store } = await openTestState(path('later'));
      const record = aSilence('s7', { updatedAtNs: 1_700_000_000_123_456_790n, comment: 'later' });
      await store.commit([[{ kind: 'silence', record }]]);
      await store.close();
      expect(await copy(path('later'), url)).toContain('copied 1\n');
      expect(await copy(path('old'), url)).toContain('copied 1201\n');
      expect(await copy(url, path('old'))).toContain('copied 1\n');
    });

    it('rejects a directory that is in use or empty', async () => {
      const { store } = await openTestState(path('open'));
      expect(await copy(path('old'), path('open'))).toContain('1 tocsin: error');
      await store.close();
      expect(await copy(path('nothing'), path('open'))).toContain('state store not found');
    });

    it('reports an unreachable database', async () => {
      const error = '127.0.0.1:1: connect ECONNREFUSED';
      expect(await copy('postgres://me@127.0.0.1:1/d', path('new'))).toContain(error);
    });
  });
});
