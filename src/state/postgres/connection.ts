import type { ConnectionOptions } from 'node:tls';
import pg from 'pg';
import { formatEndpoint } from '../../base/endpoint.ts';
import { CodedError, messageOf } from '../../base/errors.ts';
import { SystemTrust } from '../../base/node/system-trust.ts';
import type { DatabaseAddress, DatabaseHost } from './database-url.ts';
import { tlsOf, tlsReason } from './tls.ts';

/** How long a statement may take; a network that says nothing would hold it for ever. */
const STATEMENT_MS = 3000;
/**
 * Has the server end what nobody waits for any more: each try would leave a connection behind that waits for a lock. For one
 * transaction alone, as whatever shares connections gives them to others afterwards.
 */
const BEGIN = `BEGIN; SET LOCAL statement_timeout = 2500; SET LOCAL idle_in_transaction_session_timeout = ${STATEMENT_MS}`;

/** What a statement answers: each row by the names of its columns. */
export type Rows = readonly Readonly<Record<string, unknown>>[];

/** Runs a statement. Without values there may be several in a text: they are one transaction. */
export type Run = (text: string, values?: unknown[]) => Promise<Rows>;

/** Several servers may share an address; one of them takes writes. */
const TAKES_WRITES = `SELECT current_setting('transaction_read_only') = 'off' AS is_primary`;

/**
 * One connection, made when it is needed. After any error it is another one, to the first of the servers that takes writes: the one
 * before may have become a standby.
 */
export class Connection {
  readonly #address: DatabaseAddress;
  /** Done with every new connection. */
  readonly #prepare: (run: Run) => Promise<void>;
  readonly #trust = new SystemTrust();
  #client: Promise<pg.Client> | undefined;
  #last: Promise<unknown> = Promise.resolve();
  /** How many statements are under way or have to wait. */
  #waiting = 0;
  #isClosed = false;

  constructor(
    address: DatabaseAddress,
    prepare: (run: Run) => Promise<void> = () => Promise.resolve(),
  ) {
    this.#address = address;
    this.#prepare = prepare;
  }

  /** Runs a statement when those before it are done. */
  run(text: string, values?: unknown[]): ReturnType<Run> {
    return this.transaction((run) => run(text, values));
  }

  /** Runs several statements as one transaction, which is undone when one fails. */
  transaction<T>(work: (run: Run) => Promise<T>): Promise<T> {
    return this.#inTurn(async (client) => {
      await query(client, BEGIN);
      const result = await work((text, values) => query(client, text, values));
      await query(client, 'COMMIT');
      return result;
    });
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    const client = this.#client;
    this.#client = undefined;
    await client?.then((each) => each.end()).catch(() => undefined);
  }

  #inTurn<T>(work: (client: pg.Client) => Promise<T>): Promise<T> {
    this.#waiting++;
    const answer = this.#last.then(() => this.#use(work)).finally(() => this.#waiting--);
    this.#last = answer.catch(() => undefined);
    return answer;
  }

  async #use<T>(work: (client: pg.Client) => Promise<T>): Promise<T> {
    if (this.#isClosed) throw new CodedError('storage-closed', 'the connection is closed');
    const connecting = (this.#client ??= this.#connectAnew());
    const forget = (): void => {
      if (this.#client === connecting) this.#client = undefined;
    };
    let client: pg.Client;
    try {
      client = await connecting;
    } catch (error) {
      // Whoever has waited behind it hears the same: a server that says nothing would hold up each for seconds.
      if (this.#waiting === 1) forget();
      throw error;
    }
    try {
      return await work(client);
    } catch (error) {
      forget();
      end(client);
      throw error;
    }
  }

  /** One that the server closes while nobody uses it is replaced without anybody's notice. */
  #connectAnew(): Promise<pg.Client> {
    const connecting = this.#connect();
    const forget = (): void => {
      if (this.#client === connecting) this.#client = undefined;
    };
    connecting.then(
      (client) => client.once('error', forget).once('end', forget),
      () => undefined,
    );
    return connecting;
  }

  /** Says of each server what was wrong with it. */
  async #connect(): Promise<pg.Client> {
    const failures: string[] = [];
    for (const host of this.#address.hosts) {
      try {
        const client = await this.#connectTo(host);
        const [row] = await query(client, TAKES_WRITES);
        if (row?.['is_primary'] === true) {
          await this.#prepare((text, values) => query(client, text, values));
          return client;
        }
        end(client);
        failures.push(`${nameOf(host)} takes no writes`);
      } catch (error) {
        failures.push(`${nameOf(host)}: ${reasonOf(error)}`);
      }
    }
    throw new CodedError('storage-away', failures.join('; '));
  }

  async #connectTo(host: DatabaseHost): Promise<pg.Client> {
    const { sslMode } = this.#address;
    if (sslMode === 'disable' || host.host.startsWith('/')) return this.#open(host, false);
    if (sslMode === 'allow') return this.#open(host, false).catch(() => this.#openSecure(host));
    if (sslMode !== 'prefer') return this.#openSecure(host);
    return this.#openSecure(host).catch((error: unknown) => {
      if (!messageOf(error).includes('does not support SSL')) throw error;
      return this.#open(host, false);
    });
  }

  #openSecure(host: DatabaseHost): Promise<pg.Client> {
    return this.#open(host, tlsOf(this.#address, host, this.#trust));
  }

  async #open(host: DatabaseHost, ssl: false | ConnectionOptions): Promise<pg.Client> {
    const { user, database, password, applicationName, connectTimeoutMs } = this.#address;
    const client = new pg.Client({
      ...host,
      user,
      database,
      // Never undefined: a file in somebody's home would be looked at.
      password: password(host)?.reveal() ?? '',
      ssl,
      application_name: applicationName,
      connectionTimeoutMillis: connectTimeoutMs,
      query_timeout: STATEMENT_MS,
      keepAlive: true,
    });
    // The server may close it at any time; the next statement finds out.
    client.on('error', () => undefined);
    try {
      await client.connect();
    } catch (error) {
      end(client);
      throw error;
    }
    return client;
  }
}

async function query(client: pg.Client, text: string, values?: unknown[]): Promise<Rows> {
  const result: unknown = await (values === undefined
    ? client.query(text)
    : client.query(text, values));
  return (result as { rows?: Rows }).rows ?? [];
}

/** Without waiting: a server that is gone says nothing to that either. */
function end(client: pg.Client): void {
  client.end().catch(() => undefined);
}

function nameOf({ host, port }: DatabaseHost): string {
  return host.startsWith('/') ? host : formatEndpoint({ host, port });
}

function reasonOf(error: unknown): string {
  // Node has nothing to say of several addresses that refused but a code.
  const { code = 'cannot be reached' } = error as NodeJS.ErrnoException;
  return tlsReason(error) ?? (messageOf(error) || code);
}
