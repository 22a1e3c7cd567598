import type { RecordKind } from '../../state/records/record-kind.ts';
import { msToNs, nsToMs, type RecordJournal } from '../../state/records/records.ts';
import { ReplicatedMap } from '../../state/records/replicated-map.ts';
import type { EndedRecord, EndedRecords, EndedRule } from './ended-records.ts';
import type { RecordSet } from './record-set.ts';

type Journal<T> = Pick<RecordJournal<T>, 'save' | 'keep' | 'remove'>;

interface EndedLimit<T> {
  readonly rule: EndedRule<T>;
  readonly share: EndedRecords;
}

/** A ready-made `RecordSet` for features without indexes of their own. Create it with `Records.collection`. */
export class RecordCollection<T> implements RecordSet<T> {
  readonly #records: ReplicatedMap<T>;
  readonly #kind: RecordKind<T>;
  readonly #journal: Journal<T>;
  readonly #publish: (record: T) => void;
  readonly #ended: EndedLimit<T> | undefined;
  readonly #mergeListeners: ((record: T) => void)[] = [];

  constructor(
    kind: RecordKind<T>,
    journal: Journal<T>,
    publish: (record: T) => void,
    ended?: EndedLimit<T>,
  ) {
    this.#records = new ReplicatedMap(kind);
    this.#kind = kind;
    this.#journal = journal;
    this.#publish = publish;
    this.#ended = ended;
    ended?.share.add(kind.name, () => this.#endedRecords(ended.rule));
  }

  get size(): number {
    return this.#records.size;
  }

  get(key: string): T | undefined {
    return this.#records.get(key);
  }

  values(): Iterable<T> {
    return this.#records.values();
  }

  /** Applies a local change at once, unless it is superseded. It is stored and replicated in the background. */
  put(record: T, nowMs: number): void {
    if (this.#apply(record, nowMs)) this.#publish(record);
  }

  /** Like `put`, and waits for `RecordJournal.save`. */
  async save(records: readonly T[], nowMs: number): Promise<void> {
    for (const record of records) this.put(record, nowMs);
    await this.#journal.save(records.map((record) => this.get(this.#kind.key(record)) ?? record));
  }

  /** Calls `listener` with each new record from a peer or the database. */
  onMerge(listener: (record: T) => void): void {
    this.#mergeListeners.push(listener);
  }

  restore(records: Iterable<T>, nowMs: number): void {
    for (const record of records) this.#records.set(record);
    // Does not trim the ended records: their features have not read them yet.
    this.#removeExpired(nowMs);
  }

  merge(record: T, nowMs: number): boolean {
    if (this.#isDeletedEarly(record) || !this.#apply(record, nowMs)) return false;
    for (const listener of this.#mergeListeners) listener(record);
    return true;
  }

  collect(nowMs: number): void {
    this.#removeExpired(nowMs);
    this.#ended?.share.trim(nowMs);
  }

  #removeExpired(nowMs: number): void {
    this.#journal.remove(this.#records.collect(msToNs(nowMs)));
  }

  /** A change to a known record is always merged, because it may end it. */
  #isDeletedEarly(record: T): boolean {
    if (this.#ended === undefined || this.get(this.#kind.key(record)) !== undefined) return false;
    const { rule, share } = this.#ended;
    return nsToMs(this.#kind.versionNs(record)) <= share.deletedUntilMs && rule.isEnded(record);
  }

  *#endedRecords(rule: EndedRule<T>): Generator<EndedRecord> {
    for (const record of this.#records.values()) {
      if (!rule.isEnded(record)) continue;
      yield {
        kind: this.#kind.name,
        versionMs: nsToMs(this.#kind.versionNs(record)),
        bytes: rule.bytesOf(record),
        delete: () => {
          const key = this.#kind.key(record);
          this.#records.delete(key);
          this.#journal.remove([key]);
        },
      };
    }
  }

  #apply(record: T, nowMs: number): boolean {
    if (!this.#records.merge(record, msToNs(nowMs))) return false;
    this.#journal.keep(record);
    return true;
  }
}
