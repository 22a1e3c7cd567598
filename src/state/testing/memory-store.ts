import type { Clock } from '../../base/clock.ts';
import { CodedError } from '../../base/errors.ts';
import { type EncodedRecord, recordKey } from '../records/encoded-record.ts';
import { logRecordKey } from '../records/wire/mesh-entry.ts';
import type { Change, FoundAlert, GroupRow, ProcessRun, PartRow, StoredState } from '../change.ts';
import type { StateStore } from '../state-store.ts';
import { StorageFaults } from './storage-faults.ts';

/** An in-memory disk, which outlives the stores that write to it. */
export class MemoryDisk {
  /** The small files next to the database, by name. */
  readonly files = new Map<string, string>();
  /** They affect commits. A starting process can always read the stored state. */
  readonly faults = new StorageFaults();
  readonly #silences = new Map<string, StoredState['silences'][number]>();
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

  /** The `ProcessRun.id` of a starting process. */
  get nextLife(): number {
    return (this.#lives.at(-1)?.id ?? 0) + 1;
  }

  /** Simulates corruption: loses everything except numbers and previous runs. */
  lose(): void {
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

/** Writes to a `MemoryDisk` with latency. Unfinished commits are lost in a crash. */
export class MemoryStore implements StateStore {
  readonly #options: MemoryStoreOptions;
  readonly #life: number;
  /** Returns whether a commit fails. */
  refuses: (changes: readonly Change[]) => boolean = () => false;
  /** All successful commits. */
  readonly commits: (readonly Change[])[] = [];
  #isCrashed = false;
  #isDamaged = false;

  constructor(options: MemoryStoreOptions) {
    this.#options = options;
    this.#life = options.disk.nextLife;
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
    const { disk } = this.#options;
    if (this.#isCrashed) await new Promise(() => undefined);
    if (this.refuses(changes)) throw new Error('no space left on device');
    if (this.#isDamaged) {
      this.#isDamaged = false;
      disk.lose();
      throw new CodedError('storage-salvaged', 'database disk image is malformed');
    }
    for (const change of changes) disk.apply(change, this.#life);
    this.commits.push(changes);
  }

  close(): Promise<void> {
    return Promise.resolve();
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
