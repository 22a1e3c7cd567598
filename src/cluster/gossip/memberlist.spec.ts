import { beforeEach, describe, expect, it } from '@jest/globals';
import type { Endpoint } from '../../base/endpoint.ts';
import { fc } from '../../base/testing/properties.ts';
import { LaggingClock } from '../../base/testing/lagging-clock.ts';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { MemoryLogger } from '../../base/testing/memory-logger.ts';
import { SeededRandom } from '../../base/testing/seeded-random.ts';
import type { MemberlistDelegate } from './memberlist-delegate.ts';
import { Memberlist, type MemberlistOptions } from './memberlist.ts';
import type { Member } from '../../go/memberlist/swim/member.ts';
import {
  type LinkConditions,
  MemoryNetwork,
  PERFECT_LINK,
} from '../../go/memberlist/transport/testing/memory-network.ts';
import type { Transport, TransportHandler } from '../../go/memberlist/transport/transport.ts';
import type { PushPullMember } from '../../go/memberlist/wire/messages.ts';

let clock: ManualClock;
let network: MemoryNetwork;

beforeEach(() => {
  clock = new ManualClock();
  network = new MemoryNetwork({ clock, random: new SeededRandom(1) });
});

/** Records delegate calls and their times. */
class RecordingDelegate implements MemberlistDelegate {
  readonly events: string[] = [];
  readonly times = new Map<string, number>();
  readonly messages: string[] = [];
  readonly states: string[] = [];
  readonly alive = new Set<string>();
  readonly sent = { count: 0, bytes: 0 };
  pings = 0;
  state = '';

  /** Called for each message on its first arrival. */
  onFirstMessage: ((data: Uint8Array, from: Endpoint | undefined) => void) | undefined;

  message(data: Uint8Array, from?: Endpoint): void {
    const text = Buffer.from(data).toString();
    if (!this.messages.includes(text)) this.onFirstMessage?.(data, from);
    this.messages.push(text);
  }
  localState(join: boolean): Promise<Uint8Array> {
    return Promise.resolve(
      Buffer.from(this.state === '' ? '' : `${this.state}${join ? ' joins' : ''}`),
    );
  }
  mergeState(state: Uint8Array, join: boolean): Promise<void> {
    this.states.push(`${Buffer.from(state).toString()}${join ? ' at a join' : ''}`);
    return Promise.resolve();
  }
  joined(member: Member): void {
    this.#record(`${member.name} joined`);
  }
  left(member: Member): void {
    this.#record(`${member.name} ${member.state}`);
  }
  updated(member: Member): void {
    this.#record(`${member.name} updated`);
  }
  pinged(): void {
    this.pings += 1;
  }
  readonly probed = (): void => undefined;
  readonly joinEnded = (): void => undefined;

  hasAlias(): boolean {
    return false;
  }
  linkBatch(data: Uint8Array): Uint8Array {
    return data;
  }
  conflict(known: Member): void {
    this.#record(`${known.name} conflict`);
  }
  aliveReceived(name: string): void {
    this.alive.add(name);
  }
  sentBroadcasts(count: number, bytes: number): void {
    this.sent.count += count;
    this.sent.bytes += bytes;
  }

  #record(event: string): void {
    this.events.push(event);
    this.times.set(event, clock.monotonic());
  }
}

interface Replica {
  readonly list: Memberlist;
  readonly recorder: RecordingDelegate;
  readonly logger: MemoryLogger;
  readonly transport: Transport;
  readonly ownClock: LaggingClock;
}

function endpoint(n: number): Endpoint {
  return { host: `10.0.0.${n}`, port: 9094 };
}

function replica(n: number, options: Partial<MemberlistOptions> = {}, seed = n): Replica {
  const recorder = new RecordingDelegate();
  const logger = new MemoryLogger();
  const transport = network.transport(endpoint(n));
  const identity = { name: `m${n}`, endpoint: endpoint(n), meta: new Uint8Array(), label: '' };
  const ownClock = new LaggingClock(clock);
  const deps = {
    transport,
    clock: ownClock,
    random: new SeededRandom(seed),
    logger,
    delegate: recorder,
  };
  const list = new Memberlist({ ...identity, ...options }, deps);
  list.start();
  return { list, recorder, logger, transport, ownClock };
}

/** `m1` to `m<count>`, all joined to the first. */
async function cluster(
  count: number,
  options: Partial<MemberlistOptions> = {},
): Promise<Replica[]> {
  const replicas = Array.from({ length: count }, (_, i) => replica(i + 1, options));
  for (const { list } of replicas.slice(1)) void list.join([endpoint(1)]);
  await clock.advance(5000);
  for (const each of replicas) expect(view(each)).toEqual(view(replicas[0]));
  return replicas;
}

function view({ list }: Replica = nobody()): string[] {
  return list
    .members()
    .map(({ name, state }) => `${name} ${state}`)
    .sort();
}

function nobody(): never {
  throw new Error('no such replica');
}

function everybody(count: number): string[] {
  return Array.from({ length: count }, (_, i) => `m${i + 1} alive`);
}

function deaths(replicas: readonly Replica[]): string[] {
  return replicas.flatMap(({ recorder }) =>
    recorder.events.filter((event) => event.endsWith(' dead')),
  );
}

function first(replicas: readonly Replica[]): Replica {
  return replicas[0] ?? nobody();
}

function last(replicas: readonly Replica[]): Replica {
  return replicas.at(-1) ?? nobody();
}

/** Cuts the links that match the predicate. */
function cutWhere(cut: (from: string, to: string) => boolean): void {
  network.link = (from, to): LinkConditions => ({ ...PERFECT_LINK, cut: cut(from.host, to.host) });
}

describe('joining', () => {
  it('discovers all members through one seed', async () => {
    const replicas = await cluster(5);
    expect(view(first(replicas))).toEqual(everybody(5));
    expect(last(replicas).recorder.states).toEqual([]);
    expect(last(replicas).recorder.events.toSorted()).toEqual(
      Array.from({ length: 5 }, (_, i) => `m${i + 1} joined`),
    );
  });

  it('reports the number of joined endpoints and the failed ones', async () => {
    await cluster(2);
    const late = replica(3);
    const joining = late.list.join([endpoint(1), endpoint(66), endpoint(2)]);
    await clock.advance(11_000);
    const { joined, errors } = await joining;
    expect(joined).toBe(2);
    expect(errors.map(({ message }) => message)).toEqual([
      'failed to join 10.0.0.66:9094: push/pull to 10.0.0.66:9094: gossip-unreachable',
    ]);
  });

  it('exchanges application state in both directions', async () => {
    const one = replica(1);
    const two = replica(2);
    one.recorder.state = 'state of one';
    two.recorder.state = 'state of two';
    void two.list.join([endpoint(1)]);
    await clock.advance(100);
    expect(one.recorder.states).toEqual(['state of two joins at a join']);
    expect(two.recorder.states).toEqual(['state of one joins at a join']);
  });

  it('fails on incompatible versions and names the member', async () => {
    const old: PushPullMember = {
      name: 'old',
      endpoint: endpoint(9),
      meta: new Uint8Array(),
      incarnation: 1,
      state: 'alive',
      versions: [1, 1, 1, 0, 0, 0],
    };
    const handler: TransportHandler = {
      packet: () => undefined,
      request: () =>
        Promise.resolve({
          kind: 'push/pull',
          join: true,
          members: [old],
          userState: new Uint8Array(),
        }),
    };
    network.transport(endpoint(9)).start(handler);
    const one = replica(1);
    const joining = one.list.join([endpoint(9)]);
    await clock.advance(100);
    expect((await joining).errors[0]?.message).toMatch(/version 2 of member "m1"/);
    expect(view(one)).toEqual(['m1 alive']);
  });
});

describe('failure detection', () => {
  it.each([1, 2, 3, 4, 5])(
    'detects a crash among three members within four seconds of a failed probe (seed %d)',
    async (seed) => {
      network = new MemoryNetwork({ clock, random: new SeededRandom(seed) });
      const replicas = await cluster(3);
      const crashedAt = clock.monotonic();
      await last(replicas).list.stop();
      await clock.advance(15_000);
      for (const { recorder, list } of replicas.slice(0, 2)) {
        const took = (recorder.times.get('m3 dead') ?? Infinity) - crashedAt;
        expect(took).toBeGreaterThan(4900);
        expect(took).toBeLessThan(8000);
        expect(list.members()).toHaveLength(2);
      }
    },
  );

  it('detects a crash among seven members in far less than 24 seconds, through confirmations', async () => {
    const replicas = await cluster(7);
    const crashedAt = clock.monotonic();
    await last(replicas).list.stop();
    await clock.advance(30_000);
    for (const { recorder } of replicas.slice(0, 6)) {
      const took = (recorder.times.get('m7 dead') ?? Infinity) - crashedAt;
      expect(took).toBeGreaterThan(4900);
      expect(took).toBeLessThan(14_000);
    }
    expect(deaths(replicas)).toEqual(Array.from({ length: 6 }, () => 'm7 dead'));
  });

  it('accepts a member that restarts immediately under the same name', async () => {
    const replicas = await cluster(3);
    await last(replicas).list.stop();
    await clock.advance(500);
    const again = replica(3);
    void again.list.join([endpoint(1)]);
    await clock.advance(20_000);
    expect(deaths(replicas)).toEqual([]);
    for (const each of [...replicas.slice(0, 2), again]) expect(view(each)).toEqual(everybody(3));
  });

  it('accepts a member that restarts under the same name after being declared dead', async () => {
    const replicas = await cluster(3);
    await last(replicas).list.stop();
    await clock.advance(12_000);
    expect(deaths(replicas)).toHaveLength(2);
    const again = replica(3);
    void again.list.join([endpoint(1)]);
    await clock.advance(3000);
    for (const each of [...replicas.slice(0, 2), again]) expect(view(each)).toEqual(everybody(3));
  });
});

describe('a fixed name', () => {
  const hostsOf = (replicas: readonly Replica[], name: string): (string | undefined)[] =>
    replicas.map(({ list }) => list.members().find((each) => each.name === name)?.endpoint.host);

  it.each([500, 3000, 5500, 12_000])(
    'moves to the address of a member that restarts %d ms after a crash, once the crash is detected',
    async (downMs) => {
      const replicas = await cluster(3);
      const peers = replicas.slice(0, 2);
      await last(replicas).list.stop();
      await clock.advance(downMs);
      void replica(9, { name: 'm3' }).list.join([endpoint(1)]);
      await clock.advance(Math.max(1000, 8000 - downMs));
      expect(hostsOf(peers, 'm3')).toEqual(['10.0.0.9', '10.0.0.9']);
      const detected = deaths(peers);
      await clock.advance(180_000);
      expect(deaths(peers)).toEqual(detected);
    },
  );

  it('stays with the first of two running members, and moves when that one stops', async () => {
    const replicas = await cluster(3);
    const peers = replicas.slice(0, 2);
    void replica(9, { name: 'm3' }).list.join([endpoint(1), endpoint(2)]);
    await clock.advance(300_000);
    expect(deaths(replicas)).toEqual([]);
    expect(hostsOf(peers, 'm3')).toEqual(['10.0.0.3', '10.0.0.3']);
    await last(replicas).list.stop();
    await clock.advance(8000);
    expect(hostsOf(peers, 'm3')).toEqual(['10.0.0.9', '10.0.0.9']);
  });

  it('does not return to a member that lost it while it was unreachable', async () => {
    const replicas = await cluster(3);
    const peers = replicas.slice(0, 2);
    void replica(9, { name: 'm3' }).list.join([endpoint(1), endpoint(2)]);
    await clock.advance(1000);
    network.link = (from, to) => ({
      ...PERFECT_LINK,
      loss: [from.host, to.host].includes('10.0.0.3') ? 1 : 0,
    });
    await clock.advance(10_000);
    network.link = () => PERFECT_LINK;
    void last(replicas).list.join([endpoint(1), endpoint(2)]);
    await clock.advance(300_000);
    expect(deaths(peers)).toEqual(['m3 dead', 'm3 dead']);
    expect(hostsOf(peers, 'm3')).toEqual(['10.0.0.9', '10.0.0.9']);
  });
});

describe('an unreliable network', () => {
  it.each([
    ['a tenth lost, 50 to 150 ms', 3, 0.1, 50, 150],
    ['a tenth lost, 200 ms', 3, 0.1, 200, 200],
    ['a fifth lost, 20 to 120 ms', 5, 0.2, 20, 120],
  ])('%s: none of %d members is declared dead', async (_, count, loss, min, max) => {
    const replicas = await cluster(count);
    network.link = () => ({ ...PERFECT_LINK, loss, delayMs: [min, max] });
    await clock.advance(90_000);
    expect(deaths(replicas)).toEqual([]);
    network.link = () => PERFECT_LINK;
    await clock.advance(10_000);
    for (const each of replicas) expect(view(each)).toEqual(everybody(count));
  });

  it('a suspicion after a three-second outage is refuted', async () => {
    const replicas = await cluster(3);
    cutWhere((from, to) => from === '10.0.0.3' || to === '10.0.0.3');
    await clock.advance(3000);
    const views = replicas.flatMap((each) => view(each));
    expect(views.some((seen) => seen.endsWith(' suspect'))).toBe(true);
    network.link = () => PERFECT_LINK;
    await clock.advance(5000);
    expect(deaths(replicas)).toEqual([]);
    for (const each of replicas) expect(view(each)).toEqual(everybody(3));
  });

  it('a partition heals once one member joins the other side', async () => {
    const replicas = await cluster(5);
    const left = new Set(['10.0.0.1', '10.0.0.2']);
    cutWhere((from, to) => left.has(from) !== left.has(to));
    await clock.advance(60_000);
    expect(view(first(replicas))).toEqual(['m1 alive', 'm2 alive']);
    expect(view(last(replicas))).toEqual(['m3 alive', 'm4 alive', 'm5 alive']);
    network.link = () => PERFECT_LINK;
    void first(replicas).list.join([endpoint(5)]);
    await clock.advance(5000);
    for (const each of replicas) expect(view(each)).toEqual(everybody(5));
  });

  it('stream pings keep members alive when packets are lost', async () => {
    const replicas = await cluster(2);
    for (const { transport } of replicas) transport.send = () => undefined;
    await clock.advance(60_000);
    expect(deaths(replicas)).toEqual([]);
    expect(view(first(replicas))).toEqual(everybody(2));
  });
});

describe('leaving', () => {
  it('is seen by all members within a second, and completes once gossiped', async () => {
    const replicas = await cluster(5);
    let over = false;
    void last(replicas)
      .list.leave(10_000)
      .then(() => (over = true));
    await clock.advance(1000);
    expect(over).toBe(true);
    await last(replicas).list.stop();
    for (const { recorder } of replicas.slice(0, 4)) expect(recorder.events).toContain('m5 left');
    await clock.advance(60_000);
    expect(deaths(replicas)).toEqual([]);
  });

  it('completes immediately for a single member', async () => {
    const one = replica(1);
    await one.list.leave(10_000);
    await one.list.stop();
    expect(one.recorder.events).toEqual(['m1 joined', 'm1 left']);
  });

  it('does not block when all members leave at once', async () => {
    const replicas = await cluster(3);
    let over = 0;
    for (const { list } of replicas)
      void list
        .leave(10_000)
        .then(() => list.stop())
        .then(() => (over += 1));
    await clock.advance(2000);
    expect(over).toBe(3);
    await clock.advance(60_000);
    expect(replicas.flatMap(({ logger }) => logger.lines)).not.toContainEqual(
      expect.objectContaining({ level: 'warn' }),
    );
  });

  it('times out when no member is reachable', async () => {
    const [one] = await cluster(2);
    if (one === undefined) return nobody();
    cutWhere(() => true);
    let over = false;
    void one.list.leave(300).then(() => (over = true));
    await clock.advance(299);
    expect(over).toBe(false);
    await clock.advance(1);
    expect(over).toBe(true);
  });
});

describe('user messages', () => {
  it('reach every member, with three transmissions by the sender', async () => {
    const replicas = await cluster(3);
    first(replicas).list.broadcast(Buffer.from('hello'));
    expect(first(replicas).list.queued).toBe(1);
    await clock.advance(1000);
    expect(first(replicas).list.queued).toBe(0);
    const received = replicas.map(({ recorder }) => recorder.messages);
    expect(received.flat()).toEqual(['hello', 'hello', 'hello']);
    expect(received[1]).toContain('hello');
    expect(received[2]).toContain('hello');
  });

  it('are delivered immediately on a stream, or rejected', async () => {
    const [one, two] = await cluster(2);
    const member = one?.list.members().find(({ name }) => name === 'm2');
    if (one === undefined || two === undefined || member === undefined) return nobody();
    const sending = one.list.sendReliable(member, Buffer.from('hello'));
    await clock.advance(10);
    await sending;
    expect(two.recorder.messages).toEqual(['hello']);
    await two.list.stop();
    const failing = expect(one.list.sendReliable(member, Buffer.from('x'))).rejects.toThrow(
      'gossip-unreachable',
    );
    await clock.advance(10);
    await failing;
  });

  it('survive a delegate that throws', async () => {
    const [one, two] = await cluster(2);
    if (one === undefined || two === undefined) return nobody();
    two.recorder.message = () => {
      throw new Error('broken');
    };
    one.list.broadcast(Buffer.from('hello'));
    await clock.advance(30_000);
    expect(two.logger.lines.filter(({ level }) => level === 'error')).toHaveLength(3);
    expect(view(two)).toEqual(everybody(2));
  });
});

it('reach all five members when each relays once and skips those that have the message', async () => {
  const replicas = await cluster(5, { pushPullIntervalMs: 0 });
  const delayMs = [0.2, 5] as const;
  network.link = () => ({ ...PERFECT_LINK, delayMs });
  for (const { list, recorder } of replicas)
    recorder.onFirstMessage = (data, from) => clock.after(0, () => list.broadcast(data, from));
  const count = 500;
  for (let i = 0; i < count; i++) {
    replicas[i % 5]?.list.broadcast(Buffer.from(`news ${i}`));
    await clock.advance(100);
  }
  await clock.advance(5000);
  const received = replicas.map(({ recorder }) => new Set(recorder.messages));
  const missed = received.flatMap((messages, n) =>
    Array.from({ length: count }, (_, i) => i).filter(
      (i) => i % 5 !== n && !messages.has(`news ${i}`),
    ),
  );
  expect(missed).toEqual([]);
});

it('propagates metadata', async () => {
  const meta = Buffer.from('tocsin/1');
  const replicas = await cluster(3, { meta });
  for (const member of last(replicas).list.members())
    expect(Buffer.from(member.meta)).toEqual(meta);
});

it('reports sent broadcasts and alive messages to the delegate', async () => {
  const [a, b] = await cluster(3);
  a?.list.broadcast(Buffer.from('hello'));
  await clock.advance(2000);
  expect(a?.recorder.sent).toEqual({ count: 3, bytes: 15 });
  expect([...(b?.recorder.alive ?? [])].sort()).toEqual(['m1', 'm2', 'm3']);
});

it('acknowledges pings and reports them to the delegate', async () => {
  const replicas = await cluster(2);
  await clock.advance(10_000);
  for (const { recorder } of replicas) expect(recorder.pings).toBeGreaterThan(8);
  expect(first(replicas).list.healthScore).toBe(0);
});

it('leaves no timers after all members stop', async () => {
  const replicas = await cluster(3);
  for (const { list } of replicas) await list.stop();
  await clock.advance(20_000);
  expect(clock.pendingCount).toBe(0);
});

it('survives arbitrary bytes', async () => {
  const [one, two] = await cluster(2);
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 80 }), async (bytes) => {
      two?.transport.send(endpoint(1), bytes);
      await clock.advance(2);
    }),
    { numRuns: 300 },
  );
  expect(view(one)).toContain('m2 alive');
});

describe('a member that is short of CPU', () => {
  it('handles its messages while more packets keep arriving', async () => {
    const [starved = nobody(), peer = nobody()] = await cluster(2);
    starved.ownClock.lagMs = 500;
    for (let i = 0; i < 20; i++) {
      peer.list.broadcast(Buffer.from(`entry ${i}`));
      await clock.advance(200);
    }
    expect(starved.recorder.messages).toContain('entry 10');
  });

  it('gives a suspect more time, but no more than the maximum', async () => {
    const [starved = nobody(), peer = nobody()] = await cluster(2);
    starved.ownClock.lagMs = 500;
    await peer.list.stop();
    await clock.advance(12_000);
    expect(view(starved)).toEqual(['m1 alive', 'm2 suspect']);
    await clock.advance(20_000);
    expect(view(starved)).toEqual(['m1 alive']);
  });
});
