import { execFileSync } from 'node:child_process';
import { mkdirSync, statfsSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import pg from 'pg';
import { assertIsolated } from '../support/namespaces.ts';
import { Postgres } from '../support/postgres.ts';
import type { AcceleratedServer } from './accelerated-server.ts';

/** The default of Alertmanager's Helm chart. */
const VOLUME_MIB = 50;
/** A jump is a pause. Before it notifies, a server then reads the waiting posts, and with a database its peers' messages. */
const WAIT_AFTER_PAUSE_MS = 1600;
/** The default would take 52 days to reach. */
const DATABASE_HISTORY_MIB = 24;

/** Where the server under test stores its state and history. */
export interface Stores {
  readonly flags: readonly string[];
  usedBytes(): Promise<number>;
  setHistoryWritable(isWritable: boolean): Promise<void>;
  /** Advances the clocks of the server and of its database. */
  advance(server: AcceleratedServer, ms: number): Promise<void>;
  close(): Promise<void>;
}

/** A small ext4 volume, formatted as Kubernetes does. Needs a separate mount namespace. */
export function volumeStores(directory: string): Stores {
  assertIsolated();
  // The image is in memory, so that the host's disk does not slow down each commit.
  const memory = join(directory, 'memory');
  const [image, path] = [join(memory, 'volume.img'), join(memory, 'volume')];
  mkdirSync(memory);
  execFileSync('mount', ['-t', 'tmpfs', 'tmpfs', memory]);
  mkdirSync(path);
  execFileSync('mkfs.ext4', ['-q', '-m0', image, `${VOLUME_MIB}M`]);
  execFileSync('mount', ['-o', 'loop', image, path]);
  return {
    flags: [`--storage.path=${path}`],
    usedBytes: () => {
      const { blocks, bfree, bsize } = statfsSync(path);
      return Promise.resolve((blocks - bfree) * bsize);
    },
    // Filling the volume would stop the state too.
    setHistoryWritable: (isWritable) => {
      using db = new DatabaseSync(join(path, 'tocsin/history.db'), { timeout: 60_000 });
      const [from, to] = isWritable ? ['hidden', 'firing'] : ['firing', 'hidden'];
      db.exec(`ALTER TABLE ${from} RENAME TO ${to}`);
      return Promise.resolve();
    },
    advance: async (server, ms) => {
      await server.advance(ms);
      await server.advance(WAIT_AFTER_PAUSE_MS);
    },
    close: () => Promise.resolve(void execFileSync('umount', ['--lazy', memory])),
  };
}

/** Shadows PostgreSQL's `now()`. */
const ACCELERATED_NOW = `
CREATE TABLE skipped AS SELECT 0::float8 AS ms;
CREATE FUNCTION now() RETURNS timestamptz STABLE LANGUAGE sql
  AS $$ SELECT pg_catalog.now() + ms * interval '1 ms' FROM public.skipped $$;
ALTER DATABASE postgres SET search_path = public, pg_catalog`;

/** The same volume, and a database that is down while the history is unwritable. */
export async function databaseStores(directory: string): Promise<Stores> {
  const volume = volumeStores(directory);
  const postgres = await Postgres.start();
  postgres.sql(ACCELERATED_NOW);
  const pool = new pg.Pool({ connectionString: postgres.url(), max: 1 });
  pool.on('error', () => undefined);
  let isUp = true;
  let databaseBytes = 0;
  return {
    flags: [
      ...volume.flags,
      `--storage.url=${postgres.url()}?sslmode=disable`,
      `--history.max-size=${DATABASE_HISTORY_MIB}`,
    ],
    usedBytes: async () => {
      // Autovacuum runs on real time.
      if (isUp) postgres.sql('VACUUM ANALYZE');
      if (isUp) databaseBytes = Number(postgres.sql("SELECT pg_database_size('postgres')"));
      return databaseBytes + (await volume.usedBytes());
    },
    setHistoryWritable: (isWritable) => {
      isUp = isWritable;
      return isWritable ? postgres.resume() : postgres.kill();
    },
    advance: async (server, ms) => {
      if (isUp) await pool.query('UPDATE skipped SET ms = $1', [server.skippedMs + ms]);
      await volume.advance(server, ms);
    },
    close: async () => {
      await pool.end();
      await postgres.stop();
      await volume.close();
    },
  };
}
