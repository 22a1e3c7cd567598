import { beforeEach, describe, expect, it } from '@jest/globals';
import { fc } from '../../../base/testing/properties.ts';
import type { Clock } from '../../../base/clock.ts';
import { ManualClock } from '../../../base/testing/manual-clock.ts';
import { awaitPermission } from '../../../notify/wait.ts';
import type { Claim } from './claim-message.ts';
import { type SendingClaim, SendingClaims } from './sending-claims.ts';
import { SendingOrder } from '../../sending-order.ts';
import { foreignPeer } from '../../testing/fake-membership.ts';

const ANSWER = 700;
const HOLD = 5000;
const LOOK = 200;
const GROUP = '{g}';

let clock: ManualClock;
/** Every broadcast claim, with its sender. */
let said: string[];
let members: Map<string, SendingClaims>;
let orders: Map<string, SendingOrder>;
/** Message latency; undefined if the message is lost. */
let latencyMs: (from: string, to: string) => number | undefined;
beforeEach(() => {
  clock = new ManualClock();
  said = [];
  members = new Map();
  orders = new Map();
  latencyMs = () => 50;
});

/** Members that are ordered by name. */
function meet(...names: readonly string[]): void {
  for (const name of names) {
    orders.set(name, new SendingOrder(name));
    members.set(name, open(name, clock));
  }
  known(...names);
}

/** Sets the members. */
function known(...names: readonly string[]): void {
  for (const order of orders.values()) order.update(names.map((name) => foreignPeer(name)));
}

function open(self: string, by: Clock): SendingClaims {
  const order = orders.get(self) ?? new SendingOrder(self);
  const broadcast = (claim: Claim): void => {
    said.push(`${self} ${claim.kind}`);
    for (const [to, other] of members) {
      const afterMs = to === self ? undefined : latencyMs(self, to);
      if (afterMs !== undefined) clock.after(afterMs, () => other.receive(claim));
    }
  };
  return new SendingClaims({
    self,
    clock: by,
    order,
    broadcast,
    responseMs: ANSWER,
    holdMs: HOLD,
    pollMs: LOOK,
  });
}

const claimOf = (name: string, group = GROUP): SendingClaim => {
  const found = members.get(name);
  if (found === undefined) throw new Error(`there is no ${name}`);
  return found.claim(group);
};
const never = new AbortController().signal;

/** Starts a wait on this member and reports when it ends. */
function waitOf(
  claim: SendingClaim,
  position: 'later' | 'first',
  isToNotify = (): boolean => true,
  signal = never,
): { readonly overMs: () => number | undefined } {
  let overMs: number | undefined;
  const mayNotify = (): Promise<boolean> => claim.mayNotify(position === 'first', signal);
  void awaitPermission({ mayNotify }, signal, isToNotify).then(() => (overMs = clock.monotonic()));
  return { overMs: () => overMs };
}

describe('nothing is broadcast', () => {
  it('by the first in the order, which sends immediately', async () => {
    meet('a', 'b');
    const claim = claimOf('a');
    const wait = waitOf(claim, 'first');
    await clock.advance(0);
    expect(wait.overMs()).toBe(clock.monotonic());
    claim.begin();
    claim.end();
    expect(said).toEqual([]);
  });

  it('by a member that has nothing to send after its wait, or was aborted', async () => {
    meet('a', 'b');
    waitOf(claimOf('b'), 'later', () => false);
    waitOf(claimOf('b'), 'later', () => true, AbortSignal.abort());
    await clock.advance(2 * HOLD);
    expect(said).toEqual([]);
    expect(clock.pendingCount).toBe(0);
  });
});

describe('a member that asks', () => {
  it('proceeds if no peer responds in time, and announces when it is done', async () => {
    meet('a', 'b');
    const claim = claimOf('b');
    const wait = waitOf(claim, 'later');
    await clock.advance(ANSWER - 1);
    expect(wait.overMs()).toBeUndefined();
    await clock.advance(1);
    expect(wait.overMs()).toBe(clock.monotonic());
    claim.begin();
    claim.end();
    claim.end();
    expect(said).toEqual(['b asks', 'b done']);
  });

  it('waits for a peer that is sending, and stops once that peer has sent', async () => {
    meet('a', 'b');
    let sent = false;
    const sending = claimOf('a');
    sending.begin();
    const wait = waitOf(claimOf('b'), 'later', () => !sent);
    await clock.advance(3000);
    expect(wait.overMs()).toBeUndefined();
    sent = true;
    sending.end();
    await clock.advance(LOOK);
    expect(wait.overMs()).toBeDefined();
    expect(said).toEqual(['b asks', 'a sends', 'a done']);
  });

  it('proceeds shortly after the awaited attempt has failed', async () => {
    meet('a', 'b');
    const sending = claimOf('a');
    sending.begin();
    const wait = waitOf(claimOf('b'), 'later');
    await clock.advance(2000);
    sending.end();
    // The peer may have sent, and its log entry can arrive after its release.
    await clock.advance(ANSWER);
    expect(wait.overMs()).toBeUndefined();
    await clock.advance(50 + LOOK);
    expect(wait.overMs()).toBeDefined();
  });

  it('waits for a slow peer no longer than the hold time', async () => {
    meet('a', 'b');
    claimOf('a').begin();
    const begin = clock.monotonic();
    const wait = waitOf(claimOf('b'), 'later');
    await clock.advance(2 * HOLD);
    expect((wait.overMs() ?? NaN) - begin).toBeGreaterThanOrEqual(HOLD);
    expect((wait.overMs() ?? NaN) - begin).toBeLessThanOrEqual(HOLD + ANSWER + LOOK);
  });

  it('waits for responses again after a process pause', async () => {
    meet('a', 'b');
    const begin = clock.monotonic();
    const held: Clock = {
      now: () => clock.now(),
      monotonic: () => clock.monotonic() + (clock.monotonic() >= begin + ANSWER ? 20_000 : 0),
      after: clock.after.bind(clock),
    };
    const wait = waitOf(open('b', held).claim(GROUP), 'later');
    await clock.advance(2 * ANSWER - 1);
    expect(wait.overMs()).toBeUndefined();
    await clock.advance(1);
    expect(wait.overMs()).toBeDefined();
  });

  it('first waits for a peer that asked earlier', async () => {
    meet('a', 'b', 'c');
    waitOf(claimOf('c'), 'later');
    await clock.advance(100);
    const wait = waitOf(claimOf('b'), 'later');
    await clock.advance(HOLD - 100);
    expect(said).toEqual(['c asks']);
    await clock.advance(100 + LOOK);
    expect(said).toEqual(['c asks', 'b asks']);
    await clock.advance(ANSWER);
    expect(wait.overMs()).toBeDefined();
  });

  it('stops when its signal aborts', async () => {
    meet('a', 'b');
    claimOf('a').begin();
    const over = new AbortController();
    const claim = claimOf('b');
    const wait = waitOf(claim, 'later', () => true, over.signal);
    await clock.advance(1000);
    over.abort();
    await clock.advance(0);
    expect(wait.overMs()).toBeDefined();
    claim.end();
    expect(said.at(-1)).toBe('b done');
  });
});

describe('of two members that ask concurrently', () => {
  it('the earlier in the order proceeds', async () => {
    meet('a', 'b', 'c');
    const [b, c] = [waitOf(claimOf('b'), 'later'), waitOf(claimOf('c'), 'later')];
    await clock.advance(ANSWER);
    expect([b.overMs(), c.overMs()]).toEqual([clock.monotonic(), undefined]);
  });

  it('the earlier does not overtake a claim that it has received', async () => {
    meet('a', 'b', 'c');
    const c = waitOf(claimOf('c'), 'later');
    await clock.advance(51);
    const b = waitOf(claimOf('b'), 'later');
    await clock.advance(ANSWER);
    expect([b.overMs(), c.overMs() !== undefined]).toEqual([undefined, true]);
  });

  it('the earlier proceeds even if both have already waited for each other', async () => {
    meet('a', 'b', 'c');
    claimOf('b').begin();
    claimOf('c').begin();
    // Both respond to a request; each then waits for the other's attempt, which outlasts the hold time.
    waitOf(claimOf('a'), 'later');
    await clock.advance(200);
    const begin = clock.monotonic();
    const [b, c] = [waitOf(claimOf('b'), 'later'), waitOf(claimOf('c'), 'later')];
    await clock.advance(HOLD + ANSWER + LOOK);
    expect(b.overMs()).toBeDefined();
    expect(c.overMs()).toBeUndefined();
    await clock.advance(2 * HOLD);
    expect((c.overMs() ?? 0) - begin).toBeLessThanOrEqual(2 * HOLD + ANSWER + 2 * LOOK);
  });
});

describe('the first in the order', () => {
  it('waits until a peer that has asked has sent', async () => {
    meet('a', 'b');
    let sent = false;
    waitOf(claimOf('b'), 'later');
    await clock.advance(60);
    const wait = waitOf(claimOf('a'), 'first', () => !sent);
    await clock.advance(ANSWER);
    expect(wait.overMs()).toBeUndefined();
    sent = true;
    await clock.advance(LOOK);
    expect(wait.overMs()).toBeDefined();
  });

  it('asks like any other after a wait, but not before its next attempt', async () => {
    meet('a', 'b');
    const [first, later] = [claimOf('a'), claimOf('b')];
    waitOf(later, 'later');
    await clock.advance(60);
    waitOf(first, 'first');
    later.end();
    await clock.advance(HOLD);
    first.begin();
    first.end();
    expect(await first.mayNotify(true, never)).toBe(true);
    expect(said).toEqual(['b asks', 'b done', 'a asks', 'a done']);
  });

  it('does not wait for a departed member', async () => {
    meet('a', 'b');
    waitOf(claimOf('b'), 'later');
    await clock.advance(60);
    known('a');
    const wait = waitOf(claimOf('a'), 'first');
    await clock.advance(0);
    expect(wait.overMs()).toBeDefined();
  });

  it('does not wait for an expired claim', async () => {
    meet('a', 'b');
    waitOf(claimOf('b'), 'later');
    await clock.advance(2 * (ANSWER + HOLD) + 60);
    const wait = waitOf(claimOf('a'), 'first');
    await clock.advance(0);
    expect(wait.overMs()).toBeDefined();
  });

  it('does not wait because of another group', async () => {
    meet('a', 'b');
    waitOf(claimOf('b', 'another'), 'later');
    await clock.advance(60);
    const wait = waitOf(claimOf('a'), 'first');
    await clock.advance(0);
    expect(wait.overMs()).toBeDefined();
  });
});

it('a group is released when it has no attempt and no pending request', async () => {
  meet('a', 'b');
  const [one, other, third] = [claimOf('b'), claimOf('b'), claimOf('b')];
  waitOf(one, 'later');
  waitOf(third, 'later');
  await clock.advance(ANSWER);
  one.begin();
  other.begin();
  one.end();
  other.end();
  expect(said).toEqual(['b asks', 'b asks']);
  third.end();
  expect(said).toEqual(['b asks', 'b asks', 'b done']);
});

describe('a received claim', () => {
  const claim = (over: Partial<Claim>): Claim => ({
    group: '00'.repeat(16),
    by: 'b',
    number: 7,
    kind: 'asks',
    ...over,
  });

  it('is new only once, and only with a higher sequence number', () => {
    meet('a', 'b');
    const receive = (over: Partial<Claim>): boolean | undefined =>
      members.get('a')?.receive(claim(over));
    expect(receive({})).toBe(true);
    expect(receive({})).toBe(false);
    expect(receive({ number: 6, kind: 'done' })).toBe(false);
    expect(receive({ group: '01'.repeat(16) })).toBe(true);
    expect(receive({ number: 8, kind: 'done' })).toBe(true);
  });

  it('is ignored if it is redelivered after its release', async () => {
    meet('a', 'b');
    const subject = members.get('a');
    subject?.receive(claim({}));
    subject?.receive(claim({ number: 8, kind: 'done' }));
    await clock.advance(2 * ANSWER);
    subject?.receive(claim({ group: '01'.repeat(16), number: 9 }));
    expect(subject?.receive(claim({}))).toBe(false);
  });

  it('is ignored if it names an unknown member or this one', () => {
    meet('a', 'b');
    expect(members.get('a')?.receive(claim({ by: 'x' }))).toBe(false);
    expect(members.get('a')?.receive(claim({ by: 'a' }))).toBe(false);
  });

  it('is kept for at most 10,000 groups', async () => {
    meet('a', 'b');
    waitOf(claimOf('b'), 'later');
    await clock.advance(60);
    for (let i = 0; i < 10_000; i++)
      members.get('a')?.receive(claim({ group: i.toString(16).padStart(32, '0'), number: 10 + i }));
    const wait = waitOf(claimOf('a'), 'first');
    await clock.advance(0);
    expect(wait.overMs()).toBeDefined();
  });
});

describe('for any timing of waits and messages', () => {
  interface Flush {
    readonly atMs: number;
    readonly durationMs: number;
  }
  const flush: fc.Arbitrary<Flush> = fc.record({
    atMs: fc.nat(3000),
    durationMs: fc.integer({ min: 1, max: HOLD - ANSWER - 2 * LOOK }),
  });
  const latency = fc.integer({ min: 1, max: ANSWER / 2 - LOOK / 2 });

  it('one member sends', async () => {
    await fc.assert(
      fc.asyncProperty(
        fc.array(flush, { minLength: 2, maxLength: 4 }),
        fc.infiniteStream(latency),
        async (flushes, latencies) => {
          clock = new ManualClock();
          said = [];
          members = new Map();
          orders = new Map();
          latencyMs = () => latencies.next().value as number;
          const names = flushes.map((_, i) => `m${i}`);
          meet(...names);
          let sent = 0;
          const heardOf = new Set<string>();
          const notify = async (
            name: string,
            position: number,
            durationMs: number,
          ): Promise<void> => {
            const claim = claimOf(name);
            const mayNotify = (): Promise<boolean> => claim.mayNotify(position === 0, never);
            await awaitPermission({ mayNotify }, never, () => !heardOf.has(name));
            if (heardOf.has(name)) {
              claim.end();
              return;
            }
            claim.begin();
            clock.after(durationMs, () => {
              sent++;
              heardOf.add(name);
              for (const to of names)
                if (to !== name) clock.after(latencyMs(name, to) ?? 0, () => heardOf.add(to));
              claim.end();
            });
          };
          for (const [position, { atMs, durationMs }] of flushes.entries())
            clock.after(atMs, () => void notify(`m${position}`, position, durationMs));
          await clock.advance(60_000);
          expect(sent).toBe(1);
          expect(clock.pendingCount).toBe(0);
        },
      ),
      { numRuns: 300 },
    );
  });
});
