import type { Random } from '../../../base/random.ts';
import type { Member } from './member.ts';

/** `changedAt`: time of the last state change, on the clock passed to `Swim.step`. */
export interface MemberRecord extends Member {
  readonly changedAt: number;
  /** Set on a dead member that has since been reported as alive, but has not refuted its death yet. */
  readonly mayBeRunning?: boolean;
}

export function isGone(member: Member): boolean {
  return member.state === 'dead' || member.state === 'left';
}

/** Known members in probe order, including dead and left ones until they are reaped. */
export class MemberTable {
  readonly #random: Random;
  readonly #max: number;
  readonly #byName = new Map<string, MemberRecord>();
  readonly #order: string[] = [];
  #present: readonly Member[] | undefined;

  constructor(max: number, random: Random) {
    this.#max = max;
    this.#random = random;
  }

  get size(): number {
    return this.#byName.size;
  }

  get(name: string): MemberRecord | undefined {
    return this.#byName.get(name);
  }

  all(): Iterable<MemberRecord> {
    return this.#byName.values();
  }

  /** Alive and suspect members. */
  present(): readonly Member[] {
    this.#present ??= [...this.#byName.values()].filter((member) => !isGone(member));
    return this.#present;
  }

  /** Name at this index of the probe order. */
  nameAt(index: number): string | undefined {
    return this.#order[index];
  }

  /**
   * Adds or updates a member. A new one gets a random position in the probe order, so that it is probed soon on
   * average. Returns false if the table is full.
   */
  set(record: MemberRecord): boolean {
    if (!this.#byName.has(record.name)) {
      if (this.size >= this.#max) return false;
      const position = Math.floor(this.#random.next() * this.#order.length);
      this.#order.push(record.name);
      swap(this.#order, position, this.#order.length - 1);
    }
    this.#byName.set(record.name, record);
    this.#present = undefined;
    return true;
  }

  /** Removes the matching members and shuffles the rest. */
  reap(isExpired: (record: MemberRecord) => boolean): void {
    let kept = 0;
    for (const name of this.#order) {
      const record = this.#byName.get(name);
      if (record !== undefined && isExpired(record)) this.#byName.delete(name);
      else this.#order[kept++] = name;
    }
    this.#order.length = kept;
    for (let last = kept - 1; last > 0; last -= 1)
      swap(this.#order, Math.floor(this.#random.next() * (last + 1)), last);
  }

  /** Up to `count` distinct eligible members, chosen at random. */
  pick(count: number, eligible: (record: MemberRecord) => boolean): readonly MemberRecord[] {
    const candidates = [...this.#byName.values()].filter(eligible);
    const picked = Math.min(count, candidates.length);
    for (let i = 0; i < picked; i += 1)
      swap(candidates, i, i + Math.floor(this.#random.next() * (candidates.length - i)));
    candidates.length = picked;
    return candidates;
  }
}

function swap(list: unknown[], a: number, b: number): void {
  const first = list[a];
  const second = list[b];
  if (first === undefined || second === undefined) return;
  list[a] = second;
  list[b] = first;
}
