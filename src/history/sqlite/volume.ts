import { dirname, join } from 'node:path';
import { type DiskSpace, diskSpaceOf } from '../../state/free-bytes.ts';
import { sizeOf } from '../../state/sqlite/database-files.ts';
import { STATE_FILE_NAME } from '../../state/state-files.ts';

const MIB = 1024 * 1024;
/** The history grows until this much is free, so that the state can grow before the history's next write. */
export const RESERVE_BYTES = 16 * MIB;
/** The history shrinks once the state has used the reserve down to this size. A small storm therefore deletes nothing. */
const MIN_RESERVE_BYTES = 8 * MIB;
/** The volume's limit deletes no audit entry while the audit log has at most this size: about 8,000 entries. */
export const AUDIT_FLOOR_BYTES = 4 * MIB;
/** The space for flushes and alerts that the history has on any volume. */
const HISTORY_FLOOR_BYTES = MIB;
/** The size to which the history's rollback journal is truncated after a commit. */
export const JOURNAL_BYTES = MIB;

/** Sizes in bytes. Without a suffix, they are those of the files. */
export interface VolumeUsage extends DiskSpace {
  readonly state: number;
  readonly stateJournal: number;
  readonly historyJournal: number;
}

export function measureVolume(historyPath: string): VolumeUsage {
  const statePath = join(dirname(historyPath), STATE_FILE_NAME);
  return {
    ...diskSpaceOf(historyPath),
    state: sizeOf(statePath),
    stateJournal: sizeOf(`${statePath}-journal`),
    historyJournal: sizeOf(`${historyPath}-journal`),
  };
}

/** The part of a history file that the volume's limit leaves alone, whatever the file system reports. */
export function floorBytesOf(auditBytes: number): number {
  return HISTORY_FLOOR_BYTES + Math.min(AUDIT_FLOOR_BYTES, auditBytes);
}

/**
 * Divides a volume between the state and the history. The history shrinks only when the state grows, and regains that
 * space when the state shrinks. Other files only stop its growth: a disk that another program fills must not cost the
 * past.
 */
export class VolumeBudget {
  /** The size of the history when the current shortage began; undefined if there is none. */
  #keptBytes: number | undefined;
  /** What the state needed at the last call without a shortage, or else at the first. */
  #usualStateNeeds: number | undefined;

  /**
   * The size that the history file may have, before `floorBytesOf`. `stateUsedBytes` excludes the free pages of the
   * state, which need no journal and are reused before the file grows.
   */
  limit(usage: VolumeUsage, historyBytes: number, stateUsedBytes = usage.state): number {
    const { freeBytes, capacityBytes, state, stateJournal, historyJournal } = usage;
    // A commit that rewrites the state copies all of it to the rollback journal.
    const needs = (reserveBytes: number): number =>
      Math.max(stateUsedBytes + reserveBytes, state + Math.max(stateJournal, stateUsedBytes));
    const available =
      freeBytes + historyBytes + historyJournal + state + stateJournal - JOURNAL_BYTES;
    const growthLimit = available - needs(RESERVE_BYTES);
    const stateNeeds = needs(MIN_RESERVE_BYTES);
    if (this.#usualStateNeeds === undefined) {
      this.#usualStateNeeds = stateNeeds;
      // The file keeps its size at startup, unless the state cannot commit on a volume of this capacity. A capacity
      // that is smaller than the files is wrong.
      if (capacityBytes >= historyBytes + state)
        this.#keptBytes = Math.min(historyBytes, capacityBytes - JOURNAL_BYTES - needs(0));
    }
    const keptBytes = this.#keptBytes ?? historyBytes;
    if (growthLimit >= keptBytes) {
      this.#keptBytes = undefined;
      this.#usualStateNeeds = stateNeeds;
      return growthLimit;
    }
    this.#keptBytes = keptBytes;
    const stateGrowth = stateNeeds - this.#usualStateNeeds;
    const besideState = Math.max(keptBytes - stateGrowth, available - stateNeeds);
    // Other files may have taken the space that the history has released.
    const regainable = Math.max(historyBytes, available - needs(0));
    return Math.min(keptBytes, besideState, regainable);
  }
}
