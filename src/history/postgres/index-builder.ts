import type pg from 'pg';
import type { Clock } from '../../base/clock.ts';
import { messageOf } from '../../base/errors.ts';
import type { Logger } from '../../base/logger.ts';
import { SecureContexts } from '../../go/tls/secure-contexts.ts';
import type { Connection } from '../../state/postgres/connection.ts';
import type { DatabaseAddress } from '../../state/postgres/database-url.ts';
import { openClient } from '../../state/postgres/open-client.ts';
import { hasIndexSql, OPTIONAL_INDEXES } from './schema.ts';

const RETRY_MS = 600_000;
/** Replaces the driver's timeout, which cannot be disabled for one statement. */
const BUILD_TIMEOUT_MS = 86_400_000;
/** Advisory lock of the replica that builds. Two concurrent builds on a table would deadlock. */
const BUILD_LOCK = 7_276_240_094;

const MISSING = `SELECT name FROM unnest($1::text[]) name WHERE NOT ${hasIndexSql('name')}`;
const NAMES = Object.keys(OPTIONAL_INDEXES);

/** Builds the missing optional indexes in the background, on a separate connection and without blocking writes. */
export class IndexBuilder {
  readonly #address: DatabaseAddress;
  readonly #connection: Pick<Connection, 'run'>;
  readonly #clock: Pick<Clock, 'monotonic'>;
  readonly #logger: Logger;
  /** Infinite during an attempt, and once the indexes exist. */
  #nextAttemptMs = -Infinity;
  #client: pg.Client | undefined;
  #lastError: string | undefined;
  #isClosed = false;

  constructor(
    address: DatabaseAddress,
    connection: Pick<Connection, 'run'>,
    clock: Pick<Clock, 'monotonic'>,
    logger: Logger,
  ) {
    this.#address = address;
    this.#connection = connection;
    this.#clock = clock;
    this.#logger = logger;
  }

  /** Starts an attempt if one is due. Call it after a write, which shows that the database is reachable. */
  startIfDue(): void {
    if (this.#clock.monotonic() < this.#nextAttemptMs) return;
    this.#nextAttemptMs = Infinity;
    void this.#attempt();
  }

  /** Does not wait for a build. The server finishes it, or the next attempt replaces the invalid index. */
  close(): void {
    this.#isClosed = true;
    this.#disconnect();
  }

  async #attempt(): Promise<void> {
    // A database that fails this check fails the writes too, which report it.
    const missing = await this.#connection.run(MISSING, [NAMES]).catch(() => undefined);
    if (missing?.length === 0) return;
    try {
      if (missing !== undefined) await this.#build();
    } catch (error) {
      const err = messageOf(error);
      if (!this.#isClosed && err !== this.#lastError)
        this.#logger.warn('failed to build history indexes; queries are slower', { err: error });
      this.#lastError = err;
    }
    this.#disconnect();
    this.#nextAttemptMs = this.#clock.monotonic() + RETRY_MS;
  }

  async #build(): Promise<void> {
    const client = await this.#connect();
    const run = async (
      text: string,
      values: unknown[] = [],
    ): Promise<Record<string, unknown>[]> => {
      const config = { text, values, query_timeout: BUILD_TIMEOUT_MS };
      return (await client.query<Record<string, unknown>>(config)).rows;
    };
    const [lock] = await run(`SELECT pg_try_advisory_lock(${BUILD_LOCK}) AS is_held`);
    if (lock?.['is_held'] !== true) return;
    try {
      for (const [name, definition] of Object.entries(OPTIONAL_INDEXES)) {
        if ((await run(MISSING, [[name]])).length === 0) continue;
        // An interrupted build leaves an invalid index.
        await run(`DROP INDEX CONCURRENTLY IF EXISTS tocsin.${name}`);
        await run(`CREATE INDEX CONCURRENTLY ${name} ON ${definition}`);
        this.#logger.info('history index built', { index: name });
      }
    } finally {
      // A pooler keeps the session, and its lock, after the client has disconnected.
      await run(`SELECT pg_advisory_unlock(${BUILD_LOCK})`).catch(() => undefined);
    }
  }

  /** Connects to the first writable host. `Connection` runs only short transactions, and a concurrent build needs none. */
  async #connect(): Promise<pg.Client> {
    let failure: unknown = new Error('no writable server');
    for (const host of this.#address.hosts) {
      try {
        const client = await openClient(this.#address, host, new SecureContexts());
        this.#client = client;
        const { rowCount } = await client.query('SELECT WHERE NOT pg_is_in_recovery()');
        if (rowCount === 1 && !this.#isClosed) return client;
      } catch (error) {
        failure = error;
      }
      this.#disconnect();
    }
    throw failure;
  }

  #disconnect(): void {
    this.#client?.end().catch(() => undefined);
    this.#client = undefined;
  }
}
