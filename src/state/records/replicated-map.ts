/** The merge rules of one kind of record. */
export interface ReplicatedRules<T> {
  key(record: T): string;
  /** Of two records with the same key, the later version wins. */
  versionNs(record: T): bigint;
  expiresAtNs(record: T): bigint;
  /** Tie-break for equal versions; the greater record wins. Must be the same on every replica, and 0 only for equal records. */
  compareContent(a: T, b: T): number;
}

/** Positive if `a` wins, negative if `b` wins, 0 if they are equal. */
export function compareRecords<T>(rules: ReplicatedRules<T>, a: T, b: T): number {
  const versionA = rules.versionNs(a);
  const versionB = rules.versionNs(b);
  if (versionA !== versionB) return versionA > versionB ? 1 : -1;
  return rules.compareContent(a, b);
}

/**
 * A last-writer-wins map. `merge` is commutative, associative and idempotent, so replicas converge regardless of message
 * order. On equal versions Alertmanager keeps its own record; this map breaks the tie by content.
 */
export class ReplicatedMap<T> {
  readonly #rules: ReplicatedRules<T>;
  /** Created by the first record, because the notification log has a map for each step and member of a schedule. */
  #records: Map<string, T> | undefined;

  constructor(rules: ReplicatedRules<T>) {
    this.#rules = rules;
  }

  get size(): number {
    return this.#records?.size ?? 0;
  }

  get(key: string): T | undefined {
    return this.#records?.get(key);
  }

  values(): IterableIterator<T> {
    return (this.#records ?? []).values();
  }

  /** Returns whether the record was accepted: it is not if it has expired or is superseded. */
  merge(record: T, nowNs: bigint): boolean {
    if (this.#rules.expiresAtNs(record) < nowNs) return false;
    const known = this.#records?.get(this.#rules.key(record));
    if (known !== undefined && this.compare(known, record) >= 0) return false;
    this.set(record);
    return true;
  }

  /** Replaces unconditionally. */
  set(record: T): void {
    (this.#records ??= new Map()).set(this.#rules.key(record), record);
  }

  /** Local only: a peer that still has the record brings it back. */
  delete(key: string): void {
    this.#records?.delete(key);
  }

  compare(a: T, b: T): number {
    return compareRecords(this.#rules, a, b);
  }

  /** Drops expired records, and returns their keys. */
  collect(nowNs: bigint): string[] {
    const dropped: string[] = [];
    for (const [key, record] of this.#records ?? []) {
      if (this.#rules.expiresAtNs(record) > nowNs) continue;
      this.delete(key);
      dropped.push(key);
    }
    return dropped;
  }
}
