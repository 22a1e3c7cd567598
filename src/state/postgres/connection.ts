import pg from 'pg';
import { formatEndpoint } from '../../base/endpoint.ts';
import { CodedError, messageOf } from '../../base/errors.ts';
import { NodeClock } from '../../base/node/node-clock.ts';
import { nodeResolver } from '../../go/dns/node-resolver.ts';
import { SecureContexts } from '../../go/tls/secure-contexts.ts';
import { UNREACHABLE } from '../shared/shared-database.ts';
import { UnconfirmedCommitError } from '../write-errors.ts';
import type { DatabaseAddress, DatabaseHost } from './database-url.ts';
import { HostAddresses } from './host-addresses.ts';
import { openClient, QUERY_TIMEOUT_MS } from './open-client.ts';

const IS_WRITABLE = `SELECT current_setting('transaction_read_only') = 'off' AS is_writable`;

/**
 * The server-side timeouts end work that the client has abandoned; without them, each retry would leave a backend waiting for a
 * lock. They are local to the transaction because a pooler hands the session to other clients afterwards.
 */
const BEGIN = `BEGIN ISOLATION LEVEL READ COMMITTED; SET LOCAL statement_timeout = 2500;
SET LOCAL idle_in_transaction_session_timeout = ${QUERY_TIMEOUT_MS}; ${IS_WRITABLE}`;

/** SQLSTATE classes: data exception, integrity constraint violation, program limit exceeded. */
const DATA_ERROR = /^(?:22|23|54)/;

export type Rows = readonly Readonly<Record<string, unknown>>[];

/** Runs a statement. Without `values`, the text may hold several statements. */
export type Run = (text: string, values?: unknown[]) => Promise<Rows>;

class ReadOnlyError extends Error {}

/** Whether the server rejected the values of a statement, so that a retry would fail again. */
export function isDataError(error: unknown): boolean {
  return error instanceof pg.DatabaseError && DATA_ERROR.test(error.code ?? '');
}

/**
 * A single connection, opened on demand, that runs one transaction at a time. After a failure, or once its server is read-only, it
 * reconnects to the first writable host.
 */
export class Connection {
  readonly #address: DatabaseAddress;
  readonly #prepare: (run: Run) => Promise<void>;
  readonly #acceptsReadOnly: boolean;
  readonly #trust = new SecureContexts();
  readonly #addresses: HostAddresses;
  #client: Promise<pg.Client> | undefined;
  #queueTail: Promise<unknown> = Promise.resolve();
  /** Running and queued transactions. */
  #pending = 0;
  #isClosed = false;

  /** `prepare` runs on every new connection, each of its statements in a separate transaction. With `acceptsReadOnly`, the first host that responds is used. */
  constructor(
    address: DatabaseAddress,
    prepare: (run: Run) => Promise<void> = () => Promise.resolve(),
    { acceptsReadOnly = false } = {},
  ) {
    this.#acceptsReadOnly = acceptsReadOnly;
    this.#address = address;
    this.#prepare = prepare;
    const clock = new NodeClock();
    this.#addresses = new HostAddresses(nodeResolver(clock), clock);
  }

  run(text: string, values?: unknown[]): Promise<Rows> {
    return this.transaction((run) => run(text, values));
  }

  /** Rejects with `UnconfirmedCommitError` if the outcome is unknown. After any other error, nothing was committed. */
  transaction<T>(work: (run: Run) => Promise<T>): Promise<T> {
    this.#pending++;
    const result = this.#queueTail
      .then(() => this.#execute(work))
      // After a switchover. The work has not begun.
      .catch((error: unknown) =>
        error instanceof ReadOnlyError ? this.#execute(work) : Promise.reject(error as Error),
      )
      .finally(() => this.#pending--);
    this.#queueTail = result.catch(() => undefined);
    return result;
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#addresses.close();
    const client = this.#client;
    this.#client = undefined;
    await client?.then((each) => each.end()).catch(() => undefined);
  }

  async #execute<T>(work: (run: Run) => Promise<T>): Promise<T> {
    if (this.#isClosed) throw new CodedError('storage-closed', 'database connection closed');
    const connecting = (this.#client ??= this.#connectAndWatch());
    let client: pg.Client;
    try {
      client = await connecting;
    } catch (error) {
      // Queued transactions share this failure, instead of each waiting for its own timeout.
      if (this.#pending === 1) this.#forget(connecting);
      throw error;
    }
    try {
      return await this.#inTransaction(client, work);
    } catch (error) {
      // Isolating a rejected entry takes many attempts, which should not each cost a connection.
      const isReusable = isDataError(error) && (await tryRollback(client));
      if (!isReusable) {
        this.#forget(connecting);
        discard(client);
      }
      throw error;
    }
  }

  #forget(connecting: Promise<pg.Client>): void {
    if (this.#client === connecting) this.#client = undefined;
  }

  /** A connection that fails while idle is replaced without failing a transaction. */
  #connectAndWatch(): Promise<pg.Client> {
    const connecting = this.#connect();
    connecting.then(
      (client) => {
        const drop = (): void => {
          this.#forget(connecting);
          discard(client);
        };
        client.once('error', drop).once('end', drop);
      },
      () => undefined,
    );
    return connecting;
  }

  async #connect(): Promise<pg.Client> {
    const failures = new Set<string>();
    let code = UNREACHABLE;
    for (const host of this.#address.hosts) {
      const fail = (error: unknown): never[] => {
        if (error instanceof ReadOnlyError) code = 'storage-read-only';
        failures.add(`${formatHost(host)}: ${messageOf(error)}`);
        return [];
      };
      for (const server of await this.#serversOf(host).catch(fail)) {
        try {
          return await this.#connectTo(server);
        } catch (error) {
          fail(error);
        }
      }
    }
    throw new CodedError(code, [...failures].join('; '));
  }

  /** One entry for each address of the host. As in libpq, each gets the full `connect_timeout`. */
  async #serversOf(host: DatabaseHost): Promise<readonly DatabaseHost[]> {
    if (host.hostaddr !== undefined || host.host.startsWith('/')) return [host];
    const addresses = await this.#addresses.of(host.host, this.#address.connectTimeoutMs);
    return addresses.map((hostaddr) => ({ ...host, hostaddr }));
  }

  async #connectTo(host: DatabaseHost): Promise<pg.Client> {
    const client = await openClient(this.#address, host, this.#trust);
    try {
      this.#expectWritable(await query(client, IS_WRITABLE));
      await this.#prepare((text, values) =>
        this.#inTransaction(client, (run) => run(text, values)),
      );
      return client;
    } catch (error) {
      discard(client);
      throw error;
    }
  }

  async #inTransaction<T>(client: pg.Client, work: (run: Run) => Promise<T>): Promise<T> {
    this.#expectWritable(await query(client, BEGIN));
    const result = await work((text, values) => query(client, text, values));
    try {
      await query(client, 'COMMIT');
    } catch (error) {
      throw new UnconfirmedCommitError(error);
    }
    return result;
  }

  /** Also for reads, which would otherwise stay on a former primary and never fail. */
  #expectWritable([row]: Rows): void {
    if (row?.['is_writable'] !== true && !this.#acceptsReadOnly)
      throw new ReadOnlyError('server is read-only');
  }
}

function tryRollback(client: pg.Client): Promise<boolean> {
  return query(client, 'ROLLBACK').then(
    () => true,
    () => false,
  );
}

/** Returns the rows of the last statement. */
async function query(client: pg.Client, text: string, values?: unknown[]): Promise<Rows> {
  const results: unknown = await client.query(text, values);
  return ([results].flat().at(-1) as { rows?: Rows }).rows ?? [];
}

/** Does not wait, because an unreachable server never confirms the close. */
function discard(client: pg.Client): void {
  client.end().catch(() => undefined);
}

function formatHost({ host, port }: DatabaseHost): string {
  return host.startsWith('/') ? host : formatEndpoint({ host, port });
}
