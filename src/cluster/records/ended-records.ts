import { HOUR_MS } from '../../base/duration.ts';
import { HeapShareLog } from '../../base/memory/heap-shares.ts';
import type { Logger } from '../../base/logger.ts';

/** Replicas that are reachable have received a record long before this age. */
const MIN_AGE_MS = HOUR_MS;

/** Which records of a kind may be deleted before they expire. */
export interface EndedRule<T> {
  /** Whether the record's subject is over, so that the record only keeps a peer's older version out. */
  isEnded(record: T): boolean;
  /** The estimated heap space of an ended record. */
  bytesOf(record: T): number;
}

export interface EndedRecord {
  readonly kind: string;
  readonly versionMs: number;
  readonly bytes: number;
  delete(): void;
}

/** The heap share of the ended records of all kinds together. */
export class EndedRecords {
  readonly #shareBytes: number;
  readonly #shareLog: HeapShareLog;
  readonly #sources: (() => Iterable<EndedRecord>)[] = [];
  readonly #deletedByKind = new Map<string, number>();
  #deletedUntilMs = -Infinity;

  constructor(shareBytes: number, logger: Logger) {
    this.#shareBytes = shareBytes;
    this.#shareLog = new HeapShareLog('endedRecords', logger);
  }

  /** Ended records up to this version have been deleted, and are not taken back from peers. */
  get deletedUntilMs(): number {
    return this.#deletedUntilMs;
  }

  /** The number of early deletions since startup. */
  get deletedByKind(): ReadonlyMap<string, number> {
    return this.#deletedByKind;
  }

  add(kind: string, source: () => Iterable<EndedRecord>): void {
    this.#sources.push(source);
    this.#deletedByKind.set(kind, 0);
  }

  /** Deletes the oldest records until the rest fit. Replicas with equal heaps keep the same ones, so their checksums agree. */
  trim(nowMs: number): void {
    const ended = this.#sources.flatMap((source) => [...source()]);
    let bytes = ended.reduce((sum, each) => sum + each.bytes, 0);
    if (bytes <= this.#shareBytes) return;
    for (const each of ended.sort((a, b) => a.versionMs - b.versionMs)) {
      const fits = bytes <= this.#shareBytes && each.versionMs > this.#deletedUntilMs;
      if (fits || nowMs - each.versionMs < MIN_AGE_MS) return;
      each.delete();
      bytes -= each.bytes;
      this.#deletedUntilMs = Math.max(this.#deletedUntilMs, each.versionMs);
      this.#deletedByKind.set(each.kind, (this.#deletedByKind.get(each.kind) ?? 0) + 1);
      this.#shareLog.warn('deleting records of resolved alerts and ended incidents early', nowMs);
    }
  }
}
