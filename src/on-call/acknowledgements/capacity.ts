import type { AlertStore } from '../../alerts/alert-store.ts';
import { CodedError } from '../../base/errors.ts';
import { heapShareBytes } from '../../base/memory/heap-shares.ts';
import type { Acknowledgement } from './acknowledgement.ts';
import { type Addition, dispensable, type StoredAcknowledgements } from './activity.ts';
import type { Inclusion } from './inclusion.ts';
import {
  ALERT_BYTES,
  type Dimension,
  DIMENSIONS,
  INCLUDED_ALERT_BYTES,
  type Weight,
  weightOf,
} from './weight.ts';

/** The code of the error for an acknowledgement that would exceed a limit. */
export const LIMIT_EXCEEDED = 'acknowledgement-limit';

/** Summed over all acknowledgements: an alert counts once for each one that names it. */
export const MAX_ACKNOWLEDGED_ALERTS = 100_000;
/** Takeovers, extensions and notes of one acknowledgement. */
export const MAX_UPDATES = 100;
/** New alerts of one acknowledgement. Each batch of them rewrites and replicates the record. */
export const MAX_INCLUDED_ALERTS = 1000;
/** The inclusions of a new acknowledgement, as JSON. */
const MAX_INCLUSION_BYTES = 65_536;
/** A fraction of each limit, in addition to it. It is open to authors who use at most half of it, so one script cannot block others. */
const RESERVE = 0.1;

export const LIMITS: Weight = {
  acknowledgements: 10_000,
  alerts: MAX_ACKNOWLEDGED_ALERTS,
  updates: 20_000,
  bytes: Math.floor(heapShareBytes('acknowledgements') / (1 + RESERVE)),
};

export function fitsInclusions(inclusions: readonly Inclusion[]): boolean {
  return Buffer.byteLength(JSON.stringify(inclusions)) <= MAX_INCLUSION_BYTES;
}

/** @throws CodedError `LIMIT_EXCEEDED` */
export function checkInclusions(inclusions: readonly Inclusion[]): void {
  if (fitsInclusions(inclusions)) return;
  throw new CodedError(
    LIMIT_EXCEEDED,
    `cannot include new alerts: the labels of ${inclusions.length} incidents, alert names and severities exceed ${MAX_INCLUSION_BYTES / 1024} KiB; acknowledge fewer alerts at a time, or use a silence`,
  );
}

const NOUNS: Readonly<Record<Dimension, string>> = {
  acknowledgements: 'acknowledgements',
  alerts: 'acknowledged alerts',
  updates: 'updates of active acknowledgements',
  bytes: 'bytes of active acknowledgements for the heap limit',
};

/** The limits on all acknowledgements together. Methods that make room return the records to delete. */
export class Capacity {
  readonly #weights = new WeakMap<Acknowledgement, Weight>();
  readonly #stored: StoredAcknowledgements;
  readonly #store: Pick<AlertStore, 'values' | 'size'>;
  readonly #fixedLimits: Weight;
  #startedAtMs = -Infinity;
  /** The most space that acknowledgements from before startup have taken. */
  #inheritedBytes = 0;

  constructor(
    stored: StoredAcknowledgements,
    store: Pick<AlertStore, 'values' | 'size'>,
    limits: Weight,
  ) {
    this.#stored = stored;
    this.#store = store;
    this.#fixedLimits = limits;
  }

  /**
   * A server that started with more than its share keeps that, and has a reserve above it. One acknowledgement of each
   * alert is part of the alert's cost, so that any storm can be acknowledged.
   */
  get #limits(): Weight {
    const limits = this.#fixedLimits;
    const bytes = Math.max(limits.bytes, this.#inheritedBytes + limits.bytes * RESERVE);
    return { ...limits, bytes: Math.floor(bytes) + this.#store.size * ALERT_BYTES };
  }

  /** Acknowledgements made before `nowMs` are inherited, whether they come from the disk, a peer or the database. */
  start(nowMs: number): void {
    this.#startedAtMs = nowMs;
  }

  /** Records from peers and included alerts may have exceeded the limits. */
  excess(nowMs: number): readonly Acknowledgement[] {
    this.#measureInherited();
    const total = this.#sum(this.#stored.all);
    return this.#fits(total) ? [] : this.#toEvict(total, this.#dispensable(nowMs));
  }

  /** @throws CodedError `LIMIT_EXCEEDED` */
  admit(addition: Addition, nowMs: number): readonly Acknowledgement[] {
    const { record } = addition;
    return this.#makeRoom(record, record.by, DIMENSIONS, () => this.#dispensable(nowMs, addition));
  }

  /** `updated` has a new update by `author`. @throws CodedError `LIMIT_EXCEEDED` */
  admitUpdate(updated: Acknowledgement, author: string, nowMs: number): readonly Acknowledgement[] {
    if (this.#weightOf(updated).updates > MAX_UPDATES)
      throw new CodedError(
        LIMIT_EXCEEDED,
        `too many updates of this acknowledgement (limit: ${MAX_UPDATES}); acknowledge the alerts again`,
      );
    return this.#makeRoom(updated, author, ['updates', 'bytes'], () =>
      this.#dispensable(nowMs).filter(({ id }) => id !== updated.id),
    );
  }

  /** How many more alerts `target` can include. */
  inclusionRoom(target: Acknowledgement, nowMs: number): number {
    this.#measureInherited();
    const wanted = MAX_INCLUDED_ALERTS - (this.#weightOf(target).alerts - target.alerts.length);
    const roomBeside = ({ alerts, bytes }: Weight): number =>
      Math.min(
        wanted,
        this.#limits.alerts - alerts,
        (this.#limits.bytes - bytes) / INCLUDED_ALERT_BYTES,
      );
    const all = [...this.#stored.all];
    const spare = new Set(roomBeside(this.#sum(all)) < wanted ? this.#dispensable(nowMs) : []);
    return Math.max(0, Math.floor(roomBeside(this.#sum(all.filter((each) => !spare.has(each))))));
  }

  /** Only the dimensions in which `record` grows can reject it. */
  #makeRoom(
    record: Acknowledgement,
    author: string,
    growing: readonly Dimension[],
    findDispensable: () => readonly Acknowledgement[],
  ): readonly Acknowledgement[] {
    this.#measureInherited();
    const all = [...Array.from(this.#stored.all).filter(({ id }) => id !== record.id), record];
    const total = this.#sum(all);
    if (this.#fits(total)) return [];
    const candidates = new Set(findDispensable());
    const needed = all.filter((each) => !candidates.has(each));
    const used = this.#sum(needed);
    const own = this.#sum(needed.filter((each) => each === record || each.by === author));
    for (const dimension of growing) {
      const limit = this.#limits[dimension];
      const reserve = own[dimension] <= (limit * RESERVE) / 2 ? limit * RESERVE : 0;
      if (used[dimension] <= limit + reserve) continue;
      throw new CodedError(
        LIMIT_EXCEEDED,
        `too many ${NOUNS[dimension]}: ${used[dimension]} (limit: ${limit}); withdraw acknowledgements${dimension === 'bytes' ? ', raise the memory limit' : ''} or use a silence`,
      );
    }
    return this.#toEvict(total, candidates);
  }

  #measureInherited(): void {
    const inherited = Array.from(this.#stored.all).filter(({ atMs }) => atMs < this.#startedAtMs);
    this.#inheritedBytes = Math.max(this.#inheritedBytes, this.#sum(inherited).bytes);
  }

  #dispensable(nowMs: number, addition?: Addition): readonly Acknowledgement[] {
    return dispensable(this.#stored, this.#store.values(), nowMs, addition);
  }

  #toEvict(total: Weight, candidates: Iterable<Acknowledgement>): readonly Acknowledgement[] {
    const left = { ...total };
    const evicted: Acknowledgement[] = [];
    for (const each of candidates) {
      if (this.#fits(left)) break;
      evicted.push(each);
      for (const dimension of DIMENSIONS) left[dimension] -= this.#weightOf(each)[dimension];
    }
    return evicted;
  }

  #fits(total: Weight): boolean {
    return DIMENSIONS.every((dimension) => total[dimension] <= this.#limits[dimension]);
  }

  #sum(records: Iterable<Acknowledgement>): Weight {
    const total = { acknowledgements: 0, alerts: 0, updates: 0, bytes: 0 };
    for (const each of records) {
      const weight = this.#weightOf(each);
      for (const dimension of DIMENSIONS) total[dimension] += weight[dimension];
    }
    return total;
  }

  #weightOf(record: Acknowledgement): Weight {
    let weight = this.#weights.get(record);
    if (weight === undefined) this.#weights.set(record, (weight = weightOf(record)));
    return weight;
  }
}
