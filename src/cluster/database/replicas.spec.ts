import { beforeEach, describe, expect, it } from '@jest/globals';
import type { Clock } from '../../base/clock.ts';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { ClockScheduler } from '../../base/scheduler.ts';
import { MemoryLogger } from '../../base/testing/memory-logger.ts';
import type { ClusterDelegate } from '../membership.ts';
import type { ListedReplica } from './remote-replicas.ts';
import { Replicas } from './replicas.ts';

const NAMES = ['a', 'b', 'c'];

let clock: ManualClock;
let all: Map<string, Replicas>;
let received: Map<string, string[]>;
/** Blocked routes: `a>b` for one direction, `a` for all traffic of that replica. */
let cut: Set<string>;
/** Lease expiry by name; undefined while the database is unreachable. */
let leases: Map<string, number> | undefined;
/** Whether the replicas have read the database since startup. */
let hasReadDatabase: boolean;
/** Length of a simulated process pause of `a`. */
let pauseMs: number;
/** The replicas that have seen a peer fail. */
let witnesses: string[];

beforeEach(async () => {
  pauseMs = 0;
  witnesses = [];
  hasReadDatabase = true;
  clock = new ManualClock();
  all = new Map();
  received = new Map();
  cut = new Set();
  leases = new Map();
  for (const name of NAMES) open(name);
  await clock.advance(1500);
});

/** `b2` is the successor of `b`, at the same address. */
const addressOf = (process: string): string =>
  `http://10.0.0.${NAMES.indexOf(process.charAt(0)) + 1}:9093/-/replicas`;

function open(process: string): void {
  const name = process.charAt(0);
  const messages: string[] = [];
  received.set(name, messages);
  const delegate = {
    message: (data: Uint8Array) => messages.push(Buffer.from(data).toString()),
    localState: () => Promise.resolve(Buffer.from(`all of ${name}`)),
    mergeState: (data: Uint8Array) => Promise.resolve(messages.push(Buffer.from(data).toString())),
    joined: () => undefined,
    left: () => undefined,
    updated: () => undefined,
    probed: () => undefined,
  } as unknown as ClusterDelegate;
  const post = async (address: string, message: Uint8Array): Promise<Uint8Array> => {
    const to = NAMES.find((each) => addressOf(each) === address) ?? '';
    await new Promise<void>((resolve) => clock.after(5, resolve));
    if ([name, to, `${name}>${to}`].some((way) => cut.has(way))) throw new Error('unreachable');
    return all.get(to)?.receive(message) ?? Promise.reject(new Error('refused'));
  };
  const replicas = new Replicas(
    { name: process, address: addressOf(name) },
    {
      clock: clockOf(name),
      logger: new MemoryLogger(),
      post,
      delegate,
      hasReadDatabase: () => hasReadDatabase,
      onFailed: () => void witnesses.push(name),
    },
  );
  all.set(name, replicas);
  replicas.start(new ClockScheduler(clockOf(name), new MemoryLogger()));
  const look = (): void => {
    if (!all.has(name)) return;
    clock.after(1000, look);
    if (leases === undefined || cut.has(name)) return;
    leases.set(process, clock.monotonic() + 15_000);
    replicas.listed(listed(leases), clock.monotonic());
  };
  look();
}

function clockOf(name: string): Clock {
  return {
    now: () => clock.now(),
    monotonic: () => clock.monotonic() + (name === 'a' ? pauseMs : 0),
    after: (delayMs, run) => clock.after(delayMs, run),
  };
}

function listed(rows: ReadonlyMap<string, number>): ListedReplica[] {
  return Array.from(rows, ([name, untilMs]) => ({
    name,
    address: addressOf(name),
    leaseMs: untilMs - clock.monotonic(),
  }));
}

const seenBy = (name: string): string =>
  (all.get(name)?.members() ?? [])
    .map((each) => each.name)
    .sort()
    .join('');
const broadcast = (name: string, message: string): void =>
  all.get(name)?.broadcast(Buffer.from(message));
const kill = (name: string): void => {
  void all.get(name)?.stop();
  all.delete(name);
};

describe('Replicas', () => {
  it('discovers replicas through the database and broadcasts immediately', async () => {
    expect(NAMES.map(seenBy)).toEqual(['abc', 'abc', 'abc']);
    broadcast('a', 'one');
    broadcast('a', 'two');
    await clock.advance(20);
    expect([...received.values()]).toEqual([[], ['one', 'two'], ['one', 'two']]);
  });

  it('retries undelivered broadcasts in order', async () => {
    cut.add('a>b');
    broadcast('a', 'one');
    await clock.advance(3000);
    broadcast('a', 'two');
    expect(received.get('b')).toEqual([]);
    cut.clear();
    await clock.advance(1100);
    expect(received.get('b')).toEqual(['one', 'two']);
  });

  it('relies on leases when replicas cannot reach each other', async () => {
    for (const from of NAMES) for (const to of NAMES) cut.add(`${from}>${to}`);
    await clock.advance(60_000);
    expect(NAMES.map(seenBy)).toEqual(['abc', 'abc', 'abc']);
    kill('c');
    await clock.advance(16_000);
    expect(seenBy('a')).toBe('ab');
  });

  it('relies on heartbeats while the database is unreachable', async () => {
    leases = undefined;
    await clock.advance(60_000);
    expect(NAMES.map(seenBy)).toEqual(['abc', 'abc', 'abc']);
    kill('c');
    await clock.advance(11_000);
    expect(seenBy('a')).toBe('ab');
  });

  it.each([
    ['expires', false, ['a', 'b']],
    ['was deleted', true, []],
  ])(
    'tells a failure from a shutdown if the lease of a silent replica %s',
    async (_, isDeleted, expected) => {
      kill('c');
      if (isDeleted) leases?.delete('c');
      await clock.advance(20_000);
      expect(witnesses.sort()).toEqual(expected);
    },
  );

  it('detects a graceful leave immediately', async () => {
    void all.get('c')?.leave(1000);
    await clock.advance(10);
    kill('c');
    await clock.advance(2000);
    expect([seenBy('a'), seenBy('b')]).toEqual(['ab', 'ab']);
  });

  it('does not report a failure of a replica that was leaving when this one started', async () => {
    void all.get('b')?.leave(1000);
    await clock.advance(10);
    kill('b');
    leases?.delete('b');
    await clock.advance(1000);
    void all.get('c')?.leave(1000);
    open('b2');
    await clock.advance(1500);
    kill('c');
    await clock.advance(30_000);
    expect(witnesses).toEqual([]);
  });

  it('does not report a failure of a replica that leaves right after its first heartbeat', async () => {
    leases = undefined;
    void all.get('c')?.leave(1000);
    await clock.advance(10);
    kill('c');
    open('c2');
    all.get('c')?.listed([{ name: 'a', address: addressOf('a'), leaseMs: 1 }], clock.monotonic());
    await clock.advance(1100);
    void all.get('c')?.leave(1000);
    await clock.advance(10);
    kill('c');
    await clock.advance(30_000);
    expect(witnesses).toEqual([]);
  });

  it('discovers replicas through a third one while the database is unreachable', async () => {
    void all.get('c')?.leave(1000);
    await clock.advance(10);
    kill('c');
    leases = undefined;
    open('c2');
    all.get('c')?.listed(listed(new Map([['a', Infinity]])), clock.monotonic());
    await clock.advance(3000);
    expect(NAMES.map(seenBy)).toEqual(['abc2', 'abc2', 'abc2']);
  });

  it('keeps broadcasts for an unreachable replica, even one considered dead', async () => {
    leases = undefined;
    cut.add('b');
    await clock.advance(30_000);
    expect(seenBy('a')).toBe('ac');
    broadcast('a', 'meanwhile');
    cut.clear();
    await clock.advance(1100);
    expect(received.get('b')).toEqual(['meanwhile']);
    expect(seenBy('a')).toBe('abc');
  });

  it('delivers the broadcasts for a dead replica to its successor once', async () => {
    cut.add('a>b');
    broadcast('a', 'old');
    await clock.advance(1500);
    kill('b');
    open('b2');
    cut.clear();
    await clock.advance(30_000);
    expect(received.get('b')).toEqual(['old']);
  });

  it('rejects its own messages', async () => {
    all.set('b', all.get('a') as Replicas);
    broadcast('a', 'mine');
    await clock.advance(3000);
    expect(received.get('a')).toEqual([]);
  });

  it('sends the full state once to a replica that has not read the database', async () => {
    hasReadDatabase = false;
    await clock.advance(5000);
    expect(received.get('c')?.sort()).toEqual(['all of a', 'all of b']);
  });

  it('does not declare other replicas dead after a process pause', () => {
    pauseMs = 3_600_000;
    all.get('a')?.listed([], clock.monotonic());
    expect(seenBy('a')).toBe('abc');
  });
});
