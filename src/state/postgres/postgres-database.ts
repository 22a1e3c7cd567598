import type {
  Mark,
  RecordPage,
  ReplicaRow,
  SharedDatabase,
  SharedWrite,
} from '../shared/shared-database.ts';
import type { RecordVersion, EncodedRecord } from '../records/encoded-record.ts';
import { RejectedDataError } from '../write-errors.ts';
import { Connection, isDataError, type Rows } from './connection.ts';
import type { DatabaseAddress } from './database-url.ts';
import { MIGRATIONS } from './schema.ts';
import {
  KEY,
  LEAVE,
  PAGE_BYTES,
  PAGE_ROWS,
  READ_ALL,
  READ_SINCE,
  REPLICAS,
  SWEEP,
  WRITE,
} from './statements.ts';
import { migrator } from './migrations.ts';

/** Shared state in PostgreSQL 13 or later, with one connection for reads and one for writes. */
export class PostgresDatabase implements SharedDatabase {
  readonly #address: DatabaseAddress;
  readonly #reading: Connection;
  readonly #writing: Connection;

  constructor(address: DatabaseAddress) {
    this.#address = address;
    const migrate = migrator('step', MIGRATIONS);
    this.#reading = new Connection(address, migrate);
    this.#writing = new Connection(address, migrate);
  }

  async write({ replica, beat, records, gone }: SharedWrite): Promise<number> {
    const values = [
      replica.name,
      replica.address,
      beat,
      ...versionColumns(records),
      records.map(({ body }) => Buffer.from(body)),
      ...versionColumns(gone),
    ];
    try {
      const [row] = await this.#writing.run(WRITE, values);
      return Number(row?.['beat']);
    } catch (error) {
      throw isDataError(error) ? new RejectedDataError(error) : error;
    }
  }

  async read(since: Mark | undefined, after: EncodedRecord | undefined): Promise<RecordPage> {
    const page = await readPage(this.#reading, since, after);
    // Transaction IDs only grow, so a lower mark means a different server: read everything.
    const isOtherServer = since !== undefined && BigInt(page.mark) < BigInt(since);
    return isOtherServer ? this.read(undefined, after) : page;
  }

  async readFromAnyServer(): Promise<readonly EncodedRecord[]> {
    const connection = new Connection(this.#address, undefined, { acceptsReadOnly: true });
    const records: EncodedRecord[] = [];
    try {
      for (;;) {
        const page = await readPage(connection, undefined, records.at(-1));
        records.push(...page.records);
        if (page.isLast) return records;
      }
    } finally {
      void connection.close();
    }
  }

  async replicas(): Promise<readonly ReplicaRow[]> {
    const rows = await this.#reading.run(REPLICAS);
    return rows.map((row) => ({
      name: String(row['name']),
      address: String(row['address']),
      leaseMs: Number(row['lease_ms']),
    }));
  }

  async key(): Promise<Uint8Array> {
    const [row] = await this.#reading.run(KEY);
    return row?.['value'] as Uint8Array;
  }

  async sweep(): Promise<void> {
    await this.#writing.run(SWEEP);
  }

  async leave(name: string): Promise<void> {
    await this.#writing.run(LEAVE, [name]);
  }

  async close(): Promise<void> {
    await Promise.all([this.#reading.close(), this.#writing.close()]);
  }
}

async function readPage(
  connection: Connection,
  since: Mark | undefined,
  after: EncodedRecord | undefined,
): Promise<RecordPage> {
  const from = [after?.kind ?? '', after?.id ?? ''];
  const rows = await (since === undefined
    ? connection.run(READ_ALL, from)
    : connection.run(READ_SINCE, [...from, since]));
  const records = rows.flatMap((row) => (row['kind'] === null ? [] : [toRecord(row)]));
  const bytes = records.reduce((sum, { body }) => sum + body.length, 0);
  const isLast = records.length < PAGE_ROWS && bytes < PAGE_BYTES;
  return { records, mark: String(rows[0]?.['mark']), isLast };
}

function versionColumns(records: readonly RecordVersion[]): unknown[][] {
  return (['kind', 'id', 'version', 'expires'] as const).map((column) =>
    records.map((record) => record[column]),
  );
}

function toRecord(row: Rows[number]): EncodedRecord {
  return {
    kind: String(row['kind']),
    id: String(row['id']),
    version: BigInt(String(row['version'])),
    expires: BigInt(String(row['expires'])),
    body: row['body'] as Uint8Array,
  };
}
