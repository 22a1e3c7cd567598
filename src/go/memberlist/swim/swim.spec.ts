import { describe, expect, it } from '@jest/globals';
import { fc } from '../../../base/testing/properties.ts';
import { SeededRandom } from '../../../base/testing/seeded-random.ts';
import type { PacketMessage, PushPullMember } from '../wire/messages.ts';
import { decodePacket, encodePacket } from '../wire/packet.ts';
import type { SwimInput } from './effects.ts';
import type { SwimOptions } from './options.ts';
import { aliveMember, at, SwimHarness, listed } from './testing/harness.ts';

/** Members 0 to 5; member 0 is under test. */
const who = fc.integer({ min: 0, max: 5 });
const incarnation = fc.oneof(
  { weight: 20, arbitrary: fc.integer({ min: 0, max: 6 }) },
  { weight: 1, arbitrary: fc.constantFrom(2 ** 31, 2 ** 32 - 2, 2 ** 32 - 1) },
);
const seqNo = fc.integer({ min: 0, max: 8 });
const source = fc.option(
  who.map((n) => ({ ...at(n), node: `m${n}` })),
  { nil: undefined },
);

const updates: fc.Arbitrary<PacketMessage> = fc.oneof(
  fc
    .record({
      who,
      incarnation,
      addressIndex: fc.integer({ min: 0, max: 7 }),
      meta: fc.uint8Array({ maxLength: 3 }),
    })
    .map(({ who: n, incarnation: i, addressIndex, meta }) =>
      // Occasionally a member claims another address.
      aliveMember(n, { incarnation: i, meta, endpoint: addressIndex === 7 ? at(77) : at(n) }),
    ),
  fc.record({ who, incarnation, from: who }).map(({ who: n, incarnation: i, from }) => ({
    kind: 'suspect' as const,
    incarnation: i,
    node: `m${n}`,
    from: `m${from}`,
  })),
  fc.record({ who, incarnation, from: who }).map(({ who: n, incarnation: i, from }) => ({
    kind: 'dead' as const,
    incarnation: i,
    node: `m${n}`,
    from: `m${from}`,
  })),
  fc.uint8Array({ maxLength: 50 }).map((data) => ({ kind: 'user' as const, data })),
);

const question: fc.Arbitrary<PacketMessage> = fc.oneof(
  fc.record({ seqNo, who, source }).map(({ who: n, ...rest }) => ({
    kind: 'ping' as const,
    node: `m${n}`,
    ...rest,
  })),
  fc.record({ seqNo, who, source, nack: fc.boolean() }).map(({ who: n, ...rest }) => ({
    kind: 'indirect ping' as const,
    node: `m${n}`,
    target: at(n),
    ...rest,
  })),
  seqNo.map((number) => ({ kind: 'ack' as const, seqNo: number, payload: new Uint8Array() })),
  seqNo.map((number) => ({ kind: 'nack' as const, seqNo: number })),
);

const state: fc.Arbitrary<PushPullMember> = fc
  .record({
    who,
    incarnation,
    state: fc.constantFrom('alive' as const, 'suspect' as const, 'dead' as const, 'left' as const),
  })
  .map(({ who: n, ...rest }) => listed(n, rest));

const input: fc.Arbitrary<SwimInput> = fc.oneof(
  {
    weight: 8,
    arbitrary: fc
      .array(fc.oneof(updates, question), { maxLength: 4 })
      .map((messages) => ({ kind: 'packet' as const, messages, from: at(9) })),
  },
  { weight: 3, arbitrary: fc.constant({ kind: 'tick' as const }) },
  {
    weight: 2,
    arbitrary: fc
      .array(state, { maxLength: 6 })
      .map((members) => ({ kind: 'state' as const, members })),
  },
  { weight: 1, arbitrary: seqNo.map((number) => ({ kind: 'stream ack' as const, seqNo: number })) },
  {
    weight: 2,
    arbitrary: fc
      .uint8Array({ maxLength: 1500 })
      .map((data) => ({ kind: 'broadcast' as const, data })),
  },
);

/** Inputs, each after a delay. */
const history = fc.array(
  fc.record({ input, waitMs: fc.oneof(fc.constant(0), fc.integer({ min: 0, max: 6000 })) }),
  { maxLength: 60 },
);

/** Replays a history, inspecting the harness after every step. */
function play(
  steps: readonly { readonly input: SwimInput; readonly waitMs: number }[],
  look: (harness: SwimHarness) => void,
  options: Partial<SwimOptions> = {},
): void {
  const harness = new SwimHarness(options, new SeededRandom(steps.length));
  for (let n = 1; n <= 5; n += 2) harness.silent.add(`m${n}`);
  for (const { input: step, waitMs } of steps) {
    harness.advance(waitMs);
    harness.step(step);
    look(harness);
    harness.take();
  }
}

describe('any sequence of inputs', () => {
  it('never decreases the incarnation of a known member', async () => {
    await fc.assert(
      fc.property(history, (steps) => {
        const highest = new Map<string, number>();
        play(steps, (harness) => {
          for (const name of highest.keys())
            if (harness.known(name) === undefined) highest.delete(name);
          for (const { name, incarnation: now, endpoint } of harness.swim.state()) {
            // A name that has left may be reclaimed from another address.
            const key = name === 'm0' ? name : `${name} ${endpoint.host}`;
            expect(now).toBeGreaterThanOrEqual(highest.get(key) ?? 0);
            if (name === 'm0' || endpoint.host !== '10.0.0.77') highest.set(key, now);
          }
        });
      }),
    );
  });

  it('keeps this member alive, and the score, queues and member list within bounds', async () => {
    const limits = { maxMembers: 4, maxUserBroadcasts: 5, maxPendingRelays: 3 };
    await fc.assert(
      fc.property(history, (steps) => {
        play(
          steps,
          ({ swim }) => {
            const members = swim.state();
            expect(members.length).toBeLessThanOrEqual(4);
            expect(new Set(members.map(({ name }) => name)).size).toBe(members.length);
            expect(members.find(({ name }) => name === 'm0')?.state).toBe('alive');
            expect(swim.healthScore).toBeGreaterThanOrEqual(0);
            expect(swim.healthScore).toBeLessThan(8);
            expect(swim.queued).toBeLessThanOrEqual(5);
            expect(swim.due).toBeGreaterThan(-1);
          },
          limits,
        );
      }),
    );
  });

  it('produces only decodable packets within the size limit', async () => {
    await fc.assert(
      fc.property(history, fc.constantFrom('', 'production'), (steps, label) => {
        play(
          steps,
          (harness) => {
            for (const { parts } of harness.effects('send')) {
              const packets = encodePacket(parts, { label, compress: false, crc: false });
              expect(packets).toHaveLength(1);
              for (const packet of packets) {
                expect(packet.length).toBeLessThanOrEqual(1400);
                expect(decodePacket(packet, { label })).toHaveLength(parts.length);
              }
            }
          },
          { label },
        );
      }),
    );
  });

  it('declares no member dead before its suspicion times out', async () => {
    await fc.assert(
      fc.property(history, (steps) => {
        const since = new Map<string, number>();
        play(steps, (harness) => {
          // Drain the inbox, so that the start of a suspicion is observed.
          harness.advance(0);
          for (const { at: time, effect } of harness.done) {
            if (effect.kind !== 'log') continue;
            const name = String(effect.fields['member']);
            if (effect.message.endsWith('is suspected') && !since.has(name)) since.set(name, time);
            if (!effect.message.endsWith('has failed')) continue;
            expect(time - (since.get(name) ?? Infinity)).toBeGreaterThanOrEqual(4000);
          }
          for (const { name, state: now } of harness.swim.state())
            if (now !== 'suspect') since.delete(name);
            else if (!since.has(name)) since.set(name, harness.now);
        });
      }),
    );
  });

  it('produces the same effects for the same inputs and seed', async () => {
    await fc.assert(
      fc.property(history, (steps) => {
        const once: unknown[] = [];
        const again: unknown[] = [];
        play(steps, (harness) => once.push(...harness.done));
        play(steps, (harness) => again.push(...harness.done));
        expect(again).toEqual(once);
      }),
      { numRuns: 30 },
    );
  });
});

describe('the state of a member', () => {
  /** All valid messages about a member that refuted up to incarnation `top`, and then may have failed or left. */
  const lifecycle = fc.record({
    top: fc.integer({ min: 1, max: 5 }),
    accusations: fc.array(fc.record({ at: fc.integer({ min: 1, max: 4 }), dead: fc.boolean() }), {
      maxLength: 6,
    }),
    end: fc.constantFrom('none' as const, 'dead' as const, 'left' as const),
  });

  it('converges regardless of message order', async () => {
    await fc.assert(
      fc.property(
        lifecycle,
        fc.array(fc.double({ min: 0, max: 1, noNaN: true }), { minLength: 12, maxLength: 12 }),
        ({ top, accusations, end }, chance) => {
          const message: PacketMessage[] = [];
          for (let i = 1; i <= top; i += 1) message.push(aliveMember(1, { incarnation: i }));
          for (const { at: i, dead } of accusations)
            // As in memberlist, a second dead message is ignored, so a later alive message wins.
            if (i < top && (end === 'none' || !dead))
              message.push({
                kind: dead ? 'dead' : 'suspect',
                incarnation: i,
                node: 'm1',
                from: 'm2',
              });
          if (end !== 'none')
            message.push({
              kind: 'dead',
              incarnation: top,
              node: 'm1',
              from: end === 'left' ? 'm1' : 'm2',
            });
          const order = message
            .map((message, i) => ({ message, addressIndex: chance[i] ?? 0 }))
            .sort((a, b) => a.addressIndex - b.addressIndex);
          const harness = new SwimHarness();
          harness.addMembers(3);
          for (const { message } of order) harness.receive(message);
          expect(harness.known('m1')).toMatchObject({
            incarnation: top,
            state: end === 'none' ? 'alive' : end,
          });
        },
      ),
    );
  });
});

describe('overload', () => {
  it('drops messages beyond the queue depth, and logs once', () => {
    const harness = new SwimHarness();
    harness.take();
    const message = Array.from(
      { length: 20_000 },
      () => ({ kind: 'user', data: new Uint8Array(1) }) as const,
    );
    harness.step({ kind: 'packet', messages: message, from: at(9) });
    expect(harness.effects('log')).toHaveLength(1);
    for (let turn = 0; turn < 20; turn++) harness.step({ kind: 'tick' });
    expect(harness.effects('deliver')).toHaveLength(16_384);
  });

  it('handles messages in batches, and acknowledges pings in between', () => {
    const harness = new SwimHarness();
    const message = Array.from(
      { length: 1500 },
      () => ({ kind: 'user', data: new Uint8Array(1) }) as const,
    );
    harness.step({ kind: 'packet', messages: message, from: at(9) });
    harness.take();
    harness.step({ kind: 'tick' });
    expect(harness.effects('deliver')).toHaveLength(1024);
    expect(harness.swim.due).toBe(harness.now);
  });
});
