import type { Clock } from '../../base/clock.ts';
import { CodedError } from '../../base/errors.ts';
import { IN_USE } from '../directory-access.ts';
import { type EncodedRecord, recordKey } from '../records/encoded-record.ts';
import type { SilenceRecord } from '../records/records.ts';
import { logRecordKey } from '../records/wire/mesh-entry.ts';
import {
  type Change,
  type FoundAlert,
  type GroupRow,
  NOTHING_STORED,
  type ProcessRun,
  type PartRow,
  type StoredState,
} from '../change.ts';
import type { Opening, StateStore } from '../state-store.ts';
import { StorageFaults } from './storage-faults.ts';

/** An in-memory disk, which outlives the stores that write to it. */
export class MemoryDisk {
  /** The small files next to the database, by name. */
  readonly files = new Map<string, string>();
  readonly faults = new StorageFaults();
  /** Whether a starting process finds the lock of a running one. */
  isInUse = false;
  readonly #silences = new Map<string, SilenceRecord>();
  readonly #notifications = new Map<string, StoredState['notifications'][number]>();
  readonly #records = new Map<string, EncodedRecord>();
  readonly #alerts = new Map<number, FoundAlert>();
  readonly #groups = new Map<number, GroupRow>();
  readonly #parts = new Map<string, PartRow>();
  readonly #numbers = new Map<string, number>();
  readonly #lives: ProcessRun[] = [];

  /** The state that a starting process would load. */
  get stored(): StoredState {
    return {
      silences: [...this.#silences.values()],
      notifications: [...this.#notifications.values()],
      records: [...this.#records.values()],
      alerts: [...this.#alerts.values()],
      groups: [...this.#groups.values()],
      parts: [...this.#parts.values()],
      numbers: new Map(this.#numbers),
      lives: [...this.#lives],
    };
  }

  /** What a starting process finds. A slow or hung disk still serves reads from its cache. */
  open(): Opening {
    const { stored, faults } = this;
    if (this.isInUse)
      return { how: 'partial', problem: 'in use', isInUse: true, take: () => stored };
    const problem = faults.current?.kind;
    if (problem === 'unreadable') return { how: 'partial', problem, take: () => NOTHING_STORED };
    if (problem === 'unmounted') return { how: 'new', problem, take: () => NOTHING_STORED };
    const how = stored.lives.length === 0 ? 'new' : 'unclean';
    return { how, take: () => stored, ...(problem === 'read-only' && { problem }) };
  }

  /** The `ProcessRun.id` of a starting process. */
  get nextLife(): number {
    return (this.#lives.at(-1)?.id ?? 0) + 1;
  }

  #clear(): void {
    const tables = [
      this.#silences,
      this.#notifications,
      this.#records,
      this.#alerts,
      this.#groups,
      this.#parts,
    ];
    for (const table of tables) table.clear();
  }

  apply(change: Change, life: number): void {
    switch (change.kind) {
      case 'silence':
        this.#silences.set(change.record.id, change.record);
        break;
      case 'silence-gone':
        this.#silences.delete(change.id);
        break;
      case 'notification':
        this.#notifications.set(logRecordKey(change.record), change.record);
        break;
      case 'notification-gone':
        this.#notifications.delete(logRecordKey(change.id));
        break;
      case 'record': {
        const key = recordKey(change.record);
        const known = this.#records.get(key) ?? change.record;
        if (change.record.version >= known.version) this.#records.set(key, change.record);
        break;
      }
      case 'record-gone':
        this.#records.delete(recordKey(change.of));
        break;
      case 'alert':
        this.#alerts.set(change.row.id, { ...change.row, life });
        break;
      case 'alerts-resent':
        for (const id of change.ids) {
          const row = this.#alerts.get(id);
          if (row) this.#alerts.set(id, { ...row, times: { ...row.times, resent: true } });
        }
        break;
      case 'alert-gone':
        this.#alerts.delete(change.id);
        break;
      case 'groups-gone':
        this.#groups.clear();
        this.#parts.clear();
        break;
      case 'group':
        this.#groups.set(change.row.id, change.row);
        break;
      case 'group-gone':
        this.#groups.delete(change.id);
        break;
      case 'part':
        if (change.row.routes.length === 0) this.#parts.delete(change.row.fingerprint);
        else this.#parts.set(change.row.fingerprint, change.row);
        break;
      case 'cleared':
        this.#clear();
        break;
      case 'number':
        this.#numbers.set(change.name, change.value);
        break;
      case 'alive':
        this.#alive(life, change.atMs);
        break;
      case 'closed':
        this.#close(life);
        break;
    }
  }

  #close(id: number): void {
    const last = this.#lives.at(-1);
    if (last?.id === id) this.#lives.splice(-1, 1, { ...last, isClosed: true });
  }

  #alive(id: number, aliveMs: number): void {
    const last = this.#lives.at(-1);
    if (last?.id === id) this.#lives.splice(-1, 1, { ...last, aliveMs });
    else this.#lives.push({ id, beganMs: aliveMs, aliveMs, isClosed: false });
  }
}

export interface MemoryStoreOptions {
  readonly disk: MemoryDisk;
  readonly clock: Clock;
  /** How long a commit takes. */
  readonly commitMs: () => number;
}

/** One process's use of a `MemoryDisk`. Subclasses decide when a commit reaches it. */
export abstract class MemoryDiskStore implements StateStore {
  readonly #disk: MemoryDisk;
  readonly #clock: Clock;
  #isLoaded: boolean;
  /** Whether memory reflects the stored state. */
  #hasRead: boolean;
  /** Assigned by the first commit. */
  #life: number | undefined;

  constructor(disk: MemoryDisk, clock: Clock) {
    this.#disk = disk;
    this.#clock = clock;
    const { problem } = disk.open();
    this.#isLoaded = problem === undefined;
    this.#hasRead = problem === undefined || problem === 'read-only';
  }

  get isLoaded(): boolean {
    return this.#isLoaded;
  }

  load(): Promise<Opening> {
    const disk = this.#disk;
    if (disk.isInUse) return Promise.reject(new CodedError(IN_USE, 'in use'));
    // Taking the lock is a write.
    return disk.faults.run('write', this.#clock, () => {
      this.#isLoaded = true;
      const stored = this.#hasRead ? NOTHING_STORED : disk.stored;
      this.#hasRead = true;
      return Promise.resolve({ how: 'unclean', take: () => stored });
    });
  }

  expectFree(): Promise<void> {
    return this.#disk.isInUse
      ? Promise.reject(new CodedError(IN_USE, 'in use'))
      : Promise.resolve();
  }

  abstract commit(pages: Iterable<readonly Change[]>): Promise<void>;

  close(): Promise<void> {
    return Promise.resolve();
  }

  protected apply(changes: readonly Change[]): void {
    if (!this.#isLoaded) throw new Error('the store is not loaded');
    this.#life ??= this.#disk.nextLife;
    for (const change of changes) this.#disk.apply(change, this.#life);
  }

  /** Loses everything except the numbers and runs, as corruption may. */
  protected lose(): void {
    this.#disk.apply({ kind: 'cleared' }, 0);
    this.#isLoaded = false;
  }
}

/** Writes to a `MemoryDisk` with latency. Unfinished commits are lost in a crash. */
export class MemoryStore extends MemoryDiskStore {
  readonly #options: MemoryStoreOptions;
  /** Returns whether a commit fails. */
  refuses: (changes: readonly Change[]) => boolean = () => false;
  /** All successful commits. */
  readonly commits: (readonly Change[])[] = [];
  #isCrashed = false;
  #isDamaged = false;

  constructor(options: MemoryStoreOptions) {
    super(options.disk, options.clock);
    this.#options = options;
  }

  async commit(pages: Iterable<readonly Change[]>): Promise<void> {
    const { clock, disk, commitMs } = this.#options;
    const changes = [...pages].flat();
    await new Promise<void>((resolve) => {
      clock.after(commitMs(), resolve);
    });
    await disk.faults.run('write', clock, () => this.#write(changes));
  }

  async #write(changes: readonly Change[]): Promise<void> {
    if (this.#isCrashed) await new Promise(() => undefined);
    if (this.refuses(changes)) throw new Error('no space left on device');
    if (this.#isDamaged) this.lose();
    this.#isDamaged = false;
    this.apply(changes);
    this.commits.push(changes);
  }

  /** Makes the next commit find the store corrupt. */
  damage(): void {
    this.#isDamaged = true;
  }

  /** Simulates a crash: no further write reaches the disk. */
  crash(): void {
    this.#isCrashed = true;
  }
}
