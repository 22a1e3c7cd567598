import type { Endpoint } from '../../../../base/endpoint.ts';
import type { Random } from '../../../../base/random.ts';
import { FixedRandom } from '../../../../base/testing/fixed-random.ts';
import type { Alive, PacketMessage, PushPullMember } from '../../wire/messages.ts';
import { decodePacket, encodePacket } from '../../wire/packet.ts';
import type { SwimEffect, SwimInput } from '../effects.ts';
import { ALERTMANAGER_DEFAULTS, type SwimOptions } from '../options.ts';
import { Swim } from '../swim.ts';

/** An effect and its time. */
export interface TimedEffect {
  readonly at: number;
  readonly effect: SwimEffect;
}

export interface SentMessage {
  readonly at: number;
  readonly to: string;
  readonly message: PacketMessage;
}

/** Endpoint `10.0.0.<n>:9094`. */
export function at(n: number): Endpoint {
  return { host: `10.0.0.${n}`, port: 9094 };
}

/** Alive message of `m<n>`. */
export function aliveMember(n: number, overrides: Partial<Alive> = {}): Alive {
  return {
    kind: 'alive',
    incarnation: 1,
    node: `m${n}`,
    endpoint: at(n),
    meta: new Uint8Array(),
    versions: [1, 5, 2, 0, 0, 0],
    ...overrides,
  };
}

/** Push/pull entry of `m<n>`. */
export function listed(n: number, overrides: Partial<PushPullMember> = {}): PushPullMember {
  const { endpoint, meta, incarnation, versions, node: name } = aliveMember(n);
  return { name, endpoint, meta, incarnation, versions, state: 'alive', ...overrides };
}

/** Test harness for one state machine, `m0` at `10.0.0.0`, on a manual clock. */
export class SwimHarness {
  readonly swim: Swim;
  readonly done: TimedEffect[] = [];
  /** Members that do not acknowledge pings. All others do so immediately. */
  readonly silent = new Set<string>();
  now = 0;

  constructor(overrides: Partial<SwimOptions> = {}, random: Random = new FixedRandom(0.5)) {
    const identity = { name: 'm0', endpoint: at(0), meta: new Uint8Array(), label: '' };
    const options = { ...ALERTMANAGER_DEFAULTS, ...identity, bindPort: 9094, ...overrides };
    this.swim = new Swim(options, random);
    this.step({ kind: 'start' });
  }

  step(input: SwimInput): readonly SwimEffect[] {
    const effects = this.swim.step(input, this.now);
    for (const effect of effects) this.done.push({ at: this.now, effect });
    for (const effect of effects) this.#acknowledgePings(effect);
    return effects;
  }

  /** Delivers a packet from `m9` and drains the inbox. */
  receive(...messages: readonly PacketMessage[]): readonly SwimEffect[] {
    const before = this.done.length;
    this.step({ kind: 'packet', messages, from: at(9) });
    this.advance(0);
    return this.done.slice(before).map(({ effect }) => effect);
  }

  /** Adds the members `m1` to `m<count>` and discards the resulting effects. */
  addMembers(count: number): void {
    this.step({
      kind: 'state',
      members: Array.from({ length: count }, (_, i) => listed(i + 1)),
    });
    this.take();
  }

  /** Advances the clock, ticking whenever a tick is due. */
  advance(ms: number): void {
    const end = this.now + ms;
    for (let turns = 0; this.swim.due <= end; turns += 1) {
      if (turns > 100_000) throw new Error('tick loop does not terminate');
      this.now = Math.max(this.now, this.swim.due);
      this.step({ kind: 'tick' });
    }
    this.now = end;
  }

  /** Returns and clears the recorded effects. */
  take(): readonly TimedEffect[] {
    return this.done.splice(0);
  }

  /** Messages sent since the last `take`, optionally of one kind. */
  sent(kind?: PacketMessage['kind']): readonly SentMessage[] {
    return this.done
      .flatMap(({ at: time, effect }) => sentBy(effect, time))
      .filter(({ message }) => kind === undefined || message.kind === kind);
  }

  /** Effects of these kinds since the last `take`. */
  effects<K extends SwimEffect['kind']>(
    ...kinds: readonly K[]
  ): readonly (SwimEffect & { kind: K })[] {
    const wanted = new Set<string>(kinds);
    return this.done
      .map(({ effect }) => effect)
      .filter((effect): effect is SwimEffect & { kind: K } => wanted.has(effect.kind));
  }

  known(name: string): PushPullMember | undefined {
    return this.swim.state().find((member) => member.name === name);
  }

  #acknowledgePings(effect: SwimEffect): void {
    for (const { message } of sentBy(effect, this.now)) {
      if (message.kind !== 'ping' || this.silent.has(message.node)) continue;
      const ack = { kind: 'ack', seqNo: message.seqNo, payload: new Uint8Array() } as const;
      this.step({ kind: 'packet', messages: [ack], from: at(9) });
    }
  }
}

function sentBy(effect: SwimEffect, time: number): readonly SentMessage[] {
  if (effect.kind !== 'send') return [];
  const packets = encodePacket(effect.parts, { label: '', compress: false, crc: effect.crc });
  return packets
    .flatMap((packet) => decodePacket(packet, { label: '' }))
    .map((message) => ({ at: time, to: effect.to.host, message }));
}
