import type { Clock } from '../../../base/clock.ts';
import { CodedError } from '../../../base/errors.ts';
import {
  LEASE_MS,
  type Mark,
  type OwnReplica,
  type RecordPage,
  type ReplicaRow,
  type SharedDatabase,
  type SharedWrite,
  UNREACHABLE,
} from '../shared-database.ts';
import { compareVersions, type EncodedRecord, recordKey } from '../../records/encoded-record.ts';
import { StorageFaults } from '../../testing/storage-faults.ts';

const PAGE = 500;

interface Row {
  readonly record: EncodedRecord;
  /** The number of the transaction that wrote it. */
  readonly changed: number;
}

interface Replica extends OwnReplica {
  readonly beat: number;
  readonly untilMs: number;
}

/** The contents of the database. */
export interface DatabaseState {
  readonly rows: ReadonlyMap<string, Row>;
  readonly replicas: ReadonlyMap<string, Replica>;
  readonly next: number;
}

/**
 * An in-memory database with PostgreSQL's ordering: transactions are numbered when they begin, and may commit in any
 * order. `clock` is the database server's clock.
 */
export class MemoryDatabase {
  readonly clock: Clock;
  /**
   * As in PostgreSQL, a full database still renews leases, which update a row in place. A slow one causes no timeout,
   * because the limit applies to each response within a transaction. Requests to a hung one time out.
   */
  readonly faults = new StorageFaults();
  #rows = new Map<string, Row>();
  #replicas = new Map<string, Replica>();
  #next = 1;
  readonly #open = new Set<number>();
  /** Counts the records that were actually written. */
  written = 0;

  constructor(clock: Clock) {
    this.clock = clock;
  }

  get state(): DatabaseState {
    return { rows: new Map(this.#rows), replicas: new Map(this.#replicas), next: this.#next };
  }

  /** Restores a snapshot: later commits are lost, and transaction IDs are reused. */
  restore({ rows, replicas, next }: DatabaseState): void {
    this.#rows = new Map(rows);
    this.#replicas = new Map(replicas);
    this.#next = next;
    this.#open.clear();
  }

  /** Begins a transaction. The returned function commits it and returns the result of `SharedDatabase.write`. */
  begin({ replica, beat, records, gone }: SharedWrite): () => number {
    const number = this.#next++;
    this.#open.add(number);
    return () => {
      // The transaction was in progress during a restore.
      if (!this.#open.delete(number)) throw new Error('the connection was closed');
      const known = this.#replicas.get(replica.name)?.beat ?? 0;
      const untilMs = this.clock.monotonic() + LEASE_MS;
      if (replica.name !== '')
        this.#replicas.set(replica.name, { ...replica, beat: Math.max(known, beat), untilMs });
      for (const version of gone) {
        const row = this.#rows.get(recordKey(version));
        if (row !== undefined && compareVersions(row.record, version) <= 0)
          this.#rows.delete(recordKey(version));
      }
      for (const record of records) {
        const row = this.#rows.get(recordKey(record));
        if (row !== undefined && !stands(record, row.record)) continue;
        this.#rows.set(recordKey(record), { record, changed: number });
        this.written++;
      }
      return known;
    };
  }

  read(since: Mark | undefined, after: EncodedRecord | undefined): RecordPage {
    const from = since === undefined ? 0 : Number(since);
    const last = after === undefined ? '' : recordKey(after);
    const found = [...this.#rows.values()]
      .filter(({ record, changed }) => changed >= from && recordKey(record) > last)
      .map(({ record }) => record)
      .sort((a, b) => (recordKey(a) < recordKey(b) ? -1 : 1));
    const mark = String(Math.min(this.#next, ...this.#open));
    return { records: found.slice(0, PAGE), mark, isLast: found.length <= PAGE };
  }

  replicas(): readonly ReplicaRow[] {
    const nowMs = this.clock.monotonic();
    return Array.from(this.#replicas.values(), ({ name, address, untilMs }) => ({
      name,
      address,
      leaseMs: untilMs - nowMs,
    }));
  }

  leave(name: string): void {
    this.#replicas.delete(name);
  }
}

/** How a replica reaches the database. */
export interface Reach {
  /** By the clock of the replica. */
  readonly clock: Clock;
  /** One-way latency in milliseconds. With Infinity, nothing arrives. */
  readonly delayMs: () => number;
  /** The connection error, if any. */
  readonly refusal: (what: 'read' | 'write') => string | undefined;
}

const TIMEOUT_MS = 3000;

/** The connection of one replica to a database in memory. */
export class MemoryConnection implements SharedDatabase {
  readonly #database: MemoryDatabase;
  readonly #reach: Reach;

  constructor(database: MemoryDatabase, reach: Reach) {
    this.#database = database;
    this.#reach = reach;
  }

  async write(write: SharedWrite): Promise<number> {
    let commit = (): number => 0;
    let found = 0;
    const steps = [() => (commit = this.#database.begin(write)), () => (found = commit())];
    await this.#ask('write', steps, { needsSpace: write.records.length > 0 });
    return found;
  }

  async read(since: Mark | undefined, after: EncodedRecord | undefined): Promise<RecordPage> {
    let page: RecordPage | undefined;
    await this.#ask('read', [() => (page = this.#database.read(since, after))]);
    return page ?? { records: [], mark: '0', isLast: true };
  }

  async readFromAnyServer(): Promise<readonly EncodedRecord[]> {
    const records: EncodedRecord[] = [];
    for (;;) {
      const page = await this.read(undefined, records.at(-1));
      records.push(...page.records);
      if (page.isLast) return records;
    }
  }

  async replicas(): Promise<readonly ReplicaRow[]> {
    let rows: readonly ReplicaRow[] = [];
    await this.#ask('read', [() => (rows = this.#database.replicas())]);
    return rows;
  }

  async key(): Promise<Uint8Array> {
    await this.#ask('read', []);
    return new Uint8Array(32).fill(7);
  }

  sweep(): Promise<void> {
    return this.#ask('write', []);
  }

  leave(name: string): Promise<void> {
    return this.#ask('write', [() => this.#database.leave(name)]);
  }

  close(): Promise<void> {
    return Promise.resolve();
  }

  #ask(
    what: 'read' | 'write',
    steps: readonly (() => void)[],
    { needsSpace = false } = {},
  ): Promise<void> {
    const { faults } = this.#database;
    const kind = faults.current?.kind;
    const request = (): Promise<void> => this.#request(what, steps);
    if (kind === 'hung' || (kind === 'full' && !needsSpace)) return request();
    return faults.run(what, this.#reach.clock, request);
  }

  /** Runs the steps with a delay between them on the database's clock, and responds after the last. */
  #request(what: 'read' | 'write', steps: readonly (() => void)[]): Promise<void> {
    const { clock, delayMs, refusal } = this.#reach;
    return new Promise((resolve, reject) => {
      let isOver = false;
      const end = (act: () => void): void => {
        if (isOver) return;
        isOver = true;
        timeout.cancel();
        act();
      };
      const timeout = clock.after(TIMEOUT_MS, () =>
        end(() => reject(new CodedError(UNREACHABLE, 'timed out'))),
      );
      const wait = (then: () => void): void => {
        const ms = this.#database.faults.current?.kind === 'hung' ? Infinity : delayMs();
        if (ms !== Infinity) this.#database.clock.after(ms, then);
      };
      const answer = (act: () => void): void => void clock.after(0, () => end(act));
      const step = (at: number): void =>
        wait(() => {
          const reason = refusal(what);
          const run = steps[at];
          if (reason !== undefined) answer(() => reject(new CodedError(UNREACHABLE, reason)));
          else if (run === undefined) answer(resolve);
          else {
            try {
              run();
              step(at + 1);
            } catch (error) {
              answer(() => reject(error instanceof Error ? error : new Error(String(error))));
            }
          }
        });
      step(0);
    });
  }
}

function stands(a: EncodedRecord, b: EncodedRecord): boolean {
  const order = compareVersions(a, b);
  return order > 0 || (order === 0 && Buffer.compare(a.body, b.body) > 0);
}
