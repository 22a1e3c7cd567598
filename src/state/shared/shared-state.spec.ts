import { beforeEach, describe, expect, it, jest } from '@jest/globals';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { MemoryLogger } from '../../base/testing/memory-logger.ts';
import { aSilence } from '../testing/changes.ts';
import { RejectedDataError, UnconfirmedCommitError } from '../write-errors.ts';
import type { EncodedRecord } from '../records/encoded-record.ts';
import type { SharedChange } from './shared-change.ts';
import { sharedSilence } from './testing/shared-store.ts';
import { SharedState } from './shared-state.ts';
import { MemoryConnection, MemoryDatabase } from './testing/memory-database.ts';

const silence = (id: string, updatedAtNs = 1n): EncodedRecord =>
  sharedSilence(aSilence(id, { updatedAtNs }));
const put = (record: EncodedRecord): SharedChange => ({ kind: 'put', record });

/** A replica that keeps the latest version of each record. */
class Replica {
  readonly state: SharedState;
  readonly logger = new MemoryLogger();
  readonly received: string[] = [];
  readonly #records = new Map<string, EncodedRecord>();
  others: readonly string[] = [];
  delayMs = 1;
  refusal: string | undefined;

  constructor(name: string, database: MemoryDatabase, clock: ManualClock) {
    const connection = new MemoryConnection(database, {
      clock,
      delayMs: () => this.delayMs,
      refusal: () => this.refusal,
    });
    const replica = { name, address: `http://${name}` };
    this.state = new SharedState({
      database: connection,
      replica,
      clock,
      chance: () => 0.5,
      logger: this.logger,
    });
  }

  start(): void {
    this.state.start({
      merge: (records) => {
        for (const record of records) {
          this.received.push(record.id);
          const known = this.#records.get(record.id);
          if (known === undefined || known.version < record.version)
            this.#records.set(record.id, record);
        }
      },
      all: () => this.#records.values(),
      replicas: (rows) => {
        this.others = rows.filter(({ leaseMs }) => leaseMs > 0).map(({ name }) => name);
      },
    });
  }

  /** Resolves with whether the record is durable. */
  save(record: EncodedRecord): Promise<boolean> {
    this.#records.set(record.id, record);
    return this.state.write([put(record)]);
  }

  /** As if it had been read from the local disk. */
  restore(record: EncodedRecord): void {
    this.#records.set(record.id, record);
  }

  keep(record: EncodedRecord): void {
    this.#records.set(record.id, record);
    this.state.writeBehind([put(record)]);
  }

  get knows(): string[] {
    return [...this.#records.keys()].sort();
  }
}

let clock: ManualClock;
let database: MemoryDatabase;
let a: Replica;
let b: Replica;
beforeEach(async () => {
  clock = new ManualClock();
  database = new MemoryDatabase(clock);
  a = new Replica('a', database, clock);
  b = new Replica('b', database, clock);
  a.start();
  b.start();
  await clock.advance(5000);
});

const stored = (): string[] => database.read(undefined, undefined).records.map(({ id }) => id);
const ends = async <T>(promise: Promise<T>, withinMs: number): Promise<T> => {
  promise.catch(() => undefined);
  await clock.advance(withinMs);
  return promise;
};

it('a replica that starts during an outage reads the database once it is back, even read-only', async () => {
  await ends(a.save(silence('one')), 10);
  const c = new Replica('c', database, clock);
  c.refusal = 'no route to host';
  c.start();
  await clock.advance(5000);
  database.faults.set({ kind: 'read-only' });
  c.refusal = undefined;
  await clock.advance(5000);
  expect([c.received, c.state.status.kind]).toEqual([['one'], 'away']);
});

it('reports no recovery for a change that an unreachable database already has', async () => {
  await ends(a.save(silence('one')), 10);
  jest.spyOn(database, 'replicas').mockImplementationOnce(() => {
    // Queued in the turn in which the poll fails.
    clock.after(0, () => a.keep(silence('one')));
    a.refusal = 'connection refused';
    throw new Error(a.refusal);
  });
  void a.state.poll();
  await clock.advance(10);
  expect(a.logger.lines.map(({ level }) => level)).toEqual(['error', 'error']);
});

describe('a write by one replica', () => {
  it('reaches the others within about two seconds', async () => {
    await ends(a.save(silence('one')), 10);
    await clock.advance(1500);
    expect(b.knows).toEqual(['one']);
  });

  it('is read though a later transaction was committed before it', async () => {
    a.delayMs = 900;
    const slow = a.save(silence('slow'));
    await clock.advance(950);
    await ends(b.save(silence('quick')), 10);
    await clock.advance(500);
    expect(b.knows).toEqual(['quick']);
    await ends(slow, 3000);
    expect(b.knows).toEqual(['quick', 'slow']);
  });

  it('is skipped if the database has the version', async () => {
    const record = silence('one');
    await ends(a.save(record), 10);
    await clock.advance(3000);
    const before = database.written;
    await ends(b.save(record), 10);
    expect(database.written).toBe(before);
  });

  it.each([
    ['a', 'b'],
    ['b', 'a'],
  ])('is not skipped if only its content differs: %s, then %s', async (first, second) => {
    const edit = (comment: string) => sharedSilence(aSilence('one', { updatedAtNs: 1n, comment }));
    await ends(a.save(edit(first)), 3000);
    await ends(b.save(edit(second)), 10);
    expect(database.read(undefined, undefined).records).toEqual([edit('b')]);
  });

  it('neither replaces nor deletes a later version', async () => {
    await ends(a.save(silence('one', 1n)), 10);
    await clock.advance(3000);
    b.delayMs = Infinity;
    await ends(a.save(silence('one', 3n)), 10);
    b.delayMs = 1;
    const removed = b.state.write([{ kind: 'gone', of: { kind: 'silence', id: 'one' } }]);
    await ends(removed, 20);
    await ends(b.state.write([put(silence('one', 2n))]), 20);
    expect(database.read(undefined, undefined).records[0]?.version).toBe(3n);
  });
});

describe('a lease', () => {
  it('is renewed while polling and released at shutdown', async () => {
    await clock.advance(60_000);
    expect(a.others).toEqual(['a', 'b']);
    await ends(b.state.stop(), 100);
    await clock.advance(1500);
    expect(a.others).toEqual(['a']);
  });

  it('expires after 15 seconds without renewal', async () => {
    b.delayMs = Infinity;
    await clock.advance(9000);
    expect(a.others).toEqual(['a', 'b']);
    await clock.advance(8000);
    expect(a.others).toEqual(['a']);
  });
});

describe('while the database is unreachable', () => {
  beforeEach(async () => {
    await ends(a.save(silence('before')), 2000);
    a.refusal = b.refusal = 'connect ECONNREFUSED 127.0.0.1:5432';
    await clock.advance(2000);
  });

  it('a write does not wait, and is reported as unsaved until the database has it', async () => {
    expect(await a.save(silence('new'))).toBe(false);
    expect(a.state.status).toMatchObject({ kind: 'away', reason: a.refusal });
    a.refusal = undefined;
    while (a.state.problem !== undefined) await clock.advance(1);
    expect(stored()).toEqual(['before', 'new']);
  });

  it('records in memory are written after recovery by any replica', async () => {
    a.keep(silence('kept'));
    a.refusal = b.refusal = undefined;
    await clock.advance(8000);
    expect(stored()).toEqual(['before', 'kept']);
    expect(b.knows).toEqual(['before', 'kept']);
    expect(a.state.status).toEqual({ kind: 'ready' });
    const lines = a.logger.lines.map(({ level, message }) => `${level}: ${message}`);
    expect(lines).toEqual([
      'error: database unreachable; using in-memory state',
      'error: failed to write to the database; changes are kept on this replica',
      'info: database reachable again',
      'info: database writes have recovered',
      'info: database resynchronized',
    ]);
  });

  it('resynchronization runs in batches between other writes', async () => {
    for (let i = 0; i < 2000; i++) a.keep(silence(`kept-${i}`));
    a.refusal = b.refusal = undefined;
    await clock.advance(3100);
    const after = database.written;
    expect(after).toBeGreaterThan(500);
    await ends(b.save(silence('new')), 10);
    expect(stored().length).toBeLessThan(2000);
    await clock.advance(5000);
    expect(database.state.rows.size).toBe(2002);
  });
});

describe('a database with a full disk', () => {
  it.each(['save', 'keep'] as const)(
    'stays down after a failed %s although leases are renewed, and gets every record later',
    async (method) => {
      database.faults.set({ kind: 'full' });
      void a[method](silence('one'));
      const statuses = new Set<string>();
      for (let i = 0; i < 600; i++) {
        await clock.advance(100);
        statuses.add(a.state.status.kind);
      }
      expect([[...statuses], a.others]).toEqual([['away'], ['a', 'b']]);
      a.keep(silence('two'));
      database.faults.set(undefined);
      await clock.advance(5000);
      expect([stored(), a.state.status.kind]).toEqual([['one', 'two'], 'ready']);
    },
  );
});

describe('a slow database', () => {
  it('delays only the first write, by two seconds', async () => {
    database.faults.set({ kind: 'slow', delayMs: 5000 });
    expect(await ends(a.save(silence('one')), 2000)).toBe(false);
    await clock.advance(30_000);
    expect(await a.save(silence('two'))).toBe(false);
    database.faults.set(undefined);
    await clock.advance(15_000);
    expect([stored(), a.state.problem]).toEqual([['one', 'two'], undefined]);
  });
});

describe('a record that the database rejects', () => {
  beforeEach(() => {
    const begin = database.begin.bind(database);
    jest.spyOn(database, 'begin').mockImplementation((write) => {
      if (write.records.some(({ id }) => id === 'bad')) throw new RejectedDataError('out of range');
      return begin(write);
    });
  });
  const batch = ['a', 'b', 'bad', 'c', 'd'].map((id) => silence(id));

  it('does not block the rest of a background write', async () => {
    a.state.writeBehind(batch.map(put));
    await clock.advance(2000);
    expect(b.knows).toEqual(['a', 'b', 'c', 'd']);
    expect(a.logger.lines).toMatchObject([{ level: 'warn', fields: { record: 'silence bad' } }]);
  });

  it('does not block resynchronization after an outage', async () => {
    a.refusal = 'no route to host';
    await clock.advance(2000);
    for (const record of batch) a.keep(record);
    a.refusal = undefined;
    await clock.advance(8000);
    expect(b.knows).toEqual(['a', 'b', 'c', 'd']);
    expect(a.state.status).toEqual({ kind: 'ready' });
  });
});

describe('an unconfirmed commit', () => {
  it.each([0, 200, 400, 600, 800, 1000])(
    'is written again if it was lost (%i ms into the poll cycle)',
    async (offsetMs) => {
      await clock.advance(10_000);
      a.delayMs = 100;
      await clock.advance(offsetMs);
      const begin = database.begin.bind(database);
      let isFirst = true;
      jest.spyOn(database, 'begin').mockImplementation((write) => {
        if (write.records.length === 0 || !isFirst) return begin(write);
        isFirst = false;
        throw new UnconfirmedCommitError('timeout');
      });
      await ends(a.save(silence('one')), 10_000);
      expect(b.knows).toEqual(['one']);
    },
  );
});

describe('a database restored from a backup', () => {
  it('is resynchronized without an outage', async () => {
    await ends(a.save(silence('early')), 2000);
    const previous = database.state;
    await ends(a.save(silence('lost')), 10);
    await ends(b.save(silence('lost-too')), 2000);
    await ends(a.save(silence('early', 9n)), 2000);
    database.restore(previous);
    await ends(a.save(silence('after')), 10);
    await clock.advance(15_000);
    expect(stored()).toEqual(['after', 'early', 'lost', 'lost-too']);
    expect(b.knows).toEqual(['after', 'early', 'lost', 'lost-too']);
    expect(database.read(undefined, undefined).records[1]?.version).toBe(9n);
  });
});

describe('startup', () => {
  it('loads all records', async () => {
    for (let i = 0; i < 1200; i++) a.keep(silence(`kept-${i}`));
    await clock.advance(3000);
    const c = new Replica('c', database, clock);
    expect(await ends(c.state.load(), 100)).toHaveLength(1200);
  });

  it('writes the records that only the local disk has', async () => {
    const c = new Replica('c', database, clock);
    c.restore(silence('local'));
    await ends(c.state.load(), 100);
    c.start();
    await clock.advance(5000);
    expect(a.knows).toEqual(['local']);
  });

  it('continues without the database and catches up later', async () => {
    await ends(a.save(silence('one')), 10);
    const c = new Replica('c', database, clock);
    c.refusal = 'no route to host';
    await expect(ends(c.state.load(), 100)).rejects.toThrow('no route to host');
    c.start();
    await clock.advance(5000);
    c.refusal = undefined;
    await clock.advance(2000);
    expect(c.knows).toEqual(['one']);
  });
});
