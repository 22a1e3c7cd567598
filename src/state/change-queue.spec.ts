import { beforeEach, describe, expect, it, jest } from '@jest/globals';
import { ClockScheduler } from '../base/scheduler.ts';
import { ManualClock } from '../base/testing/manual-clock.ts';
import { MemoryLogger } from '../base/testing/memory-logger.ts';
import { stub } from '../base/testing/stub.ts';
import type { Change } from './change.ts';
import { ChangeQueue, type ChangeSource } from './change-queue.ts';
import type { Storage } from './storage.ts';
import { aNotification, anAlert, aSilence } from './testing/changes.ts';
import { MemoryDisk, MemoryStore } from './testing/memory-store.ts';

/** Received alerts that are not on disk yet. */
class Alerts implements ChangeSource {
  compactions = 0;
  #new: Change[] = [];
  #taken: Change[] = [];
  readonly #all: Change[] = [];

  come(id: number): void {
    this.#new.push(anAlert(id));
    this.#all.push(anAlert(id));
  }

  get hasPendingChanges(): boolean {
    return this.#new.length > 0;
  }

  take(): Iterable<readonly Change[]> {
    this.#taken = this.#new;
    this.#new = [];
    return [this.#taken];
  }

  settled(isWritten: boolean): void {
    if (!isWritten) this.#new.unshift(...this.#taken);
  }

  compact(): void {
    this.compactions++;
  }

  lost(): void {
    this.#new = [...this.#all];
  }
}

let clock: ManualClock;
let logger: MemoryLogger;
let disk: MemoryDisk;
let store: MemoryStore;
let alerts: Alerts;
let queue: ChangeQueue;
let commitMs: number;
beforeEach(() => {
  clock = new ManualClock();
  logger = new MemoryLogger();
  disk = new MemoryDisk();
  commitMs = 0;
  store = new MemoryStore({ disk, clock, commitMs: () => commitMs });
  alerts = new Alerts();
  queue = new ChangeQueue(
    stub<Storage>({ store, opening: disk.open() }),
    new ClockScheduler(clock, logger),
    clock,
    logger,
  );
  queue.follow(alerts);
});

const write = (key: string, change: Change): Promise<boolean> => {
  queue.keep(key, change);
  return queue.flush();
};
const save = (id: string): Promise<boolean> => write(id, { kind: 'silence', record: aSilence(id) });
const keep = (resolved: readonly bigint[] = [], groupKey = 'g'): Promise<boolean> =>
  write(groupKey, {
    kind: 'notification',
    record: aNotification(groupKey, { resolved: BigUint64Array.from(resolved) }),
  });
const silences = (): string[] => Array.from(disk.stored.silences, ({ id }) => id);
const kinds = (): string[][] => store.commits.map((changes) => changes.map(({ kind }) => kind));
const outcome = async (isDurable: Promise<boolean>): Promise<string> => {
  let is = 'waiting';
  void isDurable.then((result) => (is = result ? 'written' : 'queued'));
  await clock.advance(0);
  return is;
};

describe('a pending change', () => {
  it('waits for startup and is batched', async () => {
    const saved = save('a');
    const kept = keep();
    alerts.come(1);
    await clock.advance(10_000);
    expect(kinds()).toEqual([]);
    queue.start();
    await clock.advance(0);
    await Promise.all([saved, kept]);
    expect(kinds()).toEqual([['alive', 'silence', 'notification', 'alert']]);
  });

  it("shares a page with each source's first page, but with no later one", async () => {
    const commit = jest.spyOn(store, 'commit').mockResolvedValue();
    const take = () => [[anAlert(2)], [anAlert(3), anAlert(4)]];
    queue.follow(stub<ChangeSource>({ take, settled: () => undefined }));
    alerts.come(1);
    queue.start();
    await clock.advance(0);
    const pages = commit.mock.calls.flatMap(([each]) => [...each]);
    expect(pages.map((page) => page.map(({ kind }) => kind))).toEqual([
      ['alive', 'alert', 'alert'],
      ['alert', 'alert'],
    ]);
  });

  it('is written within a second if no caller waits', async () => {
    queue.start();
    await clock.advance(100);
    alerts.come(1);
    await clock.advance(899);
    expect(disk.stored.alerts).toHaveLength(0);
    await clock.advance(1);
    expect(disk.stored.alerts).toHaveLength(1);
  });

  it('is included in the next commit', async () => {
    queue.start();
    await clock.advance(100);
    commitMs = 3000;
    const first = save('a');
    await clock.advance(1);
    alerts.come(1);
    const second = save('b');
    await clock.advance(5999);
    await Promise.all([first, second]);
    expect(disk.stored.alerts).toHaveLength(1);
  });

  it('replaces an earlier change of the same key, whose caller is resolved too', async () => {
    queue.start();
    const both = [keep([1n]), keep([])];
    await clock.advance(0);
    await Promise.all(both);
    expect(disk.stored.notifications).toEqual([aNotification('g')]);
    expect(kinds()[0]).toEqual(['alive', 'notification']);
  });

  it('is only a liveness marker every minute when idle', async () => {
    queue.start();
    await clock.advance(600_000);
    expect(kinds()).toEqual(Array(11).fill(['alive']));
  });

  it('is written at shutdown, with a clean shutdown marker', async () => {
    queue.start();
    await clock.advance(0);
    alerts.come(1);
    const stopped = queue.stop();
    await clock.advance(0);
    await stopped;
    expect(kinds().at(-1)).toEqual(['alive', 'closed', 'alert']);
    expect(clock.pendingCount).toBe(0);
  });
});

describe('a corrupt store', () => {
  it('is rewritten from memory without overwriting newer changes', async () => {
    queue.remember(() => [
      { kind: 'silence', record: aSilence('a', { comment: 'former' }) },
      { kind: 'notification', record: aNotification('g') },
    ]);
    queue.start();
    alerts.come(1);
    await Promise.all([save('a'), keep(), clock.advance(2000)]);
    store.damage();
    alerts.come(2);
    const record = aSilence('a', { comment: 'newer' });
    expect(await outcome(write('a', { kind: 'silence', record }))).toBe('written');
    expect(kinds().at(-1)?.join(' ')).toBe(
      'alive cleared silence notification silence alert alert',
    );
    expect(disk.stored).toMatchObject({ silences: [record], notifications: [{}] });
    alerts.come(3);
    await clock.advance(1000);
    expect(kinds().at(-1)).toEqual(['alive', 'alert']);
  });
});

describe('a store that is not loaded', () => {
  let merge: () => Promise<void>;
  beforeEach(() => {
    disk.faults.set({ kind: 'unreadable' });
    store = new MemoryStore({ disk, clock, commitMs: () => 0 });
    const storage = stub<Storage>({ store, opening: disk.open() });
    queue = new ChangeQueue(storage, new ClockScheduler(clock, logger), clock, logger);
    merge = () => Promise.resolve();
    queue.onLoad(() => merge());
    queue.start();
  });

  it('is reported at once, and written only after it has been merged', async () => {
    expect(queue.problem?.reason).toBe('stored state not loaded: unreadable');
    expect(await outcome(save('a'))).toBe('queued');
    merge = () => Promise.reject(new Error('merge failed'));
    disk.faults.set(undefined);
    await clock.advance(60_000);
    expect([kinds(), queue.problem?.reason]).toEqual([[], 'stored state not loaded: merge failed']);
    merge = () => Promise.resolve();
    await clock.advance(7000);
    expect([silences(), queue.problem]).toEqual([['a'], undefined]);
  });

  it('is loaded at shutdown, if the disk has recovered', async () => {
    await outcome(save('a'));
    disk.faults.set(undefined);
    await Promise.all([queue.stop(), clock.advance(0)]);
    expect(silences()).toEqual(['a']);
  });
});

describe('a failed commit', () => {
  beforeEach(async () => {
    queue.start();
    await clock.advance(0);
    store.refuses = () => true;
  });

  it('is retried when space is available', async () => {
    alerts.come(1);
    expect(await outcome(save('a'))).toBe('queued');
    expect(await outcome(keep([1n]))).toBe('queued');
    await clock.advance(60_000);
    store.refuses = () => false;
    await clock.advance(10_000);
    expect(disk.stored.alerts).toHaveLength(1);
    expect(disk.stored.notifications).toHaveLength(1);
    expect([silences(), queue.problem]).toEqual([['a'], undefined]);
    expect(logger.lines.at(-1)?.message).toBe('state writes have recovered');
    expect(logger.lines.filter(({ level }) => level === 'error')).toHaveLength(1);
  });

  it('does not block small independent changes', async () => {
    store.refuses = (changes) => changes.some(({ kind }) => kind === 'alert');
    alerts.come(1);
    await Promise.all([save('a'), keep([], 'firing'), clock.advance(0)]);
    expect(disk.stored).toMatchObject({ silences: [{}], notifications: [{}], alerts: [] });
  });

  it('holds back a resolved notification until its alerts are written', async () => {
    store.refuses = (changes) => changes.some(({ kind }) => kind === 'alert');
    alerts.come(1);
    expect(await outcome(keep([7n]))).toBe('queued');
    expect(await outcome(keep([7n], 'other'))).toBe('queued');
    expect(disk.stored.notifications).toHaveLength(0);
    store.refuses = () => false;
    await clock.advance(10_000);
    expect(disk.stored.notifications).toHaveLength(2);
  });

  it('holds back import and shutdown markers', async () => {
    store.refuses = (changes) => changes.some(({ kind }) => kind === 'alert');
    alerts.come(1);
    const noted = write('imported', { kind: 'number', name: 'imported', value: 1 });
    expect(await outcome(noted)).toBe('queued');
    await Promise.all([queue.stop(), clock.advance(0)]);
    const { numbers, lives } = disk.stored;
    expect([numbers.size, lives.at(-1)?.isClosed]).toEqual([0, false]);
  });

  it('never overwrites a later change', async () => {
    expect(await outcome(keep([1n]))).toBe('queued');
    store.refuses = () => false;
    expect(await outcome(keep([]))).toBe('queued');
    await clock.advance(10_000);
    expect(disk.stored.notifications).toEqual([aNotification('g')]);
  });
});

describe.each(['full', 'hung'] as const)('while the disk is %s', (kind) => {
  it('pending deletions are limited, and the sources are compacted', async () => {
    queue.start();
    await clock.advance(60_000);
    expect(alerts.compactions).toBe(0);
    disk.faults.set({ kind });
    await clock.advance(70_000);
    for (let id = 0; id < 12_000; id++)
      queue.keep(`${id}`, { kind: 'record-gone', of: { kind: 'note', id: `${id}` } });
    for (let id = 0; id < 12_000; id++) queue.keep(`s${id}`, { kind: 'silence-gone', id: `${id}` });
    await clock.advance(120_000);
    disk.faults.set(undefined);
    await clock.advance(10_000);
    const count = (wanted: string): number =>
      kinds()
        .flat()
        .filter((each) => each === wanted).length;
    expect(count('record-gone')).toBeGreaterThan(500);
    expect(count('record-gone')).toBeLessThanOrEqual(10_000);
    expect(count('silence-gone')).toBe(count('record-gone'));
    expect(alerts.compactions).toBeGreaterThan(0);
  });
});

describe('flush', () => {
  it('waits for a commit that has the alerts, not for one in progress', async () => {
    commitMs = 100;
    queue.start();
    await clock.advance(50);
    alerts.come(1);
    const onDisk = queue.flush().then(() => [...disk.stored.alerts].length);
    await clock.advance(200);
    expect(await onDisk).toBe(1);
  });

  it('resolves with false if the alerts cannot be written', async () => {
    store.commit = () => Promise.reject(new Error('disk full'));
    queue.start();
    alerts.come(1);
    expect(await outcome(queue.flush())).toBe('queued');
  });
});
