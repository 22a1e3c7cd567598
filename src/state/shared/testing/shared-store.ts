import type { Change, StoredState } from '../../change.ts';
import { NOTIFICATION_FORMAT, SILENCE_FORMAT } from '../../records/alertmanager-formats.ts';
import { type EncodedRecord, NEVER_NS, storedId } from '../../records/encoded-record.ts';
import { encodeRecord, putEncodedChange } from '../../records/record-changes.ts';
import type { LogRecord, SilenceRecord } from '../../records/records.ts';
import type { StateStore } from '../../state-store.ts';
import { MemoryDisk } from '../../testing/memory-store.ts';
import { type SharedChange, sharedPut, sharedRemoval } from '../shared-change.ts';
import type { SharedState } from '../shared-state.ts';

/** Adapts `SharedState` to the store contract. Alerts and groups are not stored. */
export class SharedStore implements Pick<StateStore, 'commit' | 'close'> {
  readonly #state: Pick<SharedState, 'write' | 'stop'>;

  constructor(state: Pick<SharedState, 'write' | 'stop'>) {
    this.#state = state;
  }

  async commit(pages: Iterable<readonly Change[]>): Promise<void> {
    await this.#state.write([...pages].flat().flatMap((each) => sharedChangeOf(each) ?? []));
  }

  close(): Promise<void> {
    return this.#state.stop();
  }
}

export const sharedSilence = (record: SilenceRecord): EncodedRecord =>
  encodeRecord(SILENCE_FORMAT, record);

export const sharedNotification = (record: LogRecord): EncodedRecord =>
  encodeRecord(NOTIFICATION_FORMAT, record);

/** Decodes what a `SharedStore` has written. */
export function storedOf(records: readonly EncodedRecord[]): StoredState {
  const disk = new MemoryDisk();
  for (const record of records) {
    const number = { kind: 'number', name: record.id, value: Number(record.version) } as const;
    disk.apply(record.kind === 'number' ? number : putEncodedChange(record), 0);
  }
  return disk.stored;
}

function sharedChangeOf(change: Change): SharedChange | undefined {
  if (change.kind === 'silence') return sharedPut(SILENCE_FORMAT, change.record);
  if (change.kind === 'silence-gone') return sharedRemoval(SILENCE_FORMAT, change.id);
  if (change.kind === 'notification') return sharedPut(NOTIFICATION_FORMAT, change.record);
  if (change.kind === 'notification-gone') return sharedRemoval(NOTIFICATION_FORMAT, change.id);
  if (change.kind !== 'number') return undefined;
  const version = { id: storedId(change.name), version: BigInt(change.value), expires: NEVER_NS };
  return { kind: 'put', record: { kind: 'number', ...version, body: new Uint8Array() } };
}
