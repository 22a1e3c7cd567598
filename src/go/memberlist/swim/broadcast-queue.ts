/** A message to gossip to every member. */
export interface Broadcast {
  readonly bytes: Uint8Array;
  /** Replaces a queued broadcast with the same name; undefined replaces nothing. */
  readonly name: string | undefined;
  /** Address of the member that it was received from, which is skipped. */
  readonly receivedFrom?: string | undefined;
  /** Called when it leaves the queue: fully retransmitted, replaced or dropped. */
  readonly finished?: () => void;
}

export interface BroadcastReceiver {
  readonly address: string;
  /** Number of other members, including this receiver. */
  readonly others: number;
}

interface Entry extends Broadcast {
  readonly order: number;
  /** Addresses of the members that sent us this message. */
  readonly knownBy: Set<string>;
  /** `knownBy`, plus the members that it was sent to. */
  readonly reached: Set<string>;
}

/** Whether the receiver already has the message while some other member may not. */
function isForOthers({ knownBy, reached }: Entry, { address, others }: BroadcastReceiver): boolean {
  if (knownBy.has(address)) return knownBy.size < others;
  return reached.has(address) && reached.size < others;
}

/** multiplier × ceil(log10(n + 1)), without floating-point errors. */
export function retransmitLimit(multiplier: number, n: number): number {
  let digits = 0;
  for (let power = 1; power < n + 1; power *= 10) digits += 1;
  return multiplier * digits;
}

/**
 * memberlist's `TransmitLimitedQueue`. Sends the least-transmitted broadcast first, then the longest that fits, then
 * the newest. Each tier is sorted, so that binary search finds what fits.
 */
export class BroadcastQueue {
  readonly #maxLength: number;
  /** Indexed by transmit count. */
  readonly #tiers: Entry[][] = [];
  readonly #tierByName = new Map<string, { readonly entry: Entry; readonly tier: number }>();
  /** Unnamed entries, keyed by their bytes as Latin-1. */
  readonly #byContent = new Map<string, Entry>();
  #length = 0;
  #bytes = 0;
  #order = 0;

  /** Beyond `maxLength`, the most-transmitted broadcasts are dropped. */
  constructor(maxLength: number) {
    this.#maxLength = maxLength;
  }

  get length(): number {
    return this.#length;
  }

  /** Total size of the queued broadcasts. */
  get bytes(): number {
    return this.#bytes;
  }

  add(broadcast: Broadcast): void {
    const { name, receivedFrom } = broadcast;
    const known = name === undefined ? undefined : this.#tierByName.get(name);
    if (known !== undefined) {
      this.#remove(known.entry, known.tier);
      this.#finish(known.entry);
    }
    const from = receivedFrom === undefined ? [] : [receivedFrom];
    const sets = { knownBy: new Set(from), reached: new Set(from) };
    const entry = { ...broadcast, order: this.#order++, ...sets };
    this.#insert(entry, 0);
    if (name === undefined) this.#byContent.set(contentOf(broadcast.bytes), entry);
    this.prune(this.#maxLength);
  }

  /** Records that a member already has this message, if it is queued. */
  markKnown(bytes: Uint8Array, from: string): void {
    const entry = this.#length > 0 ? this.#byContent.get(contentOf(bytes)) : undefined;
    entry?.knownBy.add(from);
    entry?.reached.add(from);
  }

  /**
   * Returns the broadcasts that fit in `limit` bytes, each costing `overhead` extra. Each counts as transmitted, and
   * is removed after `transmitLimit` transmissions. Skips broadcasts that came from the receiver, and removes those
   * that came from every member. No member gets a broadcast twice before all others have it, because consecutive
   * packets can go to the same member.
   */
  take(
    overhead: number,
    limit: number,
    transmitLimit: number,
    receiver?: BroadcastReceiver,
  ): Uint8Array[] {
    const taken: { readonly entry: Entry; readonly tier: number }[] = [];
    const bytes: Uint8Array[] = [];
    let free = limit - overhead;
    for (let tier = 0; tier < this.#tiers.length && free > 0; tier += 1) {
      const entries = this.#tiers[tier] ?? [];
      // Free space only shrinks, so entries before this index stay too long.
      let at = firstThatFits(entries, free);
      for (let entry = entries[at]; entry !== undefined && free > 0; entry = entries[at]) {
        const isKnown = receiver !== undefined && entry.knownBy.has(receiver.address);
        if (receiver !== undefined && isForOthers(entry, receiver)) {
          at = firstThatFits(entries, free, at + 1);
          continue;
        }
        this.#removeAt(tier, at);
        taken.push({ entry, tier: isKnown ? transmitLimit : tier });
        if (!isKnown) {
          bytes.push(entry.bytes);
          free -= entry.bytes.length + overhead;
          if (receiver !== undefined) entry.reached.add(receiver.address);
        }
        at = firstThatFits(entries, free, at);
      }
    }
    // Reinserted after the scan, which would otherwise find them again in the next tier.
    for (const { entry, tier } of taken) {
      if (tier + 1 >= transmitLimit) this.#finish(entry);
      else this.#insert(entry, tier + 1);
    }
    return bytes;
  }

  /** Drops broadcasts until at most `max` are left: the most-transmitted first, then the shortest and oldest. */
  prune(max: number): void {
    let tier = this.#tiers.length - 1;
    while (this.#length > Math.max(0, max) && tier >= 0) {
      const entries = this.#tiers[tier] ?? [];
      const last = entries.at(-1);
      if (last === undefined) {
        tier -= 1;
        continue;
      }
      this.#removeAt(tier, entries.length - 1);
      this.#finish(last);
    }
  }

  #finish(entry: Entry): void {
    if (entry.name === undefined) {
      const content = contentOf(entry.bytes);
      if (this.#byContent.get(content) === entry) this.#byContent.delete(content);
    }
    entry.finished?.();
  }

  #insert(entry: Entry, tier: number): void {
    while (this.#tiers.length <= tier) this.#tiers.push([]);
    const entries = this.#tiers[tier] ?? [];
    entries.splice(positionOf(entries, entry), 0, entry);
    if (entry.name !== undefined) this.#tierByName.set(entry.name, { entry, tier });
    this.#length += 1;
    this.#bytes += entry.bytes.length;
  }

  #remove(entry: Entry, tier: number): void {
    const entries = this.#tiers[tier] ?? [];
    this.#removeAt(tier, positionOf(entries, entry));
  }

  #removeAt(tier: number, at: number): void {
    const [entry] = this.#tiers[tier]?.splice(at, 1) ?? [];
    if (entry === undefined) return;
    if (entry.name !== undefined) this.#tierByName.delete(entry.name);
    this.#length -= 1;
    this.#bytes -= entry.bytes.length;
  }
}

function contentOf({ buffer, byteOffset, length }: Uint8Array): string {
  return Buffer.from(buffer, byteOffset, length).toString('latin1');
}

/** Index of the first entry at or after `from` that is at most `free` bytes long. */
function firstThatFits(entries: readonly Entry[], free: number, from = 0): number {
  return bisect(entries, from, (entry) => entry.bytes.length <= free);
}

/** Sorted position of the entry: longest first, then newest first. */
function positionOf(entries: readonly Entry[], entry: Entry): number {
  const { length } = entry.bytes;
  return bisect(
    entries,
    0,
    (other) =>
      other.bytes.length < length || (other.bytes.length === length && other.order <= entry.order),
  );
}

/** First index at or after `low` that satisfies a monotonic predicate. */
function bisect(
  entries: readonly Entry[],
  low: number,
  predicate: (entry: Entry) => boolean,
): number {
  let high = entries.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    const entry = entries[middle];
    if (entry === undefined || predicate(entry)) high = middle;
    else low = middle + 1;
  }
  return low;
}
